"""Which fields of a ballot the journal commits to. Every field is listed, one way or the other."""

from __future__ import annotations

from dataclasses import fields, replace
from datetime import timedelta

import pytest

from bot.features.assembly.counting.ballot_file import digest
from bot.features.assembly.models import (
    Ballot,
    BallotBox,
    BallotKind,
    Bilingual,
    LegalForce,
    Option,
    PaperCount,
    Procedure,
    QuorumRule,
    RollEntry,
    Threshold,
    ThresholdBase,
    Verdict,
    Vote,
    VoteSource,
    VotingTerms,
)
from bot.features.assembly.operations import integrity
from tests.support.samples.ballots import NOON, make_box, make_choice

LATER = NOON + timedelta(hours=1)

COMMITTED = {
    Ballot: {
        "id": 8,
        "meeting_id": 2,
        "question": "Another question",
        "kind": BallotKind.RANKING,
        "options": (Option("x", "x"), Option("y", "y")),
        "resolution": "To meet in ___.",
        "subject_resolution": Bilingual("a", "b"),
        "seats": 2,
        "max_marks": 2,
        "procedure": Procedure.SECRET,
        "terms": VotingTerms(quorum=QuorumRule.NONE),
        "is_procedural": True,
        "left_out_reason": "A party to the deal",
        "previous_id": 1,
        "subject_kind": "body",
        "subject_id": 2,
        "opened_at": LATER,
        "wording_version": 1,
        "paper_count": PaperCount(3, 0, {"A": 3}),
        "closed_at": LATER,
        "verdict": Verdict.TIE,
        "final_at": LATER,
        "file_sha256": "0" * 64,
    },
    Option: {
        "key": "z",
        "title": "Another title",
        "hint": Bilingual("a", "b"),
        "resolution": Bilingual("a", "b"),
    },
    VotingTerms: {
        "quorum": QuorumRule.NONE,
        "threshold": Threshold.UNANIMOUS,
        "base": ThresholdBase.ELIGIBLE,
        "legal_force": LegalForce.STATUTORY,
    },
    PaperCount: {"issued": 4, "invalid": 1, "totals": {"B": 2}},
    RollEntry: {
        "organisation_id": 9,
        "name": "Another name",
        "is_left_out": True,
        "is_present": True,
        "representative_ids": (9,),
    },
    Vote: {
        "organisation_id": 9,
        "choice": "B",
        "source": VoteSource.ENTERED,
        "person_id": 9,
        "at": LATER,
        "tracking_code": "another code",
        "salt": "another salt",
    },
}
"""Class -> {field: a value that differs from the sample's}. Changing one must change a hash."""
NOT_COMMITTED = {
    Ballot: {
        "agenda_item_id": "It only says where the minutes print the ballot.",
        "elects_people": "It only chooses the heading of the card.",
        "decided_line_count": "It only says where under its item the minutes print it.",
        "typed_moment": "It only chooses the roll, which is committed to at the opening.",
        "correction": "An editorial correction may be added to a final ballot.",
        "left_out_ids": "The roll has them, from the opening on.",
        "milestone_id": "Staff may change it until the result is final.",
        "is_pressed": "The votes show it.",
        "mismatches": "It is the last comparison with the journal, which finality never trusts.",
        "cancel_reason": "The cancellation has a journal entry of its own.",
    },
}
"""Class -> {field: why the journal need not notice a change}."""


@pytest.mark.parametrize("cls", COMMITTED)
def test_somebody_has_decided_whether_each_field_is_committed_to(cls: type):
    decided = {*COMMITTED[cls], *NOT_COMMITTED.get(cls, ())}
    assert {field.name for field in fields(cls)} == decided, (
        "If tampering with the field could change a result or its meaning, add a format to "
        "`integrity.FORMATS` and list the field in COMMITTED; otherwise list it in NOT_COMMITTED."
    )


def hash_everything(ballot: Ballot, box: BallotBox) -> str:
    number = max(integrity.FORMATS)
    parts = ("definition", "result", "final")
    part_hashes = [integrity._hash_part(part, ballot, box, number) for part in parts]
    vote_hashes = [integrity._hash_vote(vote, number) for vote in box.votes.values()]
    return digest([part_hashes, vote_hashes])


@pytest.mark.parametrize(
    ("cls", "name"), [(cls, name) for cls, values in COMMITTED.items() for name in values]
)
def test_changing_a_committed_field_changes_a_hash(cls: type, name: str):
    ballot = make_choice("ab", closed_at=NOON, verdict=Verdict.ADOPTED)
    box = make_box({1: "A", 2: "A"}, [1, 2, 3, 4])
    if cls is PaperCount:
        ballot = replace(ballot, procedure=Procedure.PAPER, paper_count=PaperCount(3, 0, {"A": 2}))
    before = hash_everything(ballot, box)

    change = {name: COMMITTED[cls][name]}
    if cls is Ballot:
        ballot = replace(ballot, **change)
    elif cls is Option:
        ballot = replace(ballot, options=(replace(ballot.options[0], **change), ballot.options[1]))
    elif cls is VotingTerms:
        ballot = replace(ballot, terms=replace(ballot.terms, **change))
    elif cls is PaperCount:
        ballot = replace(ballot, paper_count=replace(ballot.paper_count, **change))
    elif cls is RollEntry:
        box = replace(box, roll=(*box.roll[:-1], replace(box.roll[-1], **change)))
    else:
        box = replace(box, votes={**box.votes, 1: replace(box.votes[1], **change)})

    assert hash_everything(ballot, box) != before
