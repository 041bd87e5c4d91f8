"""Who is invited to a meeting, and who votes in a ballot."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace

from bot.features.assembly.models import Ballot, Meeting, RollEntry, Seat
from bot.framework.request import Context


def list_seats(
    context: Context, meeting: Meeting, only_ids: Collection[int] | None = None
) -> list[Seat]:
    """Return the invited organisations by name, with their RSVPs and attendance.

    Until the meeting is closed they are the body's present members, and whoever has come.
    """
    stored = context.store.seats.list_for(meeting.id, only_ids)
    if meeting.closed_at:
        return stored
    by_id = {seat.organisation_id: seat for seat in stored}
    seats = []
    for member in context.store.bodies.list_members(meeting.body_id, only_ids):
        seat = by_id.pop(member.organisation_id, Seat(member.organisation_id, "", votes=False))
        seats.append(replace(seat, name=member.name, votes=member.votes))
    seats += [replace(seat, votes=False) for seat in by_id.values() if seat.is_present]
    return sorted(seats, key=lambda seat: seat.name)


def build_roll(context: Context, meeting: Meeting, ballot: Ballot) -> list[RollEntry]:
    """Return the roll that a ballot would have if it opened now."""
    left_out = context.store.organisations.get_many(ballot.left_out_ids).values()
    # A closed meeting still has a merged organisation under its old id.
    left_out_ids = {*ballot.left_out_ids, *(each.merged_into_id for each in left_out)}
    listings = context.store.listings.list_by_organisation()
    return [
        RollEntry(
            seat.organisation_id,
            seat.name,
            is_left_out=seat.organisation_id in left_out_ids,
            is_present=seat.is_in_hall,
            representative_ids=tuple(
                listing.person_id
                for listing in listings.get(seat.organisation_id, ())
                if not listing.is_contact
            ),
        )
        for seat in list_seats(context, meeting)
        if seat.votes
    ]
