"""Votes that an organiser enters: for whom, and for whom not."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bot.ballots.counting.rules import Headcount, Verdict, outcome_from_headcount
from bot.ballots.manual_votes.rules import (
    RollEntry,
    attendance_checksum,
    awaiting_manual_entry,
    check_may_enter_remaining,
    check_may_enter_vote,
    non_voter_ids,
    tally_manual_votes,
)
from bot.refusal import Refusal
from tests.support.samples.ballots import PROPOSAL, vote

BY_THEMSELVES = RollEntry(1, "ООО «Луч»", vote(1, "for"))
RAISED = RollEntry(
    2, "ООО «Заря»", replace(vote(2, "against"), ground="hand"), needs_manual_entry=True
)
IN_THE_HALL = RollEntry(3, "ООО «Восход»", needs_manual_entry=True)
ONLINE = RollEntry(4, "ООО «Закат»")

OPEN = replace(PROPOSAL, eligible=20)
ALL = [BY_THEMSELVES, RAISED, IN_THE_HALL, ONLINE]


def test_whoever_has_no_vote_is_silent_and_is_missed_in_the_hall_alone():
    assert non_voter_ids(ALL) == {3, 4}
    assert awaiting_manual_entry(ALL) == [IN_THE_HALL]
    assert tally_manual_votes(ALL) == {"against": 1}


def test_a_hand_is_entered_and_corrected():
    assert check_may_enter_vote(PROPOSAL, ALL, 3, "for") == IN_THE_HALL
    assert check_may_enter_vote(PROPOSAL, ALL, 2, "for") == RAISED


@pytest.mark.parametrize(
    ("organisation", "choice", "key"),
    [
        (1, "for", "hands-voted-itself"),
        (5, "for", "hands-not-there"),
        (3, "perhaps", "ballot-no-such-choice"),
    ],
)
def test_nobody_votes_over_the_head_of_an_organisation(organisation, choice, key):
    with pytest.raises(Refusal, match=key):
        check_may_enter_vote(PROPOSAL, ALL, organisation, choice)


def test_votes_for_all_the_others_are_entered_only_at_a_meeting():
    checksum = attendance_checksum(ALL)
    check_may_enter_remaining(replace(PROPOSAL, meeting_id=1), ALL, checksum)
    with pytest.raises(Refusal, match="hands-not-there"):
        check_may_enter_remaining(replace(PROPOSAL, meeting_id=None), ALL, checksum)


def test_whoever_is_there_and_raises_no_hand_takes_part():
    came = outcome_from_headcount(OPEN, Headcount(8, 0, 0, present=16))
    assert (came.verdict, came.needed, came.took_part) == (Verdict.NOT_ADOPTED, 9, 16)
    assert came.is_headcount
    assert outcome_from_headcount(OPEN, Headcount(9, 0, 0, present=16)).verdict is Verdict.ADOPTED
    assert outcome_from_headcount(OPEN, Headcount(9, 0, 0, present=9)).verdict is Verdict.NO_QUORUM
