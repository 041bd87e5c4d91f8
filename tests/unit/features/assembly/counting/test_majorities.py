"""The quorum, and the majority of a ballot, given what it asks for and what its body needs."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bot.features.assembly.counting.majorities import (
    apply_body_terms,
    is_forbidden_ranking,
    quorum_needed,
)
from bot.features.assembly.models import (
    BallotKind,
    BallotSubjectKind,
    QuorumRule,
    Threshold,
    ThresholdBase,
    VotingTerms,
)
from tests.support.samples.ballots import MOTION, make_choice

SIMPLE = VotingTerms()
MOST_VOTES = VotingTerms(threshold=Threshold.PLURALITY)
TWO_THIRDS = VotingTerms(threshold=Threshold.TWO_THIRDS)
OF_ALL = VotingTerms(base=ThresholdBase.ELIGIBLE)
TWO_THIRDS_OF_ALL = replace(TWO_THIRDS, base=ThresholdBase.ELIGIBLE)
BY_MOST_VOTES = make_choice("abc", terms=MOST_VOTES)


@pytest.mark.parametrize(
    ("roll", "at_least_half", "more_than_half"), [(1, 1, 1), (2, 1, 2), (7, 4, 4), (20, 10, 11)]
)
def test_half_of_an_odd_roll_is_rounded_up(roll: int, at_least_half: int, more_than_half: int):
    assert quorum_needed(QuorumRule.GTE_HALF, roll) == at_least_half
    assert quorum_needed(QuorumRule.GT_HALF, roll) == more_than_half


def test_a_quorum_of_two_thirds_is_rounded_up():
    assert [quorum_needed(QuorumRule.TWO_THIRDS, size) for size in (1, 3, 4, 20)] == [1, 2, 3, 14]


@pytest.mark.parametrize(
    ("ballot", "body_terms", "terms"),
    [
        (replace(MOTION, terms=TWO_THIRDS), OF_ALL, TWO_THIRDS_OF_ALL),
        (replace(MOTION, terms=OF_ALL), TWO_THIRDS, TWO_THIRDS_OF_ALL),
        (replace(MOTION, terms=MOST_VOTES), SIMPLE, SIMPLE),
        (make_choice("abc"), SIMPLE, SIMPLE),
        (BY_MOST_VOTES, SIMPLE, MOST_VOTES),
        (BY_MOST_VOTES, TWO_THIRDS, TWO_THIRDS),
        (BY_MOST_VOTES, OF_ALL, OF_ALL),
        (replace(BY_MOST_VOTES, subject_kind=BallotSubjectKind.BODY), OF_ALL, MOST_VOTES),
    ],
)
def test_a_ballot_is_weaker_than_its_body_only_where_most_votes_are_allowed(
    ballot, body_terms, terms
):
    assert apply_body_terms(ballot, body_terms) == terms


def test_only_a_ranking_cannot_open_in_a_strict_body():
    ranking = make_choice("abc", kind=BallotKind.RANKING)
    assert is_forbidden_ranking(ranking, TWO_THIRDS)
    assert not is_forbidden_ranking(ranking, SIMPLE)
    assert not is_forbidden_ranking(BY_MOST_VOTES, TWO_THIRDS)
