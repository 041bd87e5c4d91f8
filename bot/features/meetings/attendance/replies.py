"""RSVPs that come without a button: filed messages, and the replies that calendars send."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace

from bot.features.assembly.models import MEETING_START_KEY, Meeting, Rsvp
from bot.features.assembly.operations.roll import list_seats
from bot.features.assembly.operations.times import calendar_version
from bot.features.meetings.attendance import guests, rules, services
from bot.features.meetings.attendance.callbacks import RecordGuestRsvp, RecordRsvp
from bot.features.meetings.attendance.labels import RSVP_LABELS
from bot.features.meetings.attendance.seats import (
    get_seat,
    list_own_seats,
)
from bot.framework.acting import ActingFor
from bot.framework.callbacks import Callback
from bot.framework.records import responses
from bot.framework.records.filing import Filing, Reply
from bot.framework.records.models import Response, Subject
from bot.framework.request import Context, Request
from bot.framework.screen import Text

_FILING_OPTIONS = list(Rsvp)
"""The inbox knows an answer only by a number, which is its index here."""


def find_calendar_meeting(context: Context, uid: str) -> Meeting | None:
    """Return the meeting whose calendar file has this UID."""
    ref, _, _domain = uid.partition("@")
    for meeting in context.store.meetings.list_all(is_remote=False):
        if meeting.ref == ref:
            return meeting
    return None


def has_moved_since(context: Context, meeting: Meeting, version: int) -> bool:
    """Return whether the start has changed since this version of the calendar file."""
    oldest_first = context.store.changes.list_for(Subject.of(meeting))[::-1]
    return any(
        version < calendar_version(context, meeting, edit_count, change.at)
        for edit_count, change in enumerate(oldest_first)  # the first is the creation
        if change.field == MEETING_START_KEY
    )


def list_calendar_rsvps(
    context: Context, meeting: Meeting, person_id: int, status: str
) -> list[Callback]:
    """Return the presses that a calendar's reply stands for, one for each own organisation.

    A guest who has no such organisation answers for themselves.
    There are none for a `status` other than "accepted" and "declined".
    """
    if status not in {"accepted", "declined"}:
        return []
    is_accepted = status == "accepted"
    presses: list[Callback] = []
    for seat in list_own_seats(context, meeting, person_id):
        answer = rules.answer_from_calendar(meeting, seat, is_accepted=is_accepted)
        presses.append(RecordRsvp(meeting.id, answer, seat.organisation_id))
    guest = guests.find_guest(context, meeting, person_id)
    if guest and not presses:
        answer = rules.answer_from_calendar(meeting, guest, is_accepted=is_accepted)
        presses.append(RecordGuestRsvp(meeting.id, answer))
    return presses


def _list_options(context: Context, meeting: Meeting) -> dict[int, Text]:
    if not rules.takes_rsvps(meeting, context.now):
        return {}
    answers = rules.list_answers(meeting)
    return {_FILING_OPTIONS.index(answer): RSVP_LABELS[answer] for answer in answers}


def _file_rsvp(
    request: Request, meeting: Meeting, acting_for: ActingFor, reply: Reply, option: int
) -> None:
    seat = get_seat(request, meeting, acting_for.organisation_id)
    answer = _FILING_OPTIONS[option]
    if seat.rsvp is not answer:
        responses.make_way_for_reply(request, meeting, acting_for, reply.sent_at)
        services.save_rsvp(request, meeting, acting_for, answer)


def _list_chosen(context: Context, meeting: Meeting, organisation_id: int) -> list[int]:
    for seat in list_seats(context, meeting, [organisation_id]):
        if seat.rsvp:
            return [_FILING_OPTIONS.index(seat.rsvp)]
    return []


def _restore(
    request: Request, meeting: Meeting, earlier: Response, options: Collection[int]
) -> None:
    """Bring back the RSVP that a filing replaced. `options` is what `_list_chosen` returned."""
    seat = get_seat(request, meeting, earlier.organisation_id)
    answer = _FILING_OPTIONS[min(options)] if options else None
    request.store.seats.save(meeting.id, [replace(seat, rsvp=answer, rsvp_by=earlier.answered_by)])


FILING = Filing(
    _list_options, _file_rsvp, _list_chosen, _restore, guest_options=guests.entry_options
)
"""How staff file a message from the inbox as an RSVP, and undo that."""
