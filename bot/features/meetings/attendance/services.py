"""Saves RSVPs, check-ins and their corrections."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.features.assembly.models import Meeting, MeetingStage, Presence, Rsvp, Seat
from bot.features.assembly.operations import attendance
from bot.features.assembly.operations.cards import redraw_attendance
from bot.features.assembly.operations.hall_numbers import fix_numbers
from bot.features.ballots.sending_to_phones import send_to_latecomers
from bot.features.meetings.attendance import rules
from bot.features.meetings.attendance.labels import RSVP_LABELS
from bot.features.meetings.attendance.seats import get_seat
from bot.features.people.listings.services import find_or_add_person
from bot.features.people.models import Listing
from bot.framework.acting import ActingFor
from bot.framework.records import responses
from bot.framework.records.models import Subject
from bot.framework.request import Context, Request
from bot.lib.refusal import Refusal


def set_guests_present(
    context: Context, meeting: Meeting, person_ids: Sequence[int], *, is_present: bool
) -> None:
    repository = context.store.attendance
    if repository.set_guests_present(meeting.id, person_ids, is_present=is_present):
        action = "guests checked in" if is_present else "guest check-in removed"
        context.audit(action, meeting=meeting.id)
        fix_numbers(context, meeting, context.store.meetings.list_guests(meeting.id))
        context.store.cards.mark_stale_for_people(Subject.of(meeting), person_ids, context.now)
        redraw_attendance(context, meeting, ())


def add_present_guest(request: Request, meeting: Meeting, name: str) -> None:
    """Check in the guest of this name, adding them to the meeting's guests if they are new."""
    repository = request.store.meetings
    guests = repository.list_guests(meeting.id)
    ids_by_name = {guest.name: guest.person_id for guest in guests}
    known_id = ids_by_name.get(name) or repository.find_guest_without_address(name)
    person_id = known_id or find_or_add_person(request, name, None).id
    person_ids = {person_id, *(guest.person_id for guest in guests)}
    repository.replace_guests(meeting.id, sorted(person_ids), request.now)
    set_guests_present(request, meeting, [person_id], is_present=True)
    request.redraw_cards(meeting)


def save_rsvp(request: Request, meeting: Meeting, acting_for: ActingFor, answer: Rsvp) -> None:
    """Save an RSVP. The organisation is told of one that staff enter.

    Raises:
        Refusal: If the meeting does not take this answer.
    """
    rules.check_rsvp(meeting, answer, request.now)
    seat = get_seat(request, meeting, acting_for.organisation_id)
    if acting_for.is_entered and seat.rsvp:
        if seat.rsvp is answer:
            return
        request.store.responses.clear(Subject.of(meeting), [seat.organisation_id])
    answered = replace(seat, rsvp=answer, rsvp_by=request.actor.id)
    if answered != seat:
        request.store.seats.save(meeting.id, [answered])
        request.audit(
            "rsvp saved", meeting=meeting.id, organisation=seat.organisation_id, answer=answer
        )
    responses.mark_answered(request, meeting, acting_for, RSVP_LABELS[answer])


def check_is_open(context: Context, meeting: Meeting) -> None:
    """Raise Refusal unless people can check themselves in now."""
    rules.check_takes_attendance(meeting, context.now)
    if meeting.stage(context.now) is MeetingStage.AFTER:
        raise Refusal("attendance-closed")


def check_in_self(request: Request, meeting: Meeting, seat: Seat, mode: Presence) -> None:
    """Check the user in for their organisation, unless a colleague who is still there has."""
    if seat.is_in_hall and not seat.is_entered and seat.attendee_id != request.actor.id:
        return
    arrived = replace(
        seat,
        is_online=mode is Presence.ONLINE,
        is_entered=False,
        attendee_id=request.actor.id,
        attendee_name=None,
        attendee_position=None,
    )
    attendance.check_in(request, meeting, [arrived])


def enter_arrivals(request: Request, meeting: Meeting, seats: Sequence[Seat]) -> list[Seat]:
    """Check in and return those that are not present yet, with the attendees that lists show."""
    listings = request.store.listings.list_by_organisation()
    arrived = [
        rules.as_entered(seat, listings.get(seat.organisation_id, ()))
        for seat in seats
        if not seat.is_present
    ]
    _enter(request, meeting, arrived)
    return arrived


def _enter(request: Request, meeting: Meeting, seats: Sequence[Seat]) -> None:
    """Check in these seats, and send them any ballot that is open.

    Those who check themselves in need no such message: the reply shows them the ballot.
    """
    attendance.check_in(request, meeting, seats)
    send_to_latecomers(request, meeting, {seat.organisation_id for seat in seats})


def enter_presence(request: Request, meeting: Meeting, seat: Seat, presence: Presence) -> None:
    """Correct whether and how an organisation attends."""
    if presence is rules.presence_of(seat) or (presence is Presence.PRESENT and seat.is_in_hall):
        return
    if presence is Presence.ABSENT:
        attendance.remove_attendance(request, meeting, [seat])
    elif presence is Presence.LEFT and seat.is_present:
        attendance.set_left(request, meeting, seat)
    elif presence in {Presence.PRESENT, *rules.list_modes(meeting)}:
        listings = request.store.listings.list_for(seat.organisation_id)
        entered = rules.as_entered(seat, listings)
        if presence is not Presence.PRESENT:
            entered = replace(entered, is_online=presence is Presence.ONLINE)
        _save_row(request, meeting, entered, is_arrival=not seat.is_in_hall)
    else:
        raise Refusal("attendance-mode-impossible")


def enter_attendee(
    request: Request, meeting: Meeting, seat: Seat, attendee: Listing | tuple[str, str]
) -> None:
    """Record who came: a listed person, or a name and a position, either of which may be ""."""
    entered = replace(rules.as_entered(seat, ()), is_entered=True)
    if isinstance(attendee, Listing):
        corrected = replace(
            entered, attendee_id=attendee.person_id, attendee_name=None, attendee_position=None
        )
    else:
        name, position = attendee
        corrected = replace(
            entered,
            attendee_id=None,
            attendee_name=name or None,
            attendee_position=position or None,
        )
    _save_row(request, meeting, corrected, is_arrival=not seat.is_present)


def _save_row(request: Request, meeting: Meeting, seat: Seat, *, is_arrival: bool) -> None:
    if is_arrival:
        _enter(request, meeting, [seat])
    else:
        request.store.seats.save(meeting.id, [seat])
        request.audit("attendance corrected", meeting=meeting.id, organisation=seat.organisation_id)
