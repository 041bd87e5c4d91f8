"""The schema's views have the same columns on both engines."""

from __future__ import annotations

import sqlite3
from contextlib import closing

from storage.migrate import create_schema, list_migrations
from tests.support.database import DatabaseHarness


def list_view_columns_on_sqlite() -> dict[str, list[str]]:
    latest_version, _path = list_migrations()[-1]
    columns_by_view = {}
    with closing(sqlite3.connect(":memory:")) as connection:
        create_schema(connection, latest_version)
        views = connection.execute("SELECT name FROM sqlite_master WHERE type = 'view'").fetchall()
        for (view,) in views:
            cursor = connection.execute(f"SELECT * FROM {view}")
            columns_by_view[view] = [column[0] for column in cursor.description]
    return columns_by_view


def test_no_view_lacks_a_column_that_was_added_to_its_table(db: DatabaseHarness):
    """PostgreSQL expands a view's `a.*` only once, so the migration must create the view again.

    Run it with --postgres: SQLite expands the star each time, and serves as the model.
    """
    columns_by_view = list_view_columns_on_sqlite()
    assert columns_by_view
    for view, columns in columns_by_view.items():
        qualified = ", ".join(f"{view}.{column}" for column in columns)
        db.rows(f"SELECT {qualified} FROM {view} LIMIT 0")  # fails if a column is missing
