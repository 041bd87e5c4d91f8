"""The notice of a meeting, in the words of the moment in which it is sent."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

from bot.meetings.overview.rules import Meeting, Seat, is_ahead
from bot.meetings.overview.services import seats_of
from bot.meetings.rsvp.rules import takes_replies
from bot.meetings.scheduling import views
from bot.ui.feature import subject_of
from bot.ui.request import Occasion
from bot.ui.screen import Screen


def notice_of(occasion: Occasion, meeting: Meeting) -> Callable[[tuple[Seat, ...]], Screen]:
    """Return what announces a meeting to somebody, by the organisations they act for."""
    agenda = occasion.store.meetings.list_agenda(meeting.id)
    files = occasion.store.materials.list_of(meeting.id)
    return partial(views.notice, meeting, agenda=agenda, files=files, now=occasion.local_now)


def say_call(occasion: Occasion, person_id: int, about: str) -> Screen | bool:
    """Call people to a meeting as it is planned now; not once it should have begun."""
    meeting_id, _, edition = about.partition(":")
    meeting = occasion.store.meetings.get(int(meeting_id))
    if not is_ahead(meeting, occasion.now):
        return False
    if takes_replies(meeting, occasion.now) and edition == str(meeting.edition):
        return True
    seats = seats_of(occasion, person_id)
    said = notice_of(occasion, meeting)(seats)
    is_named = meeting.id in occasion.store.meeting_roles.held_by(person_id)
    return said if seats or is_named else views.for_organisers(said, meeting)


def is_news(occasion: Occasion, _person_id: int, about: str) -> bool:
    """Tell whether a change matters: the meeting has not begun."""
    meeting = occasion.store.meetings.get(subject_of(about))
    return is_ahead(meeting, occasion.now)
