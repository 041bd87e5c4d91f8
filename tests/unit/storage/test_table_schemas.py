"""The description of the tables, which erasure relies on, is that of a migrated database."""

from __future__ import annotations

import sqlite3
from contextlib import closing

from storage.migrate import create_schema, list_migrations
from storage.table_schemas import describe_table, describe_tables


def test_every_table_is_described_as_all_the_migrations_leave_it() -> None:
    latest_version, _path = list_migrations()[-1]
    with closing(sqlite3.connect(":memory:", isolation_level=None)) as connection:
        create_schema(connection, latest_version)
        rows = connection.execute(
            "SELECT name FROM sqlite_master WHERE type = 'table' AND name <> 'sqlite_sequence'"
        )
        migrated = {table: describe_table(connection, table) for (table,) in rows.fetchall()}

    assert describe_tables() == migrated
