"""Who is invited to a meeting, who votes in a ballot, and by which rules."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import dataclass, fields, replace
from functools import partial
from typing import TypeVar

from bot.features.assembly.counting.majorities import quorum_needed
from bot.features.assembly.models import (
    Ballot,
    Meeting,
    MeetingStage,
    Member,
    Moment,
    QuorumRule,
    RollEntry,
    Seat,
    Timing,
    VotingTerms,
)
from bot.features.assembly.operations.past_members import list_members_at
from bot.features.people.listings.rules import filter_representatives
from bot.framework.request import Context
from bot.lib.parsing.text_folding import pad_numbers

MeetingT = TypeVar("MeetingT", bound=Meeting)


def list_seats(
    context: Context, meeting: Meeting, only_ids: Collection[int] | None = None
) -> list[Seat]:
    """Return the invited organisations by name, with their RSVPs and attendance.

    Screens, ballots, minutes and the register all take their roll from here (product rule 2):

    * Until business begins, the roll is the body's members, and whoever has come.
    * From then on nobody drops off it or loses the vote, whatever happens in the register.
    * Whoever joins or gets the vote later is a newcomer. It can check in at once, and has the next
      `roll_version`. So it counts for the ballots that open, and the resolutions that are typed,
      after that. If all those are undone, it is a newcomer again.
    * A closed meeting has the seats that `list_roll` gave when it was closed.
    """
    load = partial(_load_seats, context, meeting, only_ids)
    if only_ids is not None:
        return load()
    # The caller's meeting may differ from the stored one, so the key has more than its id.
    values = tuple(getattr(meeting, field.name) for field in fields(Meeting))
    return list(context.store.load_once(("seats", values, context.now), load))


def _load_seats(context: Context, meeting: Meeting, only_ids: Collection[int] | None) -> list[Seat]:
    stored_seats = context.store.seats.list_for(meeting.id, only_ids)
    if meeting.closed_at:
        return stored_seats
    if _is_session_over(context, meeting):
        members = list_members_at(context, meeting.body_id, meeting.session_ends_at, only_ids)
    else:
        members = context.store.bodies.list_members(meeting.body_id, only_ids)
    member_seats = to_seats(members, stored_seats)
    if not has_fixed_roll(context, meeting):
        return member_seats

    if meeting.roll_version is None:  # it is written up afterwards, or began with no stored roll
        first_members = list_members_at(context, meeting.body_id, meeting.held_at, only_ids)
        fixed_seats = to_seats(first_members, stored_seats)
    else:
        fixed_seats = [seat for seat in stored_seats if seat.roll_version <= meeting.roll_version]
    return _add_newcomers(fixed_seats, member_seats, (meeting.roll_version or 0) + 1)


def _add_newcomers(fixed: Sequence[Seat], present: Sequence[Seat], version: int) -> list[Seat]:
    """Add the seats of the present members to a fixed roll, which takes their present names."""
    seats = {seat.organisation_id: seat for seat in fixed}
    for seat in present:
        kept = seats.get(seat.organisation_id)
        if kept is None or (seat.votes and not kept.votes):
            seats[seat.organisation_id] = replace(seat, roll_version=version)
        else:
            seats[seat.organisation_id] = replace(kept, name=seat.name)
    return sorted(seats.values(), key=lambda seat: pad_numbers(seat.name))


def has_fixed_roll(context: Context, meeting: Meeting) -> bool:
    """Return whether business has begun or, if none was recorded, the meeting's time is over."""
    has_begun = meeting.roll_version is not None or meeting.began_at is not None
    return has_begun or _is_session_over(context, meeting)


def _is_session_over(context: Context, meeting: Meeting) -> bool:
    return not meeting.is_remote and meeting.session_ends_at < context.now


def is_written_up(context: Context, meeting: Meeting) -> bool:
    """Return whether people have gone, so that a new mark is no arrival."""
    return bool(meeting.closed_at) or _is_session_over(context, meeting)


def list_roll(context: Context, meeting: Meeting) -> list[Seat]:
    """Return the seats that minutes state and closing stores.

    A newcomer that has not come is not minuted as absent, unless it was counted for a decision.
    """
    version = meeting.roll_version or 0
    seats = list_seats(context, meeting)
    return [seat for seat in seats if seat.is_present or seat.roll_version <= version]


def _list_counted_seats(context: Context, meeting: Meeting) -> list[Seat]:
    """Return the roll for a decision that is recorded now.

    One that is written up afterwards may have been taken before an absent newcomer joined.
    """
    if _is_session_over(context, meeting):
        return list_roll(context, meeting)
    return list_seats(context, meeting)


def list_voting_seats(context: Context, meeting: Meeting) -> list[Seat]:
    """Return the seats that count towards the quorum of the next decision."""
    return [seat for seat in _list_counted_seats(context, meeting) if seat.votes]


@dataclass(frozen=True)
class Turnout:
    """A meeting's voters with their marks, by which its typed resolutions are judged."""

    voters: Sequence[Seat]
    rule: QuorumRule

    @property
    def came_ids(self) -> frozenset[int]:
        return frozenset(seat.organisation_id for seat in self.voters if seat.is_present)

    def list_roll(self, moment: Moment) -> list[Seat]:
        return [seat for seat in self.voters if seat.roll_version <= moment.roll_version]

    def list_came(self, moment: Moment) -> list[Seat]:
        """Return those on a moment's roll that came to the meeting, at whatever time."""
        return [seat for seat in self.list_roll(moment) if seat.is_present]

    def has_quorum(self, moment: Moment) -> bool:
        came_ids = [seat.organisation_id for seat in self.list_came(moment)]
        needed = quorum_needed(self.rule, len(self.list_roll(moment)))
        return len(moment.select_for_quorum(came_ids)) >= max(needed, 1)


def load_turnout(context: Context, meeting: Meeting) -> Turnout:
    return Turnout(list_voting_seats(context, meeting), get_meeting_terms(context, meeting).quorum)


def _list_voters_at(context: Context, meeting: Meeting, moment: Moment) -> list[Seat]:
    turnout = load_turnout(context, meeting)
    hall_ids = moment.select_hall(turnout.came_ids)
    seats = turnout.list_roll(moment)
    return [replace(seat, has_left=seat.organisation_id not in hall_ids) for seat in seats]


def fix_moment(context: Context, meeting_id: int) -> Moment:
    """Fix the roll for a resolution that is typed now, and return the resolution's moment."""
    meeting = context.store.meetings.get(meeting_id)
    if meeting.stage(context.now) is MeetingStage.BEFORE:
        return Moment(timing=Timing.DRAFT)
    version = fix_roll(context, meeting_id)
    seats = context.store.seats.list_for(meeting_id)
    if not any(seat.is_present for seat in seats):
        return Moment(version)
    hall_ids = frozenset(seat.organisation_id for seat in seats if seat.votes and seat.is_in_hall)
    return Moment(version, hall_ids=hall_ids)


def _list_left_ids(context: Context, meeting_id: int) -> frozenset[int]:
    seats = context.store.seats.list_for(meeting_id)
    return frozenset(seat.organisation_id for seat in seats if seat.votes and seat.has_left)


def follow_leavers(context: Context, meeting: Meeting) -> None:
    """Give the present leavers to the drafted resolutions, after somebody has left or returned.

    The secretary may never press "Next item". She is then still asked, on the item and before she
    issues the minutes, whether a draft was decided before they left.
    """
    if meeting.closed_at:
        return
    draft = Moment(left_ids=_list_left_ids(context, meeting.id), timing=Timing.DRAFT)
    for item in context.store.agenda.list_for(meeting.id):
        moments = [draft if each.timing is Timing.DRAFT else each for each in item.moments]
        if moments != item.moments:
            context.store.agenda.update(item.with_moments(moments))
            context.redraw_cards(item)


def release_newcomers(context: Context, meeting_id: int) -> None:
    """Stop counting the newcomers on whom no decision rests, after one has been undone.

    Otherwise a note that was typed and undone would leave an absent newcomer in the minutes.
    """
    store = context.store
    meeting = store.meetings.get(meeting_id)
    if not meeting.roll_version:
        return
    versions = [store.seats.find_last_voted_version(meeting_id)]
    for item in store.agenda.list_for(meeting_id):
        versions += [moment.roll_version for moment in item.moments]
    for ballot in store.ballots.list_for_meeting(meeting_id):
        if ballot.is_prepared and ballot.typed_moment:
            versions.append(Moment.decode(ballot.typed_moment).roll_version)
    meeting = replace(meeting, roll_version=max(versions))
    store.meetings.save_roll_state(meeting)
    if meeting.closed_at:
        save_roll(context, meeting, list_roll(context, meeting))


def fix_roll(context: Context, meeting_id: int) -> int:
    """Store a running meeting's roll with its newcomers, and return the roll's version.

    It is called at the first business, and for each ballot and typed resolution.
    """
    meeting = context.store.meetings.get(meeting_id)
    is_early = meeting.stage(context.now) is MeetingStage.BEFORE
    if not (meeting.is_remote or meeting.closed_at or is_early):
        meeting = save_roll(context, meeting, _list_counted_seats(context, meeting))
    return meeting.roll_version or 0


def save_roll(context: Context, meeting: MeetingT, seats: Sequence[Seat]) -> MeetingT:
    """Make these seats the meeting's roll, fix its quorum and force, and return it as saved."""
    terms = get_meeting_terms(context, meeting)
    meeting = replace(
        meeting,
        quorum=terms.quorum,
        legal_force=terms.legal_force,
        roll_version=max((seat.roll_version for seat in seats), default=0),
    )
    context.store.seats.replace_all(meeting.id, seats)
    context.store.meetings.save_roll_state(meeting)
    return meeting


def list_invited_ids(context: Context, meeting: Meeting) -> list[int]:
    return [seat.organisation_id for seat in list_seats(context, meeting)]


def list_in_hall_ids(
    context: Context, meeting_id: int, only_ids: Collection[int] | None = None
) -> set[int]:
    """Return the organisations that have checked in and have not left."""
    seats = context.store.seats.list_for(meeting_id, only_ids)
    return {seat.organisation_id for seat in seats if seat.is_in_hall}


def get_meeting_terms(context: Context, meeting: Meeting) -> VotingTerms:
    """Return the present rules of a meeting's body, with its own quorum and force once fixed."""
    terms = context.store.bodies.get(meeting.body_id).terms
    legal_force = meeting.legal_force or terms.legal_force
    return replace(terms, quorum=meeting.quorum or terms.quorum, legal_force=legal_force)


def to_seats(members: Sequence[Member], stored_seats: Sequence[Seat]) -> list[Seat]:
    """Return a seat for each member, and one without a vote for anybody else who has come."""
    unmatched = {seat.organisation_id: seat for seat in stored_seats}
    seats = []
    for member in members:
        seat = unmatched.pop(member.organisation_id, None)
        if seat is None:
            seats.append(Seat(member.organisation_id, member.name, votes=member.votes))
        else:
            seats.append(replace(seat, name=member.name, votes=member.votes, roll_version=0))
    for seat in unmatched.values():  # these are no longer members
        if seat.is_present:
            seats.append(replace(seat, votes=False, roll_version=0))
    return sorted(seats, key=lambda seat: pad_numbers(seat.name))


def build_roll(context: Context, meeting: Meeting, ballot: Ballot) -> list[RollEntry]:
    """Return the roll that a ballot would have if it opened now.

    A motion that was made of a typed resolution has the roll and the hall of that resolution.
    """
    if ballot.typed_moment:
        seats = _list_voters_at(context, meeting, Moment.decode(ballot.typed_moment))
    else:
        seats = list_voting_seats(context, meeting)
    left_out_ids = set(ballot.left_out_ids)
    # A closed meeting still has a merged organisation under its old id, so both ids count.
    for organisation in context.store.organisations.get_many(ballot.left_out_ids).values():
        if organisation.merged_into_id is not None:
            left_out_ids.add(organisation.merged_into_id)

    listings_by_organisation = context.store.listings.list_by_organisation()
    roll = []
    for seat in seats:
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
