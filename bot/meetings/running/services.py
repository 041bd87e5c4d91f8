"""The current agenda item of a meeting in progress, and the ballots held under it."""

from __future__ import annotations

from dataclasses import replace
from functools import partial

from bot.ballots.closing_and_run_offs.services import count_and_notify
from bot.ballots.opening.rules import unique_motion_title
from bot.ballots.opening.services import open_published_ballot, publish
from bot.ballots.overview.rules import Ballot, BallotKind, Choice
from bot.ballots.quorum_and_counting.rules import Verdict
from bot.ballots.staff_entries.rules import Review
from bot.ballots.verification.services import close_and_commit
from bot.ballots.voting.rules import VoteSource
from bot.ballots.voting.services import save_vote
from bot.meetings.minutes.rules import check_can_record_outcome
from bot.meetings.minutes.services import build_minutes_item, load_proceedings
from bot.meetings.overview.rules import AgendaItem, Meeting
from bot.meetings.running.views import CurrentItem
from bot.ui.permissions import Permission
from bot.ui.request import Request


def load_current_item(request: Request, meeting: Meeting) -> CurrentItem:
    store = request.store
    item, proceedings = store.agendas.get_current(meeting.id), load_proceedings(request, meeting)
    translate = partial(request.app.renderer.translator.to_plain_text, language=request.language)
    ballots = store.ballots.list_for_meeting(meeting.id)
    records = [  # the screen explains a provisional result more briefly than the minutes
        replace(record, review=Review()) if record.ballot.is_provisional else record
        for record in proceedings.ballot_records
    ]
    current = CurrentItem(
        meeting,
        proceedings.items,
        item,
        build_minutes_item(replace(proceedings, ballot_records=records), item, translate),
        store.attendance.count_quorum(meeting),
        [ballot for ballot in ballots if ballot.item == item.number],
        [
            ballot
            for ballot in ballots
            if ballot.item != item.number and ballot.is_under_way and not ballot.is_stopped
        ],
    )
    if ballot := current.open_ballot:
        return replace(current, voters=store.ballots.list_roll_entries(ballot.id))
    if (
        (ballot := current.latest_ballot)
        and ballot.verdict == Verdict.TIE
        and not (ballot.is_provisional or store.ballots.find_repeat(ballot.id))
        and request.has_permission(Permission.MANAGE)
    ):
        return replace(current, tied_ballot=ballot)
    return current


def add_motion(request: Request, meeting_id: int, item: AgendaItem, wording: str) -> Ballot:
    """Save an unpublished motion, with the meeting's rules, under an agenda item.

    Raises:
        Refusal: If a ballot on the item is open.
    """
    ballots = request.store.ballots
    others = ballots.list_for_meeting(meeting_id)
    check_can_record_outcome(item.number, others)
    used_titles = {other.title for other in others}
    ballot = Ballot(
        id=0,
        number=0,
        title=unique_motion_title(item.title, used_titles),
        question=wording,
        kind=BallotKind.FOR_AGAINST,
        options=(),
        terms=request.store.meetings.get(meeting_id).rules.terms,
        opens_at=None,
        closes_at=None,
        may_change=True,
        meeting_id=meeting_id,
        item=item.number,
    )
    return ballots.get(ballots.add(ballot, actor_ref=request.actor.ref) or 0)


def open_ballot_now(request: Request, ballot: Ballot) -> str:
    """Publish and open a ballot, notify the voters, and return the journal entry's hash."""
    entry_hash = publish(request, ballot)
    open_published_ballot(request, request.store.ballots.get(ballot.id))
    return entry_hash


def close_ballot_now(request: Request, ballot_id: int) -> str:
    """Close and count an open ballot, send its result, and return the journal entry's hash."""
    entry_hash = close_and_commit(request, ballot_id, at=request.now)
    count_and_notify(request, request.store.ballots.get(ballot_id))
    return entry_hash


def record_unanimous_vote(request: Request, ballot: Ballot) -> str:
    """Hold a whole ballot in which everyone checked in raises a hand in favour.

    Members are not asked to vote. Returns the hash of the journal entry for the closing.
    """
    open_ballot_now(request, ballot)
    for entry in request.store.ballots.list_roll_entries(ballot.id):
        voter_id, source = entry.organisation_id, VoteSource.HAND
        save_vote(request, ballot, voter_id, Choice.FOR, seen=None, manual_source=source)
    return close_ballot_now(request, ballot.id)
