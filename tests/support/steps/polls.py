"""Scenario steps for polls."""

from __future__ import annotations

from tests.support.labels import ru
from tests.support.users import ORGANISER
from tests.support.world import World

PLACES = "Где встретимся?\n1. В зале\n2) В парке"
DATES = "Какой день подходит?\n- 10 марта 15:00\n• 11.03"


async def send_poll(world: World, text: str = PLACES, *labels: str) -> str:
    """Write a poll, press `labels` in its review, send it and return the card."""
    await world.says(ORGANISER, f"/poll {text}")
    return await world.presses(ORGANISER, *labels, ru("form-send-poll"))


async def edit_poll(world: World, field: str, text: str) -> str:
    """From its card, answer one field again, save and return the card."""
    await world.presses(ORGANISER, ru("record-edit"), field)
    await world.says(ORGANISER, text)
    return await world.presses(ORGANISER, ru("record-save"))
