"""Scenario steps for live cards, which the bot edits as their data changes."""

from __future__ import annotations

from bot.sandbox.telegram.models import Json
from tests.support import users
from tests.support.world import World


async def advance_time(world: World, **delta: float) -> None:
    """Advance the clock by `timedelta(**delta)` and run everything that becomes due."""
    world.clock.tick(**delta)
    await world.settle()


def latest_message(world: World, person: int = users.ORGANISER) -> Json:
    """Return the bot's newest message to a person, with any edits applied."""
    return world.messages(person)[-1]


def count_edits(world: World, person: int) -> int:
    """Count the editMessageText calls in a person's chat."""
    return sum(
        call.method.lower() == "editmessagetext" and call.params["chat_id"] == str(person)
        for call in world.telegram.log
    )
