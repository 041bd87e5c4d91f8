"""What a start does with the database before anybody is served."""

from __future__ import annotations

import sqlite3
from collections.abc import Sequence
from contextlib import suppress
from datetime import datetime

from bot.address import Address
from bot.admin.errors import in_words, no_place
from bot.admin.organisers import appoint
from bot.config.errors import FatalError
from bot.config.settings import Settings
from bot.home.menu.rules import WEEK
from bot.people.staff.rules import new_code
from storage.database import Busy, Database, open_database
from storage.migrations.migrate import NewerSchema, UnsupportedSchemaError
from storage.store import Store


async def opened(settings: Settings) -> Database:
    """Open the database of the settings; raises Halt with a sentence when it cannot be used."""
    path = settings.database_path
    with suppress(OSError):  # it was made by an earlier version, or by hand, for everybody to read
        path.chmod(0o600)
    try:
        return await open_database(path)
    except (NewerSchema, UnsupportedSchemaError, sqlite3.DatabaseError) as error:
        raise FatalError(in_words(error, settings)) from None


async def alarms(database: Database) -> list[str]:
    """Return what is wrong with the journal, for the console and the readiness check."""
    verdict = await database.read(lambda store: store.journal.verify())
    if verdict.broken is None:
        return []
    return [f"the journal was changed after the fact at entry {verdict.broken}"]


def seat_first_organisers(store: Store, people: Sequence[Address], now: datetime) -> str:
    """Appoint the people of the settings, or return a new one-time code.

    Appoints nobody once an organiser exists.
    """
    store.jobs.begin(WEEK, now)
    if store.organisers.has_any():
        return ""
    for address in people:
        appoint(store, address, by="settings", now=now)
    if people:
        return ""
    code = new_code()
    store.organisers.keep_code(code, now)
    return code


async def seated(database: Database, settings: Settings, now: datetime) -> str:
    """Seat the first organisers at a start; raises Halt when the database cannot be written to.

    Whoever is named by a door that this cluster does not have could never come.
    """
    people = [each for each in settings.organisers if each.channel in settings.doors]
    try:
        return await database.transaction(lambda store: seat_first_organisers(store, people, now))
    except Busy as busy:
        raise FatalError(no_place(settings.database_path, busy)) from None
