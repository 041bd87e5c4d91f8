"""Refuses data that this installation cannot serve, before anything is migrated or copied.

A start, `restore` and `check` all ask here. `backup` does not, so such data can still be saved.
"""

from __future__ import annotations

from pathlib import Path

from bot.app.admin.database_errors import describe_schema_error
from bot.config.errors import FatalError
from bot.config.settings import Settings
from bot.lib.plugins import list_installed
from storage.plugin_tables import list_plugins_with_data
from storage.readonly import connect_read_only, find_unsupported_schema
from storage.sql import RawConnection


class RefusedDataError(FatalError):
    """The data are intact, but the operator has to do something before they can be used."""


def check_data_file(path: Path, settings: Settings) -> None:
    """Run `check_data` on an SQLite file, after refusing one that no migration can upgrade."""
    if error := find_unsupported_schema(path):
        raise RefusedDataError(describe_schema_error(str(path), error))
    with connect_read_only(path) as connection:
        check_data(connection, settings)


def check_data(connection: RawConnection, settings: Settings) -> None:
    """Raise RefusedDataError for the records of a plug-in that is not loaded. Only reads.

    Ballots and jobs may refer to them. The database can be of either engine, and not yet migrated.
    """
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
