"""When milestone reminders are sent, and when a milestone appears among the tasks."""

from __future__ import annotations

from datetime import UTC, date, datetime, time, timedelta

from bot.home.menu.rules import AHEAD
from bot.roadmap.milestones.rules import UNFINISHED, Milestone

USUAL_DAYS = (-7, -3, -1, 0, 1, 3)
"""Reminder days relative to the due date, for milestones without their own.

The question about reminders in planning.ftl repeats these values.
"""

REMINDED_AT = time(10)
"""In the cluster's time zone."""

REMINDERS = "milestone reminders"
"""One job serves the whole roadmap; it is scheduled for the earliest reminder."""

REMINDER = "milestone reminder"

DESK_DAYS = 14
"""How long before its due date a milestone appears in its owner's tasks."""


def next_reminder(milestone: Milestone, *, after: datetime) -> datetime | None:
    """Return the first reminder time after `after`, in UTC; None if finished or none is left.

    `after` must be in the cluster's time zone.
    """
    zone = after.tzinfo
    moments = [datetime.combine(d, REMINDED_AT, zone).astimezone(UTC) for d in _days(milestone)]
    return min((moment for moment in moments if moment > after), default=None)


def is_said_on_monday(milestone: Milestone, today: date) -> bool:
    """Return whether today is Monday and the weekly task digest covers the milestone."""
    return today.weekday() == 0 and milestone.due - today < AHEAD


def is_last_reminder(milestone: Milestone, day: str, *, today: date) -> bool:
    """Return whether the milestone is unfinished and no reminder fell due after ISO date `day`."""
    return bool(days := _days(milestone)) and not any(day < str(d) <= str(today) for d in days)


def _days(milestone: Milestone) -> list[date]:
    if milestone.status not in UNFINISHED:
        return []
    return [milestone.due + timedelta(offset) for offset in milestone.offsets or USUAL_DAYS]
