"""The SQLite engine: one database file per cluster."""

from __future__ import annotations

import asyncio
import sqlite3
import threading
import time
from collections.abc import Callable
from concurrent.futures import Future
from contextlib import closing, suppress
from functools import partial
from pathlib import Path
from typing import Any, TypeVar

import aiosqlite

from bot.lib.threads import call_for_future, run_in_thread
from storage.connection import Connection
from storage.database import (
    Database,
    DatabaseUnavailableError,
    ReadOnlyError,
    is_unavailable,
    is_write_attempt,
)
from storage.migrate import BeforeMigration, do_nothing, migrate
from storage.store import Store

T = TypeVar("T")

_BUSY_TIMEOUT_SECONDS = 10
"""How long a transaction waits for another process to release the write lock."""
_SHORT_READ_SECONDS = 0.2
"""For how long after its start a read is waited for, so that the log can be emptied."""
_CACHED_STATEMENTS = 1024
"""The size of the statement cache. With the default of 128, queries are often compiled again."""
_PRAGMAS = (
    "PRAGMA journal_mode = WAL",
    "PRAGMA synchronous = FULL",
    "PRAGMA foreign_keys = ON",
    "PRAGMA secure_delete = ON",
    "PRAGMA temp_store = MEMORY",  # or a savepoint copies changed pages to a temporary file
    "PRAGMA wal_autocheckpoint = 4000",  # 16 MB; the default would pause every fiftieth vote
    "PRAGMA trusted_schema = OFF",
)
_READ_ONLY_PRAGMAS = ("PRAGMA query_only = ON", "PRAGMA wal_autocheckpoint = 0")
_LOCK_ALERT_SECONDS = 2.0
"""How long a wait for the write lock may last before `/readyz` reports it."""
_LARGE_TRANSACTION_ROWS = 1000
"""How many changed rows, as in a broadcast or an import, call for a checkpoint of their own."""
_CALL = "CALL ?"
"""The statement that `_CallingConnection` adds to those of SQLite."""


class _CallingConnection(sqlite3.Connection):
    """Understands one more statement, `_CALL`, whose parameter is a function of the connection."""

    def execute(self, sql: str, parameters: Any = (), /) -> sqlite3.Cursor:  # noqa: ANN401 - as in sqlite3
        if sql != _CALL:
            return super().execute(sql, parameters)
        [function] = parameters
        function(self)
        return self.cursor()


class SqliteConnection(Connection):
    """An open aiosqlite connection that can run any function on its thread.

    A handler is a synchronous function that runs a whole transaction, and aiosqlite takes one
    statement at a time. Passing each statement through the event loop costs about 0.2 ms instead
    of 0.002, and a busy loop would stall a transaction that holds the write lock. So the whole
    function goes to aiosqlite as one statement of `_CallingConnection`.
    """

    raw: sqlite3.Connection

    def __init__(self, driver: aiosqlite.Connection, raw: sqlite3.Connection) -> None:
        self._driver = driver
        self.raw = raw

    def call(self, work: Callable[[], T]) -> asyncio.Future[T]:
        # Tasks start in the order of their creation, and so reach the thread in that order.
        return asyncio.create_task(_call_on_thread(self._driver, lambda _connection: work()))

    async def close(self) -> None:
        closing_task = asyncio.create_task(self._driver.close())  # starts after those of `call`
        await asyncio.shield(closing_task)


async def _call_on_thread(
    driver: aiosqlite.Connection, function: Callable[[sqlite3.Connection], T]
) -> T:
    """Call a function with the driver's connection, unless cancelled before its turn."""
    result: Future[T] = Future()

    def run(connection: sqlite3.Connection) -> None:
        if result.set_running_or_notify_cancel():
            result.set_result(call_for_future(partial(function, connection)))

    try:
        await driver.execute_fetchall(_CALL, [run])
    finally:
        result.cancel()  # has no effect once the function has started
    return result.result()


class SqliteDatabase(Database):
    """A database file in WAL mode. Use `open_database` to create an instance."""

    _writer: SqliteConnection
    _reader: SqliteConnection
    _lock_wait_started_at: float | None = None

    def __init__(self, path: Path, writer: SqliteConnection, reader: SqliteConnection) -> None:
        super().__init__(writer, reader)
        self._path = path.absolute()
        self._background_checkpoint: asyncio.Task[None] | None = None
        self._snapshot_lock = threading.Lock()
        self._read_started_at = 0.0

    async def transaction(self, unit: Callable[[Store], T], *, is_quiet: bool = False) -> T:
        """Run a transaction as `Database` does; after a large one, start a checkpoint.

        SQLite's own checkpoint is part of whichever commit fills the log. If that had to copy a
        broadcast's megabytes to the database file, it would stop the votes some seconds into the
        broadcast, when people begin to answer.
        """
        count_before = self.change_count
        result = await super().transaction(unit, is_quiet=is_quiet)
        is_large = self.change_count - count_before >= _LARGE_TRANSACTION_ROWS
        is_running = self._background_checkpoint and not self._background_checkpoint.done()
        if is_large and not is_running:
            self._background_checkpoint = asyncio.create_task(self._copy_log())
        return result

    async def _copy_log(self) -> None:
        """Checkpoint beside the writer or, with an older SQLite, as the writer's next job.

        There a checkpoint that meets another connection's commit can damage the file.
        Source: https://sqlite.org/wal.html#the_wal_reset_bug

        If it fails, the writer's next automatic checkpoint does the work.
        """
        with suppress(sqlite3.Error):
            if _has_wal_reset_fix(sqlite3.sqlite_version_info):
                await run_in_thread(_checkpoint_on_own_connection, self._path)
            else:
                await self._call(self._writer, partial(_checkpoint_passively, self._writer.raw))

    async def _wait_for_background_checkpoint(self) -> None:
        if self._background_checkpoint:
            await asyncio.wait([self._background_checkpoint])

    async def close(self) -> None:
        await self._wait_for_background_checkpoint()
        await super().close()

    def readiness_problems(self) -> list[str]:
        started_at = self._lock_wait_started_at
        if started_at is None or time.monotonic() - started_at < _LOCK_ALERT_SECONDS:
            return super().readiness_problems()
        return ["another program holds the database"]

    def _run_transaction(self, work: Callable[[], T]) -> T:
        if not self._path.exists():  # SQLite would go on committing to the deleted file
            raise DatabaseUnavailableError("the database file has been deleted")
        connection = self._writer.raw
        try:
            self._begin(connection)
            result = work()
            connection.execute("COMMIT")
        except BaseException as error:
            with suppress(sqlite3.OperationalError):  # SQLite may have rolled back by itself
                connection.execute("ROLLBACK")
            if is_unavailable(error):
                raise DatabaseUnavailableError(str(error)) from error
            raise
        return result

    def _begin(self, connection: sqlite3.Connection) -> None:
        """Take the write lock, timing the wait across failed attempts."""
        if self._lock_wait_started_at is None:
            self._lock_wait_started_at = time.monotonic()
        connection.execute("BEGIN IMMEDIATE")
        self._lock_wait_started_at = None

    async def truncate_wal(self) -> bool:
        """Checkpoint and empty the write-ahead log, so that no erased data remains in it."""
        await self._wait_for_background_checkpoint()  # only one can run at a time
        is_empty = await self._call(self._writer, self._checkpoint_between_reads)
        self.is_wal_truncation_due = not is_empty
        return is_empty

    def _checkpoint_between_reads(self) -> bool:
        """Let a short read finish first, since its snapshot keeps the log from being emptied.

        The wait counts from the read's start, so a long one delays one vote, and not each in turn.
        """
        seconds = max(self._read_started_at + _SHORT_READ_SECONDS - time.monotonic(), 0)
        if not self._snapshot_lock.acquire(timeout=seconds):
            return self._checkpoint()  # what it copies now, the next snapshot will not hold
        try:
            return self._checkpoint()
        finally:
            self._snapshot_lock.release()

    def _checkpoint(self) -> bool:
        """Truncate the log without waiting for readers, which would delay users' requests."""
        connection = self._writer.raw
        connection.execute("PRAGMA busy_timeout = 0")
        try:
            is_busy = connection.execute("PRAGMA wal_checkpoint(TRUNCATE)").fetchone()[0]
        except sqlite3.OperationalError as error:
            if not is_unavailable(error):
                raise
            return False
        finally:
            connection.execute(f"PRAGMA busy_timeout = {_BUSY_TIMEOUT_SECONDS * 1000}")
        return not is_busy

    def _run_read(self, work: Callable[[], T]) -> T:
        self._read_started_at = time.monotonic()
        with self._snapshot_lock:
            self._reader.raw.execute("BEGIN")
            try:
                return work()
            except sqlite3.OperationalError as error:
                if is_write_attempt(error):
                    raise ReadOnlyError from error
                raise
            finally:
                self._reader.raw.rollback()

    async def disable_fsync(self) -> None:
        def set_pragma() -> None:
            self._writer.raw.execute("PRAGMA synchronous = OFF").close()

        await self._writer.call(set_pragma)


def _has_wal_reset_fix(version: tuple[int, int, int]) -> bool:
    """Return whether an SQLite version is 3.51.3 or later, or has the fix backported."""
    major, minor, patch = version
    first_fixed_patch = {(3, 44): 6, (3, 50): 7}.get((major, minor))
    if first_fixed_patch is not None:
        return patch >= first_fixed_patch
    return version >= (3, 51, 3)


def _checkpoint_on_own_connection(path: Path) -> None:
    uri = f"{path.as_uri()}?mode=rw"  # never creates the file
    with closing(sqlite3.connect(uri, uri=True)) as connection:
        _checkpoint_passively(connection)


def _checkpoint_passively(connection: sqlite3.Connection) -> None:
    """Copy the log to the database file, without waiting for another connection or blocking it."""
    connection.execute("PRAGMA wal_checkpoint(PASSIVE)").close()


async def open_database(
    path: Path, *, before_migration: BeforeMigration = do_nothing
) -> SqliteDatabase:
    """Create or migrate the database and open it. Raises the same errors as `migrate`."""
    await run_in_thread(lambda: migrate(path, before_each=before_migration))
    return await open_migrated(path)


async def open_migrated(path: Path) -> SqliteDatabase:
    """Open a file that `migrate` has brought up to date. Its schema is not checked again."""
    writer = await _connect(path, _PRAGMAS)
    try:
        reader = await _connect(path, _PRAGMAS + _READ_ONLY_PRAGMAS)
    except BaseException:
        await writer.close()
        raise
    return SqliteDatabase(path, writer, reader)


async def _connect(path: Path, pragmas: tuple[str, ...]) -> SqliteConnection:
    """Open a connection and apply the pragmas.

    If that fails, the connection is closed again, or its thread would keep the process alive.
    """
    driver = await aiosqlite.connect(
        path,
        factory=_CallingConnection,
        isolation_level=None,
        timeout=_BUSY_TIMEOUT_SECONDS,
        cached_statements=_CACHED_STATEMENTS,
    )
    driver.row_factory = sqlite3.Row
    try:
        for statement in pragmas:
            await driver.execute_fetchall(statement)
        raw = await _call_on_thread(driver, lambda connection: connection)
    except BaseException:
        await driver.close()
        raise
    return SqliteConnection(driver, raw)
