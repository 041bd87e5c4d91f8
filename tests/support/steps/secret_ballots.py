"""Scenario steps for secret and paper ballots."""

from __future__ import annotations

import re

from bot.ui.callbacks import Callback
from tests.support import users
from tests.support.steps.ballots import draft_ballot
from tests.support.world import World

TRACKING_CODE = re.compile(r"\b[0-9A-Z]{4}-[0-9A-Z]{4}-[0-9A-Z]{4}\b")


async def set_procedure(world: World, procedure: str) -> None:
    """Change how the unpublished ballots will be held."""
    await world.execute(
        "UPDATE ballots SET procedure = :name, may_change = 0 WHERE called_at IS NULL",
        name=procedure,
    )


async def open_secret_ballot(world: World) -> None:
    """Open a secret motion without a meeting."""
    await draft_ballot(world)
    await set_procedure(world, "secret")
    await world.presses(users.ORGANISER, "Открыть сейчас")


async def cast_secret_vote(world: World, person: int, choice: str) -> str:
    """Vote from the notice and return the receipt."""
    return await world.presses(person, "Проголосовать", choice, "Подтвердить голос")


async def press(world: World, person: int, callback: Callback) -> str:
    """Press a button that is not shown, and return the alert."""
    data = world.app.context.renderer.codec.encode(callback)
    world.telegram.press(person, world.messages(person)[-1]["message_id"], data)
    await world.settle()
    return world.alert(person)
