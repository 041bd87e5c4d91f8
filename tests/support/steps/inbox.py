"""Scenario steps for the inbox."""

from __future__ import annotations

from tests.support.labels import ru
from tests.support.steps.records import wait
from tests.support.users import ORGANISER
from tests.support.world import MORE, World

WRITE, SEND = ru("inbox-write"), ru("inbox-send")


async def let_staff_hear(world: World, organiser: int = ORGANISER) -> str:
    """Wait until staff have been told of an item; return the organiser's newest text."""
    await wait(world, minutes=2, seconds=1)
    return world.screen(organiser)


async def reply_to_newest(world: World, person: int, text: str) -> str:
    """Reply to the bot's newest message, and return its response."""
    world.telegram.say(person, text, reply_to=world.messages(person)[-1]["message_id"])
    await world.settle()
    return world.screen(person)


async def write_to_organisers(world: World, person: int, text: str) -> str:
    await world.says(person, "/menu")
    await world.presses(person, MORE, WRITE)
    return await world.says(person, text)


async def answer_item(world: World, text: str, organiser: int = ORGANISER) -> str:
    """Answer the item that the organiser has in view."""
    await world.presses(organiser, ru("inbox-answer"))
    await world.says(organiser, text)
    return await world.presses(organiser, ru("form-send-inbox_answer"))


async def open_inbox(world: World, *labels: str) -> str:
    await world.says(ORGANISER, "/menu")
    return await world.presses(ORGANISER, MORE, ru("menu-messages"), ru("menu-inbox"), *labels)
