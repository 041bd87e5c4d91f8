"""Reads a meeting's seats: the quorum, a user's own, and who came for each."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from bot.features.assembly.counting.majorities import quorum_needed
from bot.features.assembly.models import Meeting, MeetingStage, Rsvp, Seat
from bot.features.assembly.operations.attendance import list_barred
from bot.features.assembly.operations.roll import (
    get_meeting_terms,
    has_fixed_roll,
    list_seats,
    list_voting_seats,
)
from bot.features.meetings.attendance import rules
from bot.features.people.listings.rules import find_listing
from bot.features.people.models import Listing
from bot.framework.request import Context
from bot.lib.parsing.person_names import surname_with_initials
from bot.lib.parsing.text import join_filled
from bot.lib.parsing.text_folding import contains_words
from bot.lib.refusal import Refusal


@dataclass(frozen=True)
class Quorum:
    """Counts of the organisations that vote."""

    count: int
    """How many promised (before the meeting), are in the hall (during it) or came (after it)."""
    eligible: int
    needed: int
    stage: MeetingStage
    promised_online: int = 0
    """How many of those that promised will join online."""

    @property
    def missing(self) -> int:
        return max(self.needed - self.count, 0)


def count_quorum(context: Context, meeting: Meeting) -> Quorum:
    promised_online = 0
    if has_fixed_roll(context, meeting) and not meeting.closed_at:
        # The query counts the present members, who may no longer be the meeting's.
        seats = list_voting_seats(context, meeting)
        eligible = len(seats)
        counts = {
            MeetingStage.BEFORE: sum(seat.rsvp in rules.PROMISES for seat in seats),
            MeetingStage.RUNNING: sum(seat.is_in_hall for seat in seats),
            MeetingStage.AFTER: sum(seat.is_present for seat in seats),
        }
    else:
        voters = context.store.attendance.count_voters(meeting, rules.PROMISES)
        eligible = voters.eligible
        promised_online = voters.promised_online
        counts = {
            MeetingStage.BEFORE: voters.promised,
            MeetingStage.RUNNING: voters.in_hall,
            MeetingStage.AFTER: voters.present,
        }
    rule = get_meeting_terms(context, meeting).quorum
    needed = max(quorum_needed(rule, eligible), 1)
    stage = meeting.stage(context.now)
    return Quorum(counts[stage], eligible, needed, stage, promised_online)


def get_seat(context: Context, meeting: Meeting, organisation_id: int) -> Seat:
    """Return an organisation's seat; raise Refusal if it is not invited."""
    seats = list_seats(context, meeting, [organisation_id])
    if not seats:
        raise Refusal("attendance-not-invited")
    return seats[0]


def list_barred_ids(context: Context, meeting: Meeting, seats: Sequence[Seat]) -> set[int]:
    """Return the former members among these seats that cannot enter the hall now."""
    outside_ids = [seat.organisation_id for seat in seats if not seat.is_in_hall]
    return set(list_barred(context, meeting, outside_ids))


def filter_admitted(context: Context, meeting: Meeting, seats: Sequence[Seat]) -> list[Seat]:
    """Return the seats that have come, or can be checked in now."""
    barred_ids = list_barred_ids(context, meeting, seats)
    return [seat for seat in seats if seat.is_present or seat.organisation_id not in barred_ids]


def find_coming_colleague(context: Context, seat: Seat) -> Listing | None:
    """Return who, other than the user, has promised to attend for the organisation themselves."""
    if seat.rsvp not in {Rsvp.COMING, Rsvp.ONLINE} or seat.rsvp_by == context.actor_id:
        return None
    listings = context.store.listings.list_for(seat.organisation_id)
    return find_listing(listings, seat.rsvp_by)


def name_attendees(context: Context, meeting: Meeting, seats: Sequence[Seat]) -> Mapping[int, str]:
    """Return the names of those who came, where they are known, by organisation id."""
    known_names = context.store.attendance.list_attendee_names(meeting.id)
    names = {}
    for seat in seats:
        name = seat.attendee_name or known_names.get(seat.organisation_id)
        if name:
            names[seat.organisation_id] = name
    return names


def name_expected(context: Context, seats: Sequence[Seat]) -> Mapping[int, str]:
    """Return whom a tick would name for each absent organisation, by its id."""
    listings = context.store.listings.list_by_organisation()
    names = {}
    for seat in seats:
        attendee = rules.expected_attendee(seat, listings.get(seat.organisation_id, ()))
        if attendee and attendee.name and not seat.is_present:
            names[seat.organisation_id] = surname_with_initials(attendee.name)
    return names


def name_in_list(context: Context, meeting: Meeting, seats: Sequence[Seat]) -> Mapping[int, str]:
    """Return who came and whom a tick would name, by organisation id.

    A closed meeting's list names only those who came: today's representative of an absent
    organisation may have been listed long after it (product rule 3).
    """
    names = name_attendees(context, meeting, seats)
    if meeting.closed_at:
        return names
    return {**names, **name_expected(context, seats)}


def search_seats(context: Context, meeting: Meeting, words: str) -> list[Seat]:
    """Return the seats that have these words in their own name, or in those of their people."""
    listings = context.store.listings.list_by_organisation()
    matches = []
    for seat in list_seats(context, meeting):
        people = [listing.name for listing in listings.get(seat.organisation_id, ())]
        if contains_words(join_filled(" ", (seat.name, seat.attendee_name, *people)), words):
            matches.append(seat)
    return matches


def find_seat_once(context: Context, meeting: Meeting, organisation_id: int) -> Seat | None:
    """Return an organisation's seat. All the buttons of a list share one reading of the seats."""

    def load() -> dict[int, Seat]:
        return {seat.organisation_id: seat for seat in list_seats(context, meeting)}

    return context.load_once(("seats", meeting.id), load).get(organisation_id)


def list_own_seats(context: Context, meeting: Meeting, person_id: int) -> list[Seat]:
    """Return the seats of the organisations for which a person is listed, even as a contact."""
    listings = context.store.listings.list_for_person(person_id)
    return list_seats(context, meeting, [listing.organisation_id for listing in listings])
