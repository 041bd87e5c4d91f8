"""Creates and upgrades a cluster's schema in PostgreSQL.

The first migration is a baseline. A later one is SQLite's file, unless it has a twin that ends in
`.postgresql.sql`: new tables, text columns and triggers need one.
"""

from __future__ import annotations

from pathlib import Path

from storage import migrate as sqlite_migrations
from storage.migrate import MIGRATIONS_DIR, NewerSchemaError, OlderSchemaError
from storage.postgresql.adapter import Adapter

BASELINE_VERSION = 69


def list_migrations(folder: Path = MIGRATIONS_DIR) -> list[tuple[int, Path]]:
    """Return (schema version, path) for each migration file, oldest first."""
    shared = dict(sqlite_migrations.list_migrations(folder))
    twins = {int(path.name[:4]): path for path in folder.glob("[0-9]*.postgresql.sql")}
    return [each for each in sorted((shared | twins).items()) if each[0] >= BASELINE_VERSION]


def migrate(connection: Adapter, folder: Path = MIGRATIONS_DIR) -> None:
    """Apply the pending migrations in one transaction. The connection must own the cluster.

    Raises:
        NewerSchemaError: If a newer release wrote the schema.
    """
    with connection.transaction():
        apply_migrations(connection, folder)


def apply_migrations(connection: Adapter, folder: Path = MIGRATIONS_DIR) -> None:
    """Like `migrate`, within the caller's transaction."""
    with connection.translate_errors():
        for version, path in _pending_migrations(connection, folder):
            connection.driver.execute(path.read_bytes(), prepare=False)
            connection.execute("UPDATE schema_version SET version = :version", {"version": version})


def check_schema(connection: Adapter) -> None:
    """Raise OlderSchemaError or NewerSchemaError unless the schema is that of this release."""
    if _pending_migrations(connection, MIGRATIONS_DIR):
        raise OlderSchemaError


def schema_version(connection: Adapter) -> int:
    """Return the number of the last applied migration; 0 if the cluster has no tables yet."""
    if connection.execute("SELECT to_regclass('schema_version') IS NULL").fetchone()[0]:
        return 0
    return int(connection.execute("SELECT version FROM schema_version").fetchone()[0])


def _pending_migrations(connection: Adapter, folder: Path) -> list[tuple[int, Path]]:
    current_version, migrations = schema_version(connection), list_migrations(folder)
    if current_version > migrations[-1][0]:
        raise NewerSchemaError
    return [(version, path) for version, path in migrations if version > current_version]
