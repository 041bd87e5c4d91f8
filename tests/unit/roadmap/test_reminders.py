"""People are reminded at ten, before, on and after the due date, and of nothing that is over."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, date, datetime
from zoneinfo import ZoneInfo

import pytest

from bot.roadmap.milestones.rules import Milestone, MilestoneStatus, Phase
from bot.roadmap.reminders import rules

NSK = ZoneInfo("Asia/Novosibirsk")
DUE = date(2016, 7, 29)
MILESTONE = Milestone(5, "m05", "", "", Phase.LEGAL_FORM, DUE, organisation_id=23, needs=(4,))


def local(day: int, hour: int, month: int = 7) -> datetime:
    return datetime(2016, month, day, hour, tzinfo=NSK)


def reminders(milestone: Milestone, *, after: datetime) -> list[str]:
    """Walk from reminder to reminder, as the clock does."""
    found = []
    while moment := rules.next_reminder_time(milestone, after=after):
        after = moment.astimezone(NSK)
        found.append(f"{after:%d.%m %H:%M}")
    return found


def test_the_usual_reminders_come_at_ten_before_on_and_after_the_due_date():
    assert reminders(MILESTONE, after=local(5, 11)) == [
        "22.07 10:00",
        "26.07 10:00",
        "28.07 10:00",
        "29.07 10:00",
        "30.07 10:00",
        "01.08 10:00",
    ]


def test_ten_oclock_is_ten_oclock_on_both_sides_of_the_change_of_zone():
    """Novosibirsk was six hours ahead of UTC until 24 July 2016, and seven since."""
    before = rules.next_reminder_time(MILESTONE, after=local(5, 11))
    after = rules.next_reminder_time(MILESTONE, after=local(25, 11))
    assert before == datetime(2016, 7, 22, 4, 0, tzinfo=UTC)
    assert after == datetime(2016, 7, 26, 3, 0, tzinfo=UTC)


def test_own_days_win_over_the_usual_ones():
    own = replace(MILESTONE, offsets=(-14, 7))
    assert reminders(own, after=local(5, 11)) == ["15.07 10:00", "05.08 10:00"]


def test_a_reminder_is_strictly_later_so_that_none_comes_twice():
    assert reminders(MILESTONE, after=local(29, 10))[0] == "30.07 10:00"
    assert reminders(MILESTONE, after=local(1, 10, month=8)) == []


@pytest.mark.parametrize("status", [MilestoneStatus.DONE, MilestoneStatus.CANCELLED])
def test_nobody_is_reminded_of_what_is_over(status: MilestoneStatus):
    assert rules.next_reminder_time(replace(MILESTONE, status=status), after=local(5, 11)) is None
