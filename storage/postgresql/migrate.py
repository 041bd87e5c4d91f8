"""Creates and upgrades a cluster's schema in PostgreSQL.

Each migration is translated from SQLite's file, except for its triggers, which are written twice.
The first one is preceded by `prelude.sql` and followed by `triggers.sql`. A later one is followed
by the file of the same name in `storage/migrations/postgresql/`, if there is one.

SQLite changes a constraint by dropping the table and creating it again. Such a migration is not
translated at all: PostgreSQL's file takes its place.
"""

from __future__ import annotations

from pathlib import Path

from storage.migrate import (
    MIGRATIONS_DIR,
    OlderSchemaError,
    UnsupportedSchemaError,
    checksum,
    list_migrations,
    list_migrations_after,
)
from storage.postgresql.adapter import Adapter
from storage.postgresql.schema import changes_triggers, rebuilds_table, translate

_PRELUDE_PATH = Path(__file__).with_name("prelude.sql")
_TRIGGERS_PATH = Path(__file__).with_name("triggers.sql")


def migrate(connection: Adapter, folder: Path = MIGRATIONS_DIR) -> None:
    """Apply the pending migrations in one transaction. The connection must own the cluster.

    Raises:
        NewerSchemaError: If a newer release wrote the schema.
        UnsupportedSchemaError: If the schema comes from a different first migration.
    """
    with connection.transaction():
        apply_migrations(connection, folder)


def apply_migrations(connection: Adapter, folder: Path = MIGRATIONS_DIR) -> None:
    """Apply the pending migrations as `migrate` does, within the caller's transaction."""
    with connection.translate_errors():
        for version, path in _pending_migrations(connection, folder):
            connection.driver.execute(_read_script(version, path).encode(), prepare=False)
            connection.execute(
                "UPDATE schema_version SET version = :version, checksum = :checksum",
                {"version": version, "checksum": _first_checksum(folder)},
            )


def check_schema(connection: Adapter) -> None:
    """Check that the schema is that of this release; raises like `storage.migrate.check_schema`."""
    if _pending_migrations(connection, MIGRATIONS_DIR):
        raise OlderSchemaError


def schema_version(connection: Adapter, folder: Path = MIGRATIONS_DIR) -> int:
    """Return the number of the last applied migration; 0 if the cluster has no tables yet.

    Raises:
        UnsupportedSchemaError: If the schema comes from a different first migration.
    """
    if connection.execute("SELECT to_regclass('schema_version') IS NULL").fetchone()[0]:
        return 0
    # An unsupported schema may have other columns.
    version, *others = connection.execute("SELECT * FROM schema_version").fetchone()
    if others != [_first_checksum(folder)]:
        raise UnsupportedSchemaError
    return int(version)


def _pending_migrations(connection: Adapter, folder: Path) -> list[tuple[int, Path]]:
    return list_migrations_after(schema_version(connection, folder), folder)


def _read_script(version: int, path: Path) -> str:
    """Return a migration in PostgreSQL's dialect.

    Raises:
        FileNotFoundError: If it changes a trigger or rebuilds a table in SQLite only.
    """
    sqlite_script = path.read_text(encoding="utf-8")
    own_path = path.parent / "postgresql" / path.name
    if rebuilds_table(sqlite_script):
        return own_path.read_text(encoding="utf-8")
    parts = [translate(sqlite_script)]
    if version == 1:
        parts.insert(0, _PRELUDE_PATH.read_text(encoding="utf-8"))
        parts.append(_TRIGGERS_PATH.read_text(encoding="utf-8"))
    elif own_path.exists():
        parts.append(own_path.read_text(encoding="utf-8"))
    elif changes_triggers(sqlite_script):
        raise FileNotFoundError(f"{path.name} changes a trigger, so it needs {own_path}")
    return "\n".join(parts)


def _first_checksum(folder: Path) -> int:
    _version, first_migration = list_migrations(folder)[0]
    return checksum(first_migration, _PRELUDE_PATH, _TRIGGERS_PATH)
