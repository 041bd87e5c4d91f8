"""The baseline equals the schema of 0.6.0, and anything older is refused unchanged."""

from __future__ import annotations

import re
import shutil
import sqlite3
from contextlib import closing
from pathlib import Path

import pytest

from bot.admin.archives import write_archive
from bot.admin.restore import restore_backup
from bot.config.errors import FatalError
from storage.migrate import (
    BASELINE_VERSION,
    UnsupportedSchemaError,
    list_migrations,
    migrate,
)
from tests.support.legacy_data import UPGRADED_AT, unpack_data_folder

pytestmark = pytest.mark.sqlite_only

SQL_TOKEN = re.compile(r"""'[^']*'|\w+|[^\s"]""")


@pytest.fixture
def baseline(tmp_path: Path) -> Path:
    """A database with the baseline and no later migration."""
    shutil.copy(dict(list_migrations())[BASELINE_VERSION], tmp_path)
    database = tmp_path / "baseline.db"
    migrate(database, tmp_path)
    return database


def execute(database: Path, sql: str) -> list[tuple]:
    with closing(sqlite3.connect(database)) as connection:
        return connection.execute(sql).fetchall()


def definitions(database: Path) -> dict[str, list[str]]:
    """Return the SQL of every table, index, trigger and view, ignoring layout and name quoting."""
    rows = execute(database, "SELECT name, sql FROM sqlite_master WHERE sql IS NOT NULL")
    return {name: SQL_TOKEN.findall(sql) for name, sql in rows}


def file_contents(folder: Path) -> dict[str, bytes]:
    """Return the files of a folder, except those that are only used for locking."""
    return {
        path.name: path.read_bytes()
        for path in folder.rglob("*")
        if path.is_file() and path.name not in {"lock", "veche.db-shm"}
    }


def test_the_baseline_equals_the_result_of_the_old_migrations(baseline: Path, tmp_path: Path):
    old = unpack_data_folder(tmp_path / "old").database_path

    assert definitions(baseline) == definitions(old)
    assert execute(baseline, "PRAGMA user_version") == execute(old, "PRAGMA user_version")


def test_the_baseline_inserts_no_rows_like_the_old_migrations(baseline: Path):
    with closing(sqlite3.connect(baseline)) as connection:
        assert [line for line in connection.iterdump() if line.startswith("INSERT")] == []


@pytest.mark.parametrize("version", [1, BASELINE_VERSION - 1])
@pytest.mark.parametrize("journal_mode", ["WAL", "DELETE"])
def test_an_older_database_is_refused_unchanged(tmp_path: Path, version: int, journal_mode: str):
    database = unpack_data_folder(tmp_path).database_path
    execute(database, f"PRAGMA journal_mode = {journal_mode}")
    execute(database, f"PRAGMA user_version = {version}")
    before = file_contents(tmp_path)

    with pytest.raises(UnsupportedSchemaError):
        migrate(database)
    assert file_contents(tmp_path) == before


def test_an_older_database_of_a_killed_process_keeps_its_write_ahead_log(tmp_path: Path):
    database = unpack_data_folder(tmp_path / "running").database_path
    with closing(sqlite3.connect(database)) as connection:
        connection.execute(f"PRAGMA user_version = {BASELINE_VERSION - 1}")
        killed = shutil.copytree(database.parent, tmp_path / "killed")
    before = file_contents(killed)
    assert before["veche.db-wal"]

    with pytest.raises(UnsupportedSchemaError):
        migrate(killed / "veche.db")
    assert file_contents(killed) == before


@pytest.mark.parametrize("backup", ["old.zip", "old.db"])
def test_an_older_backup_is_refused_and_replaces_nothing(tmp_path: Path, backup: str):
    settings = unpack_data_folder(tmp_path)
    old = shutil.copy(settings.database_path, tmp_path / "old.db")
    execute(old, f"PRAGMA user_version = {BASELINE_VERSION - 1}")
    write_archive(old, tmp_path / "files", tmp_path / "old.zip", UPGRADED_AT)
    before = file_contents(tmp_path)

    with pytest.raises(FatalError, match="commit 1d91b8a0"):
        restore_backup(settings, tmp_path / backup)
    assert file_contents(tmp_path) == before
