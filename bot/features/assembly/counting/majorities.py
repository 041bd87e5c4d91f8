"""Quorums and majorities, in exact arithmetic."""

from __future__ import annotations

from dataclasses import replace
from fractions import Fraction
from math import ceil

from bot.features.assembly.counting.choices import count_allowed_marks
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


def needs_more_than_simple_majority(terms: VotingTerms) -> bool:
    """Return whether over half of those taking part is not always enough."""
    is_simple = terms.threshold in {Threshold.PLURALITY, Threshold.MAJORITY}
    return not is_simple or terms.base is ThresholdBase.ELIGIBLE


def allows_most_votes(body_terms: VotingTerms, *, is_election: bool) -> bool:
    """Return whether a body may choose among options by most votes, or by a ranking.

    Seats may always be filled so. Otherwise a body that needs three quarters could adopt a charter
    with two votes, by putting "Adopt" and "Reject" as a choice.
    """
    return is_election or not needs_more_than_simple_majority(body_terms)


def _asks_for_most_votes(ballot: Ballot) -> bool:
    if ballot.is_for_or_against:
        return False
    return ballot.terms.threshold is Threshold.PLURALITY or ballot.kind is BallotKind.RANKING


def asks_for_too_little(ballot: Ballot, body_terms: VotingTerms) -> bool:
    """Return whether a ballot is to go by most votes or a ranking, and its body forbids that."""
    is_allowed = allows_most_votes(body_terms, is_election=ballot.is_election)
    return _asks_for_most_votes(ballot) and not is_allowed


def is_forbidden_ranking(ballot: Ballot, body_terms: VotingTerms) -> bool:
    """Return whether a ballot cannot open: a ranking never shows that a majority was reached."""
    return ballot.kind is BallotKind.RANKING and asks_for_too_little(ballot, body_terms)


def apply_body_terms(ballot: Ballot, body_terms: VotingTerms) -> VotingTerms:
    """Return the body's terms, with the ballot's majority where that is stricter.

    A choice goes by most votes instead if it asks for that and the body `allows_most_votes`.
    """
    requested = ballot.terms
    if _asks_for_most_votes(ballot) and not asks_for_too_little(ballot, body_terms):
        return replace(body_terms, threshold=Threshold.PLURALITY, base=ThresholdBase.PARTICIPATING)
    # Both enums are declared from the weakest to the strictest.
    return replace(
        body_terms,
        threshold=max(requested.threshold, body_terms.threshold, key=list(Threshold).index),
        base=max(requested.base, body_terms.base, key=list(ThresholdBase).index),
    )


def fit_to_body(ballot: Ballot, body_terms: VotingTerms) -> Ballot:
    """Return a new ballot as a choice by the body's majority, if it `asks_for_too_little`."""
    if not asks_for_too_little(ballot, body_terms):
        return ballot
    max_marks = count_allowed_marks(BallotKind.CHOICE, ballot.seats, len(ballot.options))
    return replace(ballot, kind=BallotKind.CHOICE, max_marks=max_marks, terms=VotingTerms())
