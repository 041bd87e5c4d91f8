"""A ballot's terms against the cluster's rules, early closing, and changes of the roll."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass
from enum import StrEnum

from bot.ballots.overview.rules import Ballot, BallotKind
from bot.ballots.quorum_and_counting.majorities import (
    DecisionClass,
    QuorumRule,
    Threshold,
    ThresholdBase,
    VotingTerms,
)
from bot.ballots.staff_entries.rules import StaffEntry
from bot.ballots.voting.rules import Vote

_SIMPLE_MAJORITY = (Threshold.MAJORITY, ThresholdBase.PARTICIPATING)
_QUORUMS = (QuorumRule.NONE, QuorumRule.GTE_HALF, QuorumRule.GT_HALF, QuorumRule.TWO_THIRDS)
_THRESHOLDS = (
    Threshold.PLURALITY,
    Threshold.MAJORITY,
    Threshold.TWO_THIRDS,
    Threshold.THREE_QUARTERS,
    Threshold.UNANIMOUS,
)
_BASES = (ThresholdBase.PARTICIPATING, ThresholdBase.ELIGIBLE)
"""These three are ordered from the weakest to the strictest."""


def is_weaker(ballot: Ballot, required: VotingTerms) -> bool:
    """Return whether a formal ballot asks for less than `required`, or claims more legal force.

    Seats may go to the most marks or to a ranking's best, unless `required` asks for more than a
    simple majority of those taking part.
    """
    terms = ballot.terms
    if ballot.is_poll:
        return False
    if _QUORUMS.index(terms.quorum) < _QUORUMS.index(required.quorum):
        return True
    if terms.decision_class is DecisionClass.STATUTORY is not required.decision_class:
        return True
    is_simple = (required.threshold, required.whole) == _SIMPLE_MAJORITY
    if ballot.has_selection and (is_simple or not ballot.seats):
        return False
    if ballot.kind is BallotKind.RANKED:
        return True
    has_lower_share = _THRESHOLDS.index(terms.threshold) < _THRESHOLDS.index(required.threshold)
    return has_lower_share or _BASES.index(terms.whole) < _BASES.index(required.whole)


def has_everyone_voted(
    ballot: Ballot, votes: Collection[Vote], entries: Collection[StaffEntry]
) -> bool:
    """Return whether every organisation on the roll has cast or confirmed its own vote."""
    confirmed_ids = {entry.organisation_id for entry in entries if entry.is_confirmed}
    own = [
        vote for vote in votes if not vote.manual_source or vote.organisation_id in confirmed_ids
    ]
    return len(own) == ballot.eligible


class RollChangeKind(StrEnum):
    ADDED = "added"
    REMOVED = "removed"
    LISTED = "listed"
    """Staff gave a representative to an organisation that was on both rolls."""


@dataclass(frozen=True)
class RollChange:
    """One difference between a ballot's voters and those of the previous ballot."""

    kind: RollChangeKind
    organisation: str
    person: str | None
    """The name of the representative who was LISTED; None otherwise, or if it is erased."""
