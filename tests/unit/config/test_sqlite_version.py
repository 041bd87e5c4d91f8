"""The commands refuse a SQLite that cannot run the product's SQL."""

from __future__ import annotations

import sqlite3

import pytest
from click.testing import CliRunner

from bot.cli import main
from bot.config.errors import SettingsError
from bot.config.sqlite_version import check_sqlite_version

CAUSE = "SQLite 3.37.2, and Veche needs 3.38"


@pytest.fixture(autouse=True)
def old_sqlite(monkeypatch):
    monkeypatch.setattr(sqlite3, "sqlite_version_info", (3, 37, 2))
    monkeypatch.setattr(main, "_treat_signals_as_normal_stop", lambda: None)
    monkeypatch.setenv("BOT_TOKEN", "1:token")
    monkeypatch.setenv("TELEGRAM_API_URL", "http://127.0.0.1:9")


@pytest.mark.parametrize(
    "command", ["run", "check", "sandbox", "init --no-input --no-check", "backup"]
)
def test_a_command_names_the_cause_and_writes_nothing(tmp_path, command):
    with pytest.raises(SettingsError, match=CAUSE):
        CliRunner().invoke(main.veche, command, catch_exceptions=False)
    assert list(tmp_path.iterdir()) == []


def test_the_oldest_supported_version_is_accepted(monkeypatch):
    monkeypatch.setattr(sqlite3, "sqlite_version_info", (3, 38, 0))
    assert check_sqlite_version() is None
