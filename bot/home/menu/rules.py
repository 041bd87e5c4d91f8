"""The commands of each role, and the schedule of the weekly task digest."""

from __future__ import annotations

from datetime import datetime, time, timedelta

STRANGER = ("help",)
EVERYBODY = ("menu", "help", "language", "cancel", "mydata", "forget")
DESK = ("desk",)
APPLICANT = ("organisation",)
MEMBER = ("participants", "meetings", "ballots", "roadmap")
GUEST = ("meetings",)
SECRETARY = ("announce",)
ORGANISER = ("announce", "applications", "organisers")

WEEK = "week begins"
"""Stored kind of both the job and its message."""

_AT = time(10)
AHEAD = timedelta(days=14)
"""Tasks due later than this are left for a later digest."""


def next_monday(now: datetime) -> datetime:
    """Return the first Monday 10:00 strictly after `local_now`, in the same time zone."""
    days = -now.weekday() % 7
    found = datetime.combine(now.date() + timedelta(days=days), _AT, now.tzinfo)
    return (
        found
        if found > now
        else datetime.combine(found.date() + timedelta(days=7), _AT, now.tzinfo)
    )


def is_monday(now: datetime) -> bool:
    """Return whether it is Monday, 10:00 or later."""
    return now.weekday() == 0 and now.time() >= _AT
