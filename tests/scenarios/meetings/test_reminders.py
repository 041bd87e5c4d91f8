"""Meeting reminders: recipients, timing, quiet hours and catching up after downtime."""

from __future__ import annotations

from collections import Counter
from datetime import UTC, datetime, timedelta

import pytest

from tests.support import users
from tests.support.snapshots import cached_step
from tests.support.steps.meetings import (
    CERAMICS,
    LINK,
    OBSERVER,
    PLACE,
    REPRESENTATIVES,
    TITLE,
    edit_meeting,
    message_texts,
    open_meeting_controls,
    schedule_meeting,
    set_up_members,
)
from tests.support.world import World

DAY_BEFORE = datetime(2026, 3, 18, 3, tzinfo=UTC)
TWO_HOURS_BEFORE = datetime(2026, 3, 19, 6, tzinfo=UTC)
HOUR_BEFORE = datetime(2026, 3, 19, 7, tzinfo=UTC)
START = datetime(2026, 3, 19, 8, tzinfo=UTC)
UNDECIDED = REPRESENTATIVES[CERAMICS]


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    """A meeting on Thursday, 19 March at 15:00; only one participant has sent an RSVP."""
    await set_up_members(world)
    await schedule_meeting(world, starts="19.03.2026 15:00", reply_by="16.03.2026 18:00")
    await world.presses(users.APPLICANT, "Буду очно")
    return world


async def _advance_to(world: World, *times: datetime) -> None:
    for when in times:
        world.clock.current_time = when
        await world.settle()


def _reminders(world: World, person: int) -> list[str]:
    return [text for text in message_texts(world, person) if text.startswith("Напоминаем")]


def _message_counts(world: World) -> Counter[int]:
    """Count all messages about the meeting, by recipient."""
    people = REPRESENTATIVES.values()
    return Counter(
        person for person in people for text in message_texts(world, person) if TITLE in text
    )


async def _open_check_in(world: World) -> None:
    await open_meeting_controls(world)
    await world.presses(users.ORGANISER, "Открыть регистрацию")
    if "Открыть сейчас" in world.labels(users.ORGANISER):
        await world.presses(users.ORGANISER, "Открыть сейчас")


async def test_every_message_between_the_rsvp_and_the_meeting(cluster: World) -> None:
    await cluster.presses(REPRESENTATIVES[OBSERVER], "Не смогу")
    before = _message_counts(cluster)
    await _advance_to(cluster, *(DAY_BEFORE - timedelta(days=days) for days in range(8, 0, -1)))
    before[UNDECIDED] += 1  # the weekly digest lists the missing RSVP
    assert _message_counts(cluster) == before
    assert not _reminders(cluster, UNDECIDED)

    await _advance_to(cluster, DAY_BEFORE)
    assert _message_counts(cluster) - before == {UNDECIDED: 1}
    assert "Ещё не ответили: ООО «Приобская биокерамика»" in cluster.screen(UNDECIDED)

    await _advance_to(cluster, TWO_HOURS_BEFORE, HOUR_BEFORE)
    (reminder,) = _reminders(cluster, users.APPLICANT)
    assert PLACE in reminder
    assert LINK in reminder

    await _open_check_in(cluster)
    await _advance_to(cluster, START)
    await cluster.app.live_card_updater.refresh_due_cards()
    assert _message_counts(cluster) - before == {users.APPLICANT: 1, UNDECIDED: 2}
    assert "Я на месте" in cluster.labels(users.APPLICANT)


async def test_early_check_in_notice_replaces_the_reminder(cluster: World) -> None:
    await _advance_to(cluster, DAY_BEFORE + timedelta(days=1))
    await _open_check_in(cluster)
    await _advance_to(cluster, TWO_HOURS_BEFORE)
    (reminder,) = _reminders(cluster, users.APPLICANT)
    assert "Регистрация на собрание открыта" in reminder


async def test_late_yes_is_accepted_with_the_link_and_one_reminder(cluster: World) -> None:
    await _advance_to(cluster, HOUR_BEFORE)
    receipt = await cluster.presses(UNDECIDED, "Буду онлайн")
    assert receipt.startswith("Ответ записан")
    assert LINK in receipt
    before = _message_counts(cluster)
    await _open_check_in(cluster)
    await _advance_to(cluster, START)
    assert (_message_counts(cluster) - before)[UNDECIDED] == 1


async def test_short_notice_is_not_followed_by_a_request_to_reply(world: World) -> None:
    await set_up_members(world)
    await _advance_to(world, DAY_BEFORE - timedelta(minutes=30))
    await schedule_meeting(world, starts="19.03.2026 15:00", reply_by="")
    await world.presses(users.APPLICANT, "Буду очно")
    before = _message_counts(world)
    await _advance_to(world, DAY_BEFORE, TWO_HOURS_BEFORE, START)
    assert _message_counts(world) - before == {users.APPLICANT: 1}


async def test_only_one_reminder_is_sent_after_downtime(cluster: World) -> None:
    restarted = await cluster.restart()
    await _advance_to(restarted, HOUR_BEFORE, HOUR_BEFORE)
    assert len(_reminders(restarted, users.APPLICANT)) == len(_reminders(restarted, UNDECIDED)) == 1
    await restarted.app.close()


@pytest.mark.parametrize("person", [users.APPLICANT, UNDECIDED])
async def test_reminder_overdue_at_night_waits_for_the_morning(cluster: World, person: int) -> None:
    await edit_meeting(cluster, "Начало", "19.03.2026 09:30")
    await cluster.presses(users.APPLICANT, "Буду очно")
    await _advance_to(cluster, datetime(2026, 3, 18, 15, tzinfo=UTC))  # 22:00
    assert not _reminders(cluster, person)
    await _advance_to(cluster, datetime(2026, 3, 19, 2, tzinfo=UTC))
    assert len(_reminders(cluster, person)) == 1


async def test_no_reminder_is_sent_after_the_meeting_starts(cluster: World) -> None:
    before = _message_counts(cluster)
    await _advance_to(cluster, START)
    assert _message_counts(cluster) == before
    assert not _reminders(cluster, UNDECIDED)


async def test_reminders_are_rescheduled_with_the_meeting(cluster: World) -> None:
    await edit_meeting(cluster, "Начало", "26.03.2026 15:00")
    await cluster.presses(users.APPLICANT, "Буду онлайн")
    await _advance_to(cluster, TWO_HOURS_BEFORE)
    assert not _reminders(cluster, users.APPLICANT)
    await _advance_to(cluster, TWO_HOURS_BEFORE + timedelta(days=7))
    assert len(_reminders(cluster, users.APPLICANT)) == 1
