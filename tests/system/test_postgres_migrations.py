"""One migration can hold shared statements, a changed trigger and a rebuilt table."""

from __future__ import annotations

import shutil
import sqlite3
from collections.abc import Iterator
from contextlib import AbstractContextManager, closing
from pathlib import Path

import psycopg
import pytest

from bot.app.admin.engine import select_engine
from bot.config.settings import POSTGRES_SCHEMA, Settings
from storage import migrate as sqlite_migrations
from storage.migrate import MIGRATIONS_DIR, UnsupportedSchemaError, list_migrations
from storage.postgresql import migrate as postgres_migrations
from storage.postgresql.adapter import Adapter, Location, connect
from storage.postgresql.ownership import ensure_schema
from tests.support import engines
from tests.support.postgres_engine import PostgresEngine
from tests.support.postgres_server import run_postgres
from tests.support.releases.saved import cluster_settings, every_release, install_release
from tests.support.world import START_TIME

NEW_MESSAGE = "the journal was changed by a migration"
SQLITE_SCRIPT = f"""
-- begin SQLite only
CREATE TABLE old_times AS SELECT * FROM restore_times;
DROP TABLE restore_times;
CREATE TABLE restore_times (name TEXT PRIMARY KEY, at BIGINT);
INSERT INTO restore_times SELECT * FROM old_times;
DROP TABLE old_times;
DROP TRIGGER journal_is_never_updated;
CREATE TRIGGER journal_is_never_updated BEFORE UPDATE ON journal
BEGIN
    SELECT RAISE(ABORT, '{NEW_MESSAGE}');
END;
-- end SQLite only
ALTER TABLE restore_times ADD COLUMN note TEXT;
"""
POSTGRES_SCRIPT = f"""
ALTER TABLE restore_times ALTER COLUMN at DROP NOT NULL;
CREATE FUNCTION refuse_update() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    RAISE integrity_constraint_violation USING MESSAGE = '{NEW_MESSAGE}';
END $$;
CREATE OR REPLACE TRIGGER journal_is_never_updated BEFORE UPDATE ON journal FOR EACH ROW
EXECUTE FUNCTION refuse_update();
"""
UPDATE = "UPDATE journal SET entry = '' WHERE id = 1"


@pytest.fixture(scope="module")
def server() -> Iterator[PostgresEngine]:
    with (
        run_postgres("fsync=off") as running,
        closing(PostgresEngine(running.url)) as engine,
    ):
        yield engine


@pytest.fixture
def postgres_script(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, server) -> Path:
    """Give the product one more migration, and return the file of its PostgreSQL part."""
    folder = tmp_path / "migrations"
    shutil.copytree(MIGRATIONS_DIR, folder)
    name = f"{list_migrations()[-1][0] + 1:04}_trigger.sql"
    (folder / name).write_text(SQLITE_SCRIPT)
    (folder / "postgresql").mkdir(exist_ok=True)
    (folder / "postgresql" / name).write_text(POSTGRES_SCRIPT)

    def list_copied(original: Path = MIGRATIONS_DIR) -> list[tuple[int, Path]]:
        if original.is_relative_to(folder):
            return list_migrations(original)
        return list_migrations(folder / original.relative_to(MIGRATIONS_DIR))

    monkeypatch.setattr(sqlite_migrations, "list_migrations", list_copied)
    monkeypatch.setattr(engines, "current", server)
    return folder / "postgresql" / name


def connect_to(settings: Settings) -> AbstractContextManager[Adapter]:
    return connect(Location(settings.database_url.get_secret_value(), POSTGRES_SCHEMA))


def empty_cluster(server: PostgresEngine, folder: Path) -> Settings:
    return cluster_settings(folder, database_url=server.create_from_dump(b"SELECT"))


def assert_is_migrated(connection: Adapter) -> None:
    connection.execute("INSERT INTO restore_times (name, at, note) VALUES ('new', NULL, 'note')")
    with pytest.raises(psycopg.IntegrityError, match=NEW_MESSAGE):
        connection.execute(UPDATE)
    with pytest.raises(psycopg.IntegrityError, match="append-only"):
        connection.execute("DELETE FROM journal")


def test_new_database_gets_the_changes_and_is_refused_once_they_are_edited(
    server, postgres_script: Path, tmp_path: Path
):
    settings = empty_cluster(server, tmp_path)
    with connect_to(settings) as connection:
        ensure_schema(connection, POSTGRES_SCHEMA)
        postgres_migrations.migrate(connection)
        connection.execute(
            "INSERT INTO journal (id, entry, previous_hash, hash) VALUES (1, '{}', 'a', 'b')"
        )
        assert_is_migrated(connection)

        postgres_script.write_text(POSTGRES_SCRIPT + "DROP INDEX jobs_failed;")
        with pytest.raises(UnsupportedSchemaError):
            postgres_migrations.migrate(connection)


@every_release
def test_upgraded_database_and_its_backup_get_the_changes(
    server, postgres_script: Path, release: Path, tmp_path: Path
):
    settings, _facts = install_release(release, tmp_path / "old")
    with connect_to(settings) as connection:
        postgres_migrations.migrate(connection)
        assert_is_migrated(connection)

    backup = select_engine(settings).back_up(tmp_path / "backup.zip", START_TIME).path
    shutil.unpack_archive(backup, tmp_path / "unpacked")
    with (
        closing(sqlite3.connect(tmp_path / "unpacked" / "veche.db")) as copy,
        pytest.raises(sqlite3.IntegrityError, match=NEW_MESSAGE),
    ):
        copy.execute(UPDATE)


@every_release
def test_trigger_that_is_changed_only_for_sqlite_stops_the_upgrade(
    postgres_script: Path, release: Path, tmp_path: Path
):
    settings, _facts = install_release(release, tmp_path / "old")
    postgres_script.unlink()
    with connect_to(settings) as connection:
        version = postgres_migrations.schema_version(connection)
        with pytest.raises(FileNotFoundError, match=postgres_script.name):
            postgres_migrations.migrate(connection)
        assert postgres_migrations.schema_version(connection) == version
