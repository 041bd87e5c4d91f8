"""The recorded ballots of 2016, checked against their expected outcomes."""

from __future__ import annotations

import json
from datetime import date, datetime
from functools import cache

import pytest

from bot.ballots.closing_and_run_offs.rules import run_off_options
from bot.ballots.opening.rules import build_roll
from bot.ballots.overview.rules import Ballot, BallotKind, Option
from bot.ballots.quorum_and_counting.majorities import (
    DecisionClass,
    QuorumRule,
    Threshold,
    ThresholdBase,
    VotingTerms,
)
from bot.ballots.quorum_and_counting.rules import (
    Outcome,
    Verdict,
    describe_adoption_rule,
    effective_votes,
    outcome_from_votes,
)
from bot.ballots.voting.rules import Vote, VoteChange, Voter, check_choice, check_may_vote
from bot.people.models import Authority, Basis, OrganisationStatus
from bot.refusal import Refusal
from tests.support.paths import FIXTURES
from tests.support.samples.ballots import make_organisation, make_power_of_attorney

VERDICTS = {
    "adopted": Verdict.ADOPTED,
    "not_adopted": Verdict.NOT_ADOPTED,
    "no_quorum": Verdict.NO_QUORUM,
    "runoff_required": Verdict.RUN_OFF,
}


@cache
def load_ballot_records() -> dict[str, dict]:
    text = (FIXTURES / "ballots_of_2016.json").read_text(encoding="utf-8")
    return {record["id"]: record for record in json.loads(text)["ballots"]}


def list_recorded_rounds() -> list[tuple[str, int]]:
    return [
        (name, round_record["round"])
        for name, record in load_ballot_records().items()
        for round_record in record["rounds"]
        if "votes" in round_record
    ]


def parse_org_id(org: str) -> int:
    return int(org.removeprefix("org-"))


def parse_org_ids(orgs: list[str]) -> list[int]:
    return [parse_org_id(org) for org in orgs]


def ballot_from_record(record: dict, round_record: dict | None = None) -> Ballot:
    source = {**record, **(round_record or {})}
    options = [
        option for option in source["options"] if option["id"] not in {"for", "against", "abstain"}
    ]
    return Ballot(
        id=1,
        number=1,
        title=record["title"]["ru"],
        question=record["question"]["ru"],
        kind=BallotKind(record["mode"]),
        options=tuple(Option(option["id"], option["label"]["ru"]) for option in options),
        terms=VotingTerms(
            QuorumRule(record["quorum_rule"]),
            Threshold(record["threshold"]["kind"]),
            ThresholdBase(record["threshold"]["base"]),
            DecisionClass(record["binding_class"]),
        ),
        opens_at=datetime.fromisoformat(source["opens_at"]),
        closes_at=datetime.fromisoformat(source["closes_at"]),
        may_change=record["vote_change_allowed"],
    )


def count_recorded_round(name: str, round_number: int) -> tuple[Outcome, dict]:
    record = load_ballot_records()[name]
    round_record = record["rounds"][round_number - 1]
    ballot = ballot_from_record(record, round_record)
    votes = [
        Vote(
            vote_id,
            parse_org_id(recorded_vote["org"]),
            recorded_vote["option"],
            "p-one",
            ballot.opens_at,
        )
        for vote_id, recorded_vote in enumerate(round_record["votes"])
    ]
    roll = build_roll(ballot, parse_org_ids(record["eligible"]))
    present = parse_org_ids(round_record.get("present", []))
    return outcome_from_votes(ballot, roll, votes, present=present), round_record["expected"]


def test_fixture_has_ten_ballots_and_ten_counted_rounds():
    assert len(load_ballot_records()) == 10
    assert len(list_recorded_rounds()) == 10


@pytest.mark.parametrize(("name", "round_number"), list_recorded_rounds())
def test_outcome_matches_the_recorded_result(name: str, round_number: int):
    result, expected = count_recorded_round(name, round_number)

    assert result.eligible == expected["eligible"]
    assert result.took_part == expected["participated"]
    assert sum(result.tallies.values()) == expected["votes_cast"]
    assert result.has_quorum == expected["quorum_met"]
    assert result.tallies == expected["tallies"]
    assert result.whole == expected["threshold_base"]
    assert result.needed == expected["votes_needed"]
    assert result.verdict is VERDICTS[expected["outcome"]]
    assert [result.winner] * bool(result.winner) == expected["winners"]
    assert list(result.leaders) == expected.get("runoff_options", [])


def test_legal_form_is_decided_by_a_run_off_between_the_two_leaders():
    record = load_ballot_records()["ballot-03"]
    first, _ = count_recorded_round("ballot-03", 1)
    options = run_off_options(ballot_from_record(record), first.leaders)
    second, _ = count_recorded_round("ballot-03", 2)

    assert options == ballot_from_record(record, record["rounds"][1]).options
    assert [option.title for option in options] == ["Ассоциация", "АНО"]
    assert (second.winner, second.votes, second.needed) == ("association", 11, 10)


def test_votes_needed_for_the_roadmap_are_known_in_advance():
    terms = ballot_from_record(load_ballot_records()["ballot-04"]).terms
    _, values = describe_adoption_rule(
        BallotKind.FOR_AGAINST, terms, eligible=20, options=0, at_meeting=True
    )

    assert "14 из 20" in load_ballot_records()["ballot-04"]["rule_text"]["ru"]
    assert (values["of"], values["needed"], values["eligible"]) == ("eligible", 14, 20)


# The log of ballot-11 has changed, repeated, refused and last-second votes.

ACCEPTED = {
    None: VoteChange.FIRST,
    "changed": VoteChange.CHANGED,
    "changed_by_second_representative": VoteChange.CHANGED_BY_COLLEAGUE,
    "repeat_same_vote_idempotent": VoteChange.REPEATED,
    "power_of_attorney_expired": VoteChange.FIRST,
    "closing_second_is_inclusive": VoteChange.FIRST,
}
REFUSED = {
    "observer_cannot_vote": "ballot-observer",
    "organisation_not_confirmed": "ballot-for-participants",
    "closed": "ballot-closed",
}
LOG = load_ballot_records()["ballot-11"]
WAITING_FOR_CONFIRMATION = "org-11"
OBSERVER = "org-24"


def make_voter(org: str) -> Voter | None:
    """Return None for the unconfirmed applicant; org-05's power of attorney has expired."""
    if org == WAITING_FOR_CONFIRMATION:
        return None
    expired = {entry["org"]: entry["override"] for entry in LOG["setup"] if "override" in entry}
    until = expired.get(org, {}).get("representative.proxy_valid_until")
    return Voter(
        make_organisation(
            parse_org_id(org),
            status=OrganisationStatus.OBSERVES if org == OBSERVER else OrganisationStatus.VOTES,
        ),
        make_power_of_attorney(date.fromisoformat(until)) if until else Authority(Basis.HEAD),
        on_roll=org in LOG["eligible"],
    )


def replay_vote_log() -> tuple[list[Vote], list[tuple[bool, VoteChange | str]]]:
    ballot, votes, results = ballot_from_record(LOG), [], []
    for event in LOG["events"]:
        at, organisation_id, ref = (
            datetime.fromisoformat(event["at"]),
            parse_org_id(event["org"]),
            f"{event['org']}-{event['representative']}",
        )
        try:
            check_may_vote(ballot, make_voter(event["org"]), now=at)
            earlier = effective_votes(ballot, votes).get(organisation_id)
            change = check_choice(ballot, event["option"], previous=earlier, ref=ref)
        except Refusal as refusal:
            results.append((False, refusal.key))
            continue
        results.append((True, change))
        if change is not VoteChange.REPEATED:
            votes.append(Vote(len(votes), organisation_id, event["option"], ref, at))
    return votes, results


def test_replayed_votes_are_accepted_or_refused_as_recorded():
    _, results = replay_vote_log()
    expected = [
        (event["accepted"], (ACCEPTED if event["accepted"] else REFUSED)[event["reason"]])
        for event in LOG["events"]
    ]

    assert results == expected


def test_replayed_log_gives_the_recorded_votes_and_outcome():
    votes, _ = replay_vote_log()
    ballot = ballot_from_record(LOG)
    final = {
        f"org-{organisation_id:02}": vote.choice
        for organisation_id, vote in effective_votes(ballot, votes).items()
    }
    result = outcome_from_votes(ballot, build_roll(ballot, parse_org_ids(LOG["eligible"])), votes)
    expected = LOG["rounds"][0]["expected"]

    assert final == LOG["expected_final_votes"]
    assert len(votes) == 7
    assert (result.eligible, result.took_part) == (expected["eligible"], expected["participated"])
    assert result.tallies == expected["tallies"]
    assert result.has_quorum is expected["quorum_met"] is False
    assert result.verdict is VERDICTS[expected["outcome"]]
    assert result.winner == ""
