"""What console commands and backups need from a cluster's database, whichever engine holds it."""

from __future__ import annotations

import os
import shutil
from collections.abc import Callable, Collection
from contextlib import AbstractContextManager, suppress
from datetime import datetime
from pathlib import Path
from typing import Protocol, TypeVar

from bot.app.admin.archives import (
    FILES_DIR,
    UNSAVED_MESSAGE,
    Archive,
    DamagedDatabaseError,
    write_archive,
)
from bot.app.admin.data_check import check_data_file
from bot.app.admin.database_errors import check_folder_is_unused, check_sqlite_file
from bot.app.admin.erasure_log import append_to_log, read_log
from bot.config import data_dir
from bot.config.errors import FatalError
from bot.config.settings import Settings
from bot.features.people.accounts.rules import RemovedAddress
from storage import readonly
from storage.store import Store

T = TypeVar("T")

_WAL_SUFFIXES = ("-shm", "-wal")


class Engine(Protocol):
    """Access to a database without a running bot.

    The methods block, and raise FatalError if a database server fails.
    """

    name: str
    """The file or schema, for messages."""

    def exists(self) -> bool:
        """Return whether a first start or a restore has created the database."""

    def find_cluster_uid(self) -> str:
        """Return the random id that was made with the database; "" if it is missing or damaged."""

    def check_data(self, settings: Settings) -> None:
        """Run `data_check.check_data` on the database, which must exist."""

    def read(self, unit: Callable[[Store], T]) -> T:
        """Run `unit` on a snapshot and return its result. Safe while the bot is running."""

    def back_up(self, target: Path, now: datetime) -> Archive:
        """Write a snapshot as `write_archive` does."""

    def read_erasure_log(self) -> set[str]:
        """Return the entries of the erasure log, wherever the engine keeps them."""

    def log_erasures(self, entries: Collection[str]) -> bool:
        """Durably add entries to the erasure log; return False if none were new.

        Afterwards the backups folder's log has all that the engine's log has.
        """

    def discard_old_rows(self) -> None:
        """Free the space of deleted rows, if the engine does not do that by itself."""

    def lock(self) -> AbstractContextManager[None]:
        """Keep the bot from starting; raise DataDirLockedError or ClusterOwnedError if it runs."""

    def list_withdrawals(self) -> tuple[list[str], list[RemovedAddress]]:
        """Return the entries for the erasure log and the removed addresses; empty if unreadable."""

    def save_unarchived(self, target: Path, error: FatalError, /) -> None:
        """Save the bare database after `back_up` failed with `error`, or refuse with FatalError."""

    def replace(self, database: Path, files_dir: Path) -> None:
        """Install a migrated SQLite file and its stored files. Call it within `lock`."""


def select_engine(settings: Settings) -> Engine:
    """Return the engine that the settings name; raise FatalError if its data are lost or damaged.

    Every console command reaches the database through this function, except `restore`.
    """
    engine = select_unchecked_engine(settings)
    if not engine.exists():
        check_folder_is_unused(settings, engine.name)
    elif not settings.uses_postgres:
        check_sqlite_file(settings)
    return engine


def select_unchecked_engine(settings: Settings) -> Engine:
    """Return the engine without connecting to it: for a restore, and for the running bot."""
    if not settings.uses_postgres:
        return SqliteEngine(settings)
    from bot.app.admin.postgres import PostgresEngine  # noqa: PLC0415 - optional driver

    return PostgresEngine(settings)


class SqliteEngine:
    """A database file, with the stored files in the data folder."""

    def __init__(self, settings: Settings) -> None:
        self._path = settings.database_path
        self._folder = settings.data_dir
        self._backups_dir = settings.backups_dir
        self.name = str(self._path)

    def exists(self) -> bool:
        return self._path.exists()

    def find_cluster_uid(self) -> str:
        return readonly.find_cluster_uid(self._path)

    def check_data(self, settings: Settings) -> None:
        check_data_file(self._path, settings)

    def read(self, unit: Callable[[Store], T]) -> T:
        return readonly.read_database(self._path, unit)

    def back_up(self, target: Path, now: datetime) -> Archive:
        return write_archive(self._path, self._folder / FILES_DIR, target, now)

    def read_erasure_log(self) -> set[str]:
        return set(read_log(self._backups_dir))

    def log_erasures(self, entries: Collection[str]) -> bool:
        return append_to_log(self._backups_dir, entries)

    def discard_old_rows(self) -> None:
        """Do nothing: `secure_delete` has overwritten them."""

    def lock(self) -> AbstractContextManager[None]:
        return data_dir.exclusive_lock(self._folder)

    def list_withdrawals(self) -> tuple[list[str], list[RemovedAddress]]:
        return readonly.list_log_entries(self._path), readonly.list_removed_addresses(self._path)

    def save_unarchived(self, target: Path, error: FatalError, /) -> None:
        """Save a damaged database as it is; raise FatalError if the backup failed otherwise.

        The main file also stays in place, so that a start after a crash never creates an empty
        database.
        """
        if not isinstance(error, DamagedDatabaseError):
            remedy = f"free disk space or, if it is unreadable, move {self._path}* away"
            raise FatalError(f"{UNSAVED_MESSAGE}: {error}; {remedy}")
        for suffix in _WAL_SUFFIXES:
            with suppress(FileNotFoundError):
                Path(f"{self._path}{suffix}").rename(f"{target}{suffix}")
        try:
            os.link(self._path, target)
        except OSError:  # the file system has no hard links
            shutil.copy2(self._path, target)
        target.touch()

    def replace(self, database: Path, files_dir: Path) -> None:
        # The files go first, so that an interruption leaves no database without its files.
        _merge_stored_files(files_dir, self._folder / FILES_DIR)
        for suffix in _WAL_SUFFIXES:  # SQLite would apply the old log to the restored file
            Path(f"{self._path}{suffix}").unlink(missing_ok=True)
        database.replace(self._path)


def _merge_stored_files(source_dir: Path, target_dir: Path) -> None:
    """Move the files in. They are named by content hash, so overwriting is harmless."""
    for file in source_dir.glob("*"):
        target_dir.mkdir(mode=0o700, exist_ok=True)
        shutil.move(file, target_dir / file.name)
