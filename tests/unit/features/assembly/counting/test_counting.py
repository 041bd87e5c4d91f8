"""Counting votes: quorum, thresholds, ties, and properties of all outcomes."""

from __future__ import annotations

from dataclasses import replace
from itertools import permutations

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.features.assembly.counting.choices import check_choice, winning_options
from bot.features.assembly.counting.majorities import votes_needed
from bot.features.assembly.counting.rules import count_box, count_choices
from bot.features.assembly.models import (
    BallotKind,
    LegalForce,
    Outcome,
    PaperCount,
    Procedure,
    QuorumRule,
    Threshold,
    ThresholdBase,
    Verdict,
    VotingTerms,
)
from bot.lib.refusal import Refusal
from tests.support.samples.ballots import MOTION, make_box, make_choice, outcome_from_tallies

DEFAULT_TERMS = VotingTerms()


# Hypothesis strategies


vote_counts = st.integers(0, 200)
any_terms = st.builds(
    VotingTerms,
    st.sampled_from(QuorumRule),
    st.sampled_from(Threshold),
    st.sampled_from(ThresholdBase),
    st.sampled_from(LegalForce),
)

MAJORITY_OF_ROLL = replace(DEFAULT_TERMS, base=ThresholdBase.ELIGIBLE)
UNANIMOUS = replace(DEFAULT_TERMS, threshold=Threshold.UNANIMOUS)
PLURALITY = replace(DEFAULT_TERMS, threshold=Threshold.PLURALITY)
WITHOUT_QUORUM = replace(DEFAULT_TERMS, quorum=QuorumRule.NONE)


def motion_outcome(
    votes: tuple[int, int, int],
    terms: VotingTerms = DEFAULT_TERMS,
    *,
    roll_size: int = 20,
    non_voters: int = 0,
) -> Outcome:
    """Count (for, against, abstain); `non_voters` were present but did not vote."""
    tallies = dict(zip(MOTION.keys, votes, strict=True))
    took_part = sum(votes) + non_voters
    return outcome_from_tallies(terms, tallies, eligible=roll_size, took_part=took_part)


def single_choice_outcome(
    terms: VotingTerms = DEFAULT_TERMS, *, roll_size: int = 20, abstain: int = 0, **votes: int
) -> Outcome:
    tallies = {**votes, "abstain": abstain}
    took_part = sum(tallies.values())
    return outcome_from_tallies(terms, tallies, eligible=roll_size, took_part=took_part)


# Quorum


def test_exactly_half_meets_only_the_at_least_half_quorum():
    assert motion_outcome((6, 4, 0)).verdict is Verdict.ADOPTED
    stricter = replace(DEFAULT_TERMS, quorum=QuorumRule.GT_HALF)
    assert motion_outcome((6, 4, 0), stricter).verdict is Verdict.NO_QUORUM


def test_nothing_is_decided_without_a_quorum():
    outcome = motion_outcome((9, 0, 0))

    assert outcome.verdict is Verdict.NO_QUORUM
    assert (outcome.quorum, outcome.took_part, outcome.winners) == (10, 9, ())
    assert outcome.needed == 5


def test_present_non_voters_count_towards_quorum_and_votes_needed():
    assert motion_outcome((8, 0, 0), non_voters=7).needed == 8
    assert motion_outcome((8, 0, 0), non_voters=7).verdict is Verdict.ADOPTED
    assert motion_outcome((8, 0, 0), non_voters=8).verdict is Verdict.NOT_ADOPTED


# Votes needed


@pytest.mark.parametrize(("base", "needed"), [(3, 2), (4, 3), (6, 4), (9, 6), (60, 40)])
def test_two_thirds_are_exact(base: int, needed: int):
    assert votes_needed(Threshold.TWO_THIRDS, base) == needed


@pytest.mark.parametrize(("base", "needed"), [(3, 3), (4, 3), (8, 6), (9, 7), (60, 45)])
def test_three_quarters_are_exact(base: int, needed: int):
    assert votes_needed(Threshold.THREE_QUARTERS, base) == needed


def test_exactly_half_is_not_a_majority():
    assert motion_outcome((8, 6, 2)).verdict is Verdict.NOT_ADOPTED
    assert motion_outcome((9, 6, 1)).verdict is Verdict.ADOPTED


def test_abstentions_count_in_the_base_but_not_in_favour():
    assert motion_outcome((8, 0, 8)).verdict is Verdict.NOT_ADOPTED
    assert motion_outcome((8, 0, 7)).verdict is Verdict.ADOPTED


def test_majority_of_all_is_based_on_the_whole_roll():
    assert motion_outcome((10, 0, 0), MAJORITY_OF_ROLL).verdict is Verdict.NOT_ADOPTED
    assert motion_outcome((11, 9, 0), MAJORITY_OF_ROLL).verdict is Verdict.ADOPTED


def test_one_abstention_prevents_unanimity():
    assert motion_outcome((16, 0, 0), UNANIMOUS).verdict is Verdict.ADOPTED
    assert motion_outcome((15, 0, 1), UNANIMOUS).verdict is Verdict.NOT_ADOPTED


@pytest.mark.parametrize("threshold", Threshold)
@pytest.mark.parametrize("kind", BallotKind)
def test_nothing_is_adopted_with_zero_votes(threshold: Threshold, kind: BallotKind):
    terms = replace(WITHOUT_QUORUM, threshold=threshold)
    ballot = make_choice("" if kind is BallotKind.MOTION else "abc", kind=kind, terms=terms)
    outcome = count_choices(ballot, {}, eligible=0, took_part=0)

    assert outcome.verdict is Verdict.NOT_ADOPTED
    assert outcome.needed == 1


# Ties


def test_tied_motion_is_not_adopted():
    outcome = motion_outcome((8, 8, 0))

    assert outcome.verdict is Verdict.NOT_ADOPTED
    assert motion_outcome((8, 8, 0), PLURALITY).verdict is Verdict.NOT_ADOPTED
    assert motion_outcome((0, 0, 16)).verdict is Verdict.NOT_ADOPTED


# Single choice


def test_option_with_more_than_half_wins():
    outcome = single_choice_outcome(a=9, b=4, c=4)

    assert (outcome.verdict, outcome.winners, outcome.needed) == (Verdict.ADOPTED, ("a",), 9)


def test_two_leaders_go_to_a_run_off_without_a_majority():
    outcome = single_choice_outcome(c=2, a=8, b=6, d=2)

    assert outcome.verdict is Verdict.RUN_OFF
    assert outcome.leaders == ("a", "b")
    assert outcome.winners == ()


def test_two_options_tied_for_first_go_to_a_run_off():
    assert single_choice_outcome(a=6, b=4, c=6).leaders == ("a", "c")
    assert single_choice_outcome(a=6, b=4, c=6).verdict is Verdict.RUN_OFF


def test_tie_for_second_place_needs_a_repeat_vote():
    outcome = single_choice_outcome(a=8, b=4, c=4, d=2)

    assert outcome.verdict is Verdict.TIE
    assert (outcome.leaders, outcome.tied) == (("a",), ("b", "c"))


def test_three_way_tie_for_first_has_no_leader():
    outcome = single_choice_outcome(a=5, b=5, c=5, d=1)

    assert outcome.verdict is Verdict.TIE
    assert (outcome.leaders, outcome.tied) == ((), ("a", "b", "c"))


def test_ballot_with_two_options_has_no_run_off():
    assert (
        single_choice_outcome(a=9, b=9).verdict
        is single_choice_outcome(a=9, b=8, abstain=2).verdict
        is Verdict.NOT_ADOPTED
    )


def test_option_without_votes_does_not_enter_a_run_off():
    outcome = single_choice_outcome(a=8, b=0, c=0, abstain=10)

    assert outcome.verdict is Verdict.NOT_ADOPTED


def test_nothing_is_chosen_if_all_abstain():
    outcome = single_choice_outcome(a=0, b=0, c=0, abstain=16)

    assert outcome.verdict is Verdict.NOT_ADOPTED


def test_plurality_picks_the_top_option_or_reports_a_tie():
    assert single_choice_outcome(PLURALITY, a=4, b=6, c=5).winners == ("b",)
    assert single_choice_outcome(PLURALITY, a=4, b=6, c=5).needed == 6
    assert single_choice_outcome(PLURALITY, a=4, b=6, c=6).tied == ("b", "c")
    assert single_choice_outcome(PLURALITY, a=6, b=6).verdict is Verdict.TIE


motion_tallies = st.tuples(vote_counts, vote_counts, vote_counts)


@given(motion_tallies, any_terms, vote_counts, vote_counts)
def test_present_non_voter_voting_for_never_undoes_an_adoption(votes, terms, non_voters, absent):
    for_, against, abstain = votes
    roll = sum(votes) + non_voters + 1 + absent
    before = motion_outcome(votes, terms, roll_size=roll, non_voters=non_voters + 1)
    after = motion_outcome(
        (for_ + 1, against, abstain), terms, roll_size=roll, non_voters=non_voters
    )

    assert not (before.verdict is Verdict.ADOPTED and after.verdict is not Verdict.ADOPTED)


@given(motion_tallies, any_terms, vote_counts)
def test_absent_voter_voting_for_never_undoes_an_adoption(votes, terms, absent):
    """The extra voter also raises the turnout, and possibly the votes needed."""
    roll = sum(votes) + 1 + absent
    before = motion_outcome(votes, terms, roll_size=roll)
    after = motion_outcome((votes[0] + 1, *votes[1:]), terms, roll_size=roll)

    assert not (before.verdict is Verdict.ADOPTED and after.verdict is not Verdict.ADOPTED)


@given(motion_tallies, any_terms, vote_counts)
def test_changing_a_vote_to_against_never_causes_an_adoption(votes, terms, absent):
    for_, against, abstain = votes
    roll = sum(votes) + 1 + absent
    before = motion_outcome((for_ + 1, against, abstain), terms, roll_size=roll)
    after = motion_outcome((for_, against + 1, abstain), terms, roll_size=roll)

    assert not (after.verdict is Verdict.ADOPTED and before.verdict is not Verdict.ADOPTED)


@given(motion_tallies, any_terms, vote_counts)
def test_motion_is_adopted_exactly_when_it_has_the_votes_needed(votes, terms, absent):
    roll = sum(votes) + absent
    outcome = motion_outcome(votes, terms, roll_size=roll)

    if outcome.took_part >= outcome.quorum:
        assert (outcome.verdict is Verdict.ADOPTED) == (votes[0] >= outcome.needed)
    assert 1 <= outcome.needed <= max(roll, votes[1]) + 1


@given(
    st.lists(st.integers(0, 12), min_size=2, max_size=4),
    st.integers(0, 12),
    any_terms,
)
def test_option_order_does_not_affect_the_outcome(votes, abstain, terms):
    options = list(zip("abcd", votes, strict=False))
    roll = sum(votes) + abstain
    seen = {
        (
            result.verdict,
            result.winners,
            frozenset(result.leaders),
            frozenset(result.tied),
        )
        for result in (
            single_choice_outcome(terms, roll_size=roll, abstain=abstain, **dict(order))
            for order in permutations(options)
        )
    }

    assert len(seen) == 1


@given(
    st.lists(vote_counts, min_size=2, max_size=6),
    vote_counts,
    any_terms,
    vote_counts,
)
def test_winner_leaders_and_ties_are_consistent_with_the_verdict(votes, abstain, terms, absent):
    tallies = dict(zip("abcdef", votes, strict=False))
    roll = sum(votes) + abstain + absent
    outcome = single_choice_outcome(terms, roll_size=roll, abstain=abstain, **tallies)

    assert bool(outcome.winners) == (outcome.verdict is Verdict.ADOPTED)
    assert (len(outcome.leaders) == 2) == (outcome.verdict is Verdict.RUN_OFF)
    assert (len(outcome.tied) >= 2) == (outcome.verdict is Verdict.TIE)
    weakest = min((tallies[option] for option in (*outcome.leaders, *outcome.tied)), default=0)
    others = set(tallies) - {*outcome.winners, *outcome.leaders, *outcome.tied}
    if outcome.verdict in {Verdict.RUN_OFF, Verdict.TIE}:
        assert weakest > max((tallies[option] for option in others), default=0)


@given(motion_tallies, any_terms)
def test_scaling_all_counts_does_not_change_the_verdict(votes, terms):
    outcome = motion_outcome(votes, terms, roll_size=sum(votes))
    larger = motion_outcome(
        tuple(1000 * count for count in votes), terms, roll_size=1000 * sum(votes)
    )

    assert larger.verdict is outcome.verdict


def test_meeting_turnout_is_those_on_the_roll_who_are_present_or_voted():
    box = make_box(dict.fromkeys(range(1, 7), "for"), range(1, 21), present=range(2, 13))
    outcome = count_box(MOTION, box)

    assert (outcome.eligible, outcome.took_part, outcome.needed) == (20, 12, 7)
    assert outcome.verdict is Verdict.NOT_ADOPTED


# "Against all", a single candidate and withheld results


@pytest.mark.parametrize("terms", [DEFAULT_TERMS, PLURALITY])
@pytest.mark.parametrize("against_all", [6, 7, 12])
def test_against_all_elects_nobody_and_starts_no_run_off(terms: VotingTerms, against_all: int):
    outcome = single_choice_outcome(terms, roll_size=24, a=6, b=3, c=1, against_all=against_all)

    assert outcome.verdict is Verdict.NOT_ADOPTED
    assert outcome.winners == outcome.leaders == outcome.tied == ()


def test_against_all_counts_in_the_base_and_is_never_in_a_run_off():
    assert single_choice_outcome(PLURALITY, a=6, b=1, against_all=5).winners == ("a",)
    assert single_choice_outcome(a=6, b=2, c=1, against_all=5).leaders == ("a", "b")


@pytest.mark.parametrize("kind", [BallotKind.CHOICE, BallotKind.RANKING])
@pytest.mark.parametrize(("votes", "elected"), [((6, 3, 1), ["a"]), ((5, 3, 2), [])])
def test_a_single_candidate_is_voted_for_or_against(kind, votes, elected):
    ballot = make_choice("a", kind=kind)
    assert ballot.keys == ("for", "against", "abstain")
    outcome = count_choices(
        ballot, dict(zip(ballot.keys, votes, strict=True)), eligible=20, took_part=10
    )

    assert [option.key for option in winning_options(ballot, outcome)] == elected


@pytest.mark.parametrize("present", [(), range(1, 11)])
def test_a_secret_ballot_in_which_too_few_voted_has_no_numbers(present):
    ballot = replace(MOTION, procedure=Procedure.SECRET)
    box = make_box({1: "against", 2: "against"}, range(1, 11), present=present, is_secret=True)
    outcome = count_box(ballot, box)

    assert (outcome.verdict, outcome.is_withheld) == (Verdict.NO_QUORUM, True)
    assert (outcome.tallies, outcome.leader_votes, outcome.order) == ({}, 0, ())


def test_too_few_papers_give_no_numbers():
    ballot = replace(MOTION, procedure=Procedure.PAPER, paper_count=PaperCount(2, 0, {"for": 2}))
    assert count_box(ballot, make_box({}, range(1, 11))).is_withheld


def test_invalid_papers_are_reported_and_are_not_votes():
    paper_count = PaperCount(4, 1, {"A": 3, "B": 2})
    ballot = make_choice("abc", max_marks=2, procedure=Procedure.PAPER, paper_count=paper_count)
    outcome = count_box(ballot, make_box({}, range(5)))
    assert outcome.invalid == 1
    assert outcome.voted == 3
    assert winning_options(ballot, outcome) == ballot.options[:1]


def test_a_single_candidate_cannot_be_marked_like_an_option():
    with pytest.raises(Refusal, match="ballot-no-such-choice"):
        check_choice(make_choice("a"), "A")
