"""The schedule of reminders to organisations that have not voted."""

from __future__ import annotations

from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

from bot.ballots.overview.rules import Ballot, is_open_at
from bot.quiet_hours import open_moment

REMINDERS = (timedelta(days=2), timedelta(hours=3))
"""How long before the deadline each reminder is sent."""

_HOUR = timedelta(hours=1)


def reminders(ballot: Ballot, now: datetime, zone: ZoneInfo) -> dict[int, datetime]:
    """Return the send times of future reminders, keyed by nominal hours before the deadline.

    Times are moved out of quiet hours. If two then coincide, only the later reminder remains.
    """
    closes = ballot.closes_at
    if closes is None:
        return {}
    rungs = {open_moment(closes - before, closes, zone): before // _HOUR for before in REMINDERS}
    return {hours: at for at, hours in rungs.items() if at > now}


def is_reminder_due(ballot: Ballot, hours: int, now: datetime) -> bool:
    """Return whether the ballot is open and no later reminder has become due."""
    if ballot.closes_at is None or not is_open_at(ballot, now):
        return False
    later = (ballot.closes_at - each for each in REMINDERS if each < hours * _HOUR)
    return all(now < at for at in later)
