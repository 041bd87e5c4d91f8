"""Describes the tables' columns and keys, as the migrations define them."""

from __future__ import annotations

import re
import sqlite3
from collections.abc import Iterable
from contextlib import closing
from dataclasses import dataclass
from functools import cache

from storage.migrate import list_migrations, split_statements

_TABLE_STATEMENT = re.compile(r"(?P<verb>CREATE|ALTER|DROP) TABLE (?P<table>\w+)")


@dataclass(frozen=True)
class TableSchema:
    columns: list[str]
    text_columns: list[str]
    key_columns: list[str]
    foreign_keys: dict[str, str]
    """The table to which a column refers, by column."""

    def list_references_to(self, table: str) -> list[str]:
        return [column for column, target in self.foreign_keys.items() if target == table]


@cache
def describe_tables() -> dict[str, TableSchema]:
    """Return the schema, which is the same in both engines, by table.

    Each table is built in a database of its own, because SQLite parses a database's whole schema
    again for every ALTER TABLE. A test compares the result with a migrated database.
    """
    described = {}
    for table, statements in _list_definitions().items():
        described[table] = _build_and_describe(table, statements)
    return described


def _list_definitions() -> dict[str, list[str]]:
    """Return the statements that create and alter each table that the last migration leaves."""
    definitions: dict[str, list[str]] = {}
    for _version, path in list_migrations():
        for statement in split_statements(path.read_text(encoding="utf-8")):
            if match := _TABLE_STATEMENT.match(statement):
                definitions.setdefault(match["table"], []).append(statement)
                if match["verb"] == "DROP":
                    del definitions[match["table"]]
    return definitions


def _build_and_describe(table: str, statements: Iterable[str]) -> TableSchema:
    with closing(sqlite3.connect(":memory:", isolation_level=None)) as connection:
        for statement in statements:
            connection.execute(statement)
        return describe_table(connection, table)


def describe_table(connection: sqlite3.Connection, table: str) -> TableSchema:
    columns = connection.execute(
        "SELECT name, type, pk FROM pragma_table_info(?)", [table]
    ).fetchall()
    references = connection.execute(
        'SELECT "from", "table" FROM pragma_foreign_key_list(?)', [table]
    )
    return TableSchema(
        [name for name, _type, _key_place in columns],
        [name for name, type_, _key_place in columns if type_ == "TEXT"],
        [name for name, _type, key_place in columns if key_place],
        dict(references),
    )
