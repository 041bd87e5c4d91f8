"""The commands of each role, and the schedule of the weekly task digest."""

from __future__ import annotations

from datetime import datetime, time, timedelta

STRANGER_COMMANDS = ("help",)
COMMON_COMMANDS = ("menu", "help", "language", "cancel", "mydata", "forget")
TASK_COMMANDS = ("desk",)
APPLICANT_COMMANDS = ("organisation",)
MEMBER_COMMANDS = ("participants", "meetings", "ballots", "roadmap")
GUEST_COMMANDS = ("meetings",)
SECRETARY_COMMANDS = ("announce",)
ORGANISER_COMMANDS = ("announce", "applications", "organisers")

WEEKLY_DIGEST_JOB = "week begins"
"""Stored kind of both the job and its message."""

_DIGEST_TIME = time(10)
DIGEST_HORIZON = timedelta(days=14)
"""Tasks due later than this are left for a later digest."""


def next_weekly_digest_at(local_now: datetime) -> datetime:
    """Return the first Monday 10:00 strictly after `local_now`, in the same time zone."""
    monday = local_now.date() + timedelta(days=-local_now.weekday() % 7)
    due_at = datetime.combine(monday, _DIGEST_TIME, local_now.tzinfo)
    return due_at if due_at > local_now else due_at + timedelta(days=7)


def is_weekly_digest_time(local_now: datetime) -> bool:
    """Return whether it is Monday, 10:00 or later."""
    return local_now.weekday() == 0 and local_now.time() >= _DIGEST_TIME
