"""What an organisation reads that was in the hall and raised no hand."""

from __future__ import annotations

from tests.support.samples.minutes import CHAIR, add_members, hold_meeting, vote_by_hands
from tests.support.steps.minutes import issue_minutes
from tests.support.steps.voting import open_card
from tests.support.world import World


async def test_it_is_called_present_and_told_that_it_has_no_vote(world: World) -> None:
    await add_members(world)
    meeting = await hold_meeting(world)
    ballot = await vote_by_hands(world, meeting, "Утвердить план", " ++++++")
    await issue_minutes(world, meeting)

    assert "Утвердить план — не голосовала" in world.unfolded(CHAIR)
    result = await open_card(world, CHAIR, ballot)
    assert "Присутствовали 7 из" in result
    assert "Не голосовала 1 из присутствовавших" in result
