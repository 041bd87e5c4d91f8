"""The database engine under test: SQLite, or PostgreSQL with `pytest --postgres`.

Tests name a database by the path that its SQLite file would have.
"""

from __future__ import annotations

import json
import sqlite3
from collections.abc import Iterator
from contextlib import closing, contextmanager
from functools import cache
from pathlib import Path
from tempfile import TemporaryDirectory
from uuid import uuid4

import psycopg
from pydantic import SecretStr

from storage.database import Database
from storage.migrate import migrate
from storage.postgresql import migrate as postgres_migrations
from storage.postgresql.adapter import Adapter, Location
from storage.postgresql.database import open_postgres
from storage.postgresql.erasures import ensure_erasure_log
from storage.postgresql.ownership import ensure_schema
from storage.sql import RawConnection
from storage.sqlite import open_database
from tests.support.timeouts import HANG_TIMEOUT_SECONDS

INTEGRITY_ERRORS = (sqlite3.IntegrityError, psycopg.IntegrityError)
SCHEMA = "veche_default"


class SqliteEngine:
    def url(self, path: Path) -> str:
        """Return the DATABASE_URL of a database."""
        return ""

    async def open(self, path: Path) -> Database:
        """Open a database, first creating an empty one if there is none."""
        if not path.exists():
            path.write_bytes(_empty_sqlite_file())
        return await open_database(path)

    @contextmanager
    def connect(self, path: Path) -> Iterator[RawConnection]:
        """Yield a separate autocommit connection, which sees only committed data."""
        connection = sqlite3.connect(path, isolation_level=None, timeout=HANG_TIMEOUT_SECONDS)
        with closing(connection):
            connection.execute("PRAGMA foreign_keys = ON")
            yield connection

    async def dump(self, database: Database, path: Path) -> bytes:
        """Return the contents of an open database; equal contents give equal bytes."""
        content = await database._writer.call(database._writer.raw.serialize)
        header = bytearray(content[:100])
        header[18:20] = b"\1\1"  # no WAL, which in-memory databases lack
        for offset in (24, 40, 92):  # the change counters
            header[offset : offset + 4] = bytes(4)
        return bytes(header) + content[100:]

    async def load(self, database: Database, path: Path, dump: bytes) -> None:
        """Replace the contents of an open database."""

        def overwrite() -> None:
            with closing(sqlite3.connect(":memory:")) as source:
                source.deserialize(dump)
                source.backup(database._writer.raw)

        await database._writer.call(overwrite)

    def tamper(self, path: Path, script: str) -> None:
        """Run statements as an administrator who has turned off the journal's protection."""
        with self.connect(path) as connection:
            for guard in ("only_continued", "never_updated", "never_deleted"):
                connection.execute(f"DROP TRIGGER IF EXISTS journal_is_{guard}")
            connection.executescript(f"BEGIN; {script}; COMMIT")

    def forget_databases(self) -> None:
        """End a test."""


class PostgresEngine:
    """Reuses a few databases of one server, because creating a schema takes a second."""

    def __init__(self, server_url: str) -> None:
        self._server_url = server_url
        self._in_use: dict[Path, _ReusableDatabase] = {}
        self._free: list[_ReusableDatabase] = []
        self._connections: list[Adapter] = []

    def url(self, path: Path) -> str:
        return self._database(path).connection.location.url

    async def open(self, path: Path) -> Database:
        database = await open_postgres(Location(self.url(path), SCHEMA), owner_name="test")
        self._connections += [database._writer.raw, database._reader.raw]
        return database

    @contextmanager
    def connect(self, path: Path) -> Iterator[RawConnection]:
        yield self._database(path).connection

    async def dump(self, database: Database, path: Path) -> bytes:
        return self._database(path).dump()

    async def load(self, database: Database, path: Path, dump: bytes) -> None:
        self._database(path).load(dump)

    def tamper(self, path: Path, script: str) -> None:
        switch = "ALTER TABLE journal {} TRIGGER USER"
        self._database(path).connection.driver.execute(
            f"{switch.format('DISABLE')}; {script}; {switch.format('ENABLE')}", prepare=False
        )

    def forget_databases(self) -> None:
        while self._connections:  # a test may have left them open
            self._connections.pop().close()
        self._free += self._in_use.values()
        self._in_use.clear()

    def close(self) -> None:
        for database in (*self._free, *self._in_use.values()):
            database.connection.close()

    def create_from_dump(self, dump: bytes) -> SecretStr:
        """Create a database from the plain output of pg_dump, and return its DATABASE_URL."""
        url = self._create_database(f"dump_{uuid4().hex}")
        with psycopg.connect(url, autocommit=True) as connection:
            connection.execute(dump, prepare=False)
        return SecretStr(url)

    def _database(self, path: Path) -> _ReusableDatabase:
        if path not in self._in_use:
            database = self._free.pop() if self._free else self._create(f"t{len(self._in_use)}")
            database.clear()
            self._in_use[path] = database
        return self._in_use[path]

    def _create(self, name: str) -> _ReusableDatabase:
        return _ReusableDatabase(self._create_database(name))

    def _create_database(self, name: str) -> str:
        with psycopg.connect(self._server_url, autocommit=True) as connection:
            connection.execute(f"CREATE DATABASE {name}")
        return f"{self._server_url.rpartition('/')[0]}/{name}"


class _ReusableDatabase:
    """A migrated PostgreSQL database whose rows can be replaced in milliseconds."""

    def __init__(self, url: str) -> None:
        self.connection = Adapter(Location(url, SCHEMA))
        self.connection.connect()
        ensure_schema(self.connection, SCHEMA)
        postgres_migrations.migrate(self.connection)
        columns = self.connection.execute(
            """SELECT table_name, string_agg(column_name, ', ') FROM information_schema.columns
            JOIN sqlite_master ON name = table_name
            WHERE table_schema = current_schema() GROUP BY 1"""
        )
        self._columns = dict(columns.fetchall())
        self._empty = self.dump()

    def dump(self) -> bytes:
        query = " UNION ALL ".join(
            f"SELECT '{table}', CAST(json_agg(t ORDER BY t) AS text) FROM {table} t"
            for table in self._columns
        )
        return json.dumps(sorted(self.connection.execute(query))).encode()

    def load(self, dump: bytes) -> None:
        execute = self.connection.execute
        existing, wanted = dict(json.loads(self.dump())), dict(json.loads(dump))
        with self.connection.transaction():
            execute("SET LOCAL session_replication_role = replica")  # no triggers or foreign keys
            for table, columns in self._columns.items():
                if existing[table] != wanted[table]:
                    execute(f"DELETE FROM {table}")
                    execute(
                        f"INSERT INTO {table} ({columns}) SELECT {columns}"
                        f" FROM json_populate_recordset(CAST(NULL AS {table}), :rows)",
                        {"rows": wanted[table]},
                    )

    def clear(self) -> None:
        self.connection.execute(
            """SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity
            WHERE datname = current_database() AND backend_type = 'client backend'
                AND pid <> pg_backend_pid()"""
        )
        self.load(self._empty)
        ensure_erasure_log(self.connection)
        self.connection.execute("DELETE FROM veche.erasures")


current: SqliteEngine | PostgresEngine = SqliteEngine()
"""Replaced for the whole session by a fixture in conftest.py."""


async def open_test_database(path: Path) -> Database:
    """Open a database with the current engine, first creating an empty one if there is none."""
    return await current.open(path)


@cache
def _empty_sqlite_file() -> bytes:
    with TemporaryDirectory() as folder:
        path = Path(folder) / "veche.db"
        migrate(path)
        return path.read_bytes()
