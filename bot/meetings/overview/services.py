"""Operations shared by meeting features: a person's seats, the card, notifications."""

from __future__ import annotations

from collections.abc import Callable, Sequence

from bot.meetings.overview import views
from bot.meetings.overview.rules import (
    Meeting,
    MeetingStatus,
    Seat,
    group_seats_by_person,
    is_check_in_open,
)
from bot.meetings.rsvp.rules import RsvpAnswer
from bot.meetings.scheduling_and_roles.views import (
    add_staff_actions,
    meeting_roles_facts,
)
from bot.people.invitations.rules import EmailContact
from bot.people.non_responders.services import reachable_ids
from bot.people.powers_of_attorney.rules import is_authority_valid
from bot.ui.permissions import Permission
from bot.ui.request import Context, Notification, Request
from bot.ui.screen import Progress, Screen, Text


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
    store = request.store
    participation, turnout = load_participation(request, meeting, seats)
    can_upload = request.has_permission(Permission.SCHEDULE_MEETINGS)
    shows_files = can_upload or bool(store.materials.list_for_meeting(meeting.id))
    card = views.meeting_card_screen(
        meeting, participation, turnout, has_materials=shows_files, now=request.now
    )
    if holders := store.meeting_roles.list_for_meeting(meeting.id):
        card = card.append(meeting_roles_facts(holders))
    if not request.has_permission(Permission.RUN_MEETINGS, meeting_id=meeting.id):
        return card
    ballots = store.ballots.list_for_meeting(meeting.id)
    return add_staff_actions(card, meeting, ballots, now=request.local_now)


def load_participation(
    request: Request, meeting: Meeting, seats: tuple[Seat, ...]
) -> tuple[views.Participation, Progress | None]:
    """Return the state of `seats`, and the quorum or its forecast (None if cancelled)."""
    store, ids = request.store, [seat.organisation_id for seat in seats]
    rsvps = store.rsvps.list_answers(meeting.id, ids)
    sources = store.rsvps.list_sources(meeting.id, ids)
    present_ids = frozenset(id_ for id_ in ids if store.attendance.is_present(meeting.id, id_))
    unauthorised_ids = _unauthorised_ids(request, meeting, seats) - present_ids
    turnout = None
    if meeting.status is MeetingStatus.ANNOUNCED:
        turnout = views.quorum_forecast_text(store.rsvps.forecast_quorum(meeting))
    elif meeting.opened_at:
        turnout = views.quorum_line(store.attendance.count_quorum(meeting))
    return views.Participation(seats, rsvps, sources, present_ids, unauthorised_ids), turnout


def _unauthorised_ids(
    request: Request, meeting: Meeting, seats: tuple[Seat, ...]
) -> frozenset[int]:
    """Return the organisations that the user cannot check in for lack of authority."""
    if not is_check_in_open(meeting, request.now):
        return frozenset()
    list_representatives, today = request.store.organisations.list_representatives, request.today
    return frozenset(
        seat.organisation_id
        for seat in seats
        if seat.votes
        for representative in list_representatives(seat.organisation_id)
        if representative.person_id == request.actor.id
        and not is_authority_valid(representative.authority, today)
    )


def list_own_seats(request: Request) -> tuple[Seat, ...]:
    """Return the confirmed organisations that the current user represents."""
    return list_person_seats(request, request.actor.id)


def get_seat(context: Context, organisation_id: int) -> Seat:
    organisation = context.store.organisations.get(organisation_id)
    return Seat(organisation.id, organisation.details.short_name, organisation.votes)


def load_rsvps(context: Context, meeting_id: int, seats: Sequence[Seat]) -> dict[int, RsvpAnswer]:
    """Map the organisation ids of those of `seats` that have answered to their answers."""
    return context.store.rsvps.list_answers(meeting_id, [seat.organisation_id for seat in seats])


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


def recipient_count_text(context: Context, contacts: Sequence[EmailContact] = ()) -> Text:
    """Count the people and organisations that `notify_invitees` reaches, plus `contacts`."""
    invitees = context.store.meetings.list_invitees()
    people = reachable_ids(context, invitees) | {contact.person_id for contact in contacts}
    seats = {invitee.seat for invitee in invitees if invitee.person_id in people}
    return Text.of("meeting-recipients", people=len(people), organisations=len(seats))


def list_person_seats(context: Context, person_id: int) -> tuple[Seat, ...]:
    """Return the confirmed organisations, observers included, that a person represents."""
    organisations = context.store.organisations.list_for_person(person_id)
    return tuple(
        Seat(organisation.id, organisation.details.short_name, organisation.votes)
        for organisation in organisations
        if organisation.is_confirmed
    )
