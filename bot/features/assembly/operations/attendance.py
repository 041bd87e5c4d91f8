"""Records who came, and keeps the presence in a meeting's ballots in step. Nothing is sent."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace

from bot.features.assembly.models import (
    Ballot,
    Meeting,
    MeetingFormat,
    MeetingStage,
    Seat,
    filter_open,
    filter_standing,
)
from bot.features.assembly.operations import ballots, halls, integrity
from bot.features.assembly.operations.cards import redraw_attendance
from bot.features.assembly.operations.hall_numbers import fix_numbers
from bot.features.assembly.operations.roll import follow_leavers, has_fixed_roll, list_in_hall_ids
from bot.framework.request import Context
from bot.lib.refusal import Refusal


def list_barred(context: Context, meeting: Meeting, ids: Collection[int]) -> dict[int, str]:
    """Return {id: name} of those of these organisations that cannot be marked as present now.

    Those are the former members, while the meeting is running. They stay on its roll, but get no
    ballot, so they would count for the quorum and be voted for without knowing it.
    """
    if not ids or meeting.is_remote or meeting.stage(context.now) is not MeetingStage.RUNNING:
        return {}
    organisations = context.store.organisations.get_many(ids).values()
    return {each.id: each.name for each in organisations if not each.is_participant}


def check_may_arrive(context: Context, meeting: Meeting, ids: Collection[int]) -> None:
    """Raise Refusal if `list_barred` has one of these organisations."""
    if barred := list_barred(context, meeting, ids):
        raise Refusal("attendance-is-former", name=min(barred.values()))


def check_in(context: Context, meeting: Meeting, seats: Sequence[Seat]) -> None:
    """Save these seats as present, with the attendees and the ways of attending that they name.

    Every check-in ends here: a button, staff's mark, a pressed vote or a raised hand. If the
    meeting can be attended in only one way, that way is recorded.

    A latecomer takes part in the ballots that are open, and in no earlier decision.

    Raises:
        Refusal: If a former member would enter the hall of a running meeting.
    """
    ids = {seat.organisation_id for seat in seats}
    arrived_ids = ids - list_in_hall_ids(context, meeting.id, ids)
    check_may_arrive(context, meeting, arrived_ids)
    new_ids = frozenset(seat.organisation_id for seat in seats if not seat.is_present)
    halls.add_afterwards(context, meeting, new_ids)
    is_return = any(seat.has_left for seat in seats)
    seats = [_as_arrived(seat, group=min(ids)) for seat in seats]
    if meeting.format is not MeetingFormat.BOTH:
        seats = [replace(seat, is_online=meeting.format is MeetingFormat.ONLINE) for seat in seats]
    context.store.seats.save(meeting.id, seats)
    fix_numbers(context, meeting, seats)
    if is_return:
        follow_leavers(context, meeting)
    if not arrived_ids:
        return
    _audit(context, "checked in", meeting, arrived_ids)
    for ballot in filter_open(context.store.ballots.list_for_meeting(meeting.id)):
        if not ballot.has_earlier_hall:
            context.store.votes.set_presence(ballot.id, arrived_ids, is_present=True)
            ballots.recount(context, ballot)


def _as_arrived(seat: Seat, group: int) -> Seat:
    if seat.is_in_hall:
        return seat
    return replace(
        seat, is_present=True, has_left=False, check_in_group=group, business_since_mark=0
    )


def has_business(context: Context, meeting: Meeting) -> bool:
    """Return whether a meeting has come to an item, whether that was recorded then or later."""
    items = context.store.agenda.list_for(meeting.id)
    return has_fixed_roll(context, meeting) and any(item.is_reached for item in items)


def filter_latecomers(context: Context, meeting: Meeting, seats: Sequence[Seat]) -> list[Seat]:
    """Return those that are in the hall, and missing from a decision that can be corrected."""
    in_hall = [seat for seat in seats if seat.is_in_hall]
    late_ids = halls.list_missing_ids(context, meeting)
    for _ballot, ids in list_missed(context, meeting, in_hall):
        late_ids |= ids
    return [seat for seat in in_hall if seat.organisation_id in late_ids]


def list_missed(
    context: Context, meeting: Meeting, seats: Sequence[Seat]
) -> list[tuple[Ballot, set[int]]]:
    """Return the earlier ballots that can still be corrected, each with those that it lacks."""
    ids = [seat.organisation_id for seat in seats]
    absent_ids = context.store.votes.list_absent_ids(meeting.id, ids)
    missed = []
    for ballot in context.store.ballots.list_for_meeting(meeting.id):
        may_be_corrected = ballot.awaits_signature or (ballot.is_open and ballot.has_earlier_hall)
        if may_be_corrected and ballot.id in absent_ids:
            missed.append((ballot, absent_ids[ballot.id]))
    return missed


def add_to_counts(context: Context, meeting: Meeting, *seats: Seat) -> None:
    """Count those that were there all along, though marked late, as present throughout."""
    ids = frozenset(seat.organisation_id for seat in seats)
    halls.add_from_start(context, meeting, ids)
    for ballot, away_ids in list_missed(context, meeting, seats):
        add_to_ballot(context, ballot, away_ids)
    _audit(context, "present from the start", meeting, ids)


def add_to_ballot(context: Context, ballot: Ballot, ids: Collection[int]) -> None:
    """Record that these organisations were in the hall during one ballot, and recount."""
    ballots.check_is_unfinished(ballot)
    ballots.check_is_intact(context, ballot)
    context.store.votes.set_presence(ballot.id, ids, is_present=True)
    context.redraw_answers(ballot, ids)
    ballots.recount(context, ballot)


def set_left(context: Context, meeting: Meeting, *seats: Seat) -> None:
    """Note that these organisations have gone.

    They stay in the ballots that are counted, are on paper, or record an earlier typed resolution.
    """
    ids = {seat.organisation_id for seat in seats}
    votes = context.store.votes
    leavers = [replace(seat, has_left=True, business_since_mark=0) for seat in seats]
    context.store.seats.save(meeting.id, leavers)
    follow_leavers(context, meeting)
    _audit(context, "left the meeting", meeting, ids)
    for ballot in context.store.ballots.list_for_meeting(meeting.id):
        if ballot.is_open_electronically and not ballot.typed_moment:
            without_vote_ids = ids.difference(votes.load_box(ballot).votes)
            votes.set_presence(ballot.id, without_vote_ids, is_present=False)


def remove_attendance(context: Context, meeting: Meeting, seats: Sequence[Seat]) -> None:
    """Take back mistaken check-ins with the hands entered for them, and recount.

    Raises:
        Refusal: If one of the organisations pressed a vote, or took part in a final decision.
    """
    store = context.store
    ids = frozenset(seat.organisation_id for seat in seats)
    if not ids:
        return
    halls.remove(context, meeting, ids)
    for ballot in filter_standing(store.ballots.list_for_meeting(meeting.id)):
        box = store.votes.load_box(ballot)
        present = [entry for entry in box.roll if entry.is_present and entry.organisation_id in ids]
        if not present:
            continue
        for entry in present:
            if ballot.final_at:
                raise Refusal("attendance-is-final", name=entry.name)
            if box.has_pressed(entry.organisation_id):
                raise Refusal("attendance-has-vote", name=entry.name)
        ballots.check_is_intact(context, ballot)
        store.votes.delete(ballot.id, ids)
        store.votes.set_presence(ballot.id, ids, is_present=False)
        integrity.commit_votes(context, ballot, (), ids & box.votes.keys())
        ballots.recount(context, ballot)
    store.seats.save(meeting.id, map(_as_absent, seats))
    follow_leavers(context, meeting)
    _audit(context, "check-in removed", meeting, ids)


def _as_absent(seat: Seat) -> Seat:
    absent = Seat(seat.organisation_id, seat.name, seat.votes, seat.rsvp, seat.rsvp_by)
    return replace(absent, roll_version=seat.roll_version)


def _audit(context: Context, action: str, meeting: Meeting, ids: Collection[int]) -> None:
    organisations = " ".join(map(str, sorted(ids)))
    context.audit(action, meeting=meeting.id, organisations=organisations)
    redraw_attendance(context, meeting, ids)
    # Attendance decides whether an item asks who was in the hall for its resolution.
    for item in context.store.agenda.list_for(meeting.id):
        if item.decided:
            context.redraw_cards(item, only_pages=True)
