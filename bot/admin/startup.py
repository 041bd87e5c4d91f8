"""Start-up steps: open the database, verify the journal, appoint the first organisers."""

from __future__ import annotations

import sqlite3
from collections.abc import Sequence
from contextlib import suppress
from datetime import datetime

from bot.address import Address
from bot.admin.database_errors import describe_database_error, unwritable_database_message
from bot.config.errors import FatalError
from bot.config.settings import Settings
from bot.home.weekly_digest.services import WEEKLY_DIGEST_JOB
from storage.database import Database, DatabaseUnavailableError
from storage.migrate import SchemaError
from storage.sqlite import open_database
from storage.store import Store


async def open_configured_database(settings: Settings, *, worker_url: str = "") -> Database:
    """Open and migrate the database. With PostgreSQL, this process becomes the cluster's owner.

    `worker_url` is where other processes can reach the owner.

    Raises:
        FatalError: If the database is unusable.
        ClusterOwnedError: If another process owns the cluster in PostgreSQL.
        DatabaseUnavailableError: If the PostgreSQL server cannot be reached.
    """
    if settings.uses_postgres:
        from bot.admin import postgres  # noqa: PLC0415 - optional driver

        return await postgres.open_database(settings, worker_url=worker_url)
    path = settings.database_path
    with suppress(OSError):  # a hand-copied file may be world-readable
        path.chmod(0o600)
    try:
        return await open_database(path)
    except (SchemaError, sqlite3.DatabaseError) as error:
        raise FatalError(describe_database_error(error, settings)) from None


async def is_sqlite_data_left_behind(database: Database, settings: Settings) -> bool:
    """Return whether a move to PostgreSQL skipped the restore, so that the cluster began anew."""
    if not (settings.uses_postgres and settings.database_path.exists()):
        return False
    return await database.read(lambda store: store.journal.find_last_restore_hash()) is None


def ensure_organisers_and_digest(store: Store, addresses: Sequence[Address], now: datetime) -> None:
    """Appoint `addresses` if there is no organiser yet; always ensure the weekly job exists."""
    store.jobs.ensure_recurring(WEEKLY_DIGEST_JOB, now)
    if not store.organisers.has_any():
        for address in addresses:
            store.organisers.appoint(address, now)


async def bootstrap_cluster(database: Database, settings: Settings, now: datetime) -> None:
    """Ensure the weekly digest is scheduled; appoint the configured organisers if there are none.

    Addresses in a disabled channel are ignored, since their owners could never sign in.

    Raises:
        FatalError: If the database cannot be written.
    """
    addresses = [address for address in settings.organisers if address.channel in settings.channels]
    try:
        await database.transaction(
            lambda store: ensure_organisers_and_digest(store, addresses, now)
        )
    except DatabaseUnavailableError as error:
        if settings.uses_postgres:  # the worker competes for the cluster again
            raise
        raise FatalError(unwritable_database_message(settings.database_path, error)) from None
