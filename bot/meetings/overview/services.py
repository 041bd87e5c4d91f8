"""Operations shared by meeting features: a person's seats, the card, notifications."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from functools import partial

from bot.meetings.overview import views
from bot.meetings.overview.rules import (
    Meeting,
    MeetingStatus,
    Seat,
    group_seats_by_person,
    is_before_start,
    is_check_in_open,
)
from bot.meetings.rsvp.rules import RsvpAnswer
from bot.meetings.scheduling_and_roles.views import (
    add_staff_actions,
    meeting_notice,
    meeting_roles_facts,
    with_rsvp_request,
)
from bot.people.non_responders.services import reachable_ids
from bot.ui.permissions import Permission
from bot.ui.request import Context, Notification, Request
from bot.ui.screen import Screen, Text


def has_opened_ballots(context: Context, meeting: Meeting) -> bool:
    """Return whether anything has been put to the vote at the meeting."""
    ballots = context.store.ballots.list_for_meeting(meeting.id)
    return any(ballot.called_at is not None for ballot in ballots)


def load_own_meeting_card(request: Request, meeting_id: int) -> Screen:
    """Build the meeting card for all of the user's organisations."""
    return load_meeting_card(
        request, request.store.meetings.get(meeting_id), list_own_seats(request)
    )


def load_meeting_card(request: Request, meeting: Meeting, seats: tuple[Seat, ...]) -> Screen:
    """Build the current meeting card for the user as the representative of `seats`."""
    store, participation = request.store, load_participation(request, meeting, seats)
    can_upload = request.has_permission(Permission.MANAGE)
    shows_files = can_upload or bool(store.materials.list_for_meeting(meeting.id))
    card = views.meeting_card_screen(
        meeting, participation, has_materials=shows_files, now=request.now
    )
    if holders := store.meeting_roles.list_for_meeting(meeting.id):
        card = card.append(meeting_roles_facts(holders))
    if not request.has_permission(Permission.RUN_MEETINGS, meeting_id=meeting.id):
        return card
    ballots = store.ballots.list_for_meeting(meeting.id)
    return add_staff_actions(card, meeting, ballots, now=request.local_now)


def load_participation(
    request: Request, meeting: Meeting, seats: tuple[Seat, ...]
) -> views.Participation:
    store, ids = request.store, [seat.organisation_id for seat in seats]
    present_ids = {id_ for id_ in ids if store.attendance.is_present(meeting.id, id_)}
    unauthorised_ids = {
        seat.organisation_id
        for seat in seats
        if seat.votes and is_check_in_open(meeting, request.now)
        for person in store.listings.list_for(seat.organisation_id)
        if person.person_id == request.actor.id and person.is_contact
    }
    turnout = None
    if meeting.status is MeetingStatus.ANNOUNCED:
        turnout = views.quorum_forecast_text(store.rsvps.forecast_quorum(meeting))
    elif meeting.opened_at:
        turnout = views.quorum_line(store.attendance.count_quorum(meeting))
    rsvps = store.rsvps.list_current(meeting.id, ids)
    return views.Participation(seats, rsvps, present_ids, unauthorised_ids - present_ids, turnout)


def list_own_seats(request: Request) -> tuple[Seat, ...]:
    """Return the confirmed organisations that the current user represents."""
    return list_person_seats(request, request.actor.id)


def get_seat(context: Context, organisation_id: int) -> Seat:
    organisation = context.store.organisations.get(organisation_id)
    return Seat(organisation.id, organisation.details.short_name, organisation.votes)


def load_rsvps(context: Context, meeting_id: int, seats: Iterable[Seat]) -> dict[int, RsvpAnswer]:
    """Map the organisation ids of those of `seats` that have answered to their answers."""
    return context.store.rsvps.list_answers(meeting_id, {seat.organisation_id for seat in seats})


def seats_without_rsvp(context: Context, meeting_id: int, seats: Sequence[Seat]) -> list[Seat]:
    rsvps = load_rsvps(context, meeting_id, seats)
    return [seat for seat in seats if seat.organisation_id not in rsvps]


def notify_invitees(
    context: Context,
    meeting: Meeting,
    build_notice: Callable[[tuple[Seat, ...]], Screen],
    *,
    kind: str,
    key: str,
) -> int:
    """Notify all representatives and holders of meeting roles, each person once.

    `build_notice` receives the recipient's seats, which are empty for a role holder who represents
    nobody. Returns the number of representatives who can be reached.
    """
    seats_by_person = group_seats_by_person(context.store.meetings.list_invitees())
    context.notify_each(
        Notification(person, build_notice(seats), kind, key)
        for person, seats in seats_by_person.items()
    )
    holders = context.store.meeting_roles.list_for_meeting(meeting.id)
    context.notify_all(holders, build_notice(()), kind=kind, key=key)
    return len(reachable_ids(context, seats_by_person))


def recipient_count_text(context: Context) -> Text:
    """Count the people and organisations that `notify_invitees` reaches."""
    invitees = context.store.meetings.list_invitees()
    people = reachable_ids(context, invitees)
    seats = {invitee.seat for invitee in invitees if invitee.person_id in people}
    return Text.of("meeting-recipients", people=len(people), organisations=len(seats))


def list_person_seats(context: Context, person_id: int) -> tuple[Seat, ...]:
    """Return the confirmed organisations, observers included, that a person represents."""
    listings = context.store.listings.list_for_person(person_id)
    contact_ids = {listing.organisation_id for listing in listings if listing.is_contact}
    return tuple(
        Seat(each.id, each.details.short_name, each.votes, is_contact=each.id in contact_ids)
        for each in context.store.organisations.list_for_person(person_id)
        if each.is_participant
    )


def meeting_notice_builder(
    context: Context, meeting: Meeting
) -> Callable[[tuple[Seat, ...]], Screen]:
    """Return a function that builds the meeting notice from a recipient's seats."""
    agenda = context.store.meetings.list_agenda(meeting.id)
    materials = context.store.materials.list_for_meeting(meeting.id)
    notice = meeting_notice(meeting, agenda, materials, now=context.local_now)
    return partial(with_rsvp_request, notice, meeting, now=context.local_now)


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
