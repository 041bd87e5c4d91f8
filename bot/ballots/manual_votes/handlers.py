"""Handlers with which staff enter votes cast by show of hands, on paper or by telephone."""

from __future__ import annotations

from functools import partial

from bot.ballots import callbacks
from bot.ballots.manual_votes import rules, views
from bot.ballots.manual_votes.rules import RollEntry
from bot.ballots.overview.rules import Ballot, Choice, check_is_open
from bot.ballots.voting.rules import Vote, VoteSource, check_is_not_secret, check_is_valid_choice
from bot.ballots.voting.services import save_vote
from bot.ballots.voting.views import choice_text
from bot.refusal import Refusal
from bot.ui.feature import Feature, Route
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Screen, Text


def show_vote_entry(request: Request, callback: callbacks.BallotCallback) -> Screen:
    """Show the show-of-hands screen or, without a meeting, ask how the vote was received."""
    ballot, entries = _get_open_ballot_and_entries(request, callback)
    if ballot.meeting_id is None:
        return views.source_picker_screen(ballot)
    return views.vote_table_screen(ballot, entries, VoteSource.HAND)


def enter_remaining_votes(request: Request, callback: callbacks.EnterRemainingVotes) -> Screen:
    """Enter one choice for every checked-in organisation that has no vote yet.

    Asks first, because an entry is notified at once and can be changed but not removed.
    """
    ballot, entries = _get_open_ballot_and_entries(request, callback)
    rules.check_may_enter_remaining(ballot, entries, callback.attendance_checksum)
    remaining = rules.entries_without_vote(entries)
    if remaining and not isinstance(callback, callbacks.ConfirmRemainingVotes):
        check_is_valid_choice(ballot, callback.choice)
        return views.confirm_remaining_screen(ballot, callback, len(remaining))
    for entry in remaining:
        rules.check_may_enter_vote(ballot, entries, entry.organisation_id, callback.choice)
        _save_manual_vote(request, ballot, entry, callback.choice, VoteSource.HAND)
    return show_vote_entry(request, callback)


def show_vote_table(
    request: Request, callback: callbacks.ShowVoteTable | callbacks.EnterManualVote
) -> Screen:
    ballot, entries = _get_open_ballot_and_entries(request, callback)

    return views.vote_table_screen(ballot, entries, callback.source)


def choose_manual_vote(
    request: Request, callback: callbacks.ChooseManualVote | callbacks.MarkManualVote
) -> Screen:
    ballot, entries = _get_open_ballot_and_entries(request, callback)

    entry = rules.check_may_enter_vote(ballot, entries, callback.organisation_id, Choice.ABSTAIN)
    marks = callback.choice if isinstance(callback, callbacks.MarkManualVote) else ""
    return views.choice_picker_screen(ballot, entry, callback.source, marks)


def enter_manual_vote(request: Request, callback: callbacks.EnterManualVote) -> Screen:
    """Save a vote cast outside the bot and notify the organisation's representatives."""
    ballot, entries = _get_open_ballot_and_entries(request, callback)

    entry = rules.check_may_enter_vote(ballot, entries, callback.organisation_id, callback.choice)
    vote = _save_manual_vote(request, ballot, entry, callback.choice, callback.source)
    entered = Text.of("manual-done", name=entry.name, choice=choice_text(ballot, vote.choice))
    return show_vote_table(request, callback).prepend(entered)


def _get_open_ballot_and_entries(
    request: Request, callback: callbacks.BallotCallback
) -> tuple[Ballot, list[RollEntry]]:
    """Refuse unless staff can enter votes now, and from the callback's source if it has one."""
    ballot = request.store.ballots.get(callback.ballot_id)
    check_is_open(ballot, request.now)
    check_is_not_secret(ballot)
    if not ballot.has_opened:
        raise Refusal("ballot-not-open-yet", at=ballot.opens_at)
    if getattr(callback, "source", None) not in {None, *rules.list_sources(ballot)}:
        raise Refusal("button-expired")
    return ballot, request.store.ballots.list_roll_entries(ballot.id)


def _save_manual_vote(
    request: Request, ballot: Ballot, entry: RollEntry, choice: str, source: VoteSource
) -> Vote:
    """Save the vote and notify the representatives; an identical entry changes nothing."""
    if entry.vote is not None and (entry.vote.choice, entry.vote.manual_source) == (choice, source):
        return entry.vote
    vote, _ = save_vote(
        request, ballot, entry.organisation_id, choice, seen=entry.vote, manual_source=source
    )
    return vote


_staff_route = partial(Route, permission=Permission.RECORD_MANUAL_VOTES)
FEATURE = Feature(
    routes=(
        _staff_route(callbacks.ShowVoteEntry, show_vote_entry),
        _staff_route(callbacks.EnterRemainingVotes, enter_remaining_votes, refresh=show_vote_entry),
        _staff_route(
            callbacks.ConfirmRemainingVotes, enter_remaining_votes, refresh=show_vote_entry
        ),
        _staff_route(callbacks.ShowVoteTable, show_vote_table),
        _staff_route(callbacks.ChooseManualVote, choose_manual_vote, refresh=show_vote_entry),
        _staff_route(callbacks.MarkManualVote, choose_manual_vote, refresh=show_vote_entry),
        _staff_route(callbacks.EnterManualVote, enter_manual_vote, refresh=show_vote_table),
    )
)
