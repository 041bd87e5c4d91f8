"""RSVPs that come without a button: filed messages, and the replies that calendars send."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace

from bot.features.assembly import callbacks
from bot.features.assembly.attendance import rules, services
from bot.features.assembly.attendance.seats import filter_own, get_seat, rsvp_version
from bot.features.assembly.models import Meeting, Rsvp
from bot.features.assembly.operations.roll import list_seats
from bot.framework.acting import ActingFor
from bot.framework.records import responses
from bot.framework.records.filing import Filing, Reply
from bot.framework.records.models import Response, Subject
from bot.framework.request import Context, Request
from bot.framework.screen import Text


def find_calendar_meeting(context: Context, uid: str) -> Meeting | None:
    """Return the meeting whose calendar file has this UID."""
    meetings = context.store.meetings.list_all(is_remote=False)
    return next((meeting for meeting in meetings if meeting.ref == uid.partition("@")[0]), None)


def has_moved_since(context: Context, meeting: Meeting, version: int) -> bool:
    """Return whether the start has changed since this version of the calendar file."""
    oldest_first = context.store.changes.list_for(Subject.of(meeting))[::-1]
    return any(change.field == "meeting_start" for change in oldest_first[version + 1 :])


def list_calendar_rsvps(
    context: Context, meeting: Meeting, person_id: int, status: str
) -> list[callbacks.RecordRsvp]:
    """Return the presses that a calendar's reply stands for, one for each own organisation.

    There are none for a `status` other than "accepted" and "declined".
    """
    if status not in {"accepted", "declined"}:
        return []
    return [
        callbacks.RecordRsvp(
            meeting.id,
            rules.answer_from_calendar(meeting, seat, is_accepted=status == "accepted"),
            seat.organisation_id,
        )
        for seat in filter_own(context, person_id, list_seats(context, meeting))
    ]


def _list_options(context: Context, meeting: Meeting) -> dict[int, Text]:
    answers = rules.list_answers(meeting) if rules.takes_rsvps(meeting, context.now) else ()
    return {list(Rsvp).index(answer): Text(f"rsvp-{answer}") for answer in answers}


def _file_rsvp(
    request: Request, meeting: Meeting, acting_for: ActingFor, reply: Reply, option: int
) -> None:
    seat, answer = get_seat(request, meeting, acting_for.organisation_id), list(Rsvp)[option]
    if seat.rsvp is not answer:
        responses.make_way_for_reply(request, meeting, acting_for, reply.sent_at)
        services.save_rsvp(request, meeting, acting_for, answer, rsvp_version(seat))


def _list_chosen(context: Context, meeting: Meeting, organisation_id: int) -> list[int]:
    seats = (s for s in list_seats(context, meeting) if s.organisation_id == organisation_id)
    return [list(Rsvp).index(seat.rsvp) for seat in seats if seat.rsvp]


def _restore(
    request: Request, meeting: Meeting, earlier: Response, options: Collection[int]
) -> None:
    seat = get_seat(request, meeting, earlier.organisation_id)
    answer = next((list(Rsvp)[option] for option in options), None)
    request.store.seats.save(meeting.id, [replace(seat, rsvp=answer, rsvp_by=earlier.answered_by)])


FILING = Filing(_list_options, _file_rsvp, _list_chosen, _restore)
