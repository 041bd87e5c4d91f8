"""Which elections count as the council's, and file names in the dossier."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bot.ballots.overview.rules import BallotKind
from bot.documents.dossier import rules
from bot.documents.dossier.rules import ClusterProfile
from tests.support.samples.ballots import FOR_AGAINST_BALLOT, NOON


def test_council_election_has_the_standard_title_or_is_chosen():
    election = replace(FOR_AGAINST_BALLOT, title="Совет (повторное)", kind=BallotKind.ELECTION)
    unset, chosen = ClusterProfile(), ClusterProfile(council_ballot_id=election.id)
    assert rules.is_council_election(election, unset, {"Совет"})
    assert rules.is_council_election(election, chosen, {"Другое"})
    assert not rules.is_council_election(election, unset, {"Другое"})
    motion = replace(election, kind=BallotKind.FOR_AGAINST)
    assert not rules.is_council_election(motion, chosen, {"Совет"})


def test_provisional_result_is_not_adopted_yet():
    provisional = replace(FOR_AGAINST_BALLOT, verdict="adopted")
    assert not rules.is_adopted(provisional)
    assert rules.is_adopted(replace(provisional, final_at=NOON))


def test_rounds_are_the_ballot_and_those_that_it_repeats():
    old, first, second, third = (
        replace(FOR_AGAINST_BALLOT, id=id_, repeats=repeats)
        for id_, repeats in ((1, None), (2, None), (3, 2), (4, 3))
    )
    assert rules.list_rounds(third, [old, first, second, third]) == [first, second, third]


@pytest.mark.parametrize(
    ("name", "path"),
    [
        ("../../etc/passwd", "5/etc passwd"),
        ('НИОКР: "А"\\Б?\n.docx', "5/НИОКР А Б.docx"),
        ("...", "5/file"),
        ("Con.docx", "5/_Con.docx"),
        ("я" * 200 + ".docx", "5/" + "я" * 60 + ".docx"),
        ("УСТАВ.pdf", "5/УСТАВ (3).pdf"),
    ],
)
def test_archive_paths_are_safe_and_distinct(name: str, path: str):
    assert rules.archive_path("5", name, {"5/устав.pdf", "5/устав (2).pdf"}) == path
