"""Votes that an organiser enters on behalf of organisations."""

from __future__ import annotations

from dataclasses import replace

import pytest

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
from tests.support.samples.ballots import FOR_AGAINST_BALLOT, make_vote

VOTED_ITSELF = RollEntry(1, "ООО «Луч»", make_vote(1, "for"))
ENTERED_MANUALLY = RollEntry(
    2, "ООО «Заря»", replace(make_vote(2, "against"), manual_source="hand"), needs_manual_entry=True
)
PRESENT_NON_VOTER = RollEntry(3, "ООО «Восход»", needs_manual_entry=True)
ONLINE_NON_VOTER = RollEntry(4, "ООО «Закат»")

OPEN_BALLOT = replace(FOR_AGAINST_BALLOT, eligible=20)
ATTENDEES = [VOTED_ITSELF, ENTERED_MANUALLY, PRESENT_NON_VOTER, ONLINE_NON_VOTER]


def test_only_non_voters_in_the_room_are_reported_as_missing():
    assert non_voter_ids(ATTENDEES) == {3, 4}
    assert awaiting_manual_entry(ATTENDEES) == [PRESENT_NON_VOTER]
    assert tally_manual_votes(ATTENDEES) == {"against": 1}


def test_manual_vote_can_be_entered_and_corrected():
    assert check_may_enter_vote(FOR_AGAINST_BALLOT, ATTENDEES, 3, "for") == PRESENT_NON_VOTER
    assert check_may_enter_vote(FOR_AGAINST_BALLOT, ATTENDEES, 2, "for") == ENTERED_MANUALLY


@pytest.mark.parametrize(
    ("organisation_id", "choice", "key"),
    [
        (1, "for", "manual-voted-itself"),
        (5, "for", "manual-cannot-vote"),
        (3, "perhaps", "ballot-no-such-choice"),
    ],
)
def test_entry_is_refused_for_own_vote_absence_or_unknown_choice(organisation_id, choice, key):
    with pytest.raises(Refusal, match=key):
        check_may_enter_vote(FOR_AGAINST_BALLOT, ATTENDEES, organisation_id, choice)


def test_entry_at_a_meeting_is_refused_until_check_in():
    with pytest.raises(Refusal, match="manual-not-there"):
        check_may_enter_vote(replace(FOR_AGAINST_BALLOT, meeting_id=1), ATTENDEES, 5, "for")


def test_votes_for_all_the_others_are_entered_only_at_a_meeting():
    checksum = attendance_checksum(ATTENDEES)
    check_may_enter_remaining(replace(FOR_AGAINST_BALLOT, meeting_id=1), ATTENDEES, checksum)
    with pytest.raises(Refusal, match="manual-not-there"):
        check_may_enter_remaining(replace(FOR_AGAINST_BALLOT, meeting_id=None), ATTENDEES, checksum)
