"""Creates and upgrades a cluster's schema in PostgreSQL.

Each migration is translated from SQLite's file, and followed by the file of the same name in
`storage/migrations/postgresql/`, if there is one. A new schema first gets `prelude.sql`.

Triggers and changes of constraints cannot be translated, and are written twice. In SQLite's file
they stand between the lines "-- begin SQLite only" and "-- end SQLite only".
"""

from __future__ import annotations

import re
from pathlib import Path

from storage.migrate import (
    LAST_VERSION_WITH_VIEWS,
    MIGRATIONS_DIR,
    BeforeMigration,
    OlderSchemaError,
    UnsupportedSchemaError,
    check_version,
    create_views,
    do_nothing,
    drop_views,
    has_current_views,
    list_migrations_after,
    record_checksum,
)
from storage.migrations.control_keys import move_control_keys
from storage.migrations.news_keys import convert_news_keys
from storage.postgresql.adapter import Adapter
from storage.postgresql.schema import translate

_PRELUDE_PATH = Path(__file__).with_name("prelude.sql")
_SQLITE_ONLY = re.compile(
    r"^-- begin SQLite only$.*?^-- end SQLite only$", re.MULTILINE | re.DOTALL
)
_APPLICATION_ID = 1718274271
"""Marks the schemas of all releases, in `schema_version.checksum`."""


def migrate(
    connection: Adapter, folder: Path = MIGRATIONS_DIR, *, before_each: BeforeMigration = do_nothing
) -> None:
    """Apply the pending migrations and renew the views, in one transaction.

    The connection must own the cluster.

    Raises:
        NewerSchemaError: If a newer release wrote the schema.
        UnsupportedSchemaError: If no migration can upgrade the schema.
    """
    with connection.transaction():
        apply_migrations(connection, folder, before_each=before_each)


def apply_migrations(
    connection: Adapter, folder: Path = MIGRATIONS_DIR, *, before_each: BeforeMigration = do_nothing
) -> None:
    """Apply the pending migrations as `migrate` does, within the caller's transaction."""
    with connection.translate_errors():
        stored_version = schema_version(connection, folder)
        if not stored_version:
            connection.driver.execute(_PRELUDE_PATH.read_bytes(), prepare=False)
        for version, path in list_migrations_after(stored_version, folder):
            before_each(connection, version)
            convert_news_keys(connection, version)
            if version > LAST_VERSION_WITH_VIEWS:
                drop_views(connection, folder)
            connection.driver.execute(_read_script(path).encode(), prepare=False)
            move_control_keys(connection, version)
            connection.execute(
                "UPDATE schema_version SET version = :version, checksum = :checksum",
                {"version": version, "checksum": _APPLICATION_ID},
            )
            record_checksum(connection, version, folder)
        if not has_current_views(connection, folder):
            create_views(connection, folder)


def check_schema(connection: Adapter) -> None:
    """Check that the schema is that of this release; raises like `storage.migrate.check_schema`."""
    pending = list_migrations_after(schema_version(connection), MIGRATIONS_DIR)
    if pending or not has_current_views(connection, MIGRATIONS_DIR):
        raise OlderSchemaError


def schema_version(connection: Adapter, folder: Path = MIGRATIONS_DIR) -> int:
    """Return the number of the last applied migration; 0 if the cluster has no tables yet.

    Raises:
        UnsupportedSchemaError: If no migration can upgrade the schema.
    """
    if connection.execute("SELECT to_regclass('schema_version') IS NULL").fetchone()[0]:
        return 0
    # An unsupported schema may have other columns.
    version, *others = connection.execute("SELECT * FROM schema_version").fetchone()
    if others != [_APPLICATION_ID]:
        raise UnsupportedSchemaError
    check_version(connection, version, folder)
    return int(version)


def _read_script(path: Path) -> str:
    """Return a migration in PostgreSQL's dialect.

    Raises:
        FileNotFoundError: If it has a part for SQLite only, and no file for PostgreSQL.
    """
    shared_script, left_out_count = _SQLITE_ONLY.subn("", path.read_text(encoding="utf-8"))
    parts = [translate(shared_script)]
    own_path = path.parent / "postgresql" / path.name
    if left_out_count or own_path.exists():
        parts.append(own_path.read_text(encoding="utf-8"))
    return "\n".join(parts)
