"""Reads, backs up and checks a database file without creating, migrating or changing it."""

from __future__ import annotations

import sqlite3
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager, suppress
from hashlib import sha256
from pathlib import Path
from typing import TypeVar

from bot.features.people.accounts.rules import RemovedAddress
from storage.database import load_queries
from storage.migrate import (
    UnsupportedSchemaError,
    check_schema,
    schema_version,
)
from storage.sql import EPOCH, RawConnection, Sql
from storage.store import Store

T = TypeVar("T")


@contextmanager
def connect_read_only(path: Path) -> Iterator[sqlite3.Connection]:
    """Yield a read-only connection, which is safe to use while the bot is running.

    A database without a write-ahead log has no writer and is opened as immutable. Otherwise SQLite
    would create a log and leave it behind.
    """
    uri = f"{path.absolute().as_uri()}?mode=ro"
    if not path.with_name(f"{path.name}-wal").exists():
        uri += "&immutable=1"
    with closing(sqlite3.connect(uri, uri=True, isolation_level=None)) as connection:
        connection.row_factory = sqlite3.Row
        yield connection


def read_database(path: Path, unit: Callable[[Store], T]) -> T:
    """Open a database file read-only, run `unit` on it and return the result.

    Raises OlderSchemaError, NewerSchemaError or UnsupportedSchemaError unless the schema is
    current.
    """
    with connect_read_only(path) as connection:
        connection.execute("BEGIN")  # one snapshot, even while the bot writes
        check_schema(connection)
        return unit(_store(connection))


def _store(connection: RawConnection) -> Store:
    return Store(Sql(connection, load_queries()))


def _read_or(path: Path, query: Callable[[RawConnection], T], default: T) -> T:
    """Run a query on a file of any schema version; return `default` if the file is unreadable."""
    try:
        with connect_read_only(path) as connection:
            return query(connection)
    except sqlite3.Error:
        return default


def find_unsupported_schema(path: Path) -> UnsupportedSchemaError | None:
    """Return why no migration can upgrade a database; None if one can, or if it is unreadable."""
    try:
        with suppress(sqlite3.Error), connect_read_only(path) as connection:
            schema_version(connection)
    except UnsupportedSchemaError as error:
        return error
    return None


def read_cluster_uid(connection: RawConnection) -> str:
    """Return the cluster's random id as eight hexadecimal digits, whatever the schema version."""
    value = connection.execute("SELECT random_value FROM cluster_identity").fetchone()[0]
    return sha256(value.encode()).hexdigest()[:8]


def find_cluster_uid(path: Path) -> str:
    """Return `read_cluster_uid` of a database file; "" if it is unreadable."""
    return _read_or(path, read_cluster_uid, "")


def read_log_entries(connection: RawConnection) -> list[str]:
    """Return the erasure log's entries for all erased people and stopped addresses."""
    store = _store(connection)
    return [*store.people.list_erased_refs(EPOCH), *store.email_stops.list_log_entries()]


def list_log_entries(path: Path) -> list[str]:
    """Return `read_log_entries` of a database file; [] if it is unreadable."""
    return _read_or(path, read_log_entries, [])


def list_removed_addresses(path: Path) -> list[RemovedAddress]:
    """Return the addresses that people removed; [] if the database is unreadable."""
    return _read_or(
        path, lambda connection: _store(connection).accounts.list_removed_addresses(), []
    )


def list_file_digests(path: Path) -> list[str]:
    """Return the hashes of the stored files that the database needs; [] if it is unreadable."""
    return _read_or(path, lambda connection: _store(connection).files.list_digests(), [])


def copy_database(path: Path, destination: Path) -> None:
    """Write a consistent snapshot to one self-contained file, even while the bot runs.

    Concurrent writes are not included.
    """
    with connect_read_only(path) as source, closing(sqlite3.connect(destination)) as target:
        source.execute("BEGIN")
        source.execute("SELECT COUNT(*) FROM sqlite_master").fetchone()  # takes the snapshot
        source.backup(target)
        target.execute("PRAGMA journal_mode = DELETE")


def list_tables(connection: RawConnection) -> list[str]:
    """Return the tables' names. In PostgreSQL, `sqlite_master` is a view of the schema."""
    select = (
        "SELECT name FROM sqlite_master WHERE type = 'table' AND substr(name, 1, 7) <> 'sqlite_'"
    )
    return sorted(row[0] for row in connection.execute(select).fetchall())


def count_rows(connection: RawConnection, table: str) -> int:
    return int(connection.execute(f'SELECT COUNT(*) FROM "{table}"').fetchone()[0])  # noqa: S608 - schema names


def find_journal_head(connection: RawConnection) -> str:
    """Return the hash of the journal's last entry, whatever the schema version; "" if none."""
    row = connection.execute("SELECT hash FROM journal ORDER BY id DESC LIMIT 1").fetchone()
    return row[0] if row else ""


def find_corruption(path: Path) -> str:
    """Check integrity and foreign keys; describe the first problem, or return "" if none."""
    try:
        with connect_read_only(path) as connection:
            integrity = connection.execute("PRAGMA integrity_check").fetchone()[0]
            orphans = connection.execute("PRAGMA foreign_key_check").fetchall()
    except sqlite3.DatabaseError as error:
        return str(error)
    if integrity != "ok":
        return str(integrity).splitlines()[0]
    if orphans:
        return f"{len(orphans)} orphan rows"
    return ""
