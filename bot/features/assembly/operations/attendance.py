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
from bot.features.assembly.operations import ballots, integrity
from bot.features.assembly.operations.cards import redraw_attendance
from bot.features.assembly.operations.hall_numbers import fix_numbers
from bot.features.assembly.operations.roll import follow_leavers, list_in_hall_ids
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

    A latecomer takes part in the ballots that are open, and changes none that is counted.

    Raises:
        Refusal: If a former member would enter the hall of a running meeting.
    """
    ids = {seat.organisation_id for seat in seats}
    arrived_ids = ids - list_in_hall_ids(context, meeting.id, ids)
    check_may_arrive(context, meeting, arrived_ids)
    is_return = any(seat.has_left for seat in seats)
    seats = [replace(seat, is_present=True, has_left=False) for seat in seats]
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
        context.store.votes.set_presence(ballot.id, arrived_ids, is_present=True)
        ballots.recount(context, ballot)


def list_missed(context: Context, meeting: Meeting, seat: Seat) -> list[Ballot]:
    """Return the results that can still be corrected, and that lack an organisation which came."""
    missed = []
    for ballot in context.store.ballots.list_for_meeting(meeting.id):
        if seat.is_in_hall and ballot.awaits_signature:
            box = context.store.votes.load_part(ballot.id, [seat.organisation_id], 0)
            if box.voters and not box.present:
                missed.append(ballot)
    return missed


def add_to_counts(context: Context, meeting: Meeting, seat: Seat) -> None:
    """Count an organisation that was there all along, though marked late, as present throughout."""
    for ballot in list_missed(context, meeting, seat):
        ballots.check_is_intact(context, ballot)
        context.store.votes.set_presence(ballot.id, [seat.organisation_id], is_present=True)
        ballots.recount(context, ballot)


def set_left(context: Context, meeting: Meeting, seat: Seat) -> None:
    """Note that an organisation has gone.

    It stays in the ballots that are counted, are on paper, or record an earlier typed resolution.
    """
    ids = [seat.organisation_id]
    votes = context.store.votes
    context.store.seats.save(meeting.id, [replace(seat, has_left=True)])
    follow_leavers(context, meeting)
    _audit(context, "left the meeting", meeting, ids)
    for ballot in context.store.ballots.list_for_meeting(meeting.id):
        if (
            ballot.is_open_electronically
            and not ballot.typed_moment
            and seat.organisation_id not in votes.load_box(ballot).votes
        ):
            votes.set_presence(ballot.id, ids, is_present=False)


def remove_attendance(context: Context, meeting: Meeting, seats: Sequence[Seat]) -> None:
    """Take back mistaken check-ins with the hands entered for them, and recount.

    Raises:
        Refusal: If one of the organisations pressed a vote, or took part in a final result.
    """
    store = context.store
    ids = {seat.organisation_id for seat in seats}
    if not ids:
        return
    if store.decisions.list_typed(meeting.id):  # they were resolved by those who were there
        for seat in seats:
            if seat.votes:
                raise Refusal("attendance-is-final", name=seat.name)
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
    # Attendance decides whether an item asks if its resolution came before people left or joined.
    for item in context.store.agenda.list_for(meeting.id):
        if item.roll_versions:
            context.redraw_cards(item, only_pages=True)
