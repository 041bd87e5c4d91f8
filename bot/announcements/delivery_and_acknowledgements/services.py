"""The report sent at the end of a broadcast, and notices to the sender."""

from __future__ import annotations

from datetime import datetime

from bot.announcements.delivery_and_acknowledgements import rules, views
from bot.announcements.overview.rules import Announcement, AnnouncementState
from bot.ui.request import Context, JobContext
from bot.ui.screen import Screen


def schedule_delivery_report(context: Context, announcement_id: int, since: datetime) -> None:
    """Schedule the job that reports a finished broadcast for POLL_INTERVAL after `since`."""
    context.store.jobs.schedule(
        "announcement report", str(announcement_id), since + rules.POLL_INTERVAL
    )


def send_delivery_report(job: JobContext) -> None:
    """Send the final delivery counts to the sender, or reschedule while messages are queued.

    Does nothing for a withdrawn announcement.
    """
    announcement = job.store.announcements.find(int(job.key))
    if announcement is None or announcement.state is not AnnouncementState.SENT:
        return
    progress = job.store.announcements.get_progress(announcement.id, job.now)
    if progress.waiting:
        since = max(job.now, announcement.opens_at or job.now)
        schedule_delivery_report(job, announcement.id, since)
        return
    notice = views.broadcast_finished_notice(announcement, progress)
    notify_sender(job, announcement, notice, kind="announcement report", key=job.key)


def notify_sender(
    job: JobContext, announcement: Announcement, notice: Screen, *, kind: str, key: str
) -> None:
    """Notify the announcement's sender, or all staff if the sender is no longer on it."""
    for person in rules.sender_or_all_staff(announcement, job.list_staff()):
        job.notify(person, notice, kind=kind, key=key)
