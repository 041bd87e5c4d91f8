"""When those who have not voted are reminded."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime, timedelta

from bot.ballots.reminders.rules import is_reminder_current, upcoming_reminders
from tests.support.samples.ballots import CLOSING, MOMENT, OPENING, PROPOSAL, ZONE

HOUR = timedelta(hours=1)


def test_the_silent_are_reminded_two_days_and_three_hours_before():
    both = {48: CLOSING - 48 * HOUR, 3: CLOSING - 3 * HOUR}
    assert upcoming_reminders(PROPOSAL, OPENING, ZONE) == both
    assert upcoming_reminders(PROPOSAL, CLOSING - 48 * HOUR, ZONE) == {3: CLOSING - 3 * HOUR}
    assert upcoming_reminders(PROPOSAL, CLOSING, ZONE) == {}
    assert upcoming_reminders(replace(PROPOSAL, closes_at=None), OPENING, ZONE) == {}


def test_a_reminder_waits_for_the_end_of_quiet_hours_and_of_two_that_meet_one_goes():
    early = replace(PROPOSAL, closes_at=datetime(2016, 10, 14, 11, 0, tzinfo=ZONE))
    assert upcoming_reminders(early, OPENING, ZONE)[3] == datetime(2016, 10, 14, 9, 0, tzinfo=ZONE)
    monday = replace(PROPOSAL, closes_at=datetime(2016, 10, 17, 11, 0, tzinfo=ZONE))
    assert upcoming_reminders(monday, OPENING, ZONE) == {
        3: datetime(2016, 10, 17, 9, 0, tzinfo=ZONE)
    }
    at_night = replace(PROPOSAL, closes_at=datetime(2016, 10, 14, 6, 0, tzinfo=ZONE))
    last = datetime(2016, 10, 13, 19, 59, tzinfo=ZONE)
    assert upcoming_reminders(at_night, OPENING, ZONE)[3] == last


def test_a_late_reminder_is_overtaken_by_the_next_and_by_the_end():
    assert is_reminder_current(PROPOSAL, 48, CLOSING - 3 * HOUR - MOMENT)
    assert not is_reminder_current(PROPOSAL, 48, CLOSING - 3 * HOUR)
    assert is_reminder_current(PROPOSAL, 3, CLOSING)
    assert not is_reminder_current(PROPOSAL, 3, CLOSING + timedelta(seconds=1))
    assert not is_reminder_current(replace(PROPOSAL, closed_at=OPENING), 3, CLOSING - HOUR)
    assert not is_reminder_current(replace(PROPOSAL, closes_at=None), 3, CLOSING)
