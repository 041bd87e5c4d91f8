"""The force of a body's decisions is asked once, and a change reaches only what rule 2 says."""

from __future__ import annotations

import pytest

from bot.features.assembly.models import Meeting
from tests.support.labels import has_text, ru
from tests.support.steps import assembly
from tests.support.steps.absentee import compose_vote
from tests.support.steps.agenda import open_item
from tests.support.steps.bodies import open_body, set_assembly_rule
from tests.support.steps.meetings import fill_meeting_form
from tests.support.steps.minutes import issue_minutes, read_minutes, sign_minutes
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.users import ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

ANNA = VOTER_BASE + 2
QUESTION = "Какой статус у решений этого органа?"
ADVISORY = ru("body-legal-force-advisory")
FOUNDING = ru("body-legal-force-founding_preparatory")
APPLY = "Применить к собранию"


@pytest.fixture
async def cluster(world: World) -> World:
    await add_voters(world, 2, 3, 4)
    await world.execute("UPDATE bodies SET has_chosen_force = 0")
    return world


@pytest.mark.parametrize("answer", [ADVISORY, FOUNDING], ids=["advisory", "founding"])
async def test_first_meeting_asks_with_the_quorum_in_view(cluster: World, answer: str) -> None:
    asked = await fill_meeting_form(cluster)
    assert QUESTION in asked
    assert "не менее половины голосующих: 2 из 3" in asked

    review = await cluster.presses(ORGANISER, answer)
    assert ("Решения готовят учреждение" in review) == (answer == FOUNDING)
    await cluster.presses_keys(ORGANISER, "form-send-meeting")

    next_review = await compose_vote(cluster)
    assert QUESTION not in next_review
    assert has_text(next_review, "ballot-is-advisory") == (answer == ADVISORY)


async def test_first_ballot_asks_and_its_review_leads_back(cluster: World) -> None:
    assert QUESTION in await compose_vote(cluster)
    assert ru("ballot-is-advisory") in await cluster.presses(ORGANISER, ADVISORY)

    review = await cluster.presses(ORGANISER, ru("label-body_legal_force"), FOUNDING)
    assert ru("ballot-review-force-founding_preparatory") in review
    assert ru("ballot-is-advisory") not in review
    await cluster.presses_keys(ORGANISER, "absentee-start-motion")

    assert ru("ballot-is-advisory") not in cluster.screen(ANNA)
    assert "Решения готовят учреждение" in await open_body(cluster, ru("body-assembly"))


async def test_abandoned_form_chooses_nothing(cluster: World) -> None:
    await compose_vote(cluster)
    await cluster.presses(ORGANISER, FOUNDING, ru("form-cancel"))
    assert QUESTION in await fill_meeting_form(cluster)


async def test_review_leads_to_the_rules_of_a_body_that_has_chosen(cluster: World) -> None:
    await set_assembly_rule(cluster, "label-body_legal_force", "body-legal-force-statutory")
    assert QUESTION not in await fill_meeting_form(cluster)
    asked = await cluster.presses_keys(ORGANISER, "label-body_legal_force")
    assert has_text(asked, "question-body_legal_force")


async def _add_motion(world: World, meeting: Meeting, words: str) -> str:
    await open_item(world, meeting)
    await world.presses_keys(ORGANISER, "item-add-vote", "ballot-kind-motion")
    return await world.says(ORGANISER, words)


@pytest.mark.parametrize("has_begun", [False, True])
async def test_ballot_added_to_a_meeting_asks_once(cluster: World, has_begun: bool) -> None:
    meeting = await assembly.add_meeting(cluster)
    await assembly.check_in(cluster, meeting)
    if has_begun:
        await open_item(cluster, meeting)
        await cluster.says(ORGANISER, "Слушали: доклад")

    asked = await _add_motion(cluster, meeting, "Создать ассоциацию")
    assert QUESTION in asked
    assert "2 из 3" in asked
    review = await cluster.presses(ORGANISER, FOUNDING)
    assert ru("ballot-review-force-founding_preparatory") in review
    await cluster.presses_keys(ORGANISER, "form-send-ballot", "hall-unanimously")

    assert ru("minutes-doc-force-founding_preparatory") in await read_minutes(cluster, meeting)
    assert QUESTION not in await _add_motion(cluster, meeting, "Утвердить план")


async def test_page_of_a_hall_ballot_asks_too(cluster: World) -> None:
    meeting = await assembly.add_meeting(cluster)
    page = await telegram_user_browser(cluster, ORGANISER)
    await page.opens(f"/minutes/{meeting.id}")
    await page.presses(ru("item-add-vote"))
    await page.presses(ru("ballot-kind-motion"))
    await page.fills(ballot_question="Создать ассоциацию", first_legal_force="statutory")
    await page.presses(ru("form-send-ballot"))

    assert page.url.partition("#")[0].endswith(f"/minutes/{meeting.id}")
    assert await cluster.rows("SELECT legal_force FROM bodies") == [("statutory",)]


async def _decide_and_then_change_the_force(world: World) -> Meeting:
    meeting = await assembly.add_meeting(world)
    await assembly.check_in(world, meeting)
    await open_item(world, meeting)
    await world.says(ORGANISER, "Решили: создать ассоциацию")
    choice = "body-legal-force-founding_preparatory"
    await set_assembly_rule(world, "label-body_legal_force", choice)
    return meeting


def _list_offers(world: World) -> list[str]:
    return [label for label in world.labels(ORGANISER) if label.startswith(APPLY)]


async def test_change_passes_by_a_meeting_that_has_begun(cluster: World) -> None:
    meeting = await _decide_and_then_change_the_force(cluster)
    await issue_minutes(cluster, meeting)
    await sign_minutes(cluster, meeting, ANNA)

    assert "рекомендательный характер" in " ".join(await read_minutes(cluster, meeting))
    await open_body(cluster, ru("body-assembly"))
    assert not _list_offers(cluster)


@pytest.mark.parametrize("is_issued", [False, True])
async def test_change_reaches_the_meeting_that_staff_name(cluster: World, is_issued: bool) -> None:
    meeting = await _decide_and_then_change_the_force(cluster)
    if is_issued:
        await issue_minutes(cluster, meeting)
        await open_body(cluster, ru("body-assembly"))
    await cluster.presses(ORGANISER, *_list_offers(cluster))
    assert not _list_offers(cluster)
    await issue_minutes(cluster, meeting)

    minutes = " ".join(await read_minutes(cluster, meeting))
    assert ru("minutes-doc-force-founding_preparatory") in minutes
    assert "рекомендательный характер" not in minutes
