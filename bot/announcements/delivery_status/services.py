"""The report that comes by itself when nothing waits any more, and who hears of a campaign."""

from __future__ import annotations

from datetime import datetime

from bot.announcements.delivery_status import rules, views
from bot.announcements.overview.rules import Announcement, State
from bot.ui.request import Context, JobContext
from bot.ui.screen import Screen


def await_report(context: Context, announcement_id: int, since: datetime) -> None:
    """Look soon whether nothing waits any more."""
    context.store.jobs.schedule(
        "announcement report", str(announcement_id), since + rules.LOOKS_EVERY
    )


def report(job: JobContext) -> None:
    """Bring the report when the last message has been settled; look again while any waits."""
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
    """Tell whoever sent it, or the whole office when that person has left it."""
    for person in rules.concerned(announcement, job.list_staff()):
        job.notify(person, said, kind=kind, key=about)
