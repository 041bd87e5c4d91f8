"""A body that acts under a charter: its form, and that each of its results needs a signature."""

from __future__ import annotations

import pytest

from bot.features.assembly.models import ASSEMBLY_ID, Body, QuorumRule
from bot.features.home.callbacks import ShowTasks
from bot.framework.records.callbacks import EditRecord
from tests.support.labels import ru
from tests.support.records.clients import PageClient
from tests.support.steps import assembly
from tests.support.steps.absentee import reach_deadline, send_vote
from tests.support.steps.bodies import open_body, set_assembly_rule
from tests.support.steps.callbacks import press
from tests.support.steps.minutes import issue_minutes, sign_minutes
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.users import ORGANISER
from tests.support.world import World

NUMBERS = (2, 3, 4)
VOTERS = tuple(VOTER_BASE + number for number in NUMBERS)


@pytest.fixture
async def cluster(world: World) -> World:
    await add_voters(world, *NUMBERS)
    return world


async def load_assembly(world: World) -> Body:
    return await world.app.database.read(lambda store: store.bodies.get(ASSEMBLY_ID))


async def test_own_votes_make_nothing_final_until_the_minutes_are_signed(cluster: World):
    await set_assembly_rule(cluster, "label-body_legal_force", "body-legal-force-statutory")
    vote = await send_vote(cluster, "Принять новый устав")
    [ballot] = vote.ballots
    for voter in VOTERS:
        await cluster.presses_keys(voter, "ballot-choice-for")
    await reach_deadline(cluster, vote)

    assert (await assembly.load_ballot(cluster, ballot.id)).awaits_signature
    assert await cluster.app.database.read(lambda store: store.minutes.find_latest(vote.id)) is None
    assert "ждёт подписи" in cluster.screen(VOTERS[0])
    assert "оформить протокол" in (await press(cluster, ORGANISER, ShowTasks())).lower()

    await issue_minutes(cluster, vote)
    assert (await assembly.load_ballot(cluster, ballot.id)).awaits_signature
    await sign_minutes(cluster, vote, VOTERS[0])
    assert (await assembly.load_ballot(cluster, ballot.id)).final_at


@pytest.mark.parametrize(
    ("before", "proposed"),
    [("none", "gt_half"), ("gte_half", "gt_half"), ("two_thirds", "two_thirds")],
)
async def test_choosing_the_charter_proposes_a_quorum(cluster: World, before: str, proposed: str):
    await cluster.execute("UPDATE bodies SET quorum = :quorum", quorum=before)
    await open_body(cluster, ru("body-assembly"))
    review = await cluster.presses_keys(
        ORGANISER, "record-edit", "label-body_legal_force", "body-legal-force-statutory"
    )
    assert ru("body-charter-note") in review
    await cluster.presses_keys(ORGANISER, "record-save")

    assert (await load_assembly(cluster)).terms.quorum == proposed


async def test_page_shows_the_proposed_quorum_and_lets_it_be_changed_back(cluster: World):
    staff = await PageClient.connect(cluster, ORGANISER)
    await staff.send(EditRecord.of(await load_assembly(cluster)))
    assert ru("form-fields-filled") in await staff.page.fills(body_legal_force="statutory")
    await staff.page.saves(body_quorum="gte_half")

    terms = (await load_assembly(cluster)).terms
    assert (terms.legal_force, terms.quorum) == ("statutory", QuorumRule.GTE_HALF)
