"""What the commands say to a postgresql:// address if the driver is not installed."""

from __future__ import annotations

import sys
import tomllib
from pathlib import Path

import pytest
from click.testing import CliRunner

from bot.cli.main import veche
from bot.config.errors import SettingsError
from bot.config.postgres_driver import REQUIREMENT
from tests.support.paths import ROOT

PASSWORD = "hunter22"
URL = f"postgresql://veche:{PASSWORD}@db/veche"
COMMANDS = [
    "check",
    "smoke-test 1",
    "backup",
    "restore backup.zip",
    "restore --dry-run backup.zip",
    "organiser",
    "export participants list.csv",
    "journal verify",
    "ballot export 1 ballot.json",
    "init --no-input --no-check",
]


@pytest.fixture(autouse=True)
def missing_driver(isolated_environment: None, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setitem(sys.modules, "psycopg", None)
    monkeypatch.setattr("bot.cli.init.configure_logging", lambda _settings: None)
    Path("backup.zip").touch()


def read_refusal(command: str) -> str:
    error = CliRunner().invoke(veche, command.split()).exception
    assert isinstance(error, SettingsError)
    return str(error)


def assert_says_what_to_install(message: str) -> None:
    assert "driver is not installed (the extra veche[postgres])" in message
    assert "Не установлен драйвер" in message
    assert f"-m pip install '{REQUIREMENT}'" in message
    assert PASSWORD not in message


@pytest.mark.parametrize("command", ["", "run", *COMMANDS])
def test_every_command_says_what_to_install(monkeypatch: pytest.MonkeyPatch, command: str):
    monkeypatch.setenv("BOT_TOKEN", "1:a")
    monkeypatch.setenv("DATABASE_URL", URL)
    assert_says_what_to_install(read_refusal(command))
    assert list(Path().iterdir()) == [Path("backup.zip")]


def test_the_message_installs_what_the_extra_has():
    project = tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))["project"]
    assert project["optional-dependencies"]["postgres"] == [REQUIREMENT]
