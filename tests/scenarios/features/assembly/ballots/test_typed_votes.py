"""A vote typed as text leads to the ballot's buttons."""

from __future__ import annotations

import pytest

from tests.support.labels import ru
from tests.support.snapshots import cached_step
from tests.support.steps.absentee import QUESTION, send_vote
from tests.support.steps.meetings import call_meeting
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.world import World

FIRST_MEMBER = VOTER_BASE + 2


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    """Two participants and an observer are invited to one meeting."""
    await add_voters(world, 2, 3, 24)
    await call_meeting(world)
    return world


async def test_a_typed_vote_opens_the_ballot_and_does_not_count(cluster: World) -> None:
    await cluster.says(FIRST_MEMBER, ru("ballot-choice-for"))
    assert ru("inbox-send", count=1) in cluster.labels(FIRST_MEMBER)
    await send_vote(cluster)
    screen_text = await cluster.says(FIRST_MEMBER, "Мы за!")
    assert "Это не голос" in screen_text
    assert QUESTION in screen_text
    assert cluster.labels(FIRST_MEMBER)[:4] == [
        ru("inbox-send", count=2),
        ru("ballot-choice-for"),
        ru("ballot-choice-against"),
        ru("ballot-choice-abstain"),
    ]
    assert await cluster.rows("SELECT COUNT(*) FROM votes") == [(0,)]
    await cluster.presses(FIRST_MEMBER, ru("ballot-choice-for"))
    assert "«Обь-Имплант»: За" in await cluster.says(FIRST_MEMBER, "против")
    await send_vote(cluster, "Ещё одно решение")
    await cluster.says(FIRST_MEMBER, "против")
    assert "Утвердить смету" in str(cluster.labels(FIRST_MEMBER))
    assert await cluster.rows("SELECT choice FROM votes") == [("for",)]
