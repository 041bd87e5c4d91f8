"""Scenario steps for ballots that may complete the milestones of the road map's template."""

from __future__ import annotations

from bot.features.roadmap.callbacks import ApplyTemplate
from tests.support.labels import ru
from tests.support.steps import absentee
from tests.support.steps.callbacks import press
from tests.support.steps.records import wait
from tests.support.steps.roadmap import (
    OTHER,
    OWNER,
    list_messages_of_days,
)
from tests.support.steps.voters import VOTER_BASE
from tests.support.users import ORGANISER
from tests.support.world import World


async def start_template(world: World, day: str, *, ballot: str = "") -> str:
    """Make the road map. `ballot` is the button to press if there is a ballot on the legal form."""
    await press(world, ORGANISER, ApplyTemplate())
    await world.says(ORGANISER, day)
    await world.presses(ORGANISER, *[ru("pick-none")] * 3)
    if ballot:
        await world.presses(ORGANISER, ballot)
    return await world.presses(ORGANISER, ru("form-send-roadmap_template"))


async def list_done(world: World) -> dict[str, str]:
    """Return the day of each step that is done, by its code."""
    return dict(await world.rows("SELECT code, done_on FROM action_items WHERE state = 'done'"))


async def send_ballot_and_vote(world: World, label: str) -> None:
    await world.presses(ORGANISER, ru("form-send-absentee_vote"))
    await wait(world)
    for person in (OWNER, OTHER):
        await world.presses(person, label)


async def close_ballot(world: World) -> None:
    await absentee.reach_deadline(world, await absentee.latest_vote(world))
    await list_messages_of_days(world, 3)


VOTERS = (OWNER, OTHER, VOTER_BASE + 4)


DONE = "SELECT code FROM action_items WHERE state = 'done' AND decision_id IS NOT NULL"


async def hold_vote(world: World, *labels: str) -> None:
    await world.presses(ORGANISER, ru("form-send-absentee_vote"))
    await wait(world)
    for person, label in zip(VOTERS, labels, strict=False):
        await world.presses(person, label)
    assert await world.rows(DONE) == []
    await absentee.reach_deadline(world, await absentee.latest_vote(world))
