"""The texts of this plug-in that the test of erasure in every text cannot guess."""

from __future__ import annotations

from bot.plugins.discussion import services
from tests.support.steps.absentee import send_vote
from tests.support.steps.assembly import as_person
from tests.support.world import World


async def add_texts(world: World, member: int, text: str) -> None:
    await send_vote(world)
    [(ballot_id,)] = await world.rows("SELECT max(id) FROM ballots")
    await as_person(world, member, lambda r: services.add(r, r.store.ballots.get(ballot_id), text))
