"""A ballot that lacks a quorum is extended once; one that ended without a decision is put again."""

from __future__ import annotations

from datetime import datetime

from bot.ballots.counting.rules import Verdict, quorum_needed
from bot.ballots.overview.rules import Ballot, check_is_open
from bot.refusal import Refusal

LONGER = (1, 3, 5)
"""By how many working days a ballot can be extended."""


def missing_for_quorum(ballot: Ballot) -> int:
    """Return how many more organisations must vote for a result."""
    return max(0, quorum_needed(ballot.terms.quorum, ballot.eligible) - ballot.took_part)


def is_extendable(ballot: Ballot) -> bool:
    """Tell whether a ballot lacks a quorum and was not extended before.

    At a meeting its organisers close it when everybody has voted.
    """
    is_timed = ballot.closes_at is not None and ballot.meeting_id is None
    return is_timed and ballot.first_closes_at is None and missing_for_quorum(ballot) > 0


def check_may_extend(ballot: Ballot, now: datetime) -> None:
    check_is_open(ballot, now)
    if ballot.first_closes_at is not None:
        raise Refusal("ballot-extended-before", at=ballot.closes_at)
    if not is_extendable(ballot):
        raise Refusal("ballot-has-quorum")


def is_repeatable(verdict: str) -> bool:
    """Tell whether a ballot with this result decided nothing, and no run-off follows by itself."""
    return verdict in {Verdict.NO_QUORUM, Verdict.NOT_ADOPTED, Verdict.TIE}


def check_may_repeat(ballot: Ballot) -> None:
    if not is_repeatable(ballot.verdict):
        raise Refusal("ballot-not-to-repeat")
