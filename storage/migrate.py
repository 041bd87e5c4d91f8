"""Upgrades the database schema by applying each numbered .sql file once."""

from __future__ import annotations

import sqlite3
from contextlib import closing
from pathlib import Path

MIGRATIONS_DIR = Path(__file__).parent / "migrations"
SCHEMA_PATH = Path(__file__).parent / "schema.sql"
"""Creates a new database in a tenth of the time that the migrations take."""
BASELINE_VERSION = 45
BASELINE_RELEASE = "version 0.6.0 (commit 1d91b8a0)"
"""The last release with the migrations that lead up to the baseline."""


class NewerSchemaError(Exception):
    """The database was written by a newer version of the product."""


class OlderSchemaError(Exception):
    """The database has pending migrations, which starting the bot would apply."""


class UnsupportedSchemaError(Exception):
    """The database predates the baseline schema; `BASELINE_RELEASE` must upgrade it first."""


def list_migrations(folder: Path = MIGRATIONS_DIR) -> list[tuple[int, Path]]:
    """Return (schema version, path) for each of SQLite's migration files, oldest first."""
    paths = sorted(folder.glob("[0-9]*.sql"))
    return [(int(path.name[:4]), path) for path in paths if path.suffixes == [".sql"]]


def migrate(database: Path, folder: Path = MIGRATIONS_DIR) -> list[int]:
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
        if not _pending_migrations(connection, folder):
            return []
        connection.execute("BEGIN IMMEDIATE")
        try:
            pending = _pending_migrations(connection, folder)
            if pending and _schema_version(connection):
                _back_up(database, backup_name=f"{database.name}.before-{pending[0][0]:04}")
            elif pending and folder == MIGRATIONS_DIR:
                _run_script(connection, SCHEMA_PATH)
            _apply(connection, _pending_migrations(connection, folder))
        except BaseException:
            if connection.in_transaction:
                connection.execute("ROLLBACK")
            raise
        connection.execute("COMMIT")
        return [version for version, _ in pending]


def create_schema(connection: sqlite3.Connection, version: int) -> None:
    """Give an empty database the schema of this version; raise NewerSchemaError if unknown."""
    migrations = list_migrations()
    if version > migrations[-1][0]:
        raise NewerSchemaError
    _apply(connection, [migration for migration in migrations if migration[0] <= version])


def check_schema(connection: sqlite3.Connection) -> None:
    """Check that the database has exactly the schema version of this release.

    Raises:
        OlderSchemaError: If migrations are pending.
        NewerSchemaError: If a newer release wrote the database.
        UnsupportedSchemaError: If the database is older than the baseline.
    """
    if _pending_migrations(connection, MIGRATIONS_DIR):
        raise OlderSchemaError


def _check_upgradable(database: Path, folder: Path) -> None:
    # A writable connection would merge an existing write-ahead log into the file when it closes.
    # A read-only one would create a missing log and leave it behind.
    mode = "ro" if database.with_name(f"{database.name}-wal").exists() else "rw"
    uri = f"{database.absolute().as_uri()}?mode={mode}"
    with closing(sqlite3.connect(uri, uri=True)) as connection:
        _pending_migrations(connection, folder)


def _pending_migrations(connection: sqlite3.Connection, folder: Path) -> list[tuple[int, Path]]:
    current_version, migrations = _schema_version(connection), list_migrations(folder)
    if current_version > max(version for version, _ in migrations):
        raise NewerSchemaError
    if 0 < current_version < BASELINE_VERSION:
        raise UnsupportedSchemaError
    return [(version, path) for version, path in migrations if version > current_version]


def _schema_version(connection: sqlite3.Connection) -> int:
    return int(connection.execute("PRAGMA user_version").fetchone()[0])


def _apply(connection: sqlite3.Connection, pending: list[tuple[int, Path]]) -> None:
    for version, path in pending:
        _run_script(connection, path)
        connection.execute(f"PRAGMA user_version = {version}")


def _run_script(connection: sqlite3.Connection, path: Path) -> None:
    for statement in _split_statements(path.read_text(encoding="utf-8")):
        connection.execute(statement)


def _split_statements(script: str) -> list[str]:
    """Split a script by hand, because `executescript` would commit the open transaction."""
    statements, buffer = [], ""
    for line in script.splitlines(keepends=True):
        buffer += line
        if sqlite3.complete_statement(buffer):
            statements.append(buffer)
            buffer = ""
    return [*statements, buffer] if buffer.strip() else statements


def _back_up(database: Path, *, backup_name: str) -> None:
    """Back up through a second connection: the one holding the write lock cannot do it."""
    with (
        closing(sqlite3.connect(database)) as reader,
        closing(sqlite3.connect(database.with_name(backup_name))) as backup,
    ):
        reader.backup(backup)
