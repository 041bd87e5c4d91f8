"""Long downtime and a system clock that jumps."""

from __future__ import annotations

from datetime import timedelta
from types import SimpleNamespace

import pytest

from bot.runtime.clock import SteadyClock
from bot.runtime.workers.watchdog import ClockMonitor
from tests.support import users
from tests.support.labels import has_reminder, ru
from tests.support.snapshots import cached_step
from tests.support.steps import absentee, meetings, roadmap
from tests.support.steps.announcements import ANNOUNCEMENT_TEXT, schedule_announcement
from tests.support.steps.meetings import CERAMICS, MANUFACTURER, REPRESENTATIVES
from tests.support.steps.people import admit_organisation
from tests.support.steps.records import texts, wait
from tests.support.world import World

ORGANISER, ANNA, VERA = users.ORGANISER, REPRESENTATIVES[MANUFACTURER], REPRESENTATIVES[CERAMICS]


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    """A Thursday meeting, a ballot until Friday, two milestones, a Tuesday announcement."""
    await meetings.set_up_members(world)
    await meetings.call_meeting(world, when="05.03.2026 10:00")
    await world.presses(ANNA, ru("rsvp-coming"))
    await absentee.send_vote(world, fields={ru("label-absentee_open_until"): "6 марта 18:00"})
    await world.presses(ANNA, ru("ballot-choice-for"))
    for title, due in (("Каталог", "04.03.2026"), ("Сайт", "06.03.2026")):
        await roadmap.add_item(
            world, title, users.participant(MANUFACTURER).short_name, due, ru("phase-initiation")
        )
    await schedule_announcement(world, "03.03.2026 10:00")
    return world


def _new_texts(world: World, person: int, before: dict[int, int]) -> list[str]:
    return [message["text"] for message in world.messages(person)[before[person] :]]


def _message_counts(world: World) -> dict[int, int]:
    return {person: len(world.messages(person)) for person in (ORGANISER, ANNA, VERA)}


async def test_after_a_week_of_downtime_only_relevant_notices_are_sent_once(
    cluster: World,
) -> None:
    before = _message_counts(cluster)
    cluster.clock.tick(days=7)
    restarted = await cluster.restart()
    await restarted.settle()
    news = "\n".join(_new_texts(restarted, ANNA, before))
    assert not has_reminder(news), "the deadline is past"
    assert meetings.TITLE not in news, "the meeting is past"
    assert ANNOUNCEMENT_TEXT not in news, "it is held for the organisers"

    counts = _message_counts(restarted)
    await restarted.settle()
    restarted.clock.tick(hours=1)
    restarted_again = await restarted.restart()
    await restarted_again.settle()
    assert _message_counts(restarted_again) == counts

    await wait(restarted_again, days=1)  # that Monday is a holiday
    [extension] = texts(restarted_again, VERA, "Голосование продлено")
    assert "11 марта" in extension
    [overdue] = texts(restarted_again, ORGANISER, "Прошли сроки по дорожной карте")
    assert "Сайт" in overdue
    await restarted_again.app.close()


async def test_announcement_delayed_by_hours_of_downtime_is_sent_once(
    cluster: World,
) -> None:
    cluster.clock.tick(days=1, hours=3)
    restarted = await cluster.restart()
    await restarted.settle()
    restarted.clock.tick(hours=-1)
    await restarted.settle()
    restarted_again = await restarted.restart()
    restarted_again.clock.tick(hours=2)
    await restarted_again.settle()
    for person in (ANNA, VERA):
        assert "\n".join(texts(restarted_again, person)).count(ANNOUNCEMENT_TEXT) == 1
    await restarted_again.app.close()


async def test_clock_set_back_repeats_nothing_and_reopens_no_ballot(cluster: World) -> None:
    vote_button = await cluster._find_button(VERA, ru("ballot-choice-against"))
    cluster.clock.tick(days=4, hours=8, minutes=5)  # Friday, 18:05
    await cluster.settle()
    assert ", кворум — " in str(texts(cluster, VERA))
    counts = _message_counts(cluster)
    closed = await cluster.rows("SELECT closed_at, verdict FROM ballots")

    cluster.clock.tick(hours=-1)
    await cluster.settle()
    restarted = await cluster.restart()
    await restarted.settle()
    assert _message_counts(restarted) == counts
    restarted.telegram.press(VERA, *vote_button)
    await restarted.settle()
    assert "Голосование уже завершено" in restarted.alert(VERA)
    assert await restarted.rows("SELECT closed_at, verdict FROM ballots") == closed

    restarted.clock.tick(hours=2)
    await restarted.settle()
    assert _message_counts(restarted) == counts
    await restarted.app.close()


async def test_open_form_continues_after_the_clock_is_set_back(cluster: World) -> None:
    await cluster.says(ORGANISER, "/announce")
    cluster.clock.tick(hours=-1)
    cluster.app.update_receiver._dispatcher._throttle._buckets.clear()  # monotonic in production
    preview = await cluster.says(ORGANISER, "Часы переведены")
    assert "Часы переведены" in preview
    await admit_organisation(cluster, users.participant(7), person=users.COLLEAGUE)
    await cluster.settle()  # the newcomer is invited to the coming meeting
    assert users.participant(7).short_name in await cluster.says(users.COLLEAGUE, "/organisation")
    assert "Каталог" in await roadmap.open_item(cluster, ANNA, "Каталог")


@pytest.mark.parametrize("hours", [6, -6])
async def test_brief_jump_is_ignored_and_reported_but_a_lasting_one_is_accepted(
    cluster: World, monkeypatch: pytest.MonkeyPatch, hours: int
) -> None:
    cluster.clock.tick(days=4, hours=5)  # three hours before the ballot closes
    await cluster.settle()
    real, error = cluster.clock, timedelta()
    monkeypatch.setattr("bot.runtime.clock.time", SimpleNamespace(monotonic=real.timestamp))
    monkeypatch.setattr(
        "bot.runtime.clock.datetime", SimpleNamespace(now=lambda _: real.now() + error)
    )
    clock = SteadyClock()
    await cluster.app.close()
    guarded = SimpleNamespace(now=clock, timestamp=real.timestamp)
    world = cluster._restarted = await World.open(
        cluster.settings, clock=guarded, telegram=cluster.telegram
    )
    world._offset = cluster._offset

    error = timedelta(hours=hours)
    await ClockMonitor(clock, world.app.alert_organisers)._run_once()
    real.tick(minutes=1)
    await world.settle()
    assert "Часы сервера сдвинулись на 360 мин" in world.screen(ORGANISER)
    assert await world.rows("SELECT closed_at FROM ballots") == [(None,)]
    await world.presses(VERA, ru("ballot-choice-for"))
    assert texts(world, VERA, "Голос ООО «Приобская биокерамика»: за")

    error = timedelta()
    real.tick(hours=1)
    assert (clock(), clock.unreported_jump) == (real.now(), None)

    error = timedelta(hours=hours)
    for _ in range(10):
        assert clock() == real.now()
        real.tick(minutes=1)
    assert clock() == real.now() + error
