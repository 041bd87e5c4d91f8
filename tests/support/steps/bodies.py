"""Scenario steps for bodies."""

from __future__ import annotations

from bot.features.assembly.callbacks import ShowBodies
from tests.support.labels import ru
from tests.support.steps.callbacks import press
from tests.support.users import ORGANISER
from tests.support.world import World


async def open_bodies(world: World, person: int = ORGANISER) -> str:
    return await press(world, person, ShowBodies())


async def open_body(world: World, name: str, person: int = ORGANISER) -> str:
    await open_bodies(world, person)
    return await world.presses(person, name)


async def create_body(world: World, name: str, *members: str) -> str:
    """Create a body of the organisations with these names, and return its card."""
    await open_bodies(world)
    await world.presses(ORGANISER, ru("body-new"))
    await world.says(ORGANISER, name, *members)
    card = await world.presses(
        ORGANISER, ru("form-complete") if members else ru("pick-none"), ru("form-send-body")
    )
    await world.choose_force()
    return card


async def set_assembly_rule(world: World, field_key: str, choice_key: str) -> str:
    """Change one rule of the general assembly, by the locale keys of its field and choice."""
    await open_body(world, ru("body-assembly"))
    return await world.presses_keys(ORGANISER, "record-edit", field_key, choice_key, "record-save")
