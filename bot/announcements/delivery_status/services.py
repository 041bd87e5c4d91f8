"""The report sent at the end of a broadcast, and notices to the sender."""

from __future__ import annotations

from datetime import datetime

from bot.announcements.delivery_status import rules, views
from bot.announcements.overview.rules import Announcement, State
from bot.ui.request import Context, JobContext
from bot.ui.screen import Screen


def await_report(context: Context, announcement_id: int, since: datetime) -> None:
    """Schedule the job that reports a finished broadcast for POLL_INTERVAL after `since`."""
    context.store.jobs.schedule(
        "announcement report", str(announcement_id), since + rules.LOOKS_EVERY
    )


def report(job: JobContext) -> None:
    """Send the final delivery counts to the sender, or reschedule while messages are queued.

    Does nothing for a withdrawn announcement.
    """
    announcement = job.store.announcements.find(int(job.key))
    if announcement is None or announcement.state is not State.SENT:
        return
    progress = job.store.announcements.progress(announcement.id, job.now)
    if progress.waiting:
        since = max(job.now, announcement.opens_at or job.now)
        await_report(job, announcement.id, since)
        return
    said = views.finished(announcement, progress)
    tell_concerned(job, announcement, said, kind="announcement report", about=job.key)


def tell_concerned(
    job: JobContext, announcement: Announcement, said: Screen, *, kind: str, about: str
) -> None:
    """Notify the announcement's sender, or all staff if the sender is no longer on it."""
    for person in rules.concerned(announcement, job.list_staff()):
        job.notify(person, said, kind=kind, key=about)
