"""Handlers with which staff enter votes cast by show of hands, on paper or by telephone."""

from __future__ import annotations

from functools import partial

from bot.ballots import callbacks
from bot.ballots.manual_votes import rules, views
from bot.ballots.manual_votes.rules import RollEntry
from bot.ballots.overview.rules import Ballot, check_is_open
from bot.ballots.voting.rules import Vote, VoteSource
from bot.refusal import Refusal
from bot.ui.feature import Feature, Route
from bot.ui.pagination import get_page
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Screen


def show_vote_entry(request: Request, callback: callbacks.BallotCallback) -> Screen:
    """Show the show-of-hands screen or, without a meeting, ask how the vote was received."""
    ballot, entries = _get_open_ballot_and_entries(request, callback)
    if ballot.meeting_id is None:
        return views.source_picker_screen(ballot, entries)
    return views.hand_entry_screen(ballot, entries, ballot.choices[0], page=0)


def show_hand_entry(
    request: Request, callback: callbacks.ShowHandEntry | callbacks.EnterHandVote
) -> Screen:
    """List the organisations present, each as a button that enters the selected choice."""
    ballot, entries = _get_open_ballot_and_entries(request, callback)
    if callback.choice not in ballot.choices:
        raise Refusal("ballot-no-such-choice")
    return views.hand_entry_screen(ballot, entries, callback.choice, page=callback.page)


def enter_hand_vote(request: Request, callback: callbacks.EnterHandVote) -> Screen:
    """Save one organisation's vote from a show of hands and notify its representatives."""
    ballot, entries = _get_open_ballot_and_entries(request, callback)
    entry = rules.check_may_enter_vote(ballot, entries, callback.organisation_id, callback.choice)
    _save_manual_vote(request, ballot, entry, callback.choice, VoteSource.HAND)
    return show_hand_entry(request, callback)


def enter_remaining_votes(request: Request, callback: callbacks.EnterRemainingVotes) -> Screen:
    """Enter one choice for every checked-in organisation that has no vote yet."""
    ballot, entries = _get_open_ballot_and_entries(request, callback)
    rules.check_may_enter_remaining(ballot, entries, callback.attendance_checksum)
    for entry in rules.entries_without_vote(entries):
        rules.check_may_enter_vote(ballot, entries, entry.organisation_id, callback.choice)
        _save_manual_vote(request, ballot, entry, callback.choice, VoteSource.HAND)
    return show_vote_entry(request, callback)


def choose_remote_voter(request: Request, callback: callbacks.ChooseRemoteVoter) -> Screen:
    """Ask which organisation voted on paper or by telephone."""
    return _show_voter_picker(request, callback, callback.source, page=callback.page)


def _show_voter_picker(
    request: Request, callback: callbacks.BallotCallback, source: VoteSource, *, page: int = 0
) -> Screen:
    """List the organisations whose vote can be entered, those without a vote first."""
    _check_is_remote(source)
    ballot, entries = _get_open_ballot_and_entries(request, callback)
    enterable = {entry.organisation_id: entry for entry in entries if entry.is_enterable}
    ordered = sorted(enterable.values(), key=lambda entry: entry.vote is not None)
    current_page = get_page([entry.organisation_id for entry in ordered], page)
    page_entries = [enterable[organisation_id] for organisation_id in current_page.ids]
    return views.voter_picker_screen(ballot, page_entries, current_page, source)


def choose_remote_vote(request: Request, callback: callbacks.ChooseRemoteVote) -> Screen:
    """Ask how an organisation voted on paper or by telephone."""
    _check_is_remote(callback.source)
    ballot, entries = _get_open_ballot_and_entries(request, callback)
    entry = rules.check_may_enter_vote(ballot, entries, callback.organisation_id, ballot.choices[0])
    return views.choice_picker_screen(ballot, entry, callback.source)


def enter_remote_vote(request: Request, callback: callbacks.EnterRemoteVote) -> Screen:
    """Save a paper or telephone vote and notify the organisation's representatives."""
    _check_is_remote(callback.source)
    ballot, entries = _get_open_ballot_and_entries(request, callback)
    entry = rules.check_may_enter_vote(ballot, entries, callback.organisation_id, callback.choice)
    vote = _save_manual_vote(request, ballot, entry, callback.choice, callback.source)
    return show_remote_voters(request, callback).prepend(views.entered_text(ballot, entry, vote))


def show_remote_voters(request: Request, callback: callbacks.EnterRemoteVote) -> Screen:
    """Show the first page of organisations for which a remote vote can be entered."""
    return _show_voter_picker(request, callback, callback.source)


def _check_is_remote(source: VoteSource) -> None:
    if source not in rules.REMOTE_SOURCES:
        raise Refusal("button-expired")


def _get_open_ballot_and_entries(
    request: Request, callback: callbacks.BallotCallback
) -> tuple[Ballot, list[RollEntry]]:
    ballot = request.store.ballots.get(callback.ballot_id)
    check_is_open(ballot, request.now)
    if not ballot.has_opened:
        raise Refusal("ballot-not-open-yet", at=ballot.opens_at)
    return ballot, request.store.ballots.list_roll_entries(ballot.id)


def _save_manual_vote(
    request: Request, ballot: Ballot, entry: RollEntry, choice: str, source: VoteSource
) -> Vote:
    """Save the vote and notify the representatives; an identical entry changes nothing."""
    if entry.vote is not None and (entry.vote.choice, entry.vote.manual_source) == (choice, source):
        return entry.vote
    vote = request.store.ballots.record_vote(
        ballot.id,
        entry.organisation_id,
        choice,
        seen=entry.vote,
        ref=request.actor.ref,
        now=request.now,
        manual_source=source,
    )
    if vote is None:
        raise Refusal("ballot-vote-conflict")
    details = {"ballot": ballot.id, "organisation": entry.organisation_id, "version": vote.version}
    entry_hash = request.audit("vote entered", **details, ground=source)
    notice = views.manual_vote_notice(ballot, entry, vote)
    request.notify_representatives(entry.organisation_id, notice, kind="vote", key=entry_hash)
    return vote


_staff_route = partial(Route, permission=Permission.RECORD_MANUAL_VOTES)
FEATURE = Feature(
    routes=(
        _staff_route(callbacks.ShowVoteEntry, show_vote_entry),
        _staff_route(callbacks.ShowHandEntry, show_hand_entry),
        _staff_route(callbacks.EnterHandVote, enter_hand_vote, refresh=show_hand_entry),
        _staff_route(callbacks.EnterRemainingVotes, enter_remaining_votes, refresh=show_vote_entry),
        _staff_route(callbacks.ChooseRemoteVoter, choose_remote_voter),
        _staff_route(callbacks.ChooseRemoteVote, choose_remote_vote, refresh=show_vote_entry),
        _staff_route(callbacks.EnterRemoteVote, enter_remote_vote, refresh=show_remote_voters),
    )
)
