"""Counting marks and rankings: seats, ties and the properties of the Schulze method."""

from __future__ import annotations

import json
from collections import Counter
from dataclasses import replace

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.features.assembly.counting.choices import check_choice, choice_from_keys, selected_keys
from bot.features.assembly.counting.rules import count_box, count_choices, next_round
from bot.features.assembly.models import (
    Ballot,
    BallotKind,
    Outcome,
    PaperCount,
    Procedure,
    QuorumRule,
    Threshold,
    Verdict,
    VotingTerms,
)
from bot.features.minutes.models import Result
from bot.features.minutes.wording import numbers_line
from bot.lib.refusal import Refusal
from tests.support.elections import count_rankings
from tests.support.paths import FIXTURES
from tests.support.samples.ballots import make_box, make_choice

BY_MOST_VOTES = VotingTerms(threshold=Threshold.PLURALITY)
ELECTION = make_choice("abcde", terms=BY_MOST_VOTES, seats=2, max_marks=2)
RANKED = replace(ELECTION, kind=BallotKind.RANKING, seats=1, max_marks=5)
RANKINGS = st.lists(
    st.lists(st.sampled_from("ABCDE"), min_size=1, unique=True).map("".join),
    min_size=1,
    max_size=15,
)


def count(ballot: Ballot, choices: list[str]) -> Outcome:
    return count_choices(ballot, Counter(choices), eligible=len(choices), took_part=len(choices))


@pytest.mark.parametrize(
    ("choices", "verdict", "winners", "tied"),
    [
        (["AB", "AB", "AC"], Verdict.ADOPTED, "ab", ""),
        (["AB", "AB", "C"], Verdict.ADOPTED, "ab", ""),
        (["AB", "AC", "A"], Verdict.TIE, "a", "bc"),
        (["AB", "BC", "AC"], Verdict.TIE, "", "abc"),
        (["E", "E", "abstain"], Verdict.ADOPTED, "e", ""),
        (["abstain"], Verdict.NOT_ADOPTED, "", ""),
    ],
)
def test_certain_winners_are_seated_and_ties_reported(
    choices: list[str], verdict: Verdict, winners: str, tied: str
):
    outcome = count(ELECTION, choices)
    assert (outcome.verdict, outcome.winners, outcome.tied) == (verdict, (*winners,), (*tied,))


def test_a_seat_can_require_a_majority():
    ballot = replace(ELECTION, terms=VotingTerms())
    outcome = count(ballot, ["AB", "AB", "AC", "D"])
    assert (outcome.verdict, outcome.winners) == (Verdict.ADOPTED, ("a",))


def test_nobody_is_seated_without_a_quorum():
    outcome = count_choices(ELECTION, {"AB": 4}, eligible=10, took_part=4)
    assert (outcome.verdict, outcome.winners) == (Verdict.NO_QUORUM, ())


def test_a_cycle_for_first_place_is_broken_at_its_weakest_defeat():
    assert count_rankings([*"ABC"], {"A>B>C": 4, "B>C>A": 3, "C>A>B": 2}) == "A>B>C"
    assert count_rankings([*"ABC"], {"A>B>C": 1, "B>C>A": 1, "C>A>B": 1}) == "A=B=C"


def test_equal_ranks_express_no_preference_and_unranked_options_are_last():
    assert count_rankings([*"ABCD"], {"A=B": 2, "B>A": 1}) == "B>A>C=D"


def test_the_ranked_winner_need_not_lead_in_first_preferences():
    outcome = count(RANKED, ["AB"] * 4 + ["CB"] * 3 + ["B"] * 2)
    assert (outcome.winners, outcome.tallies["b"], outcome.pairwise["b", "a"]) == (("b",), 2, 5)


@given(RANKINGS)
def test_a_condorcet_winner_wins(rankings: list[str]):
    def prefer(first: str, second: str) -> int:
        return sum(first in ranking.partition(second)[0] for ranking in rankings)

    for letter in "ABCDE":
        if all(prefer(letter, other) > prefer(other, letter) for other in set("ABCDE") - {letter}):
            assert count(RANKED, rankings).winners == (letter.lower(),)


@given(RANKINGS, st.randoms())
def test_the_order_of_votes_does_not_matter_and_every_option_has_a_place(rankings, random):
    outcome = count(RANKED, rankings)
    assert count(RANKED, random.sample(rankings, len(rankings))) == outcome
    assert sorted(key for place in outcome.order for key in place) == [*"abcde"]


@given(RANKINGS)
def test_the_order_of_options_does_not_matter(rankings: list[str]):
    reverse = replace(RANKED, options=RANKED.options[::-1])
    choices = [choice_from_keys(reverse, selected_keys(RANKED, choice)) for choice in rankings]
    places = [list(map(set, o.order)) for o in (count(RANKED, rankings), count(reverse, choices))]
    assert places[0] == places[1]


@pytest.mark.parametrize(
    ("choice", "refusal"),
    [
        ("", "ballot-nothing-marked"),
        ("ABC", "ballot-too-many-marks"),
        *((choice, "ballot-no-such-choice") for choice in ("AA", "F", "BA", "a", "for")),
    ],
)
def test_invalid_marks_are_refused(choice: str, refusal: str):
    with pytest.raises(Refusal) as raised:
        check_choice(ELECTION, choice)
    assert raised.value.key == refusal


def load_recorded_ballot(index: int) -> tuple[Ballot, dict]:
    record = json.loads((FIXTURES / "elections_of_2016.json").read_text(encoding="utf-8"))[index]
    terms = replace(BY_MOST_VOTES, quorum=QuorumRule(record["quorum_rule"]))
    seats = record.get("seats", 0)
    return make_choice(record["options"], terms=terms, seats=seats, max_marks=seats or 3), record


def test_projects_of_2016_are_ordered_by_their_marks():
    ballot, record = load_recorded_ballot(0)
    recorded = record["rounds"][0]
    outcome = count(ballot, [choice_from_keys(ballot, v["options"]) for v in recorded["votes"]])
    order = [(key, outcome.tallies[key]) for place in outcome.order for key in place]
    assert order == [(row["option"], row["marks"]) for row in recorded["expected"]["ranking"]]
    assert (outcome.verdict, outcome.took_part) == (Verdict.ORDERED, 15)


def test_council_of_2016_has_a_tie_for_the_last_seat():
    ballot, record = load_recorded_ballot(1)
    recorded = record["rounds"][0]
    expected = recorded["expected"]
    totals = {choice_from_keys(ballot, [key]): n for key, n in expected["tallies"].items()}
    issued, invalid = len(recorded["ballots_issued_to"]), recorded["ballots_invalid"]
    ballot = replace(
        ballot, procedure=Procedure.PAPER, paper_count=PaperCount(issued, invalid, totals)
    )
    outcome = count_box(ballot, make_box({}, range(len(record["eligible"]))))
    assert (outcome.verdict, outcome.took_part, outcome.voted) == (Verdict.TIE, 16, 15)
    assert list(outcome.winners) == expected["elected"]
    assert list(outcome.tied) == expected["tied_for_last_seat"]


def test_the_repeat_is_among_the_tied_for_the_remaining_seats():
    repeat = next_round(ELECTION, count(ELECTION, ["AB", "AC", "A"]))
    assert (repeat.keys[:-2], repeat.seats, repeat.max_marks) == (("b", "c"), 1, 1)
    assert next_round(ELECTION, count(ELECTION, ["abstain"])).options == ELECTION.options


@pytest.mark.parametrize(
    ("ballot", "choices", "winners"),
    [
        (ELECTION, ["AB", "AC", "against_all", "against_all"], ""),
        (ELECTION, ["AB", "AB", "AC", "against_all", "against_all"], "a"),
        (RANKED, ["AB", "against_all", "against_all"], ""),
        (RANKED, ["AB", "AB", "against_all"], "a"),
    ],
)
def test_a_seat_needs_more_support_than_against_all(ballot, choices, winners):
    assert count(ballot, choices).winners == (*winners,)


def test_options_that_are_only_ordered_have_no_against_all():
    assert "against_all" not in replace(ELECTION, seats=0).keys


@pytest.mark.parametrize(("choices", "has_empty_seat"), [("AB AB AC D", True), ("AB AB AB", False)])
def test_minutes_mention_only_a_seat_that_stays_empty(choices: str, *, has_empty_seat: bool):
    ballot = replace(ELECTION, terms=VotingTerms())
    result = Result(ballot, count(ballot, choices.split()))

    assert ("minutes-seats-left" in repr(numbers_line(result, [result]))) is has_empty_seat
