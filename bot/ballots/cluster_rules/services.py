"""Holding a ballot to the cluster's rules: weaker terms, and early closing."""

from __future__ import annotations

from bot.ballots.cluster_rules.rules import has_everyone_voted, is_weaker
from bot.ballots.overview.rules import CLOSING_JOB, Ballot
from bot.ballots.quorum_and_counting.majorities import VotingTerms
from bot.ballots.verification.services import close_and_commit
from bot.ui.request import Context


def get_required_terms(context: Context, meeting_id: int | None) -> VotingTerms:
    """Return the terms frozen into the meeting or, without one, the cluster's present terms."""
    meeting = context.store.meetings.find(meeting_id or 0)
    return (meeting.rules if meeting else context.store.cluster_settings.get_rules()).terms


def has_weaker_terms(context: Context, ballot: Ballot) -> bool:
    return is_weaker(ballot, get_required_terms(context, ballot.meeting_id))


def close_early_if_complete(context: Context, ballot: Ballot) -> None:
    """Close a ballot whose notice allows it, and schedule the count, if everyone has voted."""
    if not ballot.may_close_early or ballot.is_poll:
        return
    ballots = context.store.ballots
    if ballots.get(ballot.id).took_part < ballot.eligible:
        return
    entries = context.store.staff_entries.list_for_ballot(ballot)
    is_complete = has_everyone_voted(ballot, ballots.list_votes(ballot.id), entries)
    if is_complete and close_and_commit(context, ballot.id, at=context.now):
        context.store.jobs.schedule(CLOSING_JOB, str(ballot.id), context.now)
