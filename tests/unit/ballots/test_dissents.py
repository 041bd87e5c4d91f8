"""Dissenting opinions: whose are recorded, and until when."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

import pytest

from bot.ballots.counting.rules import Headcount
from bot.ballots.dissents.rules import DISSENT_PERIOD, Dissenter, VotingPosition, check_may_dissent
from bot.refusal import Refusal
from tests.support.samples.ballots import CLOSING, PROPOSAL, vote

OVER = replace(PROPOSAL, closed_at=CLOSING, verdict="adopted")
AGAINST = VotingPosition(vote(1, "against"))


def test_an_objector_is_kept_as_one_number():
    objector = Dissenter(ballot_id=17, organisation_id=305)
    assert Dissenter.from_subject(objector.subject) == objector


@pytest.mark.parametrize(
    ("ballot", "stand", "late", "key"),
    [
        (PROPOSAL, AGAINST, timedelta(), "dissent-after-the-end"),
        (OVER, VotingPosition(vote(1, "for")), timedelta(), "dissent-only-against"),
        (OVER, VotingPosition(None), timedelta(), "dissent-only-against"),
        (OVER, AGAINST, DISSENT_PERIOD + timedelta(seconds=1), "dissent-too-late"),
    ],
)
def test_others_are_told_why_not(ballot, stand, late, key):
    with pytest.raises(Refusal) as refusal:
        check_may_dissent(ballot, stand, None, now=CLOSING + late)
    assert refusal.value.key == key


def test_whoever_voted_against_has_three_days():
    check_may_dissent(OVER, AGAINST, None, now=CLOSING + DISSENT_PERIOD)


def test_after_a_show_of_hands_as_many_object_as_were_against():
    hands = Headcount(10, 2, 0, present=14)
    assert VotingPosition(None, hands, was_present=True, other_dissents=1).is_against
    assert not VotingPosition(None, hands, was_present=True, other_dissents=2).is_against
    assert not VotingPosition(None, hands, was_present=False).is_against
