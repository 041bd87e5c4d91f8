"""The meeting notice and its before-send checks."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

from bot.meetings.overview.rules import Meeting, Seat, is_before_start
from bot.meetings.overview.services import list_person_seats
from bot.meetings.scheduling_and_roles import views
from bot.ui.feature import id_from_key
from bot.ui.request import Context
from bot.ui.screen import Screen


def meeting_notice_builder(
    context: Context, meeting: Meeting
) -> Callable[[tuple[Seat, ...]], Screen]:
    """Return a function that builds the meeting notice from a recipient's seats."""
    agenda = context.store.meetings.list_agenda(meeting.id)
    materials = context.store.materials.list_for_meeting(meeting.id)
    notice = views.meeting_notice(meeting, agenda, materials, now=context.local_now)
    return partial(views.with_rsvp_request, notice, meeting, now=context.local_now)


def refresh_meeting_notice(context: Context, person_id: int, key: str) -> Screen | bool:
    """Check a queued notice with key "<meeting id>:<version>" before it is sent.

    Returns False (drop it) if the meeting has begun or is off, a rebuilt notice if the plan has
    changed, and True otherwise.
    """
    meeting_id, _, version = key.partition(":")
    meeting = context.store.meetings.get(int(meeting_id))
    if not is_before_start(meeting, context.now):
        return False
    if version == str(meeting.edition):
        return True
    return meeting_notice_builder(context, meeting)(list_person_seats(context, person_id))


def is_change_notice_relevant(context: Context, _person_id: int, key: str) -> bool:
    """Return whether the meeting of a queued change notice is still to start."""
    meeting = context.store.meetings.get(id_from_key(key))
    return is_before_start(meeting, context.now)
