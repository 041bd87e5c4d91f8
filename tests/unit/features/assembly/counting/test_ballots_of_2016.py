"""The recorded ballots of 2016, checked against their expected outcomes."""

from __future__ import annotations

import json

import pytest

from bot.features.assembly.counting.choices import choice_from_keys
from bot.features.assembly.counting.rules import count_box, next_round
from bot.features.assembly.models import (
    BUILT_IN_CHOICES,
    Ballot,
    BallotKind,
    LegalForce,
    Option,
    Outcome,
    QuorumRule,
    Threshold,
    ThresholdBase,
    Verdict,
    VotingTerms,
)
from tests.support.paths import FIXTURES
from tests.support.samples.ballots import make_box

VERDICTS = {
    "adopted": Verdict.ADOPTED,
    "not_adopted": Verdict.NOT_ADOPTED,
    "no_quorum": Verdict.NO_QUORUM,
    "runoff_required": Verdict.RUN_OFF,
}
RECORDS = {
    record["id"]: record
    for record in json.loads((FIXTURES / "ballots_of_2016.json").read_bytes())["ballots"]
}
ROUNDS = [
    (name, recorded["round"])
    for name, record in RECORDS.items()
    for recorded in record["rounds"]
    if "votes" in recorded or "expected_final_votes" in record
]


def parse_id(organisation: str) -> int:
    return int(organisation.removeprefix("org-"))


def count_round(name: str, number: int) -> tuple[Ballot, Outcome]:
    record = RECORDS[name] | RECORDS[name]["rounds"][number - 1]
    options = tuple(
        Option(option["id"], option["label"]["ru"])
        for option in record["options"]
        if option["id"] not in BUILT_IN_CHOICES
    )
    ballot = Ballot(
        question=record["question"]["ru"],
        kind=BallotKind.CHOICE if options else BallotKind.MOTION,
        options=options,
        terms=VotingTerms(
            QuorumRule(record["quorum_rule"]),
            Threshold(record["threshold"]["kind"]),
            ThresholdBase(record["threshold"]["base"]),
            LegalForce(record["binding_class"]),
        ),
    )
    cast = record.get("expected_final_votes") or {v["org"]: v["option"] for v in record["votes"]}
    box = make_box(
        {parse_id(voter): choice_from_keys(ballot, [key]) for voter, key in cast.items()},
        map(parse_id, record["eligible"]),
        present=[parse_id(each) for each in record.get("present", [])],
    )
    return ballot, count_box(ballot, box)


def test_fixture_has_ten_ballots_and_eleven_rounds():
    assert (len(RECORDS), len(ROUNDS)) == (10, 11)


@pytest.mark.parametrize(("name", "number"), ROUNDS)
def test_outcome_matches_the_recorded_result(name: str, number: int):
    _, outcome = count_round(name, number)
    expected, tallies = RECORDS[name]["rounds"][number - 1]["expected"], dict(outcome.tallies)

    assert tallies.pop("against_all", 0) == 0
    assert tallies == expected["tallies"]
    assert (outcome.eligible, outcome.took_part) == (expected["eligible"], expected["participated"])
    assert outcome.voted == sum(expected["tallies"].values())
    assert (outcome.took_part >= outcome.quorum) == expected["quorum_met"]
    if "votes_needed" in expected:
        assert outcome.base == expected["threshold_base"]
        assert outcome.needed == expected["votes_needed"]
    assert outcome.verdict is VERDICTS[expected["outcome"]]
    assert list(outcome.winners) == expected.get("winners", [])
    assert list(outcome.leaders) == expected.get("runoff_options", [])


def test_legal_form_is_decided_by_a_run_off_between_the_two_leaders():
    run_off, outcome = count_round("ballot-03", 2)

    assert next_round(*count_round("ballot-03", 1)).options == run_off.options
    assert [option.title for option in run_off.options] == ["Ассоциация", "АНО"]
    assert (outcome.winners, outcome.leader_votes, outcome.needed) == (("association",), 11, 10)
