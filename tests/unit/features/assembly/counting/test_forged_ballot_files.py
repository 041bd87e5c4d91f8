"""The recount refuses a file that could not have come from a ballot, even if its sums are right."""

from __future__ import annotations

import json
from dataclasses import replace

import pytest

from bot.features.assembly.counting.ballot_file import (
    BallotFileError,
    recount_ballot_file,
    write_ballot_file,
)
from bot.features.assembly.counting.choices import MAX_OPTIONS
from bot.features.assembly.models import BallotKind, PaperCount, Procedure
from tests.support.samples.ballots import MOTION, make_box, make_choice

ROLL = [1, 2, 3, 4]
EMPTY_BOX = make_box({}, ROLL)


def on_paper(totals: dict[str, int], **fields: object) -> str:
    """Return the file of a choice in which four papers were issued and one was invalid."""
    paper_count = PaperCount(4, 1, totals)
    ballot = make_choice("abc", procedure=Procedure.PAPER, paper_count=paper_count, **fields)
    return write_ballot_file(ballot, EMPTY_BOX)


OPEN = write_ballot_file(make_choice("abc"), make_box({1: "A", 2: "A", 3: "B"}, ROLL))
SECRET = write_ballot_file(
    replace(MOTION, procedure=Procedure.SECRET),
    make_box({1: "for", 2: "for"}, ROLL, is_secret=True),
)
WITHHELD = write_ballot_file(
    replace(MOTION, procedure=Procedure.SECRET), make_box({1: "for"}, ROLL, is_secret=True)
)
PAPER = on_paper({"A": 2, "B": 1})
NO_PAPERS = {"issued": 0, "invalid": 0, "totals": []}
FORGERIES = [
    (OPEN, ["roll"], [], "roll is empty or repeats"),
    (OPEN, ["roll", 3, "id"], 1, "roll is empty or repeats"),
    (OPEN, ["rules", "seats"], -1, "rules.seats is out of range"),
    (OPEN, ["rules", "kind"], "motion", "wrong option count"),
    (OPEN, ["options"], [], "wrong option count"),
    (OPEN, ["options", 2, "key"], "a", "option key is repeated"),
    (OPEN, ["paper"], NO_PAPERS, "a ballot with paper totals has electronic votes"),
    (SECRET, ["paper"], NO_PAPERS, "electronic ballot has paper totals"),
    (OPEN, ["votes"], [], "votes and of voters differ"),
    (OPEN, ["votes", 0, "organisation"], 4, "do not match the voters"),
    (OPEN, ["votes", 0, "choice"], ["a", "b"], "not a valid choice"),
    (OPEN, ["result"], {}, "differs from the recount"),
    (SECRET, ["votes"], [], "votes and of voters differ"),
    (WITHHELD, ["rules", "procedure"], "open", "votes and of voters differ"),
    (WITHHELD, ["votes"], [{"code": "1", "choice": ["yes"]}], "not a valid choice"),
    (PAPER, ["votes"], [{"code": "1", "choice": ["a"]}], "has electronic votes"),
    (PAPER, ["paper", "issued"], 5, "more papers than voters"),
    (PAPER, ["paper", "invalid"], 2, "exceed the valid papers"),
]


@pytest.mark.parametrize(
    ("text", "path", "value", "problem"), FORGERIES, ids=[each[-1] for each in FORGERIES]
)
def test_a_forged_field_is_named(text: str, path: list[str | int], value: object, problem: str):
    content = recount_ballot_file(text.encode())
    parent = content
    for key in path[:-1]:
        parent = parent[key]
    parent[path[-1]] = value

    with pytest.raises(BallotFileError, match=problem):
        recount_ballot_file(json.dumps(content).encode())


@pytest.mark.parametrize(
    ("kind", "totals"),
    [
        (BallotKind.CHOICE, {"A": 4, "B": 1}),
        (BallotKind.CHOICE, {"A": 3, "B": 3, "C": 1}),
        (BallotKind.RANKING, {"AB": 2, "BA": 2}),
    ],
)
def test_three_papers_with_two_marks_cannot_give_these_totals(kind, totals):
    text = on_paper(totals, kind=kind, max_marks=2)
    with pytest.raises(BallotFileError, match="exceed the valid papers"):
        recount_ballot_file(text.encode())


def test_every_paper_may_have_two_marks():
    text = on_paper({"A": 3, "B": 3}, seats=2, max_marks=2)
    assert recount_ballot_file(text.encode())["result"]["winners"] == ["a", "b"]


def test_every_paper_may_be_invalid():
    ballot = replace(MOTION, procedure=Procedure.PAPER, paper_count=PaperCount(4, 4, {}))
    content = recount_ballot_file(write_ballot_file(ballot, EMPTY_BOX).encode())
    assert content["result"]["verdict"] == "not_adopted"


def test_a_ballot_with_the_most_options_is_recounted():
    ballot = make_choice(map(str, range(MAX_OPTIONS)))
    text = write_ballot_file(ballot, make_box({1: "T", 2: "T"}, ROLL))
    assert recount_ballot_file(text.encode())["result"]["winners"] == ["19"]
