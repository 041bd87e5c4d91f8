"""Tells a sender when her message will go. `bot.runtime.delivery.timing` has the rule."""

from __future__ import annotations

from datetime import datetime

from bot.framework import dates
from bot.framework.request import Context
from bot.framework.screen import Text


def label_button(context: Context, at: datetime, usual_label: Text) -> Text:
    """Return the label of the button that sends: with the time, if the sender chose a later one."""
    if at <= context.now:
        return usual_label
    day = dates.short_day(context, dates.local_day(context, at))
    return Text.of("send-at", day=day, time=dates.clock_time(context, at))


def find_for_job(context: Context, kind: str, key: str) -> datetime | None:
    """Return when the news that a job is gathering will go; None unless the job is waiting."""
    for job in context.store.jobs.list_waiting(kind):
        if job.key == key:
            at = max(job.due_at, context.now)
            return context.app.calendar.next_working_time(at) if job.is_automatic else at
    return None
