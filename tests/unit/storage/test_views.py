"""The views follow their tables and `views.sql` by themselves. Run it with --postgres too."""

from __future__ import annotations

import re
import shutil
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from functools import partial
from pathlib import Path

import pytest

from storage import migrate as sqlite_migrations
from storage.migrate import (
    LAST_VERSION_WITH_VIEWS,
    MIGRATIONS_DIR,
    OlderSchemaError,
    list_migrations,
)
from storage.sql import RawConnection
from tests.support import engines

NEXT_MIGRATION = f"{list_migrations()[-1][0] + 1:04}_of_a_test.sql"
VIEWS = (MIGRATIONS_DIR / "views.sql").read_text(encoding="utf-8")


@dataclass(frozen=True)
class Schema:
    """An up-to-date database of the engine under test."""

    connection: RawConnection
    migrate: Callable[[Path], object]
    """Upgrades it by the files of a folder, as a start does."""
    check: Callable[[RawConnection], None]
    """What a console command asks before it reads."""

    def select(self, query: str) -> list[tuple]:
        return [tuple(row) for row in self.connection.execute(query).fetchall()]


@pytest.fixture
def schema(tmp_path: Path) -> Iterator[Schema]:
    path = tmp_path / "veche.db"
    with engines.current.connect(path) as connection:
        if isinstance(engines.current, engines.SqliteEngine):
            sqlite_migrations.migrate(path)
            migrate = partial(sqlite_migrations.migrate, path)
            yield Schema(connection, migrate, sqlite_migrations.check_schema)
            return
        postgres = pytest.importorskip("storage.postgresql.migrate")
        connection.execute("BEGIN")
        migrate = partial(postgres.apply_migrations, connection)
        yield Schema(connection, migrate, postgres.check_schema)
        connection.execute("ROLLBACK")  # other tests use the same database


@pytest.fixture
def folder(tmp_path: Path) -> Path:
    """A copy of the migrations folder, which a test can change."""
    return shutil.copytree(MIGRATIONS_DIR, tmp_path / "migrations")


def test_every_view_can_be_read(schema: Schema):
    """SQLite accepts a view that names a missing column, and fails only when it is read."""
    names = re.findall(r"^CREATE VIEW (\w+)", VIEWS, re.MULTILINE)
    assert names
    for name in names:
        schema.select(f"SELECT * FROM {name}")


def test_no_later_migration_creates_a_view():
    for version, path in list_migrations() + list_migrations(MIGRATIONS_DIR / "postgresql"):
        if version > LAST_VERSION_WITH_VIEWS:
            assert "CREATE VIEW" not in path.read_text(encoding="utf-8"), "Put it into views.sql."


def test_added_column_appears_in_the_view_of_its_table(schema: Schema, folder: Path):
    (folder / NEXT_MIGRATION).write_text("ALTER TABLE action_items ADD COLUMN of_a_test TEXT;")

    schema.migrate(folder)

    assert schema.select("SELECT of_a_test FROM action_items_with_assignees") == []


def test_column_that_a_view_reads_can_be_replaced(schema: Schema, folder: Path):
    (folder / NEXT_MIGRATION).write_text(
        "ALTER TABLE listings DROP COLUMN phone;\nALTER TABLE listings ADD COLUMN phone BIGINT;\n"
    )

    schema.migrate(folder)

    assert schema.select("SELECT phone FROM current_listings") == []


def test_changed_views_need_a_start_but_no_migration(schema: Schema, folder: Path):
    views = folder / "views.sql"
    views.write_text(VIEWS + "CREATE VIEW answers AS SELECT 42 AS answer;\n", encoding="utf-8")

    schema.migrate(folder)

    assert schema.select("SELECT answer FROM answers") == [(42,)]
    with pytest.raises(OlderSchemaError):  # they are no longer those of the product's own file
        schema.check(schema.connection)
    schema.migrate(MIGRATIONS_DIR)
    schema.check(schema.connection)


def test_removed_view_goes_and_an_operators_own_stays(schema: Schema, folder: Path):
    schema.connection.execute("CREATE VIEW of_an_operator AS SELECT 42 AS answer")
    views = re.sub(r"CREATE VIEW insiders [^;]+", "DROP VIEW IF EXISTS insiders", VIEWS)
    (folder / "views.sql").write_text(views, encoding="utf-8")

    schema.migrate(folder)

    assert schema.select("SELECT answer FROM of_an_operator") == [(42,)]
    schema.connection.execute("CREATE VIEW insiders AS SELECT 1 AS one")  # the name is free
