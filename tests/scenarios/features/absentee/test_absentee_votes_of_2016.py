"""The recorded remote ballots of 2016, held again from the form to the result."""

from __future__ import annotations

import json
from datetime import UTC, date, datetime

import pytest

from bot.features.assembly.callbacks import CastVote
from bot.features.assembly.counting.choices import choice_from_keys
from bot.features.assembly.models import (
    AbsenteeVote,
    QuorumRule,
    Threshold,
    ThresholdBase,
    Verdict,
    VoteSource,
    VotingTerms,
)
from bot.features.assembly.operations import ballots
from tests.support import users
from tests.support.labels import ru
from tests.support.paths import FIXTURES
from tests.support.snapshots import cached_step
from tests.support.steps import assembly
from tests.support.steps.absentee import (
    draft_legal_form_ballot,
    latest_vote,
    reach_deadline,
    send_vote,
)
from tests.support.steps.callbacks import press
from tests.support.steps.people import as_organiser
from tests.support.steps.voters import VOTER_BASE, add_representative, add_voters
from tests.support.users import ORGANISER
from tests.support.world import World

RECORDS = {
    record["id"]: record
    for record in json.loads((FIXTURES / "ballots_of_2016.json").read_text("utf-8"))["ballots"]
}
LOG = RECORDS["ballot-11"]
VERDICTS = {"runoff_required": Verdict.RUN_OFF}
OBSERVER, APPLICANT, WITH_EXPIRED_POWER, WITH_COLLEAGUE = "org-24", "org-11", "org-05", "org-03"


def number(org: str) -> int:
    return int(org.removeprefix("org-"))


def account(org: str) -> int:
    return VOTER_BASE + number(org)


@cached_step
async def set_up(world: World) -> None:
    others = [org for org in (*LOG["eligible"], OBSERVER) if org != WITH_EXPIRED_POWER]
    await add_voters(world, *map(number, others))
    org = WITH_EXPIRED_POWER
    await add_representative(world, number(org), account(org), until=date(2026, 3, 1))


async def find_ids(world: World, orgs: list[str]) -> list[int]:
    ids = dict(await world.rows("SELECT short_name, id FROM organisations"))
    return [ids[users.participant(number(org)).short_name] for org in orgs]


async def hold(world: World, vote: AbsenteeVote, recorded_round: dict) -> None:
    [ballot] = vote.ballots
    for recorded in recorded_round["votes"]:
        choice = choice_from_keys(ballot, [recorded["option"]])
        await assembly.cast_vote(world, ballot, account(recorded["org"]), choice)
    await reach_deadline(world, vote)
    await check_result(world, recorded_round["expected"])


async def check_result(world: World, expected: dict) -> None:
    [ballot] = (await latest_vote(world)).ballots
    outcome = await as_organiser(world, lambda request: ballots.count(request, ballot))
    assert ballot.verdict == VERDICTS.get(expected["outcome"], expected["outcome"])
    assert (outcome.eligible, outcome.took_part) == (expected["eligible"], expected["participated"])
    assert outcome.tallies.items() >= expected["tallies"].items()
    assert list(outcome.winners) == expected["winners"]


@pytest.mark.parametrize("name", ["ballot-07", "ballot-08", "ballot-09a", "ballot-09b"])
async def test_motion_ends_as_recorded(world: World, name: str):
    await set_up(world)
    record = RECORDS[name]
    kind, base = record["threshold"]["kind"], record["threshold"]["base"]
    terms = VotingTerms(QuorumRule(record["quorum_rule"]), Threshold(kind), ThresholdBase(base))
    await assembly.add_body(
        world, "Учредители", await find_ids(world, record["eligible"]), terms=terms
    )

    vote = await send_vote(
        world, record["question"]["ru"], {ru("label-absentee_body"): "Учредители"}
    )

    await hold(world, vote, record["rounds"][0])


async def test_legal_form_is_chosen_in_a_run_off(world: World):
    await set_up(world)
    first, second = RECORDS["ballot-03"]["rounds"]
    await draft_legal_form_ballot(world)
    await world.presses(ORGANISER, ru("form-send-absentee_vote"))
    await hold(world, await latest_vote(world), first)

    await world.presses(
        ORGANISER, ru("absentee-next-round", number=1, count=1), ru("form-send-absentee_vote")
    )
    run_off = await latest_vote(world)
    assert [option.title for option in run_off.ballots[0].options] == ["Ассоциация", "АНО"]
    await hold(world, run_off, second)

    assert await world.rows("SELECT winners FROM decisions") == [("Ассоциация",)]


async def test_log_of_changed_repeated_refused_and_last_second_votes(world: World):
    await set_up(world)
    await add_representative(world, number(WITH_COLLEAGUE), users.COLLEAGUE)
    await world.starts(users.STRANGER)
    vote = await send_vote(
        world, LOG["question"]["ru"], {ru("label-absentee_open_until"): "6 марта 18:00"}
    )
    [ballot] = vote.ballots
    shift = vote.ends_at - datetime.fromisoformat(LOG["closes_at"])

    for event in LOG["events"]:
        world.clock.current_time = (datetime.fromisoformat(event["at"]) + shift).astimezone(UTC)
        person = users.COLLEAGUE if event["representative"] == "rep-b" else account(event["org"])
        person = users.STRANGER if event["org"] == APPLICANT else person
        await press(world, person, CastVote(ballot.id, 0, 0, event["option"]))
        if ru("ballot-replace-vote") in world.labels(person):
            await world.presses_keys(person, "ballot-replace-vote")
        assert ("Голос принят" in world.alert(person)) == event["accepted"], event

    final = LOG["expected_final_votes"]
    expected = zip(await find_ids(world, list(final)), final.values(), strict=True)
    assert await world.rows("SELECT organisation_id, choice FROM votes") == sorted(expected)
    [marked_id] = await find_ids(world, [WITH_EXPIRED_POWER])
    marked = await world.rows("SELECT organisation_id, source FROM votes WHERE source <> 'own'")
    assert marked == [(marked_id, VoteSource.EXPIRED_POWER)]
    await check_result(world, LOG["rounds"][0]["expected"])
