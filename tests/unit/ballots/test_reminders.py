"""Timing of reminders to organisations that have not voted."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime, timedelta

from bot.ballots.reminders.rules import is_reminder_current, upcoming_reminders
from tests.support.samples.ballots import CLOSES_AT, FOR_AGAINST_BALLOT, MICROSECOND, OPENS_AT, ZONE
from tests.support.samples.calendar import CALENDAR

HOUR = timedelta(hours=1)


def test_reminders_are_due_48_and_3_hours_before_closing():
    both = {48: CLOSES_AT - 48 * HOUR, 3: CLOSES_AT - 3 * HOUR}
    assert upcoming_reminders(FOR_AGAINST_BALLOT, OPENS_AT, CALENDAR) == both
    assert upcoming_reminders(FOR_AGAINST_BALLOT, CLOSES_AT - 48 * HOUR, CALENDAR) == {
        3: CLOSES_AT - 3 * HOUR
    }
    assert upcoming_reminders(FOR_AGAINST_BALLOT, CLOSES_AT, CALENDAR) == {}
    assert upcoming_reminders(replace(FOR_AGAINST_BALLOT, closes_at=None), OPENS_AT, CALENDAR) == {}


def test_reminders_avoid_quiet_hours_and_merge_if_they_coincide():
    early = replace(FOR_AGAINST_BALLOT, closes_at=datetime(2016, 10, 14, 11, 0, tzinfo=ZONE))
    assert upcoming_reminders(early, OPENS_AT, CALENDAR)[3] == datetime(
        2016, 10, 14, 9, 0, tzinfo=ZONE
    )
    monday = replace(FOR_AGAINST_BALLOT, closes_at=datetime(2016, 10, 17, 11, 0, tzinfo=ZONE))
    assert upcoming_reminders(monday, OPENS_AT, CALENDAR) == {
        3: datetime(2016, 10, 17, 9, 0, tzinfo=ZONE)
    }
    at_night = replace(FOR_AGAINST_BALLOT, closes_at=datetime(2016, 10, 14, 6, 0, tzinfo=ZONE))
    last = datetime(2016, 10, 13, 19, 59, tzinfo=ZONE)
    assert upcoming_reminders(at_night, OPENS_AT, CALENDAR)[3] == last


def test_late_reminder_is_dropped_after_the_next_one_or_closing():
    assert is_reminder_current(FOR_AGAINST_BALLOT, 48, CLOSES_AT - 3 * HOUR - MICROSECOND)
    assert not is_reminder_current(FOR_AGAINST_BALLOT, 48, CLOSES_AT - 3 * HOUR)
    assert is_reminder_current(FOR_AGAINST_BALLOT, 3, CLOSES_AT)
    assert not is_reminder_current(FOR_AGAINST_BALLOT, 3, CLOSES_AT + timedelta(seconds=1))
    assert not is_reminder_current(
        replace(FOR_AGAINST_BALLOT, closed_at=OPENS_AT), 3, CLOSES_AT - HOUR
    )
    assert not is_reminder_current(replace(FOR_AGAINST_BALLOT, closes_at=None), 3, CLOSES_AT)
