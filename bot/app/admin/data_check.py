"""Refuses data that this installation cannot serve, before anything is migrated or copied.

A start, `restore` and `check` all ask here. `backup` does not, so such data can still be saved.
"""

from __future__ import annotations

from pathlib import Path

from bot.app.admin.database_errors import unsupported_schema_message
from bot.config.errors import FatalError
from bot.config.settings import Settings
from bot.lib.plugins import list_installed
from storage.plugin_tables import list_plugins_with_data
from storage.readonly import connect_read_only, find_unsupported_schema, list_confidential_records
from storage.sql import RawConnection


class RefusedDataError(FatalError):
    """The data are intact, but the operator has to do something before they can be used."""


def check_data(connection: RawConnection, settings: Settings) -> None:
    """Raise RefusedDataError if the bot must not run on this database. Only reads it.

    The database can be of either engine and of any schema version, so any table may be missing.
    """
    if records := list_confidential_records(connection):
        raise RefusedDataError(
            "the data have contracts or shares of output that were given in confidence, which "
            "this version would print: in version 1.2.0 (commit 59770e862), clear them or have "
            f"their organisations enter them again, on the cards of {', '.join(records)}"
        )
    _check_plugins(connection, settings)


def check_data_file(path: Path, settings: Settings) -> None:
    """Run `check_data` on an SQLite file, after refusing one that no migration can upgrade."""
    if error := find_unsupported_schema(path):
        raise RefusedDataError(unsupported_schema_message(str(path), error))
    with connect_read_only(path) as connection:
        check_data(connection, settings)


def _check_plugins(connection: RawConnection, settings: Settings) -> None:
    """Refuse the records of a plug-in that is not loaded: ballots and jobs may refer to them."""
    missing = list_plugins_with_data(connection) - set(settings.plugins)
    if deleted := missing - set(list_installed()):
        raise RefusedDataError(
            "the data belong in part to plug-ins that were deleted: "
            f"put {', '.join(sorted(deleted))} back into bot/plugins"
        )
    if missing:
        raise RefusedDataError(
            "the data belong in part to plug-ins that are switched off: "
            f"add {', '.join(sorted(missing))} to PLUGINS"
        )
