"""The words with which an invitation and the notice of an absentee vote open."""

from __future__ import annotations

import pytest

from tests.support.labels import ru
from tests.support.steps import absentee, meetings
from tests.support.steps.records import texts, wait
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.users import ORGANISER
from tests.support.world import World

FIRST = VOTER_BASE + 2
SECOND = VOTER_BASE + 3
WORDS = "Просим заранее прочитать материалы."


@pytest.fixture
async def cluster(world: World) -> World:
    await add_voters(world, 2, 3)
    return world


async def test_invitation_in_the_chat_has_only_typed_words(cluster: World) -> None:
    card = await meetings.call_meeting(cluster)
    assert ru("meeting-covering-text") not in cluster.screen(FIRST)
    assert ru("meeting-covering-text") not in card

    assert WORDS in await meetings.edit_meeting(cluster, ru("label-meeting_covering_text"), WORDS)
    await wait(cluster)
    assert WORDS in cluster.screen(FIRST)
    assert ru("meeting-covering-text") not in cluster.screen(FIRST)


@pytest.mark.parametrize("question", ["Утвердить смету", "1. Утвердить смету\n2. Утвердить план"])
async def test_vote_opens_with_the_typed_words(cluster: World, question: str) -> None:
    vote = await absentee.send_vote(cluster, question, {ru("label-absentee_covering_text"): WORDS})
    assert WORDS in cluster.screen(FIRST)
    assert WORDS in await absentee.open_vote_card(cluster, vote, FIRST)


async def test_new_covering_text_leaves_the_ballot_and_its_votes_alone(cluster: World) -> None:
    vote = await absentee.send_vote(cluster)
    assert ru("absentee-covering-text") not in cluster.screen(FIRST)
    await cluster.presses(FIRST, ru("ballot-choice-for"))
    ballots = await cluster.rows("SELECT * FROM ballots")

    await absentee.open_vote_card(cluster, vote)
    await cluster.presses(ORGANISER, ru("record-edit"))
    await absentee.answer(cluster, ru("label-absentee_covering_text"), WORDS)
    await cluster.presses(ORGANISER, ru("record-save"))
    await wait(cluster)
    assert await cluster.rows("SELECT * FROM ballots") == ballots
    assert texts(cluster, SECOND, WORDS)

    await cluster.presses(SECOND, ru("ballot-choice-for"))
    await absentee.reach_deadline(cluster, vote)
    assert (await absentee.latest_vote(cluster)).ballots[0].final_at
