"""Who is invited to a meeting, who votes in a ballot, and by which rules."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace

from bot.features.assembly.models import Ballot, Meeting, Member, RollEntry, Seat, VotingTerms
from bot.features.assembly.operations.past_members import list_members_at
from bot.features.people.listings.rules import filter_representatives
from bot.framework.request import Context
from bot.lib.parsing.text_folding import pad_numbers


def list_seats(
    context: Context, meeting: Meeting, only_ids: Collection[int] | None = None
) -> list[Seat]:
    """Return the invited organisations by name, with their RSVPs and attendance.

    Until the meeting is closed they are the body's members, and whoever has come.
    """
    stored_seats = context.store.seats.list_for(meeting.id, only_ids)
    if meeting.closed_at:
        return stored_seats
    if has_reached_end(context, meeting):
        members = list_members_at(context, meeting.body_id, meeting.ends_at, only_ids)
    else:
        members = context.store.bodies.list_members(meeting.body_id, only_ids)
    return to_seats(members, stored_seats)


def list_voting_seats(context: Context, meeting: Meeting) -> list[Seat]:
    """Return the seats that count towards the quorum."""
    return [seat for seat in list_seats(context, meeting) if seat.votes]


def list_invited_ids(context: Context, meeting: Meeting) -> list[int]:
    return [seat.organisation_id for seat in list_seats(context, meeting)]


def list_in_hall_ids(
    context: Context, meeting_id: int, only_ids: Collection[int] | None = None
) -> set[int]:
    """Return the organisations that have checked in and have not left."""
    seats = context.store.seats.list_for(meeting_id, only_ids)
    return {seat.organisation_id for seat in seats if seat.is_in_hall}


def get_meeting_terms(context: Context, meeting: Meeting) -> VotingTerms:
    """Return the present rules of a meeting's body, with its own quorum once that is fixed."""
    terms = context.store.bodies.get(meeting.body_id).terms
    return replace(terms, quorum=meeting.quorum or terms.quorum)


def has_reached_end(context: Context, meeting: Meeting) -> bool:
    """Return whether a meeting's time is over, so that a change of members no longer reaches it."""
    return not meeting.is_remote and meeting.ends_at < context.now


def to_seats(members: Sequence[Member], stored_seats: Sequence[Seat]) -> list[Seat]:
    """Return a seat for each member, and one without a vote for anybody else who has come."""
    unmatched = {seat.organisation_id: seat for seat in stored_seats}
    seats = []
    for member in members:
        seat = unmatched.pop(member.organisation_id, None)
        if seat is None:
            seats.append(Seat(member.organisation_id, member.name, votes=member.votes))
        else:
            seats.append(replace(seat, name=member.name, votes=member.votes))
    for seat in unmatched.values():  # these are no longer members
        if seat.is_present:
            seats.append(replace(seat, votes=False))
    return sorted(seats, key=lambda seat: pad_numbers(seat.name))


def build_roll(context: Context, meeting: Meeting, ballot: Ballot) -> list[RollEntry]:
    """Return the roll that a ballot would have if it opened now."""
    left_out_ids = set(ballot.left_out_ids)
    # A closed meeting still has a merged organisation under its old id, so both ids count.
    for organisation in context.store.organisations.get_many(ballot.left_out_ids).values():
        if organisation.merged_into_id is not None:
            left_out_ids.add(organisation.merged_into_id)

    listings_by_organisation = context.store.listings.list_by_organisation()
    roll = []
    for seat in list_voting_seats(context, meeting):
        listings = listings_by_organisation.get(seat.organisation_id, ())
        representative_ids = [listing.person_id for listing in filter_representatives(listings)]
        entry = RollEntry(
            seat.organisation_id,
            seat.name,
            is_left_out=seat.organisation_id in left_out_ids,
            is_present=seat.is_in_hall,
            representative_ids=tuple(representative_ids),
        )
        roll.append(entry)
    return roll
