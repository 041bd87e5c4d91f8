"""Who may record a dissenting opinion, and until when."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

import pytest

from bot.ballots.dissents.rules import DISSENT_PERIOD, VotingPosition, check_may_dissent
from bot.refusal import Refusal
from bot.ui.forms.subjects import pack_ids, unpack_ids
from tests.support.samples.ballots import CLOSES_AT, FOR_AGAINST_BALLOT, make_vote

CLOSED_BALLOT = replace(
    FOR_AGAINST_BALLOT, closed_at=CLOSES_AT, verdict="adopted", final_at=CLOSES_AT
)
AGAINST = VotingPosition(make_vote(1, "against"))


def test_dissenter_round_trips_through_an_integer():
    assert unpack_ids(pack_ids(17, 305)) == (17, 305)


@pytest.mark.parametrize(
    ("ballot", "position", "delay", "key"),
    [
        (FOR_AGAINST_BALLOT, AGAINST, timedelta(), "dissent-after-the-end"),
        (CLOSED_BALLOT, VotingPosition(make_vote(1, "for")), timedelta(), "dissent-only-against"),
        (CLOSED_BALLOT, VotingPosition(None), timedelta(), "dissent-only-against"),
        (CLOSED_BALLOT, AGAINST, DISSENT_PERIOD + timedelta(seconds=1), "dissent-too-late"),
    ],
)
def test_dissent_is_refused_if_early_late_or_without_a_vote_against(ballot, position, delay, key):
    with pytest.raises(Refusal) as refusal:
        check_may_dissent(ballot, position, None, now=CLOSES_AT + delay)
    assert refusal.value.key == key


def test_vote_against_allows_a_dissent_for_three_days():
    check_may_dissent(CLOSED_BALLOT, AGAINST, None, now=CLOSES_AT + DISSENT_PERIOD)
