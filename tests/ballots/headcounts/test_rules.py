"""The outcome of a ballot that is stored as totals."""

from __future__ import annotations

from dataclasses import replace

from bot.ballots.counting.rules import Verdict
from bot.ballots.headcounts.rules import (
    Headcount,
    outcome_of_hands,
)
from tests.ballots.card.papers import PROPOSAL

OPEN = replace(PROPOSAL, eligible=20)


def test_whoever_is_there_and_raises_no_hand_takes_part():
    came = outcome_of_hands(OPEN, Headcount(8, 0, 0, present=16))
    assert (came.verdict, came.needed, came.took_part) == (Verdict.NOT_ADOPTED, 9, 16)
    assert came.is_by_hands
    assert outcome_of_hands(OPEN, Headcount(9, 0, 0, present=16)).verdict is Verdict.ADOPTED
    assert outcome_of_hands(OPEN, Headcount(9, 0, 0, present=9)).verdict is Verdict.NO_QUORUM
