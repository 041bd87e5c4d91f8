"""Saving a vote together with its journal entry."""

from __future__ import annotations

from dataclasses import replace

from bot.ballots.cluster_rules.services import close_early_if_complete
from bot.ballots.overview.rules import Ballot, Procedure
from bot.ballots.staff_entries.rules import EntryKind
from bot.ballots.staff_entries.services import confirm_presence, record_entry
from bot.ballots.voting.rules import UNDISCLOSED_CHOICE, Vote, make_tracking_code, vote_commitment
from bot.refusal import Refusal
from bot.ui.request import Request


def save_vote(
    request: Request,
    ballot: Ballot,
    organisation_id: int,
    choice: str,
    *,
    seen: Vote | None,
    manual_source: str = "",
) -> tuple[Vote, str]:
    """Save a checked choice and return the vote and the hash of its journal entry.

    The journal commits to an open vote. Of a secret one it records only that it was cast, and the
    returned tracking code is the only copy that is linked to the voter: do not store it.

    Args:
        seen: The vote that this one replaces; None for a first vote.
        manual_source: A `VoteSource` value unless it is the organisation's own vote.

    Raises:
        Refusal: If `seen` is outdated or the ballot is not open.
    """
    ballots, new_ref = request.store.ballots, request.app.new_ref
    is_open_vote = ballot.procedure is Procedure.OPEN
    code = make_tracking_code(new_ref())
    vote = ballots.record_vote(
        ballot.id,
        organisation_id,
        UNDISCLOSED_CHOICE if ballot.is_secret else choice,
        seen=seen,
        ref=request.actor.ref,
        now=request.now,
        manual_source=manual_source,
        tracking_code=code if is_open_vote else None,
        salt=new_ref() + new_ref() if is_open_vote else None,
    )
    if vote is None:
        raise Refusal("ballot-vote-conflict")
    details: dict[str, str | int] = {"organisation": organisation_id, "version": vote.version}
    if is_open_vote:
        details["commitment"] = vote_commitment(ballot.id, vote)
    if manual_source:
        details["ground"] = manual_source
    if ballot.is_secret:
        request.store.secret_votes.add(ballot.id, code, choice)
        vote = replace(vote, tracking_code=code)
    if manual_source:
        record_entry(
            request, organisation_id, EntryKind.VOTE, meeting_id=ballot.meeting_id, vote_id=vote.id
        )
    elif ballot.meeting_id:
        confirm_presence(request, ballot.meeting_id, organisation_id)
    action = "vote entered" if manual_source else "vote"
    entry_hash = request.audit(action, ballot=ballot.id, **details)
    close_early_if_complete(request, ballot)
    return vote, entry_hash
