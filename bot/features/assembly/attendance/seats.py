"""Reads a meeting's seats: the quorum, a user's own, and who came for each."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from bot.features.assembly.attendance import rules
from bot.features.assembly.counting.majorities import quorum_needed
from bot.features.assembly.models import Meeting, Rsvp, Seat, Stage
from bot.features.assembly.operations.roll import list_seats
from bot.framework.records import responses
from bot.framework.request import Context
from bot.lib.refusal import Refusal


@dataclass(frozen=True)
class Quorum:
    """Counts of the organisations that vote."""

    count: int
    """Before the meeting, those that promised; during it, those in the hall; then, who came."""
    eligible: int
    needed: int
    stage: Stage


def count_quorum(context: Context, meeting: Meeting) -> Quorum:
    voters = context.store.attendance.count_voters(meeting, rules.PROMISES)
    counts = {
        Stage.BEFORE: voters.promised,
        Stage.RUNNING: voters.in_hall,
        Stage.AFTER: voters.present,
    }
    rule = meeting.quorum or context.store.bodies.get(meeting.body_id).terms.quorum
    needed, stage = max(quorum_needed(rule, voters.eligible), 1), meeting.stage(context.now)
    return Quorum(counts[stage], voters.eligible, needed, stage)


def get_seat(context: Context, meeting: Meeting, organisation_id: int) -> Seat:
    seats = list_seats(context, meeting, [organisation_id])
    if not seats:
        raise Refusal("attendance-not-invited")
    return seats[0]


def list_invited_ids(context: Context, meeting: Meeting) -> list[int]:
    return [seat.organisation_id for seat in list_seats(context, meeting)]


def filter_own(context: Context, person_id: int, seats: Sequence[Seat]) -> list[Seat]:
    """Return the seats of the organisations for which a person is listed, even as a contact."""
    listings = context.store.listings.list_for_person(person_id)
    own_ids = {listing.organisation_id for listing in listings}
    return [seat for seat in seats if seat.organisation_id in own_ids]


def name_attendees(context: Context, meeting: Meeting, seats: Sequence[Seat]) -> Mapping[int, str]:
    """Return the names of those who came, where they are known, by organisation id."""
    known = context.store.attendance.list_attendee_names(meeting.id)
    names = {s.organisation_id: s.attendee_name or known.get(s.organisation_id) for s in seats}
    return {organisation_id: name for organisation_id, name in names.items() if name}


def list_entered_rsvp_ids(context: Context, meeting: Meeting) -> set[int]:
    """Return the organisations whose RSVP staff entered."""
    return {r.organisation_id for r in responses.list_for(context, meeting) if r.is_entered}


def rsvp_version(seat: Seat) -> int:
    """Return a number that changes with the answer; 0 if there is none."""
    return list(Rsvp).index(seat.rsvp) + 1 if seat.rsvp else 0
