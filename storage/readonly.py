"""Looks at a database file: nothing is made, filled, migrated or left behind."""

from __future__ import annotations

import sqlite3
from contextlib import closing, contextmanager
from typing import TYPE_CHECKING, TypeVar

from storage.database import load_queries
from storage.migrations.migrate import check_schema
from storage.people.people import People
from storage.sql import EPOCH, Sql
from storage.store import Store

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator
    from pathlib import Path

T = TypeVar("T")

_PAGES_AT_ONCE = 1000


@contextmanager
def looking(path: Path) -> Iterator[sqlite3.Connection]:
    """Connect for reading alone, also beside a bot that writes.

    To read a file that has no log, SQLite would make one and leave it there. Without a log nobody
    writes, so the file can be taken as it stands.
    """
    stands = "" if path.with_name(f"{path.name}-wal").exists() else "&immutable=1"
    address = f"{path.absolute().as_uri()}?mode=ro{stands}"
    with closing(sqlite3.connect(address, uri=True, isolation_level=None)) as connection:
        connection.row_factory = sqlite3.Row
        yield connection


def look(path: Path, unit: Callable[[Store], T]) -> T:
    """Run a unit of work that only reads.

    Raises OlderSchema, NewerSchema or UnsupportedSchemaError for the database of another version.
    """
    with looking(path) as connection:
        check_schema(connection)
        return unit(Store(Sql(connection, load_queries())))


def list_erased(path: Path) -> list[str]:
    """Return the random names of everybody who was erased, from the database of any version."""
    with looking(path) as connection:
        return People(Sql(connection, load_queries())).list_erased(EPOCH)


def copy_database(path: Path, copy: Path, tell: Callable[[int, int], None]) -> None:
    """Copy what is committed, also beside a bot that writes; the copy is one file on its own.

    It is what the database was at the beginning: what is written meanwhile does not begin it anew.
    `tell` hears how many pages are copied, and how many there are.
    """
    with looking(path) as source, closing(sqlite3.connect(copy)) as target:
        source.execute("BEGIN")
        source.execute("SELECT COUNT(*) FROM sqlite_master").fetchone()
        source.backup(
            target,
            pages=_PAGES_AT_ONCE,
            progress=lambda _status, left, whole: tell(whole - left, whole),
        )
        target.execute("PRAGMA journal_mode = DELETE")


def find_damage(path: Path) -> str:
    """Say in a few words what is broken in the file; nothing when it is whole."""
    try:
        with looking(path) as connection:
            verdict = connection.execute("PRAGMA integrity_check").fetchone()[0]
            orphans = connection.execute("PRAGMA foreign_key_check").fetchall()
    except sqlite3.DatabaseError as error:
        return str(error)
    if verdict != "ok":
        return str(verdict).splitlines()[0]
    return f"{len(orphans)} orphan rows" if orphans else ""
