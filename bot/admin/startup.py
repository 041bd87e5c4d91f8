"""Start-up steps: open the database, verify the journal, appoint the first organisers."""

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
    """Open and migrate the database, making its file private; raise FatalError if unusable."""
    path = settings.database_path
    with suppress(OSError):  # an old or hand-copied file may be world-readable
        path.chmod(0o600)
    try:
        return await open_database(path)
    except (NewerSchema, UnsupportedSchemaError, sqlite3.DatabaseError) as error:
        raise FatalError(in_words(error, settings)) from None


async def alarms(database: Database) -> list[str]:
    """Return an English warning if the journal's hash chain is broken, else an empty list."""
    verdict = await database.read(lambda store: store.journal.verify())
    if verdict.broken is None:
        return []
    return [f"the journal was changed after the fact at entry {verdict.broken}"]


def seat_first_organisers(store: Store, people: Sequence[Address], now: datetime) -> str:
    """Appoint `addresses` if there is no organiser yet; always ensure the weekly job exists.

    Returns a new one-time code for the first organiser if there are neither organisers nor
    addresses, otherwise "".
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
    """Appoint the organisers from the settings, unless the cluster already has one.

    Addresses in a disabled channel are ignored, since their owners could never sign in.

    Returns:
        A one-time code for the first organiser if one is needed, otherwise "".

    Raises:
        FatalError: If the database cannot be written.
    """
    people = [each for each in settings.organisers if each.channel in settings.doors]
    try:
        return await database.transaction(lambda store: seat_first_organisers(store, people, now))
    except Busy as busy:
        raise FatalError(no_place(settings.database_path, busy)) from None
