"""Ballots without a quorum: which are extended, and which are held again."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bot.ballots.closing.rules import (
    check_may_extend,
    check_may_repeat,
    is_extendable,
    quorum_shortfall,
)
from bot.ballots.opening.rules import definition_hash
from bot.refusal import Refusal
from tests.support.samples.ballots import CLOSING, NOON, PROPOSAL, WHICH_FORM

LACKING = replace(PROPOSAL, eligible=10, took_part=4, roll_hash="1")


def test_half_of_the_roll_is_enough():
    assert quorum_shortfall(LACKING) == 1
    assert quorum_shortfall(replace(LACKING, took_part=7)) == 0


@pytest.mark.parametrize(
    ("ballot", "key"),
    [
        (replace(LACKING, took_part=5), "ballot-has-quorum"),
        (replace(LACKING, first_closes_at=CLOSING), "ballot-extended-before"),
        (replace(LACKING, meeting_id=3), "ballot-has-quorum"),
        (replace(LACKING, closes_at=None), "ballot-has-quorum"),
        (replace(LACKING, closed_at=NOON), "ballot-closed"),
    ],
)
def test_others_are_not_extended(ballot, key):
    with pytest.raises(Refusal) as refusal:
        check_may_extend(ballot, NOON)
    assert refusal.value.key == key


def test_a_ballot_that_lacks_votes_is_extended():
    check_may_extend(LACKING, NOON)
    assert is_extendable(LACKING)


def test_an_extension_does_not_change_what_was_defined_at_the_opening():
    later = replace(LACKING, closes_at=CLOSING.replace(day=17), first_closes_at=CLOSING)
    assert definition_hash(later, {1, 2}) == definition_hash(LACKING, {1, 2})


def test_a_ballot_without_a_decision_is_held_again():
    for verdict in ("no_quorum", "not_adopted", "tie"):
        check_may_repeat(replace(WHICH_FORM, verdict=verdict))
    for verdict in ("adopted", "run_off", ""):
        with pytest.raises(Refusal):
            check_may_repeat(replace(PROPOSAL, verdict=verdict))
