"""When people are reminded of a milestone, and how early it appears on their desks."""

from __future__ import annotations

from datetime import UTC, date, datetime, time, timedelta

from bot.home.menu.rules import AHEAD
from bot.roadmap.milestones.rules import UNFINISHED, Milestone

USUAL_DAYS = (-7, -3, -1, 0, 1, 3)
"""Days from the due date on which people are reminded, where the milestone names none.

The question about reminders, in planning.ftl, names them too.
"""

REMINDED_AT = time(10)
"""The local hour of every reminder."""

REMINDERS = "milestone reminders"
"""The kind of due work that stands for the nearest reminder of the whole road map."""

REMINDER = "milestone reminder"
"""The kind of message that reminds one person of one milestone; the database keeps this name."""

DESK_DAYS = 14
"""How many days before its due date a milestone appears on the desk of the responsible."""


def next_reminder(milestone: Milestone, *, after: datetime) -> datetime | None:
    """Return the first reminder after a local moment, in UTC; None for finished milestones."""
    zone = after.tzinfo
    moments = [datetime.combine(d, REMINDED_AT, zone).astimezone(UTC) for d in _days(milestone)]
    return min((moment for moment in moments if moment > after), default=None)


def is_said_on_monday(milestone: Milestone, today: date) -> bool:
    """Tell whether the responsible hear of it today in one message with all that they owe."""
    return today.weekday() == 0 and milestone.due - today < AHEAD


def is_last_reminder(milestone: Milestone, day: str, *, today: date) -> bool:
    """Tell whether the reminder of a day has not been followed by another one until today."""
    return bool(days := _days(milestone)) and not any(day < str(d) <= str(today) for d in days)


def _days(milestone: Milestone) -> list[date]:
    """Return the days on which people are reminded, none for finished milestones."""
    if milestone.status not in UNFINISHED:
        return []
    return [milestone.due + timedelta(offset) for offset in milestone.offsets or USUAL_DAYS]
