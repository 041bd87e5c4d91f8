"""Batched notification of changes to an agenda and its materials."""

from __future__ import annotations

from datetime import datetime

from bot.meetings.agenda import views
from bot.meetings.agenda.rules import TELL, Difference, difference, told_at
from bot.meetings.overview.rules import Meeting, MeetingStatus
from bot.ui.feature import id_from_key
from bot.ui.request import Context, JobContext


def tell_later(context: Context, meeting: Meeting) -> datetime:
    """Schedule one notice of all unannounced agenda and file changes; return its time."""
    at = told_at(meeting.plan, context.now, context.app.zone)
    context.store.jobs.schedule(TELL, str(meeting.id), at)
    return at


def tell_changes(job: JobContext) -> None:
    """Send invitees and organisers one notice of all unannounced agenda and file changes.

    If the meeting has started or is over, the changes are only marked as announced.
    """
    meeting = job.store.meetings.get(int(job.key))
    known = job.store.preparation.take_told(meeting.id, job.now)
    files = job.store.materials.take_untold(meeting.id, job.now)
    agenda = job.store.meetings.list_agenda(meeting.id)
    found = difference(known, agenda) if known else Difference()
    if not (found or files) or not _is_to_come(meeting, job.now):
        return
    said, about = views.changed(meeting, found, files), f"{meeting.id}:{job.now:%Y%m%dT%H%M%S}"
    job.notify_all(job.store.meetings.list_members(), said, kind="meeting agenda", key=about)
    job.notify_organisers(said, kind="meeting agenda", key=about)


def _is_to_come(meeting: Meeting, now: datetime) -> bool:
    """Include the start time itself, which is when last-minute changes are announced."""
    is_on = meeting.status in {MeetingStatus.ANNOUNCED, MeetingStatus.REGISTRATION}
    return is_on and now <= meeting.plan.starts


def is_still_news(context: Context, _person_id: int, key: str) -> bool:
    """Return whether the meeting of a queued notice has neither started nor ended."""
    return _is_to_come(context.store.meetings.get(id_from_key(key)), context.now)
