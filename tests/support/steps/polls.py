"""Scenario steps for polls."""

from __future__ import annotations

from tests.support.labels import ru
from tests.support.users import ORGANISER
from tests.support.world import World

PLACES = "Где встретимся?\n1. В зале\n2) В парке"
DATES = "Какой день подходит?\n- 10 марта 15:00\n• 11.03"


async def write_poll(world: World, text: str, kind: str, *, body: str = "") -> str:
    """Type a poll, press the button with the key `kind` and, if asked, choose whom to ask."""
    await world.says(ORGANISER, f"/poll {text}")
    shown = await world.presses(ORGANISER, ru(kind))
    if ru("question-poll_body").splitlines()[0] in shown:
        return await world.presses(ORGANISER, body or ru("body-assembly"))
    return shown


async def send_poll(
    world: World, text: str = PLACES, *labels: str, body: str = "", is_anonymous: bool = False
) -> str:
    """Write an opinion poll, press `labels` in its review, send it and return the card."""
    await write_poll(world, text, "poll-kind-opinion", body=body)
    names = ru("poll-anonymity-anonymous" if is_anonymous else "poll-anonymity-named")
    return await world.presses(ORGANISER, names, *labels, ru("form-send-poll"))


async def send_date_poll(world: World, text: str = DATES, *, body: str = "") -> str:
    """Send a poll on dates and return the card."""
    await write_poll(world, text, "poll-kind-date", body=body)
    return await world.presses(ORGANISER, ru("form-send-poll"))


async def edit_poll(world: World, field: str, text: str) -> str:
    """From its card, answer one field again, save and return the card."""
    await world.presses(ORGANISER, ru("record-edit"), field)
    await world.says(ORGANISER, text)
    return await world.presses(ORGANISER, ru("record-save"))
