"""An independent implementation of vote counting, to compare the product with.

It uses cross-multiplied inequalities instead of computing the votes needed.
"""

from __future__ import annotations

from collections.abc import Mapping

from bot.features.assembly.models import QuorumRule, Threshold, Verdict

HAS_QUORUM = {
    QuorumRule.GTE_HALF: lambda participating, roll: 2 * participating >= roll,
    QuorumRule.GT_HALF: lambda participating, roll: 2 * participating > roll,
    QuorumRule.TWO_THIRDS: lambda participating, roll: 3 * participating >= 2 * roll,
    QuorumRule.NONE: lambda participating, roll: True,
}

MEETS_THRESHOLD = {
    Threshold.MAJORITY: lambda votes, base, rival_votes: votes > base - votes,
    Threshold.TWO_THIRDS: lambda votes, base, rival_votes: votes > 0 and 2 * base <= 3 * votes,
    Threshold.THREE_QUARTERS: lambda votes, base, rival_votes: votes > 0 and 3 * base <= 4 * votes,
    Threshold.UNANIMOUS: lambda votes, base, rival_votes: votes >= max(base, 1),
    Threshold.PLURALITY: lambda votes, base, rival_votes: votes > rival_votes,
}


def min_votes_needed(threshold: Threshold, base: int, rival_votes: int) -> int:
    """Find the smallest number of votes that meets the threshold, by counting up."""
    votes = 0
    while not MEETS_THRESHOLD[threshold](votes, base, rival_votes):
        votes += 1
    return votes


def decide_single_choice(
    threshold: Threshold, tallies: Mapping[str, int], base: int
) -> tuple[Verdict, set[str], set[str], set[str]]:
    """Return (verdict, winner, options that reach the run-off, tied options).

    `tallies` maps each option to its votes and excludes abstentions.
    """
    options_ahead = {
        option: sum(v > votes for v in tallies.values()) for option, votes in tallies.items()
    }
    for option, votes in tallies.items():
        rival_votes = max(v for other, v in tallies.items() if other != option)
        if MEETS_THRESHOLD[threshold](votes, base, rival_votes):
            return Verdict.ADOPTED, {option}, set(), set()
    places = 1 if threshold is Threshold.PLURALITY else 2
    qualified = {
        option for option, votes in tallies.items() if votes and options_ahead[option] < places
    }
    if threshold is Threshold.PLURALITY:
        return (Verdict.TIE, set(), set(), qualified) if qualified else _not_adopted()
    if len(tallies) == 2 or len(qualified) < 2:
        return _not_adopted()
    if len(qualified) == 2:
        return Verdict.RUN_OFF, set(), qualified, set()
    leaders = {option for option in qualified if not options_ahead[option]}
    return (
        Verdict.TIE,
        set(),
        leaders - _tied_for_last(qualified, tallies),
        _tied_for_last(qualified, tallies),
    )


def _tied_for_last(qualified: set[str], tallies: Mapping[str, int]) -> set[str]:
    fewest_votes = min(tallies[option] for option in qualified)
    return {option for option in qualified if tallies[option] == fewest_votes}


def _not_adopted() -> tuple[Verdict, set[str], set[str], set[str]]:
    return Verdict.NOT_ADOPTED, set(), set(), set()
