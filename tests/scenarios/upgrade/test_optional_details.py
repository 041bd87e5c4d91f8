"""Empty strings and placeholder names of 0.6.0 become NULL, and nothing else changes."""

from __future__ import annotations

import shutil
import sqlite3
from contextlib import closing
from pathlib import Path

import pytest

from storage.migrate import list_migrations, migrate
from tests.support.legacy_data import unpack_data_folder

pytestmark = pytest.mark.sqlite_only

VERSION = 48


@pytest.fixture
def database(tmp_path: Path) -> Path:
    """The database of 0.6.0, beside the one migration under test."""
    path = unpack_data_folder(tmp_path).database_path
    shutil.copy(dict(list_migrations())[VERSION], path.parent)
    return path


def execute(database: Path, sql: str, *params: object) -> list[tuple]:
    with closing(sqlite3.connect(database, isolation_level=None)) as connection:
        return connection.execute(sql, params).fetchall()


def test_rebuilt_tables_keep_their_rows_indexes_triggers_and_views(database: Path):
    def contents() -> list[list[object]]:
        sources = ("organisations", "representatives", "held_assignments", "changed_cards")
        rows = execute(database, "SELECT type, name, tbl_name FROM sqlite_master ORDER BY name")
        rows += execute(database, "SELECT * FROM people")
        for source in sources:
            rows += execute(database, f"SELECT * FROM {source}")
        return [[None if value == "" else value for value in row] for row in rows]

    before = contents()
    assert migrate(database, database.parent) == [VERSION]
    assert contents() == before
    assert execute(database, "SELECT id FROM organisations WHERE '' IN (kpp, offers, needs)") == []
    assert execute(database, "PRAGMA foreign_key_check") == []


@pytest.mark.parametrize("name", ["Контактное лицо", "Contact person", "Директор", "member"])
def test_placeholder_names_are_removed(database: Path, name: str):
    [(person,)] = execute(
        database, "SELECT person_id FROM identities WHERE address LIKE 'member@%'"
    )
    execute(database, "UPDATE representatives SET position = 'Директор'")
    execute(database, "UPDATE people SET name = ? WHERE id = ?", name, person)
    migrate(database, database.parent)
    assert execute(database, "SELECT name FROM people WHERE id = ?", person) == [(None,)]
