"""Start-up steps: open the database, verify the journal, appoint the first organisers."""

from __future__ import annotations

import sqlite3
from collections.abc import Sequence
from contextlib import suppress
from datetime import datetime
from functools import partial

from bot.app.admin.data_check import check_data_file
from bot.app.admin.database_errors import describe_database_error, unwritable_database_message
from bot.app.admin.retired_texts import save_retired_texts
from bot.config.errors import FatalError
from bot.config.settings import Settings
from bot.features.home import weekly_note
from bot.features.people.staff import links
from bot.features.people.staff.services import apply_setting
from bot.framework.app_context import AppContext
from bot.framework.request import Context
from bot.lib.address import Address
from bot.lib.threads import run_in_thread
from storage.database import Database, DatabaseUnavailableError
from storage.migrate import SchemaError
from storage.sqlite import open_database


async def open_configured_database(settings: Settings, *, owner_name: str = "") -> Database:
    """Open and migrate the database. With PostgreSQL, this process becomes the cluster's owner.

    `owner_name` is what other processes see as the holder of the lock; "" for a console command.

    Raises:
        FatalError: If the database is unusable, or `check_data` refuses it.
        ClusterOwnedError: If another process owns the cluster in PostgreSQL.
        DatabaseUnavailableError: If the PostgreSQL server cannot be reached.
    """
    if settings.uses_postgres:
        from bot.app.admin import postgres  # noqa: PLC0415 - optional driver

        return await postgres.open_database(settings, owner_name=owner_name)
    path = settings.database_path
    with suppress(OSError):  # a hand-copied file may be world-readable
        path.chmod(0o600)
    try:
        if path.exists():
            await run_in_thread(check_data_file, path, settings)
        return await open_database(path, before_migration=partial(save_retired_texts, settings))
    except (SchemaError, sqlite3.DatabaseError) as error:
        raise FatalError(describe_database_error(error, settings)) from None


async def is_sqlite_data_left_behind(database: Database, settings: Settings) -> bool:
    """Return whether a move to PostgreSQL skipped the restore, so that the cluster began anew."""
    if not (settings.uses_postgres and settings.database_path.exists()):
        return False
    return await database.read(lambda store: store.journal.find_last_restore_hash()) is None


async def is_new_database(database: Database) -> bool:
    """Return whether `bootstrap_cluster`, which stores the cluster's name, has never run on it."""
    return await database.read(lambda store: not store.cluster_settings.get().name)


def ensure_organisers(context: Context, addresses: Sequence[Address]) -> str:
    """Load the cluster's description, store any initial values of it, and apply ORGANISERS.

    Also sees to it that the organisers' weekly note is scheduled.

    Returns the code of a link for the first organiser if there is no organiser, otherwise "".
    """
    cluster = context.app.cluster
    cluster.load(context.store)
    context.store.cluster_settings.save(cluster.get())
    apply_setting(context, addresses)
    weekly_note.ensure_scheduled(context)
    # Made in any case, so that the key's file belongs to the bot and not to a console command.
    code = links.make_code(context, links.FIRST_START)
    if context.store.organisers.list_all():
        return ""
    return code


async def bootstrap_cluster(
    database: Database, app: AppContext, settings: Settings, now: datetime
) -> str:
    """Run `ensure_organisers` in a transaction, and return its result.

    Addresses in a disabled channel are ignored, since their owners could never sign in.

    Raises:
        FatalError: If the database cannot be written.
    """
    addresses = [address for address in settings.organisers if address.channel in settings.channels]
    try:
        return await database.transaction(
            lambda store: ensure_organisers(Context(now, store, app), addresses)
        )
    except DatabaseUnavailableError as error:
        if settings.uses_postgres:  # the process competes for the cluster again
            raise
        raise FatalError(unwritable_database_message(settings.database_path, error)) from None
