"""The voting period and the choices of a ballot."""

from __future__ import annotations

from datetime import UTC, timedelta

from bot.ballots.overview.rules import is_open_at
from tests.support.samples.ballots import (
    CLOSES_AT,
    FOR_AGAINST_BALLOT,
    MICROSECOND,
    OPENS_AT,
    SINGLE_CHOICE_BALLOT,
)

ONE_SECOND = timedelta(seconds=1)


def test_ballot_is_open_throughout_the_closing_second():
    assert is_open_at(FOR_AGAINST_BALLOT, CLOSES_AT)
    assert is_open_at(FOR_AGAINST_BALLOT, CLOSES_AT + ONE_SECOND - MICROSECOND)
    assert not is_open_at(FOR_AGAINST_BALLOT, CLOSES_AT + ONE_SECOND)


def test_ballot_opens_exactly_at_its_opening_time():
    assert is_open_at(FOR_AGAINST_BALLOT, OPENS_AT)
    assert not is_open_at(FOR_AGAINST_BALLOT, OPENS_AT - MICROSECOND)


def test_closing_time_does_not_depend_on_the_time_zone():
    assert is_open_at(FOR_AGAINST_BALLOT, CLOSES_AT.astimezone(UTC))
    assert not is_open_at(FOR_AGAINST_BALLOT, (CLOSES_AT + ONE_SECOND).astimezone(UTC))


def test_both_ballot_kinds_offer_their_choices_and_abstention():
    assert FOR_AGAINST_BALLOT.choices == ("for", "against", "abstain")
    assert SINGLE_CHOICE_BALLOT.choices == ("association", "ano", "ooo", "abstain")
