"""When a ballot has a next round, and which options, seats and marks that round has."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bot.features.assembly.counting.majorities import fit_to_body
from bot.features.assembly.counting.rules import (
    count_box,
    is_unsettled,
    list_evenly_split,
    may_have_next_round,
    needs_next_round,
    next_round,
)
from bot.features.assembly.models import Ballot, BallotKind, Outcome, Threshold, VotingTerms
from tests.support.samples.ballots import MOTION, make_box, make_choice

MOST_VOTES = VotingTerms(threshold=Threshold.PLURALITY)
RANKING = {"kind": BallotKind.RANKING, "terms": MOST_VOTES}


def count(ballot: Ballot, choices: str) -> Outcome:
    """Count these choices, separated by spaces. Everybody has voted."""
    by_id = dict(enumerate(choices.split()))
    return count_box(ballot, make_box(by_id, by_id))


@pytest.mark.parametrize(
    ("fields", "choices", "keys", "seats", "max_marks"),
    [
        ({}, "A A B B C", "ab", 1, 1),
        ({"seats": 2, "max_marks": 2}, "AB AC AD", "bcd", 1, 1),
        ({"seats": 3, "max_marks": 1}, "A A A", "bcd", 2, 1),
        ({"seats": 4, "max_marks": 4}, "A B C", "abcd", 4, 4),
        ({"seats": 5, "max_marks": 4}, "AB AB AB", "cd", 2, 2),
        ({"seats": 2, "max_marks": 2}, "AB AC BC AB AC BC", "abc", 2, 2),
        ({"seats": 5, "max_marks": 4}, "A B C", "abcd", 5, 4),
        ({"max_marks": 4, **RANKING}, "AB BA", "ab", 1, 2),
    ],
    ids=[
        "run-off",
        "one vacant",
        "one mark",
        "repeat",
        "more seats than options",
        "tie",
        "nobody elected",
        "ranking",
    ],
)
def test_the_next_round_is_for_what_is_still_open(fields, choices, keys, seats, max_marks):
    ballot = make_choice("abcd", **fields)
    outcome = count(ballot, choices)
    assert may_have_next_round(replace(ballot, verdict=outcome.verdict), outcome)

    following = next_round(ballot, outcome)

    assert "".join(option.key for option in following.options) == keys
    assert following.seats == seats
    assert following.max_marks == max_marks


@pytest.mark.parametrize(
    ("ballot", "choices"),
    [
        (make_choice("abc", seats=2, max_marks=2), "AB AB AC"),
        (make_choice("a", seats=2), "for for"),
        (make_choice("abc", seats=0), "A A B"),
        (make_choice("abc", cancel_reason="Ошибка"), "A B C"),
    ],
    ids=["seats filled", "only candidate elected", "ordered", "cancelled"],
)
def test_a_settled_ballot_has_no_next_round(ballot: Ballot, choices: str):
    outcome = count(ballot, choices)
    assert not may_have_next_round(replace(ballot, verdict=outcome.verdict), outcome)


def test_a_ballot_that_is_not_counted_has_no_next_round_yet():
    ballot = make_choice("abc")
    assert not may_have_next_round(ballot, count(ballot, "A B C"))


@pytest.mark.parametrize(
    ("correction", "question"), [(None, "Где встретица?"), ("Где встретиться?", "Где встретиться?")]
)
def test_the_next_round_asks_the_corrected_question(correction: str | None, question: str):
    ballot = make_choice("abc", question="Где встретица?", correction=correction)
    assert next_round(ballot, count(ballot, "A B C")).question == question


def test_a_choice_that_asks_for_the_bodys_majority_is_left_as_it_is():
    ballot = make_choice("abc", terms=VotingTerms(threshold=Threshold.UNANIMOUS))
    assert fit_to_body(ballot, VotingTerms(threshold=Threshold.TWO_THIRDS)) == ballot


@pytest.mark.parametrize(("seats", "max_marks"), [(0, 3), (2, 2), (4, 3)])
def test_a_ranking_becomes_a_choice_in_a_body_that_needs_two_thirds(seats: int, max_marks: int):
    ranking = make_choice("abc", seats=seats, **RANKING)
    fitted = fit_to_body(ranking, VotingTerms(threshold=Threshold.TWO_THIRDS))
    assert fitted == make_choice("abc", seats=seats, max_marks=max_marks)
    assert fit_to_body(ranking, VotingTerms()) == ranking


@pytest.mark.parametrize(
    ("ballot", "choices", "split", "is_needed", "is_offered"),
    [
        (MOTION, "for against", ("for", "against"), False, True),
        (MOTION, "for against against", (), False, False),
        (MOTION, "abstain abstain", (), False, False),
        (make_choice("ab"), "A B", ("a", "b"), True, True),
        (make_choice("ab"), "A abstain", (), False, True),
        (make_choice("ab"), "A B against_all", (), False, True),
        (make_choice("ab"), "A A B", (), False, False),
        (make_choice("abc"), "A A B B C", (), True, True),
        (make_choice("abc", seats=2), "A B", (), False, True),
        (make_choice("abc", cancel_reason="Ошибка"), "A A B B C", (), False, False),
    ],
)
def test_equal_votes_call_for_a_next_round(ballot, choices, split, is_needed, is_offered):
    outcome = count(ballot, choices)
    counted = replace(ballot, verdict=outcome.verdict)
    assert list_evenly_split(counted, outcome) == split
    assert needs_next_round(counted, outcome) == is_needed
    assert is_unsettled(counted, outcome) == is_offered
