"""What the journal says about a ballot, vote commitments and tracking codes."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

import pytest

from bot.ballots.verification import rules
from bot.ballots.verification.rules import JournalEntry, StoredEntry
from bot.ballots.voting.rules import make_tracking_code, vote_commitment
from tests.support.samples.ballots import CLOSES_AT, NOON, make_vote

OPENED = ("ballot opened", {"number": 1})
CODE = "7KQ2-M9XD-04TB"


def journal(*acts: tuple[str, dict]) -> list[JournalEntry]:
    """Number the entries from 0, one minute apart."""
    return [JournalEntry(n, NOON + timedelta(minutes=n), *act, "ref") for n, act in enumerate(acts)]


def test_a_whole_ballot_is_replayed():
    entries = journal(
        OPENED,
        ("vote", {"organisation": 5, "version": 1, "commitment": "a"}),
        ("vote entered", {"organisation": 6, "version": 1, "commitment": "b", "ground": "hand"}),
        ("ballot extended", {"until": CLOSES_AT.isoformat()}),
        ("ballot closed", {}),
        ("ballot counted", {"verdict": "adopted", "tally_sha256": "c"}),
        ("ballot file published", {"final_sha256": "d"}),
    )
    state = rules.replay_ballot(entries)
    assert state.votes == {(5, 1): ("a", ""), (6, 1): ("b", "hand")}
    assert (state.extended_until, state.verdict) == (CLOSES_AT, "adopted")
    assert state.commitments["closing"] == rules.digest(entries[4].at)
    assert state.is_final
    assert not rules.replay_ballot(entries[:-1]).is_final


def test_a_withdrawn_ballot_has_no_opening():
    assert rules.replay_ballot(journal(OPENED, ("ballot taken back", {}))).opening is None


def test_attendance_is_that_of_the_given_time():
    entries = journal(
        ("organisation registered", {"organisation": 5}),
        ("late item admitted", {}),
        ("organisation registered", {"organisation": 6}),
        ("registration withdrawn", {"organisation": 5}),
    )
    check_ins = rules.select_attendance(entries)
    present = [rules.replay_attendance(check_ins, entry.at) for entry in entries]
    assert present == [{5}, {5}, {5, 6}, {6}]


@pytest.mark.parametrize(
    "change", [{"choice": "against"}, {"salt": "b"}, {"tracking_code": CODE}, {"version": 2}]
)
def test_a_commitment_changes_with_the_vote(change: dict):
    vote = replace(make_vote(1, "for"), salt="a")
    assert vote_commitment(1, vote) != vote_commitment(1, replace(vote, **change))


def test_a_code_uses_sixty_bits_and_is_recognised_as_typed():
    assert make_tracking_code("f" * 15) == "ZZZZ-ZZZZ-ZZZZ"
    assert rules.find_tracking_code("7kq2 m9xd o4tb") == CODE


def test_only_existing_codes_are_masked():
    def mask(text: str) -> str:
        return rules.mask_tracking_codes(text, lambda: {CODE.replace("-", "")})

    assert mask("код 7kq2 m9xd 04tb, где он?") == "код …, где он?"
    for text in ("Спасибо", "код 7KQ2-M9XD-04TC"):
        assert mask(text) == text


def test_staff_entries_match_only_as_made_and_last_answered():
    entry = StoredEntry(1, 5, "check_in", 2, None, None, 7, NOON, 1, "disputed", "ref")
    made = ("entry made", {**entry.journal_details, "commitment": entry.commitment})
    entries = journal(made, ("entry confirmed", {"entry": 1}), ("entry disputed", {"entry": 1}))
    assert rules.match_staff_entries([entry], entries)
    assert not rules.match_staff_entries([], entries)
    assert not rules.match_staff_entries([entry, replace(entry, id=2)], entries)
    for change in ({"state": "confirmed"}, {"author_id": 8}, {"answered_by_ref": "other"}):
        assert not rules.match_staff_entries([replace(entry, **change)], entries)
