"""Extending a ballot that lacks a quorum, and repeating an undecided one."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from bot.ballots.closing_and_run_offs.rules import (
    check_may_extend,
    check_may_repeat,
    extended_closing_time,
    is_extendable,
    quorum_shortfall,
    reschedule_for_repeat,
)
from bot.ballots.opening.rules import definition_hash
from bot.refusal import Refusal
from tests.support.samples.ballots import CLOSES_AT, FOR_AGAINST_BALLOT, NOON, SINGLE_CHOICE_BALLOT
from tests.support.samples.calendar import CALENDAR

BELOW_QUORUM = replace(FOR_AGAINST_BALLOT, eligible=10, took_part=4, roll_hash="1")


def test_votes_missing_for_quorum_are_counted_up_to_half_the_roll():
    assert quorum_shortfall(BELOW_QUORUM) == 1
    assert quorum_shortfall(replace(BELOW_QUORUM, took_part=7)) == 0


@pytest.mark.parametrize(
    ("ballot", "key"),
    [
        (replace(BELOW_QUORUM, took_part=5), "ballot-has-quorum"),
        (replace(BELOW_QUORUM, first_closes_at=CLOSES_AT), "ballot-extended-before"),
        (replace(BELOW_QUORUM, meeting_id=3), "ballot-has-quorum"),
        (replace(BELOW_QUORUM, closes_at=None), "ballot-has-quorum"),
        (replace(BELOW_QUORUM, closed_at=NOON), "ballot-closed"),
    ],
)
def test_extension_is_refused_with_a_reason(ballot, key):
    with pytest.raises(Refusal) as refusal:
        check_may_extend(ballot, NOON)
    assert refusal.value.key == key


def test_ballot_below_quorum_can_be_extended():
    check_may_extend(BELOW_QUORUM, NOON)
    assert is_extendable(BELOW_QUORUM)


def test_extension_does_not_change_the_definition_hash():
    extended = replace(BELOW_QUORUM, closes_at=CLOSES_AT.replace(day=17), first_closes_at=CLOSES_AT)
    assert definition_hash(extended, {1, 2}) == definition_hash(BELOW_QUORUM, {1, 2})


def test_only_a_ballot_without_a_decision_can_be_repeated():
    for verdict in ("no_quorum", "not_adopted", "tie"):
        check_may_repeat(replace(SINGLE_CHOICE_BALLOT, verdict=verdict, final_at=CLOSES_AT))
    for verdict in ("adopted", "run_off", ""):
        with pytest.raises(Refusal):
            check_may_repeat(replace(FOR_AGAINST_BALLOT, verdict=verdict, final_at=CLOSES_AT))


def test_extension_and_repeat_end_on_a_working_day():
    friday = datetime(2025, 10, 3, 18, tzinfo=UTC)
    monday = friday + timedelta(days=3)
    ballot = replace(BELOW_QUORUM, opens_at=friday - timedelta(days=1), closes_at=friday)

    assert extended_closing_time(ballot, 1, friday, CALENDAR) == monday
    assert reschedule_for_repeat(ballot, None, friday, CALENDAR).closes_at == monday
