"""Puts recognisable data into the database of a cluster whose bot is not running."""

from __future__ import annotations

import asyncio

from bot.app.admin.checks import read_database
from bot.app.admin.engine import select_engine
from bot.app.admin.startup import open_configured_database
from bot.config.settings import Settings
from storage.store import Store
from tests.support.world import START_TIME


def add_numbered_organiser(store: Store, number: int) -> None:
    """Add an organiser whose name is this number."""
    person = store.people.add(ref=f"ref{number}", name=str(number), language="ru", now=START_TIME)
    store.organisers.add(person.id, START_TIME)


def appoint(settings: Settings, number: int) -> None:
    """Open the database as a start does, and run `add_numbered_organiser`."""

    async def write() -> None:
        database = await open_configured_database(settings)
        try:
            await database.transaction(lambda store: add_numbered_organiser(store, number))
        finally:
            await database.close()

    select_engine(settings)
    asyncio.run(write())


def list_organisers(settings: Settings) -> list[int]:
    """Return the numbers given to `appoint`."""
    names = read_database(settings, lambda store: [o.name for o in store.organisers.list_all()])
    return [int(name) for name in names if name and name.isdecimal()]
