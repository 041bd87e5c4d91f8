"""Meeting reminders: recipients, timing, quiet hours and catching up after downtime."""

from __future__ import annotations

from datetime import UTC, datetime

import pytest

from tests.support import users
from tests.support.snapshots import cached_step
from tests.support.steps.meetings import (
    CERAMICS,
    LINK,
    OBSERVER,
    PLACE,
    REPRESENTATIVES,
    edit_meeting,
    message_texts,
    open_meeting_controls,
    schedule_meeting,
    set_up_members,
)
from tests.support.world import World

DAY_BEFORE = datetime(2026, 3, 18, 3, tzinfo=UTC)
TWO_HOURS_BEFORE = datetime(2026, 3, 19, 6, tzinfo=UTC)


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    """A meeting on Thursday, 19 March at 15:00; only one participant has sent an RSVP."""
    await set_up_members(world)
    await schedule_meeting(world, starts="19.03.2026 15:00", reply_by="16.03.2026 18:00")
    await world.presses(users.APPLICANT, "Буду очно")
    return world


async def _advance_to(world: World, when: datetime) -> None:
    world.clock.current_time = when
    await world.settle()


def _reminders(world: World, person: int) -> list[str]:
    return [text for text in message_texts(world, person) if text.startswith("Напоминаем")]


async def test_non_responders_are_reminded_once_and_attendees_twice(
    cluster: World,
) -> None:
    await _advance_to(cluster, datetime(2026, 3, 14, 7, 59, tzinfo=UTC))
    assert not _reminders(cluster, REPRESENTATIVES[CERAMICS])
    # due on Saturday, so deferred to Monday, 09:00
    await _advance_to(cluster, datetime(2026, 3, 16, 2, tzinfo=UTC))
    (rsvp_reminder,) = _reminders(cluster, REPRESENTATIVES[CERAMICS])
    assert "ответ нужен до 16 марта 2026" in rsvp_reminder
    assert "Ещё не ответили: ООО «Приобская биокерамика»" in rsvp_reminder
    assert len(_reminders(cluster, REPRESENTATIVES[OBSERVER])) == 1
    assert not _reminders(cluster, users.APPLICANT)

    await cluster.presses(REPRESENTATIVES[CERAMICS], "Не смогу")
    await _advance_to(cluster, DAY_BEFORE)
    assert len(_reminders(cluster, users.APPLICANT)) == 1
    await _advance_to(cluster, TWO_HOURS_BEFORE)
    assert len(_reminders(cluster, users.APPLICANT)) == 2
    assert "19 марта 2026 г., четверг, 15:00 (НСК)" in _reminders(cluster, users.APPLICANT)[1]
    assert _reminders(cluster, REPRESENTATIVES[CERAMICS]) == [rsvp_reminder], (
        "no other reminder was sent"
    )


async def test_only_one_reminder_is_sent_after_downtime(cluster: World) -> None:
    restarted = await cluster.restart()
    await _advance_to(restarted, TWO_HOURS_BEFORE)
    assert len(_reminders(restarted, users.APPLICANT)) == 1
    await _advance_to(restarted, TWO_HOURS_BEFORE)
    assert len(_reminders(restarted, users.APPLICANT)) == 1
    assert not _reminders(restarted, REPRESENTATIVES[CERAMICS])  # the RSVP deadline has passed
    await restarted.app.close()


async def test_overdue_reminder_respects_quiet_hours(cluster: World) -> None:
    await _advance_to(cluster, datetime(2026, 3, 18, 16, tzinfo=UTC))  # 23:00
    assert not _reminders(cluster, users.APPLICANT)
    await _advance_to(cluster, datetime(2026, 3, 19, 2, tzinfo=UTC))
    assert len(_reminders(cluster, users.APPLICANT)) == 1


async def test_no_reminder_is_sent_after_the_meeting_starts(cluster: World) -> None:
    await _advance_to(cluster, datetime(2026, 3, 19, 8, tzinfo=UTC))
    assert not _reminders(cluster, users.APPLICANT)


async def test_reminders_are_rescheduled_with_the_meeting(cluster: World) -> None:
    await edit_meeting(cluster, "Начало", "26.03.2026 15:00")
    await cluster.presses(users.APPLICANT, "Буду онлайн")
    await _advance_to(cluster, TWO_HOURS_BEFORE)
    assert not [t for t in _reminders(cluster, users.APPLICANT) if "о собрании" in t]
    await _advance_to(cluster, datetime(2026, 3, 25, 3, tzinfo=UTC))
    assert len([t for t in _reminders(cluster, users.APPLICANT) if "о собрании" in t]) == 1


async def test_reminders_overdue_at_night_are_sent_as_one_in_the_morning(
    cluster: World,
) -> None:
    await edit_meeting(cluster, "Начало", "19.03.2026 09:30")
    await cluster.presses(users.APPLICANT, "Буду очно")
    await _advance_to(
        cluster, datetime(2026, 3, 18, 15, tzinfo=UTC)
    )  # 22:00; both reminders are overdue
    assert not [t for t in _reminders(cluster, users.APPLICANT) if "о собрании" in t]
    await _advance_to(cluster, datetime(2026, 3, 19, 2, tzinfo=UTC))
    assert len([t for t in _reminders(cluster, users.APPLICANT) if "о собрании" in t]) == 1


async def test_last_reminder_gives_venue_or_link_according_to_rsvp(cluster: World) -> None:
    await cluster.presses(REPRESENTATIVES[CERAMICS], "Буду онлайн")
    await _advance_to(cluster, TWO_HOURS_BEFORE)
    await _advance_to(cluster, datetime(2026, 3, 19, 7, tzinfo=UTC))
    in_person, online = cluster.screen(users.APPLICANT), cluster.screen(REPRESENTATIVES[CERAMICS])
    assert "четверг, 15:00 (НСК)\nМесто: " + PLACE in in_person
    assert LINK not in in_person
    assert "четверг, 15:00 (НСК)\nСсылка: " + LINK in online
    assert PLACE not in online
    assert len(_reminders(cluster, users.APPLICANT)) == 2, "two hours and one hour before"


async def test_organiser_chooses_reminder_times(cluster: World) -> None:
    await open_meeting_controls(cluster)
    screen_text = await cluster.presses(users.ORGANISER, "Напоминания")
    assert "— за час: 19 марта 2026 г., четверг, 14:00" in screen_text
    assert "— за неделю: не приходит" in screen_text
    await cluster.presses(users.ORGANISER, "Отключить: за два часа", "Включить: за неделю")
    await cluster.presses(users.ORGANISER, "Отключить: накануне")
    restarted = await cluster.restart()
    await _advance_to(restarted, datetime(2026, 3, 12, 3, tzinfo=UTC))
    assert len(_reminders(restarted, users.APPLICANT)) == 1
    await _advance_to(restarted, DAY_BEFORE)
    await _advance_to(restarted, TWO_HOURS_BEFORE)
    assert len(_reminders(restarted, users.APPLICANT)) == 1
    await _advance_to(restarted, datetime(2026, 3, 19, 7, tzinfo=UTC))
    assert len(_reminders(restarted, users.APPLICANT)) == 2
    await restarted.app.close()


async def test_rsvp_deadline_cannot_be_extended_after_the_start(cluster: World) -> None:
    await _advance_to(cluster, datetime(2026, 3, 19, 9, tzinfo=UTC))
    deadline = await cluster.rows("SELECT reply_by FROM meetings")
    message_id = cluster.messages(users.ORGANISER)[-1]["message_id"]
    cluster.telegram.press(users.ORGANISER, message_id, "sl:1")
    await cluster.settle()
    assert await cluster.rows("SELECT reply_by FROM meetings") == deadline
    assert "больше не отмечают" in cluster.alert(users.ORGANISER)


async def test_opening_check_in_early_keeps_the_last_reminder(cluster: World) -> None:
    await _advance_to(cluster, DAY_BEFORE)
    cluster.clock.tick(days=1)
    await open_meeting_controls(cluster)
    await cluster.presses(users.ORGANISER, "Открыть регистрацию", "Открыть сейчас")
    assert await cluster.rows("SELECT status FROM meetings") == [("registration",)]
    await _advance_to(cluster, TWO_HOURS_BEFORE)
    assert len(_reminders(cluster, users.APPLICANT)) == 2
