"""The schedule of reminders to organisations that have not voted."""

from __future__ import annotations

from datetime import datetime, timedelta

from bot.ballots.overview.rules import Ballot, is_open_at
from bot.work_calendar import WorkCalendar

REMINDER_LEAD_TIMES = (timedelta(days=2), timedelta(hours=3))
"""How long before the deadline each reminder is sent."""

_HOUR = timedelta(hours=1)


def upcoming_reminders(
    ballot: Ballot, now: datetime, calendar: WorkCalendar
) -> dict[int, datetime]:
    """Return the send times of future reminders, keyed by nominal hours before the deadline.

    Times are moved out of quiet hours. If two then coincide, only the later reminder remains.
    """
    closes_at = ballot.closes_at
    if closes_at is None:
        return {}
    hours_by_send_time = {
        calendar.reminder_time(closes_at - lead_time, closes_at): lead_time // _HOUR
        for lead_time in REMINDER_LEAD_TIMES
    }
    return {hours: send_at for send_at, hours in hours_by_send_time.items() if send_at > now}


def is_reminder_current(ballot: Ballot, hours_before: int, now: datetime) -> bool:
    """Return whether the ballot is open and no later reminder has become due."""
    if ballot.closes_at is None or not is_open_at(ballot, now):
        return False
    shorter = [lead_time for lead_time in REMINDER_LEAD_TIMES if lead_time < hours_before * _HOUR]
    return all(now < ballot.closes_at - lead_time for lead_time in shorter)
