"""Upgrades the database schema by applying each numbered .sql file once."""

from __future__ import annotations

import re
import sqlite3
import zlib
from contextlib import closing
from functools import cache
from pathlib import Path

MIGRATIONS_DIR = Path(__file__).parent / "migrations"


class SchemaError(Exception):
    """The database does not have the schema of this release."""


class NewerSchemaError(SchemaError):
    """The database was written by a newer version of the product."""


class OlderSchemaError(SchemaError):
    """The database has pending migrations, which starting the bot would apply."""


class UnsupportedSchemaError(SchemaError):
    """The database comes from a different first migration, so no migration can upgrade it."""


def list_migrations(folder: Path = MIGRATIONS_DIR) -> list[tuple[int, Path]]:
    """Return (schema version, path) for each migration file, oldest first."""
    return [(int(path.name[:4]), path) for path in sorted(folder.glob("[0-9]*.sql"))]


@cache
def checksum(*scripts: Path) -> int:
    """Return a 31-bit checksum of SQL files that ignores comment lines and white space."""
    text = "".join(_strip_comments(path.read_text(encoding="utf-8")) for path in scripts)
    without_white_space = "".join(text.split())
    return zlib.crc32(without_white_space.encode()) >> 1


def migrate(database: Path, folder: Path = MIGRATIONS_DIR) -> list[int]:
    """Create or upgrade a database and return the versions that were applied.

    An existing database is first backed up to `<name>.before-<version>`. All migrations run in one
    transaction, so any error leaves the database unchanged. If two processes start at once, the
    second one waits.

    Raises:
        NewerSchemaError: If a newer release wrote the database.
        UnsupportedSchemaError: If the database comes from a different first migration.
        sqlite3.Error: If a migration fails.
    """
    if database.exists():
        _check_upgradable(database, folder)
    with closing(sqlite3.connect(database, isolation_level=None)) as connection:
        connection.execute("PRAGMA journal_mode = WAL")
        if not _pending_migrations(connection, folder):
            return []
        connection.execute("BEGIN IMMEDIATE")
        with connection:  # commits, or rolls back after an error
            pending = _pending_migrations(connection, folder)
            if pending and _schema_version(connection):
                next_version, _path = pending[0]
                _back_up(database, backup_name=f"{database.name}.before-{next_version:04}")
            _apply(connection, pending)
        return [version for version, _ in pending]


def create_schema(connection: sqlite3.Connection, version: int) -> None:
    """Give an empty database the schema of this version; raise NewerSchemaError if unknown."""
    migrations = list_migrations()
    latest_version, _path = migrations[-1]
    if version > latest_version:
        raise NewerSchemaError
    _apply(connection, [(number, path) for number, path in migrations if number <= version])


def check_schema(connection: sqlite3.Connection) -> None:
    """Check that the database has exactly the schema version of this release.

    Raises:
        OlderSchemaError: If migrations are pending.
        NewerSchemaError: If a newer release wrote the database.
        UnsupportedSchemaError: If the database comes from a different first migration.
    """
    if _pending_migrations(connection, MIGRATIONS_DIR):
        raise OlderSchemaError


def _check_upgradable(database: Path, folder: Path) -> None:
    """Raise SchemaError for a database that cannot be upgraded, and leave its files as they are."""
    # A writable connection would merge an existing write-ahead log into the file when it closes.
    # A read-only one would create a missing log and leave it behind.
    has_log = database.with_name(f"{database.name}-wal").exists()
    mode = "ro" if has_log else "rw"
    uri = f"{database.absolute().as_uri()}?mode={mode}"
    with closing(sqlite3.connect(uri, uri=True)) as connection:
        _pending_migrations(connection, folder)


def list_migrations_after(current_version: int, folder: Path) -> list[tuple[int, Path]]:
    """Return those that a database of this version lacks; raise NewerSchemaError if it is ahead."""
    migrations = list_migrations(folder)
    latest_version, _path = migrations[-1]
    if current_version > latest_version:
        raise NewerSchemaError
    return [(version, path) for version, path in migrations if version > current_version]


def _pending_migrations(connection: sqlite3.Connection, folder: Path) -> list[tuple[int, Path]]:
    current_version = _schema_version(connection)
    _first_version, first_path = list_migrations(folder)[0]
    stored_checksum = connection.execute("PRAGMA application_id").fetchone()[0]
    if current_version > 0 and stored_checksum != checksum(first_path):
        raise UnsupportedSchemaError
    return list_migrations_after(current_version, folder)


def _schema_version(connection: sqlite3.Connection) -> int:
    return int(connection.execute("PRAGMA user_version").fetchone()[0])


def _apply(connection: sqlite3.Connection, pending: list[tuple[int, Path]]) -> None:
    for version, path in pending:
        for statement in split_statements(path.read_text(encoding="utf-8")):
            connection.execute(statement)
        if version == 1:
            connection.execute(f"PRAGMA application_id = {checksum(path)}")
        connection.execute(f"PRAGMA user_version = {version}")


def split_statements(script: str) -> list[str]:
    """Return the statements of a script, without comment lines.

    They are run one by one, because `executescript` would commit the open transaction.
    """
    statements = []
    buffer = ""
    for line in _strip_comments(script).splitlines(keepends=True):
        buffer += line
        if sqlite3.complete_statement(buffer):
            statements.append(buffer.strip())
            buffer = ""
    if buffer.strip():  # the last statement has no semicolon
        statements.append(buffer.strip())
    return statements


def _strip_comments(script: str) -> str:
    return re.sub(r"(?m)^ *--.*\n", "", script)


def _back_up(database: Path, *, backup_name: str) -> None:
    """Back up through a second connection: the one holding the write lock cannot do it."""
    with (
        closing(sqlite3.connect(database)) as reader,
        closing(sqlite3.connect(database.with_name(backup_name))) as backup,
    ):
        reader.backup(backup)
