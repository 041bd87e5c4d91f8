"""Error messages when the database cannot be opened or written at start-up."""

from __future__ import annotations

import sqlite3
from pathlib import Path

import pytest

from bot.app.admin import startup
from bot.config import data_dir
from bot.config.errors import FatalError
from storage.database import DatabaseUnavailableError
from storage.sqlite import open_database
from tests.support.world import make_settings


def make_sqlite_error(code: int, message: str) -> sqlite3.OperationalError:
    error = sqlite3.OperationalError(message)
    error.sqlite_errorcode = code
    return error


async def test_full_disk_error_does_not_suggest_a_restore(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def raise_disk_full(_path: Path, **_options: object) -> None:
        raise make_sqlite_error(sqlite3.SQLITE_FULL, "database or disk is full")

    monkeypatch.setattr(startup, "open_database", raise_disk_full)
    with pytest.raises(FatalError, match=r"disk is full.*free disk space") as raised:
        await startup.open_configured_database(make_settings(tmp_path))
    assert "restore" not in str(raised.value)


async def test_corrupt_database_error_suggests_a_restore(tmp_path: Path) -> None:
    settings = make_settings(tmp_path)
    settings.database_path.write_bytes(b"nothing that SQLite knows" * 100)
    with pytest.raises(FatalError, match=r"not a database.*restore FILE"):
        await startup.open_configured_database(settings)


async def test_locked_database_is_reported_as_not_writable(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    settings = make_settings(tmp_path)
    database = await open_database(settings.database_path)

    async def raise_locked(_unit: object) -> None:
        raise DatabaseUnavailableError("database is locked")

    monkeypatch.setattr(database, "transaction", raise_locked)
    with pytest.raises(FatalError, match="cannot be written"):
        await startup.bootstrap_cluster(database, None, settings, None)
    await database.close()


def test_read_only_disk_is_reported_as_not_writable(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def raise_read_only(*_: object, **__: object) -> None:
        raise OSError(30, "Read-only file system")

    monkeypatch.setattr(Path, "chmod", raise_read_only)
    monkeypatch.setattr(data_dir.os, "open", raise_read_only)
    with (
        pytest.raises(FatalError, match=r"is not writable \(Read-only.*DATA_DIR="),
        data_dir.exclusive_lock(tmp_path),
    ):
        pytest.fail("it was opened")
