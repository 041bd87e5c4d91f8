"""Commands that look: they find what is wrong, say the way out, and change nothing."""

from __future__ import annotations

import sqlite3
from collections.abc import Callable
from contextlib import closing
from pathlib import Path

import pytest

from bot.address import telegram_address
from bot.admin.checks import diagnose_database, verify_journal
from bot.admin.organisers import list_organisers
from bot.config.errors import FatalError
from bot.config.settings import Settings
from storage.database import open_database
from storage.migrations.migrate import BASELINE_VERSION, list_migrations, migrate
from tests.support.world import BEGINNING, settings_for


@pytest.fixture
def settings(tmp_path: Path) -> Settings:
    """Settings of a bot that has worked and was stopped."""
    settings = settings_for(tmp_path)
    migrate(settings.database_path)
    return settings


def everything_in(folder: Path) -> dict[str, bytes]:
    return {path.name: path.read_bytes() for path in folder.iterdir()}


def older_than_the_baseline(path: Path) -> None:
    with closing(sqlite3.connect(path)) as connection:
        connection.execute(f"PRAGMA user_version = {BASELINE_VERSION - 1}")


def as_of_a_newer_version(path: Path) -> None:
    with closing(sqlite3.connect(path)) as connection:
        connection.execute(f"PRAGMA user_version = {list_migrations()[-1][0] + 1}")


def emptied(path: Path) -> None:
    path.write_bytes(b"")


def damaged(path: Path) -> None:
    whole = path.read_bytes()
    path.write_bytes(whole[:4096] + bytes(16384) + whole[20480:])


def overwritten(path: Path) -> None:
    path.write_bytes(b"nothing that SQLite knows" * 400)


@pytest.mark.parametrize(
    ("happened", "way_out"),
    [
        (older_than_the_baseline, "commit 1d91b8a0"),
        (as_of_a_newer_version, "install that version"),
        (emptied, "restore FILE"),
        (damaged, "restore FILE"),
        (overwritten, "restore FILE"),
    ],
)
def test_what_is_wrong_with_the_database_is_said_with_the_way_out_and_left_as_it_is(
    settings: Settings, happened: Callable[[Path], None], way_out: str
) -> None:
    happened(settings.database_path)
    assert_reported_and_unchanged(settings, way_out)


def test_a_pending_migration_is_reported_and_not_applied(
    settings: Settings, monkeypatch: pytest.MonkeyPatch
) -> None:
    with_one_more = [*list_migrations(), (list_migrations()[-1][0] + 1, Path("pending.sql"))]
    monkeypatch.setattr(
        f"{list_migrations.__module__}.{list_migrations.__name__}", lambda _folder: with_one_more
    )
    assert_reported_and_unchanged(settings, "start the bot")


def assert_reported_and_unchanged(settings: Settings, way_out: str) -> None:
    before = everything_in(settings.data_dir)

    for examined in (diagnose_database, verify_journal):
        [found] = examined(settings)
        assert not found.is_well
        assert way_out in found.words
    with pytest.raises(FatalError, match=way_out):
        list_organisers(settings)
    assert everything_in(settings.data_dir) == before


def test_a_whole_database_is_looked_at_without_leaving_a_trace(settings: Settings) -> None:
    before = everything_in(settings.data_dir)
    found = {finding.name: finding for finding in diagnose_database(settings)}
    assert found["database"].words == "whole"
    assert found["journal"].is_well
    assert "organisers code" in found["organisers"].words
    assert list_organisers(settings) == []
    assert everything_in(settings.data_dir) == before


def test_before_the_first_start_there_is_nothing_and_nothing_is_made(tmp_path: Path) -> None:
    settings = settings_for(tmp_path / "new")
    assert [finding.is_well for finding in diagnose_database(settings)] == [True]
    with pytest.raises(FatalError, match="first start makes it"):
        list_organisers(settings)
    assert not settings.data_dir.exists()


async def test_beside_a_working_bot_what_it_has_just_written_is_seen(settings: Settings) -> None:
    database = await open_database(settings.database_path)
    await database.transaction(
        lambda store: store.organisers.appoint(telegram_address(42), BEGINNING)
    )
    assert [row["telegram_id"] for row in list_organisers(settings)] == [42]
    await database.close()
