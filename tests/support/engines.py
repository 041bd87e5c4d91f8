"""The database engine under test: SQLite, or PostgreSQL with `pytest --postgres`.

Tests name a database by the path that its SQLite file would have.
"""

from __future__ import annotations

import errno
import sqlite3
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress
from functools import cache
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import TYPE_CHECKING
from unittest.mock import patch

from storage.database import Database
from storage.migrate import migrate
from storage.sql import RawConnection
from storage.sqlite import open_database, open_migrated
from tests.support.timeouts import HANG_TIMEOUT_SECONDS

if TYPE_CHECKING:
    from tests.support.postgres_engine import PostgresEngine

INTEGRITY_ERRORS: tuple[type[Exception], ...] = (sqlite3.IntegrityError,)
with suppress(ImportError):  # `make test` does not install the driver
    import psycopg

    INTEGRITY_ERRORS += (psycopg.IntegrityError,)


class SqliteEngine:
    def url(self, path: Path) -> str:
        """Return the DATABASE_URL of a database."""
        return ""

    async def open(self, path: Path) -> Database:
        """Open a database, first creating an empty one if there is none."""
        if path.exists():
            return await open_database(path)
        path.write_bytes(_empty_sqlite_file())
        return await open_migrated(path)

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

    @contextmanager
    def full_disk(self, path: Path) -> Iterator[None]:
        """Fail each write of a stored file, after its bytes were written."""
        no_space = OSError(errno.ENOSPC, "No space left on device")
        with patch("storage.file_contents.os.fsync", side_effect=no_space):
            yield

    def forget_databases(self) -> None:
        """End a test."""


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
