"""Scenario steps for links, needs and joint projects. They expect the Russian interface."""

from __future__ import annotations

from tests.support import users
from tests.support.labels import ru
from tests.support.world import World


async def state_link(
    world: World,
    person: int,
    supplier: str,
    customer: str,
    subject: str,
    kind: str = ru("link-kind-supply"),
) -> str:
    """State a link between two organisations, given parts of their names; return its card."""
    await world.says(person, "/cooperation")
    await world.presses(person, ru("link-new"))
    await world.says(person, supplier, customer, subject)
    return await world.presses(person, kind, ru("link-has-contract-unstated"), ru("form-send-link"))


async def open_section(world: World, person: int, *labels: str) -> str:
    await world.says(person, "/cooperation")
    return await world.presses(person, *labels)


async def show_connectedness(world: World, person: int = users.ORGANISER) -> str:
    return await open_section(world, person, ru("connectedness-title"))


async def start_link_survey(world: World, due: str) -> str:
    """Ask everybody for their links by a date such as "19.08.2016"; return the item's card."""
    await open_section(world, users.ORGANISER, ru("connectedness-title"), ru("link-survey"))
    await world.says(users.ORGANISER, due)
    return await world.presses_keys(users.ORGANISER, "form-send-action_item")


async def open_projects(world: World, person: int) -> str:
    return await open_section(world, person, ru("projects"))


async def open_project(world: World, person: int, title: str) -> str:
    return await open_section(world, person, ru("projects"), title)


async def create_project(world: World, person: int, title: str, *participants: str) -> str:
    """Create a project led by the person's only organisation and return its card."""
    await open_section(world, person, ru("projects"), ru("project-new"))
    await world.says(person, title, "Заместить импорт")
    if participants:
        await world.says(person, "\n".join(participants))
        await world.presses_keys(person, "form-complete")
    else:
        await world.presses_keys(person, "pick-none")
    return await world.presses(person, ru("form-send-project"))


async def add_milestone(world: World, project: str, text: str, due: str) -> str:
    """Give the lead of a project a milestone as the organiser, and return its card."""
    await open_project(world, users.ORGANISER, project)
    await world.presses(users.ORGANISER, ru("project-add-milestone"))
    await world.says(users.ORGANISER, text, due)
    return await world.presses_keys(users.ORGANISER, "form-send-project_milestone")
