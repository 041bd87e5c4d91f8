"""Rules of a ballot: from when until when it is open, and what it offers."""

from __future__ import annotations

from datetime import UTC, timedelta

from bot.ballots.overview.rules import is_open_at
from tests.support.samples.ballots import CLOSING, MOMENT, OPENING, PROPOSAL, WHICH_FORM

A_SECOND = timedelta(seconds=1)


def test_the_closing_second_still_belongs_to_the_ballot():
    assert is_open_at(PROPOSAL, CLOSING)
    assert is_open_at(PROPOSAL, CLOSING + A_SECOND - MOMENT)
    assert not is_open_at(PROPOSAL, CLOSING + A_SECOND)


def test_a_ballot_opens_at_its_moment():
    assert is_open_at(PROPOSAL, OPENING)
    assert not is_open_at(PROPOSAL, OPENING - MOMENT)


def test_the_hour_of_the_closing_is_the_same_in_every_zone():
    assert is_open_at(PROPOSAL, CLOSING.astimezone(UTC))
    assert not is_open_at(PROPOSAL, (CLOSING + A_SECOND).astimezone(UTC))


def test_a_proposal_offers_three_choices_and_a_choice_its_options_and_abstention():
    assert PROPOSAL.choices == ("for", "against", "abstain")
    assert WHICH_FORM.choices == ("association", "ano", "ooo", "abstain")
