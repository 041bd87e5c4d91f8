"""The published file can be recounted from its documentation, and damage to it is reported."""

from __future__ import annotations

import json
from collections import Counter
from contextlib import suppress
from dataclasses import replace
from hashlib import sha256
from pathlib import Path
from random import Random
from typing import Any

import pytest

from bot.cli.main import main
from bot.features.assembly.counting.ballot_file import (
    MAX_FILE_BYTES,
    BallotFileError,
    check_code,
    digest,
    file_sha256,
    recount_ballot_file,
    write_ballot_file,
)
from bot.features.assembly.counting.choices import choice_from_keys
from bot.features.assembly.counting.tracking_codes import find_tracking_code, looks_like_only_a_code
from bot.features.assembly.models import (
    BallotKind,
    PaperCount,
    Procedure,
    QuorumRule,
    Threshold,
    ThresholdBase,
    VotingTerms,
)
from tests.support.independent_recount import recount
from tests.support.samples.ballots import MOTION, make_box, make_choice


def random_file(seed: int, kind: BallotKind, procedure: Procedure) -> str:
    random = Random(seed)
    size = 0 if kind is BallotKind.MOTION else random.randint(1, 5)
    terms = VotingTerms(
        *(random.choice(list(each)) for each in (QuorumRule, Threshold, ThresholdBase))
    )
    ballot = make_choice("12345"[:size], kind=kind, terms=terms, procedure=procedure)
    if size > 1 and random.random() < 0.7:
        ballot = replace(ballot, seats=random.randint(0, size), max_marks=random.randint(1, size))
    choices = {}
    for id_ in random.sample(range(9), random.randint(1, 9)):
        keys = [random.choice(ballot.built_in_choices)]
        if size > 1 and random.random() < 0.8:
            keys = random.sample(ballot.keys[:size], random.randint(1, ballot.max_marks))
        choices[id_] = choice_from_keys(ballot, keys)
    present = random.sample(range(9), 3)
    if procedure is Procedure.PAPER:
        totals = Counter[str]()
        for choice in choices.values():
            totals.update(choice if kind is BallotKind.CHOICE and choice.isupper() else [choice])
        issued = random.randint(len(choices), 9)
        ballot = replace(ballot, paper_count=PaperCount(issued, issued - len(choices), totals))
        return write_ballot_file(ballot, make_box({}, range(9), present=present))
    box = make_box(choices, range(9), present=present, is_secret=ballot.is_secret)
    text = write_ballot_file(ballot, box)
    reordered = replace(
        box,
        votes=dict(reversed(box.votes.items())),
        secret_choices=dict(reversed(box.secret_choices.items())),
    )
    assert write_ballot_file(ballot, reordered) == text
    return text


@pytest.mark.parametrize("procedure", Procedure)
@pytest.mark.parametrize("kind", BallotKind)
def test_the_documented_rules_give_the_published_result(kind: BallotKind, procedure: Procedure):
    for seed in range(250):
        text = random_file(seed, kind, procedure)
        assert recount(text) == recount_ballot_file(text.encode())["result"], seed
        assert ('"organisation"' in text) == (procedure is Procedure.OPEN)


def test_a_file_cannot_withhold_the_votes_of_a_quorum():
    ballot = replace(MOTION, procedure=Procedure.SECRET)
    few = json.loads(write_ballot_file(ballot, make_box({1: "for"}, range(1, 5), is_secret=True)))
    assert (few["votes"], few["result"]["tallies"]) == ([], {})
    few["roll"][1]["voted"] = True
    with pytest.raises(BallotFileError, match="differs from the recount"):
        recount_ballot_file(json.dumps(few).encode())


def list_fields(value: Any) -> list[tuple[Any, Any]]:
    keys = range(len(value)) if isinstance(value, list) else value if type(value) is dict else ()
    return [field for key in keys for field in [(value, key), *list_fields(value[key])]]


@pytest.mark.parametrize("procedure", Procedure)
@pytest.mark.parametrize("kind", [BallotKind.MOTION, BallotKind.RANKING])
def test_no_value_in_any_field_crashes_the_recount(kind: BallotKind, procedure: Procedure):
    content = json.loads(random_file(1, kind, procedure))
    for parent, key in list_fields(content):
        original = parent[key]
        for hostile in (None, -1, 10**30, 1.5, True, "", "\ud800", [], [[]], {}, ["abstain"] * 30):
            parent[key] = hostile
            with suppress(BallotFileError):
                recount_ballot_file(json.dumps(content).encode())
        parent[key] = original


GOOD = write_ballot_file(MOTION, make_box({1: "for", 2: "for", 3: "against"}, range(1, 5)))
FIRST_CODE, SECOND_CODE = (vote["code"] for vote in json.loads(GOOD)["votes"][:2])
DAMAGED = {
    "not valid UTF-8 JSON": [GOOD[:-20], "[" * 100_000, '{"a": 1, "a": 2}', "9" * 5000],
    "not a ballot file": ["[]", "{}"],
    "too large": [" " * MAX_FILE_BYTES + GOOD],
    "format version": [GOOD.replace('"version": 1', '"version": 2')],
    "code is repeated": [GOOD.replace(FIRST_CODE, SECOND_CODE)],
    "votes and of voters": [GOOD.replace('"voted": true', '"voted": false', 1)],
    "not a valid choice": [GOOD.replace('"for"\n', '"yes"\n', 1)],
    "differs from the recount": [GOOD.replace('"against"\n', '"for"\n', 1)],
}


def test_the_bytes_of_a_file_and_so_its_check_code_never_change():
    assert check_code(file_sha256(GOOD)) == "9827-671F"


def test_the_order_of_fields_does_not_change_a_digest():
    assert digest({"for": 2, "against": 1}) == digest({"against": 1, "for": 2})


@pytest.mark.parametrize("problem", DAMAGED)
def test_damage_is_named(problem: str):
    for text in DAMAGED[problem]:
        with pytest.raises(BallotFileError, match=problem):
            recount_ballot_file(text.encode())


def test_the_command_needs_no_settings(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
):
    monkeypatch.setenv("TIME_ZONE", "wrong")
    monkeypatch.setattr("signal.signal", lambda *_: None)
    monkeypatch.setattr("os.umask", lambda _: None)
    file = tmp_path / "ballot.json"
    file.write_bytes(GOOD.replace("Соглашение", r"\u001b[2J\ud800").encode())
    assert main(["ballot", "verify", str(file)]) == 0
    output = capsys.readouterr().out
    assert sha256(file.read_bytes()).hexdigest() in output
    assert "\x1b" not in output
    file.write_bytes(b"\xff")
    assert main(["ballot", "verify", str(file)]) == 1
    assert capsys.readouterr().err.count("\n") == 1


@pytest.mark.parametrize(
    "text", ["7KQ2-M9XD-01TB", " 7kq2m9xdoltb ", "7КQ2 М9ХD–01ТВ", "мой код 7kq2-m9xd-01tb?"]
)
def test_a_code_is_recognised_however_it_is_typed(text: str):
    assert find_tracking_code(text) == "7KQ2-M9XD-01TB"


@pytest.mark.parametrize("text", ["549900001800", "announcement", "room 1204 at 10"])
def test_ordinary_text_does_not_look_like_a_code(text: str):
    assert not looks_like_only_a_code(text)
