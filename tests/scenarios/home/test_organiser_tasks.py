"""Organisers' tasks: missing RSVPs."""

from __future__ import annotations

from tests.support import users
from tests.support.steps.meetings import TITLE, call_meeting
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.world import World

ORGANISER = users.ORGANISER


async def open_tasks(world: World, person: int = ORGANISER) -> str:
    return await world.says(person, "/desk")


async def test_missing_rsvps_become_a_task_before_the_meeting(world: World) -> None:
    await add_voters(world, 2, 3, 4)
    await call_meeting(world)
    assert TITLE not in await open_tasks(world), "there are two weeks to reply"
    await world.presses(VOTER_BASE + 2, "Буду очно")
    world.clock.tick(days=13)
    await world.settle()
    assert TITLE in await open_tasks(world)
    assert TITLE not in await open_tasks(world, VOTER_BASE + 2)
