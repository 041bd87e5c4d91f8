"""Upgrades the database schema by applying each numbered .sql file once."""

from __future__ import annotations

import sqlite3
from contextlib import closing
from pathlib import Path

HERE = Path(__file__).parent
BASELINE_VERSION = 45
BASELINE_RELEASE = "version 0.6.0 (commit 1d91b8a0)"
"""The last release with the migrations that lead up to the baseline."""


class NewerSchema(Exception):  # noqa: N818
    """The database was written by a newer version of the product."""


class OlderSchema(Exception):  # noqa: N818
    """The database has pending migrations, which starting the bot would apply."""


class UnsupportedSchemaError(Exception):
    """The database predates the baseline schema; `BASELINE_RELEASE` must upgrade it first."""


def files(folder: Path = HERE) -> list[tuple[int, Path]]:
    """Return (schema version, path) for each migration file, oldest first."""
    return [(int(path.name[:4]), path) for path in sorted(folder.glob("[0-9]*.sql"))]


def migrate(database: Path, folder: Path = HERE) -> list[int]:
    """Create or upgrade a database and return the versions that were applied.

    An existing database is first backed up to `<name>.before-<version>`. All migrations run in one
    transaction, so any error leaves the database unchanged. If two processes start at once, the
    second one waits.

    Raises:
        NewerSchemaError: If a newer release wrote the database.
        UnsupportedSchemaError: If the database is older than the baseline.
        sqlite3.Error: If a migration fails.
    """
    if database.exists():
        _check_upgradable(database, folder)
    with closing(sqlite3.connect(database, isolation_level=None)) as connection:
        connection.execute("PRAGMA journal_mode = WAL")
        if not _missing(connection, folder):
            return []
        connection.execute("BEGIN IMMEDIATE")
        try:
            missing = _missing(connection, folder)
            if missing and _applied(connection):
                _back_up(database, beside=f"{database.name}.before-{missing[0][0]:04}")
            _apply(connection, missing)
        except BaseException:
            if connection.in_transaction:
                connection.execute("ROLLBACK")
            raise
        connection.execute("COMMIT")
        return [number for number, _ in missing]


def check_schema(connection: sqlite3.Connection) -> None:
    """Check that the database has exactly the schema version of this release.

    Raises:
        OlderSchemaError: If migrations are pending.
        NewerSchemaError: If a newer release wrote the database.
        UnsupportedSchemaError: If the database is older than the baseline.
    """
    if _missing(connection, HERE):
        raise OlderSchema


def _check_upgradable(database: Path, folder: Path) -> None:
    # A writable connection would merge an existing write-ahead log into the file when it closes.
    # A read-only one would create a missing log and leave it behind.
    mode = "ro" if database.with_name(f"{database.name}-wal").exists() else "rw"
    uri = f"{database.absolute().as_uri()}?mode={mode}"
    with closing(sqlite3.connect(uri, uri=True)) as connection:
        _missing(connection, folder)


def _missing(connection: sqlite3.Connection, folder: Path) -> list[tuple[int, Path]]:
    done, known = _applied(connection), files(folder)
    if done > max(number for number, _ in known):
        raise NewerSchema
    if 0 < done < BASELINE_VERSION:
        raise UnsupportedSchemaError
    return [(number, path) for number, path in known if number > done]


def _applied(connection: sqlite3.Connection) -> int:
    return int(connection.execute("PRAGMA user_version").fetchone()[0])


def _apply(connection: sqlite3.Connection, missing: list[tuple[int, Path]]) -> None:
    for number, path in missing:
        for statement in _statements(path.read_text(encoding="utf-8")):
            connection.execute(statement)
        connection.execute(f"PRAGMA user_version = {number}")


def _statements(script: str) -> list[str]:
    """Split a script by hand, because `executescript` would commit the open transaction."""
    found, rest = [], ""
    for line in script.splitlines(keepends=True):
        rest += line
        if sqlite3.complete_statement(rest):
            found.append(rest)
            rest = ""
    return [*found, rest] if rest.strip() else found


def _back_up(database: Path, *, beside: str) -> None:
    """Back up through a second connection: the one holding the write lock cannot do it."""
    with (
        closing(sqlite3.connect(database)) as reader,
        closing(sqlite3.connect(database.with_name(beside))) as copy,
    ):
        reader.backup(copy)
