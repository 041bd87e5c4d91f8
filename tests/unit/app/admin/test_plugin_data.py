"""The data of a plug-in that is not loaded are refused, and nothing is changed."""

from __future__ import annotations

import sqlite3
from contextlib import closing
from pathlib import Path

import pytest

from bot.app.admin.backups import create_backup
from bot.app.admin.checks import check_cluster
from bot.app.admin.data_check import RefusedDataError
from bot.app.admin.restore import rehearse_restore, restore_backup
from bot.config.errors import FatalError
from bot.config.settings import Settings
from bot.sandbox.run import Sandbox
from storage.migrate import FIRST_VERSION, create_schema
from tests.support.stopped_cluster import appoint, list_organisers
from tests.support.world import make_settings

pytestmark = pytest.mark.sqlite_only  # for PostgreSQL, see test_postgres_commands.py

REFUSAL = "the data belong in part to plug-ins that are switched off: add notes to PLUGINS"


@pytest.fixture
def settings(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Settings:
    """A database of the first schema, whose tables belong to imaginary plug-ins that are off.

    Only "notes" has data: the general assembly is a row of `bodies` from the start.
    """
    owners = {"bodies": "notes", "meetings": "unused", "table_of_a_later_migration": "later"}
    monkeypatch.setattr("storage.plugin_tables.read_owners", lambda: owners)
    monkeypatch.setattr("bot.app.admin.data_check.list_installed", lambda: ("notes",))
    settings = make_settings(tmp_path / "data", plugins=())
    settings.data_dir.mkdir(mode=0o700)
    with closing(sqlite3.connect(settings.database_path, isolation_level=None)) as connection:
        connection.execute("PRAGMA synchronous = OFF")
        create_schema(connection, FIRST_VERSION)
    return settings


def read_files(settings: Settings) -> dict[Path, bytes]:
    paths = [path for path in settings.data_dir.rglob("*") if path.is_file()]
    return {path: path.read_bytes() for path in paths if "lock" not in path.name}


def test_a_start_is_refused_before_any_migration_or_copy(settings: Settings):
    before = read_files(settings)

    with pytest.raises(RefusedDataError, match=f"^{REFUSAL}$"):
        appoint(settings, 1)

    assert read_files(settings) == before


def test_a_deleted_plugin_has_to_be_put_back(settings: Settings, monkeypatch: pytest.MonkeyPatch):
    monkeypatch.setattr("bot.app.admin.data_check.list_installed", tuple)

    with pytest.raises(RefusedDataError, match="deleted: put notes back into bot/plugins"):
        appoint(settings, 1)


def test_only_the_plugins_that_have_data_are_needed(settings: Settings):
    appoint(settings.model_copy(update={"plugins": ("notes",)}), 1)

    assert list_organisers(settings) == [1]


def test_check_says_that_the_bot_would_not_start(settings: Settings):
    [problem] = [each for each in check_cluster(settings) if each.stops_service]

    assert REFUSAL in problem.describe()


@pytest.mark.parametrize("restore", [restore_backup, rehearse_restore])
def test_the_data_can_be_backed_up_but_not_restored(settings: Settings, tmp_path: Path, restore):
    backup = create_backup(settings, tmp_path / "backup.zip")
    before = read_files(settings)

    with pytest.raises(RefusedDataError, match=REFUSAL):
        restore(settings, backup.path)

    assert read_files(settings) == before


async def test_the_sandbox_offers_to_start_anew(settings: Settings):
    with pytest.raises(FatalError, match=f"{REFUSAL}, or .*--fresh"):
        await Sandbox(settings, is_empty=False)._build_app()
