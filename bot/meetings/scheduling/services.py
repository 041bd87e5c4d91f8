"""The meeting notice, its before-send checks, and the management screen."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

from bot.meetings.overview.rules import Meeting, Seat, is_ahead
from bot.meetings.overview.services import seats_of
from bot.meetings.rsvp.rules import takes_replies
from bot.meetings.scheduling import views
from bot.ui.feature import id_from_key
from bot.ui.request import Context
from bot.ui.screen import Screen


def notice_of(context: Context, meeting: Meeting) -> Callable[[tuple[Seat, ...]], Screen]:
    """Return a function that builds the meeting notice from a recipient's seats."""
    agenda = context.store.meetings.list_agenda(meeting.id)
    files = context.store.materials.list_of(meeting.id)
    return partial(views.notice, meeting, agenda=agenda, files=files, now=context.local_now)


def say_call(context: Context, person_id: int, key: str) -> Screen | bool:
    """Check a queued notice with key "<meeting id>:<version>" before it is sent.

    Returns False (drop it) if the meeting is no longer upcoming, a rebuilt notice if the plan has
    changed or RSVPs have closed, and True otherwise.
    """
    meeting_id, _, edition = key.partition(":")
    meeting = context.store.meetings.get(int(meeting_id))
    if not is_ahead(meeting, context.now):
        return False
    if takes_replies(meeting, context.now) and edition == str(meeting.edition):
        return True
    seats = seats_of(context, person_id)
    said = notice_of(context, meeting)(seats)
    is_named = meeting.id in context.store.meeting_roles.held_by(person_id)
    return said if seats or is_named else views.for_organisers(said, meeting)


def is_news(context: Context, _person_id: int, key: str) -> bool:
    """Return whether the meeting of a queued change notice is still upcoming."""
    meeting = context.store.meetings.get(id_from_key(key))
    return is_ahead(meeting, context.now)
