"""Vote counting for up to 60 organisations, checked against an independent oracle."""

from __future__ import annotations

from collections.abc import Iterator
from functools import cache
from itertools import cycle, product

import pytest

from bot.features.assembly.counting.majorities import quorum_needed, votes_needed
from bot.features.assembly.models import QuorumRule, Threshold, ThresholdBase, Verdict, VotingTerms
from tests.support import counting_oracle
from tests.support.samples.ballots import outcome_from_tallies

# Measuring coverage of a million decisions would dominate the run time of the suite.
pytestmark = pytest.mark.no_cover

MAX_ROLL = 60
TERMS = [
    VotingTerms(quorum, threshold, base)
    for quorum, threshold, base in product(QuorumRule, Threshold, ThresholdBase)
]
OPTIONS = ("a", "b", "c", "d", "e")


@cache
def splits(total: int, parts: int) -> tuple[tuple[int, ...], ...]:
    """Return every distribution of `total` votes over `parts` choices."""
    if parts == 1:
        return ((total,),)
    return tuple(
        (first, *rest) for first in range(total + 1) for rest in splits(total - first, parts - 1)
    )


@pytest.mark.parametrize("rule", QuorumRule)
def test_quorum_matches_the_oracle_for_every_roll_and_turnout(rule: QuorumRule):
    for roll in range(MAX_ROLL + 1):
        for turnout in range(roll + 1):
            assert (turnout >= quorum_needed(rule, roll)) == counting_oracle.HAS_QUORUM[rule](
                turnout, roll
            )


@pytest.mark.parametrize("threshold", Threshold)
def test_votes_needed_match_the_oracle(threshold: Threshold):
    for base, rival in product(range(MAX_ROLL + 1), repeat=2):
        expected = counting_oracle.min_votes_needed(threshold, base, rival)
        assert votes_needed(threshold, base, rival=rival) == expected


@cache
def boundary_rolls(turnout: int) -> tuple[int, ...]:
    """Return the roll sizes around each quorum boundary, plus the smallest and largest."""
    edges = {turnout, 2 * turnout - 1, 2 * turnout, 2 * turnout + 1, MAX_ROLL}
    return tuple(sorted(roll for roll in edges if turnout <= roll <= MAX_ROLL))


def vote_cases() -> Iterator[tuple[int, int, dict[str, int]]]:
    """Yield (turnout, roll size, tallies) for every split of up to 60 votes.

    Each split gets one boundary roll size, in rotation. A separate test covers every roll size and
    rule for small meetings.
    """
    for turnout in range(MAX_ROLL + 1):
        edges = boundary_rolls(turnout)
        for index, votes in enumerate(splits(turnout, 3)):
            tallies = dict(zip(("for", "against", "abstain"), votes, strict=True))
            yield turnout, edges[index % len(edges)], tallies


@pytest.mark.parametrize("threshold", Threshold)
@pytest.mark.nightly
def test_for_against_verdict_matches_the_oracle_for_every_split(threshold):
    is_enough = cache(counting_oracle.MEETS_THRESHOLD[threshold])
    matching_terms = cycle(terms for terms in TERMS if terms.threshold is threshold)
    for (turnout, roll, tallies), terms in zip(vote_cases(), matching_terms, strict=False):
        base = turnout if terms.base is ThresholdBase.PARTICIPATING else roll
        expected = Verdict.NOT_ADOPTED
        if not counting_oracle.HAS_QUORUM[terms.quorum](turnout, roll):
            expected = Verdict.NO_QUORUM
        elif is_enough(tallies["for"], base, tallies["against"]):
            expected = Verdict.ADOPTED
        outcome = outcome_from_tallies(terms, tallies, eligible=roll, took_part=turnout)
        assert outcome.verdict is expected, (terms, tallies, roll)


@pytest.mark.parametrize("terms", TERMS, ids=lambda t: f"{t.quorum}-{t.threshold}-{t.base}")
def test_small_meeting_matches_the_oracle_for_every_roll_and_turnout(terms):
    """Organisations that attend without voting still count towards the base."""
    for roll in range(11):
        for turnout in range(roll + 1):
            for for_, against, abstain, _not_voting in splits(turnout, 4):
                tallies = {"for": for_, "against": against, "abstain": abstain}
                outcome = outcome_from_tallies(terms, tallies, eligible=roll, took_part=turnout)
                base = turnout if terms.base is ThresholdBase.PARTICIPATING else roll
                has_quorum = counting_oracle.HAS_QUORUM[terms.quorum](turnout, roll)
                is_enough = counting_oracle.MEETS_THRESHOLD[terms.threshold](for_, base, against)
                assert (outcome.took_part >= outcome.quorum) == has_quorum
                assert (outcome.verdict is Verdict.NO_QUORUM) == (not has_quorum)
                assert (outcome.verdict is Verdict.ADOPTED) == (has_quorum and is_enough)
                assert outcome.winners == (("for",) if has_quorum and is_enough else ())


@pytest.mark.parametrize(("count", "roll"), [(2, 16), (3, 12), (4, 9), (5, 7)])
@pytest.mark.parametrize("threshold", Threshold)
def test_single_choice_outcome_matches_the_oracle_for_every_split(threshold, count, roll):
    options = OPTIONS[:count]
    for base in ThresholdBase:
        terms = VotingTerms(QuorumRule.NONE, threshold, base)
        for turnout in range(roll + 1):
            for *votes, abstain in splits(turnout, count + 1):
                tallies = dict(zip(options, votes, strict=True))
                outcome = outcome_from_tallies(
                    terms,
                    {**tallies, "abstain": abstain},
                    eligible=roll,
                    took_part=turnout,
                )
                base_size = turnout if base is ThresholdBase.PARTICIPATING else roll
                actual = (
                    outcome.verdict,
                    set(outcome.winners),
                    set(outcome.leaders),
                    set(outcome.tied),
                )
                assert actual == counting_oracle.decide_single_choice(
                    threshold, tallies, base_size
                ), (terms, tallies)
