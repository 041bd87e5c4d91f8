"""When milestone reminders are sent, and when a milestone appears among the tasks."""

from __future__ import annotations

from datetime import UTC, date, datetime, time, timedelta

from bot.home.weekly_digest.rules import DIGEST_HORIZON, DIGEST_WEEKDAY
from bot.roadmap.milestones.rules import Milestone

DEFAULT_OFFSET_DAYS = (-7, -3, -1, 0, 1, 3)
"""Reminder days relative to the due date, for milestones without their own.

The question about reminders in planning.ftl repeats these values.
"""

REMINDER_TIME = time(10)
"""In the cluster's time zone."""

MILESTONE_REMINDERS_JOB = "milestone reminders"
"""One job serves the whole roadmap; it is scheduled for the earliest reminder."""

MILESTONE_REMINDER_MESSAGE = "milestone reminder"

TASK_LEAD_DAYS = 14
"""How long before its due date a milestone appears in its owner's tasks."""


def next_reminder_time(milestone: Milestone, *, after: datetime) -> datetime | None:
    """Return the first reminder time after `after`, in UTC; None if finished or none is left.

    `after` must be in the cluster's time zone.
    """
    days = _reminder_dates(milestone)
    times = [datetime.combine(day, REMINDER_TIME, after.tzinfo).astimezone(UTC) for day in days]
    return min((remind_at for remind_at in times if remind_at > after), default=None)


def is_in_weekly_digest(milestone: Milestone, today: date) -> bool:
    """Return whether today is Monday and the weekly task digest covers the milestone."""
    return today.weekday() == DIGEST_WEEKDAY and milestone.due - today < DIGEST_HORIZON


def is_latest_reminder(milestone: Milestone, day: str, *, today: date) -> bool:
    """Return whether the milestone is unfinished and no reminder fell due after ISO date `day`."""
    days = _reminder_dates(milestone)
    return bool(days) and not any(day < str(other_day) <= str(today) for other_day in days)


def _reminder_dates(milestone: Milestone) -> list[date]:
    if not milestone.is_unfinished:
        return []
    offsets = milestone.offsets or DEFAULT_OFFSET_DAYS
    return [milestone.due + timedelta(offset) for offset in offsets]
