"""Makes every table give out an id."""

from __future__ import annotations

import sqlite3
from collections.abc import Iterator
from contextlib import closing, contextmanager

from storage.migrate import create_schema, list_migrations
from storage.sql import RawConnection

_REQUIRED_COLUMNS = """
SELECT t.name, c.name FROM sqlite_master t, pragma_table_info(t.name) c
WHERE t.type = 'table' AND t.sql LIKE '%AUTOINCREMENT%' AND c."notnull" AND c.dflt_value IS NULL
"""
_POSTGRES_CONSTRAINTS = """
SELECT CAST(CAST(conrelid AS regclass) AS text), CAST(conname AS text), pg_get_constraintdef(oid)
FROM pg_constraint WHERE contype IN ('c', 'f') AND connamespace = to_regnamespace(current_schema())
"""
_COUNTED_TABLES = "SELECT name FROM sqlite_master WHERE sql LIKE '% AUTOINCREMENT%'"


def add_and_delete_rows(connection: RawConnection) -> dict[str, int]:
    """Insert and delete one row in each `AUTOINCREMENT` table; return the ids by table.

    The rows are nonsense, so checks and foreign keys are suspended meanwhile.
    """
    with _without_constraints(connection):
        ids = {}
        for table, columns in _list_required_columns().items():
            values = ", ".join("'0'" for _ in columns)
            row = f"({', '.join(columns)}) VALUES ({values})" if columns else "DEFAULT VALUES"
            insert = f"INSERT INTO {table} {row} RETURNING id"
            [(ids[table],)] = connection.execute(insert).fetchall()
            connection.execute(f"DELETE FROM {table} WHERE id = {ids[table]}")
        return ids


@contextmanager
def _without_constraints(connection: RawConnection) -> Iterator[None]:
    if isinstance(connection, sqlite3.Connection):
        connection.executescript("PRAGMA foreign_keys = OFF; PRAGMA ignore_check_constraints = ON")
        yield
        connection.executescript("PRAGMA foreign_keys = ON; PRAGMA ignore_check_constraints = OFF")
        return
    constraints = connection.execute(_POSTGRES_CONSTRAINTS).fetchall()
    for table, name, _ in constraints:
        connection.execute(f"ALTER TABLE {table} DROP CONSTRAINT {name}")
    try:
        yield
    finally:  # later tests use this database; triggers may have left orphans in it
        for table, name, definition in constraints:
            connection.execute(f"ALTER TABLE {table} ADD CONSTRAINT {name} {definition} NOT VALID")


def _list_required_columns() -> dict[str, list[str]]:
    with closing(sqlite3.connect(":memory:")) as schema:
        create_schema(schema, list_migrations()[-1][0])
        columns: dict[str, list[str]] = {table: [] for (table,) in schema.execute(_COUNTED_TABLES)}
        for table, column in schema.execute(_REQUIRED_COLUMNS):
            columns[table].append(column)
        return columns
