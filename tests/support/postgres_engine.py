"""PostgreSQL as the engine under test. It needs the driver, which `make test` does not install."""

from __future__ import annotations

import json
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from uuid import uuid4

import psycopg
from pydantic import SecretStr

from storage.database import Database
from storage.postgresql import migrate as postgres_migrations
from storage.postgresql.adapter import Adapter, Location
from storage.postgresql.database import open_postgres
from storage.postgresql.erasures import ensure_erasure_log
from storage.postgresql.ownership import ensure_schema
from storage.sql import RawConnection

SCHEMA = "veche_default"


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

    @contextmanager
    def full_disk(self, path: Path) -> Iterator[None]:
        driver = self._database(path).connection.driver
        driver.execute(
            """CREATE FUNCTION no_space() RETURNS trigger LANGUAGE plpgsql
                AS 'BEGIN RAISE disk_full; END';
            CREATE TRIGGER no_space AFTER INSERT ON file_contents EXECUTE FUNCTION no_space()"""
        )
        try:
            yield
        finally:
            driver.execute("DROP FUNCTION no_space CASCADE")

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
