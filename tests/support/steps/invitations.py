"""Links of invitations, and the people for whom they are made."""

from __future__ import annotations

import re

from bot.people.organisations.rules import Authority, Basis
from storage.store import Store
from tests.support import users
from tests.support.database import TECHNOPARK
from tests.support.world import World

CONTACT = "Анна Демидова"
SOURCE = "из списка, загруженного 2 марта 2026 г., Ольга Секретарёва"
NAME = TECHNOPARK.short_name


def code_in(text: str) -> str:
    """Return what a link brings along when it is opened."""
    found = re.search(r"https://t\.me/\w+\?start=([\w-]{22})(?![\w-])", text)
    assert found, text
    return found[1]


async def list_organisation(world: World, *, position: str = "Директор") -> None:
    """Put an organisation on the list whose contact has never come, as somebody's table does."""
    now = world.clock.now()

    def unit(store: Store) -> None:
        where = store.organisations.add(TECHNOPARK, votes=False)
        person = store.people.add(ref="ref-contact", name=CONTACT, language="ru", now=now)
        store.organisations.add_representative(
            where or 0,
            person.id,
            position=position,
            phone="+73830000001",
            email="anna@example.org",
            authority=Authority(Basis.CONTACT),
            now=now,
            source=SOURCE,
        )

    await world.app.database.transaction(unit)


async def invites(world: World, whom: str = "Новая ссылка", *, to: str = NAME) -> str:
    """Let an organiser make a link from the card of an organisation; return its code."""
    await world.says(users.ORGANISER, "/participants")
    await world.presses(users.ORGANISER, to, "Пригласить")
    return code_in(await world.presses(users.ORGANISER, whom))


async def invites_organiser(world: World) -> str:
    await world.says(users.ORGANISER, "/organisers")
    return code_in(await world.presses(users.ORGANISER, "Пригласить организатора"))
