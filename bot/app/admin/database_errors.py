"""Messages that tell the operator why the database is unusable and what to do."""

from __future__ import annotations

from pathlib import Path

from bot.app.admin.archives import FILES_DIR, list_backups
from bot.config.errors import FatalError, program_name
from bot.config.settings import Settings
from storage import migrate
from storage.database import is_unavailable
from storage.readonly import find_corruption


def describe_database_error(error: Exception, settings: Settings) -> str:
    """Return an English explanation of a schema, write or corruption error, with the remedy."""
    path = settings.database_path
    if isinstance(error, migrate.SchemaError):
        return describe_schema_error(str(path), error)
    if is_unavailable(error):
        return unwritable_database_message(path, error)
    return _corruption_message(str(error), settings)


def describe_schema_error(name: str, error: migrate.SchemaError) -> str:
    """Return the refusal of a database, schema or backup of another version, with the remedy."""
    if isinstance(error, migrate.NewerSchemaError):
        return f"{name} was written by a newer version: install that version or newer"
    if isinstance(error, migrate.OlderSchemaError):
        return f"{name} was written by an older version: start the bot to upgrade it"
    return (
        f"{name} was made by a development version whose data this version cannot read: "
        "start a new cluster with an empty data folder and database"
    )


def unwritable_database_message(path: Path, error: Exception) -> str:
    return f"{path} cannot be written ({error}): free disk space or close the program using it"


def check_folder_is_unused(settings: Settings, database_name: str) -> None:
    """Raise FatalError if the data folder or CLUSTER_CREATED shows that the database is lost.

    A new database would hide the loss, and the bot would go on to delete the stored files as
    unreferenced and to rotate the good backups away.
    """
    folder = settings.data_dir
    if list_backups(settings) or any((folder / FILES_DIR).glob("*")):
        raise FatalError(
            f"{database_name} is missing, but {folder} has backups or files: "
            "check DATABASE_URL (to change the engine, run `backup` with the old value, then "
            "`restore` with the new one); "
            f"if the database is lost, {_restore_or_start_anew_hint(settings)}"
        )
    if settings.cluster_created:
        raise FatalError(
            f"{database_name} is missing, but the cluster was set up by "
            f"{settings.cluster_created}: check DATA_DIR and DATABASE_URL; if the data are lost, "
            f"run `{program_name()} restore FILE` with a backup; to start anew, remove "
            f"CLUSTER_CREATED from the settings or run `{program_name()} init --start-anew`"
        )


def check_sqlite_file(settings: Settings) -> None:
    """Raise FatalError if the database file, which must exist, is empty or corrupt."""
    path = settings.database_path
    if not path.stat().st_size:
        raise FatalError(f"{path} is empty: {_restore_or_start_anew_hint(settings)}")
    if damage := find_corruption(path):
        raise FatalError(_corruption_message(damage, settings))


def _corruption_message(detail: str, settings: Settings) -> str:
    return f"{settings.database_path} is damaged ({detail}): {_restore_hint(settings)}"


def _restore_or_start_anew_hint(settings: Settings) -> str:
    return f"{_restore_hint(settings)}; or, to start a new cluster, run `init` with an empty folder"


def _restore_hint(settings: Settings) -> str:
    hint = "stop the bot and run `restore FILE` with a backup"
    newest_first = list(list_backups(settings))
    if newest_first:
        hint += f" (the newest is {newest_first[0]})"
    return hint
