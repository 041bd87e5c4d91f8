"""When the weekly task digest is sent, and how far ahead it looks."""

from __future__ import annotations

from calendar import MONDAY
from datetime import datetime, time, timedelta

DIGEST_WEEKDAY = MONDAY
_DIGEST_TIME = time(10)
DIGEST_HORIZON = timedelta(days=14)
"""Tasks due later than this are left for a later digest."""


def next_weekly_digest_at(local_now: datetime) -> datetime:
    """Return the first Monday 10:00 strictly after `local_now`, in the same time zone."""
    day = local_now.date() + timedelta(days=(DIGEST_WEEKDAY - local_now.weekday()) % 7)
    due_at = datetime.combine(day, _DIGEST_TIME, local_now.tzinfo)
    return due_at if due_at > local_now else due_at + timedelta(days=7)


def is_weekly_digest_time(local_now: datetime) -> bool:
    """Return whether it is Monday, 10:00 or later."""
    return local_now.weekday() == DIGEST_WEEKDAY and local_now.time() >= _DIGEST_TIME
