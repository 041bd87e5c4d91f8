"""Quorums and majorities, in exact arithmetic."""

from __future__ import annotations

from dataclasses import replace
from fractions import Fraction
from math import ceil

from bot.features.assembly.models import (
    Ballot,
    BallotKind,
    QuorumRule,
    Threshold,
    ThresholdBase,
    VotingTerms,
)

_SHARES = {
    Threshold.TWO_THIRDS: Fraction(2, 3),
    Threshold.THREE_QUARTERS: Fraction(3, 4),
    Threshold.UNANIMOUS: Fraction(1),
}


def quorum_needed(rule: QuorumRule, eligible: int) -> int:
    """Return the smallest number of the `eligible` organisations that must take part."""
    match rule:
        case QuorumRule.GTE_HALF:
            return (eligible + 1) // 2
        case QuorumRule.GT_HALF:
            return eligible // 2 + 1
        case QuorumRule.TWO_THIRDS:
            return (2 * eligible + 2) // 3
        case QuorumRule.NONE:
            return 0


def votes_needed(threshold: Threshold, base: int, *, rival: int = 0) -> int:
    """Return the smallest number of votes that adopts a decision; always at least 1.

    Args:
        base: The number of organisations of which the threshold is a share.
        rival: Votes for the strongest competing choice; used only for PLURALITY.
    """
    match threshold:
        case Threshold.PLURALITY:
            return rival + 1
        case Threshold.MAJORITY:
            return base // 2 + 1
        case _:
            return max(1, ceil(_SHARES[threshold] * base))


def apply_body_terms(ballot: Ballot, body_terms: VotingTerms) -> VotingTerms:
    """Return the body's terms, with the ballot's majority where that is stricter.

    Among several options, seats may go by most votes instead, as they always do in a ranking.
    """
    requested = ballot.terms
    is_by_most_votes = (
        requested.threshold is Threshold.PLURALITY or ballot.kind is BallotKind.RANKING
    )
    if is_by_most_votes and not ballot.is_for_or_against:
        return replace(body_terms, threshold=Threshold.PLURALITY, base=ThresholdBase.PARTICIPATING)
    # Both enums are declared from the weakest to the strictest.
    return replace(
        body_terms,
        threshold=max(requested.threshold, body_terms.threshold, key=list(Threshold).index),
        base=max(requested.base, body_terms.base, key=list(ThresholdBase).index),
    )
