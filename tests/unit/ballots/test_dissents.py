"""Dissenting opinions: whose are recorded, and until when."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

import pytest

from bot.ballots.dissents.rules import WITHIN, Objector, Stand, check_may_dissent
from bot.ballots.manual_votes.rules import Headcount
from bot.refusal import Refusal
from tests.support.samples.ballots import CLOSING, PROPOSAL, vote

OVER = replace(PROPOSAL, closed_at=CLOSING, verdict="adopted")
AGAINST = Stand(vote(1, "against"))


def test_an_objector_is_kept_as_one_number():
    objector = Objector(ballot_id=17, organisation_id=305)
    assert Objector.of_number(objector.number) == objector


@pytest.mark.parametrize(
    ("ballot", "stand", "late", "key"),
    [
        (PROPOSAL, AGAINST, timedelta(), "dissent-after-the-end"),
        (OVER, Stand(vote(1, "for")), timedelta(), "dissent-only-against"),
        (OVER, Stand(None), timedelta(), "dissent-only-against"),
        (OVER, AGAINST, WITHIN + timedelta(seconds=1), "dissent-too-late"),
    ],
)
def test_others_are_told_why_not(ballot, stand, late, key):
    with pytest.raises(Refusal) as refusal:
        check_may_dissent(ballot, stand, None, now=CLOSING + late)
    assert refusal.value.key == key


def test_whoever_voted_against_has_three_days():
    check_may_dissent(OVER, AGAINST, None, now=CLOSING + WITHIN)


def test_after_a_show_of_hands_as_many_object_as_were_against():
    hands = Headcount(10, 2, 0, present=14)
    assert Stand(None, hands, was_there=True, others=1).is_against
    assert not Stand(None, hands, was_there=True, others=2).is_against
    assert not Stand(None, hands, was_there=False).is_against
