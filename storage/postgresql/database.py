"""The PostgreSQL engine: one schema, written by the process that holds its lock."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from functools import partial
from typing import TypeVar

from bot.lib.threads import call_for_future
from storage.connection import Connection
from storage.database import Database, DatabaseUnavailableError, ReadOnlyError
from storage.migrate import BeforeMigration, do_nothing
from storage.postgresql.adapter import Adapter, Location
from storage.postgresql.erasures import ensure_erasure_log
from storage.postgresql.migrate import migrate, schema_version
from storage.postgresql.ownership import release_ownership, take_ownership

T = TypeVar("T")

HEARTBEAT_SECONDS = 3.0
EVICTION_SECONDS = 10
"""The server ends the owner's connection, and with it the lock, after a silence this long."""
MAX_TRANSACTION_SECONDS = 60
"""The heartbeat stops during a longer transaction, so that a stuck owner is replaced."""
READER_IDLE_SECONDS = 60
"""The server ends an unused read connection, so that an idle cluster needs only one."""
BEGIN_SNAPSHOT = "BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY"
_FIND_VOTES_FILE_AND_SIZE = """
SELECT pg_relation_filenode('secret_votes'), COALESCE(SUM(octet_length(choices)), 0)
FROM secret_votes
"""


class PostgresConnection(Connection):
    """An adapter with a thread of its own."""

    raw: Adapter

    def __init__(self, adapter: Adapter, *, is_owner: bool = False) -> None:
        """Wrap an adapter. With `is_owner`, `close` also releases the cluster's lock."""
        self.raw = adapter
        self._is_owner = is_owner
        self._thread = ThreadPoolExecutor(1, thread_name_prefix=adapter.location.schema)
        self._is_closed = False

    def call(self, work: Callable[[], T]) -> asyncio.Future[T]:
        if self._is_closed:
            raise DatabaseUnavailableError("the connection is closed")
        return asyncio.wrap_future(self._thread.submit(call_for_future, work))

    async def close(self) -> None:
        if not self._is_closed:
            self._is_closed = True
            if self._is_owner:
                self._thread.submit(release_ownership, self.raw)
            closing = self._thread.submit(self.raw.close)
            self._thread.shutdown(wait=False)
            await asyncio.shield(asyncio.wrap_future(closing))


class PostgresDatabase(Database):
    """A cluster's schema, for as long as this process owns it. See `open_postgres`.

    The writer never reconnects, because another owner may have changed what this process
    remembers. When `lost` is set, close the database and discard everything built on it.
    """

    _writer: PostgresConnection
    _reader: PostgresConnection
    _rewritten_votes_size = 0
    """The size of the secret votes when they were last rewritten; every vote adds to it."""

    def __init__(self, writer: PostgresConnection, reader: PostgresConnection) -> None:
        super().__init__(writer, reader)
        # The writer's thread may be computing, and the default pool may be full of downloads.
        self._heartbeat_thread = ThreadPoolExecutor(1, thread_name_prefix="heartbeat")
        self._heartbeat = asyncio.create_task(self._send_heartbeats())

    async def _send_heartbeats(self) -> None:
        connection = self._writer.raw
        while connection.is_connected:
            await asyncio.sleep(HEARTBEAT_SECONDS)
            if self.oldest_transaction_seconds() < MAX_TRANSACTION_SECONDS:
                with self.stalls.watch():
                    await asyncio.wrap_future(self._heartbeat_thread.submit(connection.ping))
        self.lost.set()

    def _run_transaction(self, work: Callable[[], T]) -> T:
        try:
            with self._writer.raw.transaction():
                return work()
        except ReadOnlyError:
            raise DatabaseUnavailableError("the server is read-only") from None

    def _run_read(self, work: Callable[[], T]) -> T:
        connection = self._reader.raw
        with suppress(DatabaseUnavailableError), connection.transaction(BEGIN_SNAPSHOT):
            return work()
        # It has not been opened yet, or the server has ended it for being idle.
        connection.connect()
        with connection.transaction(BEGIN_SNAPSHOT):
            return work()

    async def truncate_wal(self) -> bool:
        """Rewrite the secret votes without their old versions. The WAL itself is the server's.

        Each version has the id of the transaction that also recorded who voted.
        """
        is_rewritten = False
        with suppress(DatabaseUnavailableError):
            is_rewritten = await self._call(self._writer, self._rewrite_secret_votes)
        self.is_wal_truncation_due = not is_rewritten
        return is_rewritten

    def _rewrite_secret_votes(self) -> bool:
        """Rewrite the table if it has changed, and return whether it is now free of old rows.

        If a reader such as a backup is using the table, the result is False, without waiting.
        """
        connection = self._writer.raw
        old_file, size = connection.execute(_FIND_VOTES_FILE_AND_SIZE).fetchone()
        if size != self._rewritten_votes_size:
            connection.execute("VACUUM (FULL, SKIP_LOCKED) secret_votes")
            new_file, _size = connection.execute(_FIND_VOTES_FILE_AND_SIZE).fetchone()
            if new_file == old_file:
                return False
            self._rewritten_votes_size = size
        return True

    async def disable_fsync(self) -> None:
        await self._writer.call(partial(self._writer.raw.execute, "SET synchronous_commit = off"))

    async def close(self) -> None:
        """Wait for the running transaction, close both connections and so release the lock."""
        self._heartbeat.cancel()
        self._heartbeat_thread.shutdown(wait=False)
        await super().close()


async def open_postgres(
    location: Location,
    *,
    owner_name: str,
    before_create: Callable[[], None] = lambda: None,
    before_upgrade: Callable[[Adapter], None] = lambda _connection: None,
    before_migration: BeforeMigration = do_nothing,
) -> PostgresDatabase:
    """Become the cluster's owner, and create or migrate its schema.

    Args:
        location: The server and the schema.
        owner_name: What `find_owner` shows to other processes; at most 63 ASCII characters.
        before_create: Called under the lock if the schema has no tables yet; raises to refuse.
        before_upgrade: Called instead if it has tables, of any version; raises to refuse.
        before_migration: Called before each pending migration; raises to undo them all.

    Raises:
        ClusterOwnedError: If another connection owns the cluster.
        DatabaseUnavailableError: If the server cannot be reached.
        NewerSchemaError: If a newer release wrote the schema.
        UnsupportedSchemaError: If no migration can upgrade the schema.
        psycopg.Error: If a migration fails, for example for lack of privileges.
    """
    writer_settings = {
        "application_name": owner_name,
        "idle_session_timeout": f"{EVICTION_SECONDS}s",
        "idle_in_transaction_session_timeout": f"{EVICTION_SECONDS}s",
    }
    writer = PostgresConnection(Adapter(location, writer_settings), is_owner=True)

    def prepare() -> None:
        writer.raw.connect()
        take_ownership(writer.raw)
        if schema_version(writer.raw):
            before_upgrade(writer.raw)
        else:
            before_create()
        ensure_erasure_log(writer.raw)
        migrate(writer.raw, before_each=before_migration)

    try:
        await writer.call(prepare)
    except BaseException:
        await writer.close()
        raise
    reader_settings = {
        "idle_session_timeout": f"{READER_IDLE_SECONDS}s",
        "idle_in_transaction_session_timeout": f"{READER_IDLE_SECONDS}s",
    }
    return PostgresDatabase(writer, PostgresConnection(Adapter(location, reader_settings)))
