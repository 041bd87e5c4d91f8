"""Everybody hears in one message of what has changed in an agenda and its files."""

from __future__ import annotations

from datetime import datetime

from bot.meetings.agenda import views
from bot.meetings.agenda.rules import TELL, Difference, difference, told_at
from bot.meetings.overview.rules import Meeting, MeetingStatus
from bot.ui.feature import subject_of
from bot.ui.request import Due, Occasion


def tell_later(occasion: Occasion, meeting: Meeting) -> datetime:
    """Let everybody be told of the changes so far, and of those of the next minutes."""
    at = told_at(meeting.plan, occasion.now, occasion.house.zone)
    occasion.store.due_work.schedule(TELL, str(meeting.id), at)
    return at


def tell_changes(due: Due) -> None:
    """Tell everybody who is invited, and the organisers, what is different; each once."""
    meeting = due.store.meetings.get(int(due.about))
    known = due.store.preparation.take_told(meeting.id, due.now)
    files = due.store.materials.take_untold(meeting.id, due.now)
    agenda = due.store.meetings.list_agenda(meeting.id)
    found = difference(known, agenda) if known else Difference()
    if not (found or files) or not _is_to_come(meeting, due.now):
        return
    said, about = views.changed(meeting, found, files), f"{meeting.id}:{due.now:%Y%m%dT%H%M%S}"
    due.tell_all(due.store.meetings.list_members(), said, kind="meeting agenda", about=about)
    due.tell_organisers(said, kind="meeting agenda", about=about)


def _is_to_come(meeting: Meeting, now: datetime) -> bool:
    """Tell whether people can still prepare; the last changes are told at the very beginning."""
    is_on = meeting.status in {MeetingStatus.ANNOUNCED, MeetingStatus.REGISTRATION}
    return is_on and now <= meeting.plan.starts


def is_still_news(occasion: Occasion, _person_id: int, about: str) -> bool:
    return _is_to_come(occasion.store.meetings.get(subject_of(about)), occasion.now)
