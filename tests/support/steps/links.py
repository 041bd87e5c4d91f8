"""Scenario steps for links, declared shares and the survey of links."""

from __future__ import annotations

from tests.support import users
from tests.support.world import World


async def state_link(
    world: World,
    person: int,
    partner_name: str,
    subject: str,
    *,
    relation: str = "Мы поставляем",
    kind: str = "Поставка",
) -> str:
    """State a link from the cooperation screen and return the receipt."""
    await world.says(person, "/cooperation")
    await world.presses(person, "Указать связь")
    await world.says(person, partner_name)
    await world.presses(person, relation)
    await world.says(person, subject)
    return await world.presses(person, kind)


async def show_own_links(world: World, person: int) -> str:
    await world.says(person, "/cooperation")
    return await world.presses(person, "Наши связи")


async def declare_share(world: World, person: int, percent: int | str) -> str:
    await show_own_links(world, person)
    await world.presses(person, "Указать долю продукции")
    return await world.says(person, str(percent))


async def show_connectedness(world: World, person: int = users.ORGANISER) -> str:
    await world.says(person, "/cooperation")
    return await world.presses(person, "Связанность кластера")


async def start_link_survey(world: World, due: str, *, person: int = users.ORGANISER) -> str:
    """Ask everybody for their links by a date such as "19.08.2016"; return the receipt."""
    await show_connectedness(world, person)
    await world.presses(person, "Запросить связи у всех")
    await world.says(person, due)
    return await world.presses(person, "Разослать запрос")
