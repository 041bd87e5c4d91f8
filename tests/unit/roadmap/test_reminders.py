"""Timing of milestone reminders."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, date, datetime
from zoneinfo import ZoneInfo

import pytest

from bot.roadmap.milestones.rules import Milestone, MilestoneStatus, Phase, next_reminder_time

NSK = ZoneInfo("Asia/Novosibirsk")
DUE = date(2016, 7, 29)
MILESTONE = Milestone(5, "m05", "", "", Phase.LEGAL_FORM, DUE, organisation_id=23, needs=(4,))


def local_time(day: int, hour: int, month: int = 7) -> datetime:
    return datetime(2016, month, day, hour, tzinfo=NSK)


def list_reminder_times(milestone: Milestone, *, after: datetime) -> list[str]:
    times = []
    while due_at := next_reminder_time(milestone, after=after):
        after = due_at.astimezone(NSK)
        times.append(f"{after:%d.%m %H:%M}")
    return times


def test_default_reminders_are_at_ten_around_the_due_date():
    assert list_reminder_times(MILESTONE, after=local_time(5, 11)) == [
        "22.07 10:00",
        "26.07 10:00",
        "28.07 10:00",
        "29.07 10:00",
        "30.07 10:00",
        "01.08 10:00",
    ]


def test_reminders_stay_at_ten_after_a_change_of_utc_offset():
    """Novosibirsk moved from UTC+6 to UTC+7 on 24 July 2016."""
    before = next_reminder_time(MILESTONE, after=local_time(5, 11))
    after = next_reminder_time(MILESTONE, after=local_time(25, 11))
    assert before == datetime(2016, 7, 22, 4, 0, tzinfo=UTC)
    assert after == datetime(2016, 7, 26, 3, 0, tzinfo=UTC)


def test_custom_offsets_replace_the_defaults():
    custom = replace(MILESTONE, offsets=(-14, 7))
    assert list_reminder_times(custom, after=local_time(5, 11)) == ["15.07 10:00", "05.08 10:00"]


def test_next_reminder_is_strictly_later():
    assert list_reminder_times(MILESTONE, after=local_time(29, 10))[0] == "30.07 10:00"
    assert list_reminder_times(MILESTONE, after=local_time(1, 10, month=8)) == []


@pytest.mark.parametrize("status", [MilestoneStatus.DONE, MilestoneStatus.CANCELLED])
def test_finished_milestone_has_no_reminders(status: MilestoneStatus):
    assert next_reminder_time(replace(MILESTONE, status=status), after=local_time(5, 11)) is None
