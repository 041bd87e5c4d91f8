"""The cluster's schema in PostgreSQL. Import this module only if the settings ask for it."""

from __future__ import annotations

import sqlite3
from collections.abc import Callable, Collection, Iterator
from contextlib import contextmanager, suppress
from datetime import datetime
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import TypeVar

from bot.app.admin.archives import DATABASE_NAME, FILES_DIR, UNSAVED_MESSAGE, Archive, write_archive
from bot.app.admin.data_check import check_data
from bot.app.admin.database_errors import check_folder_is_unused, describe_schema_error
from bot.app.admin.erasure_log import append_to_log, read_log
from bot.app.admin.retired_texts import save_retired_texts
from bot.config.data_dir import ensure_private_dir
from bot.config.errors import FatalError
from bot.config.settings import POSTGRES_SCHEMA, Settings
from bot.features.people.accounts.rules import RemovedAddress
from storage.database import Database, DatabaseUnavailableError, ReadOnlyError, load_queries
from storage.file_contents import FolderContents
from storage.migrate import SchemaError
from storage.postgresql import erasures, transfer
from storage.postgresql.adapter import Adapter, Location, SqlError, connect
from storage.postgresql.database import BEGIN_SNAPSHOT, open_postgres
from storage.postgresql.migrate import check_schema, schema_version
from storage.postgresql.ownership import can_use_schema, release_ownership, take_ownership
from storage.readonly import read_cluster_uid, read_log_entries
from storage.sql import Sql
from storage.store import Store

T = TypeVar("T")

CONSOLE_NAME = "veche console"
_NO_TIMEOUTS = dict.fromkeys(
    ("statement_timeout", "idle_session_timeout", "idle_in_transaction_session_timeout"), "0"
)
"""Settings that lift the server's time limits: a backup or restore pauses for local work."""


def locate(settings: Settings) -> Location:
    return Location(settings.database_url.get_secret_value(), POSTGRES_SCHEMA)


def describe_unavailable(error: Exception | str) -> str:
    reason = str(error) or "it is read-only"
    return f"PostgreSQL is unavailable ({reason}): check the address and the server"


async def open_database(settings: Settings, *, owner_name: str) -> Database:
    """Open and migrate the cluster's schema as its owner; see `open_configured_database`."""
    schema = f"DATABASE_URL: the schema {POSTGRES_SCHEMA}"
    try:
        return await open_postgres(
            locate(settings),
            owner_name=owner_name or CONSOLE_NAME,
            before_create=lambda: check_folder_is_unused(settings, schema),
            before_upgrade=lambda connection: check_data(connection, settings),
            before_migration=partial(save_retired_texts, settings),
        )
    except SchemaError as error:
        raise FatalError(describe_schema_error(schema, error)) from None
    except SqlError as error:
        raise FatalError(f"{schema} cannot be set up ({error})") from None


class PostgresEngine:
    """The `Engine` for a schema. Only `lock` makes this process the cluster's owner."""

    _owner: Adapter
    """The connection that holds the lock, within `lock`."""

    def __init__(self, settings: Settings) -> None:
        self._location = locate(settings)
        self._folder = settings.data_dir
        self._backups_dir = settings.backups_dir
        self.name = f"PostgreSQL schema {POSTGRES_SCHEMA}"

    def exists(self) -> bool:
        with self._connect() as connection:
            return schema_version(connection) > 0

    def find_cluster_uid(self) -> str:
        with self._connect() as connection, suppress(SqlError):
            return read_cluster_uid(connection)
        return ""

    def check_data(self, settings: Settings) -> None:
        with self._connect() as connection:
            check_data(connection, settings)

    def read(self, unit: Callable[[Store], T]) -> T:
        with self._connect() as connection, connection.transaction(BEGIN_SNAPSHOT):
            check_schema(connection)
            return unit(Store(Sql(connection, load_queries())))

    def back_up(self, target: Path, now: datetime) -> Archive:
        try:
            with TemporaryDirectory(dir=target.parent, prefix=".copying-") as folder:
                database = Path(folder, DATABASE_NAME)
                files_dir = Path(folder, FILES_DIR)
                with self._connect() as connection:
                    transfer.dump(connection, database, files_dir)
                return write_archive(database, files_dir, target, now)
        except (OSError, sqlite3.Error) as error:
            raise FatalError(f"cannot write the backup {target} ({error})") from None

    def read_erasure_log(self) -> set[str]:
        with self._connect() as connection:
            return erasures.read_log(connection) | read_log(self._backups_dir)

    def log_erasures(self, entries: Collection[str]) -> bool:
        with self._connect() as connection:
            erasures.ensure_erasure_log(connection)
            is_new = erasures.append_to_log(connection, entries)
            erasures.append_to_log(connection, read_log(self._backups_dir))
            all_entries = erasures.read_log(connection)
        ensure_private_dir(self._folder)
        append_to_log(self._backups_dir, all_entries)
        return is_new

    def discard_old_rows(self) -> None:
        with self._connect() as connection:
            erasures.vacuum(connection)

    @contextmanager
    def lock(self) -> Iterator[None]:
        with self._connect() as self._owner:
            take_ownership(self._owner)
            try:
                yield
            finally:
                release_ownership(self._owner)

    def list_withdrawals(self) -> tuple[list[str], list[RemovedAddress]]:
        if not self.exists():
            return [], []
        try:
            with self._connect() as connection:
                store = Store(Sql(connection, load_queries()))
                return read_log_entries(connection), store.accounts.list_removed_addresses()
        except FatalError as error:
            raise self._unsaved_error(error) from None

    def save_unarchived(self, _target: Path, error: FatalError, /) -> None:
        raise self._unsaved_error(error)

    def replace(self, database: Path, files_dir: Path) -> None:
        def find_content(digest: str) -> bytes | None:
            """Read a stored file from the backup, or else from the data folder.

            A backup that is a bare SQLite file comes without its files.
            """
            for folder in (files_dir, self._folder / FILES_DIR):
                if (folder / digest).exists():
                    return FolderContents(folder).read(digest)
            return None

        transfer.load(self._owner, database, find_content)

    def _unsaved_error(self, error: FatalError) -> FatalError:
        return FatalError(
            f"{UNSAVED_MESSAGE}: {error}; if they are damaged or you are going back to this "
            f"version, rename the {self.name} with ALTER SCHEMA and restore again"
        )

    @contextmanager
    def _connect(self) -> Iterator[Adapter]:
        """Yield a new connection; turn database errors in the block into one-line FatalErrors."""
        settings = {"application_name": CONSOLE_NAME, **_NO_TIMEOUTS}
        try:
            with connect(self._location, settings) as connection:
                if not can_use_schema(connection):
                    raise FatalError(
                        f"DATABASE_URL: permission denied for the {self.name}: "
                        "connect as the owner of the database"
                    )
                yield connection
        except (DatabaseUnavailableError, ReadOnlyError) as error:
            problem = describe_unavailable(error)
        except SchemaError as error:
            problem = describe_schema_error(f"the {self.name}", error)
        except (SqlError, transfer.IncompleteCopyError) as error:
            problem = f"the command failed in the {self.name} ({error}); its data are unchanged"
        else:
            return
        raise FatalError(f"DATABASE_URL: {problem}")
