"""Whoever types a long command sees how far it has come; a script sees nothing."""

from __future__ import annotations

import os
import pty
import sys
from pathlib import Path

import pytest

from bot.address import telegram_address
from bot.admin.backups import create_backup
from bot.admin.commands import run_organiser_command
from bot.admin.restore import restore_backup
from bot.config.settings import Settings
from tests.support.world import settings_for


@pytest.fixture
def settings(tmp_path: Path) -> Settings:
    """Settings of a stopped bot that has something to copy."""
    folder = tmp_path / "data"
    folder.mkdir(mode=0o700)
    settings = settings_for(folder)
    run_organiser_command(settings, "organisers add", telegram_address(7))
    return settings


def test_a_terminal_shows_a_bar_up_to_its_end(settings: Settings, monkeypatch: pytest.MonkeyPatch):
    ours, of_the_terminal = pty.openpty()
    with os.fdopen(of_the_terminal, "w") as terminal:
        monkeypatch.setattr(sys, "stderr", terminal)
        restore_backup(settings, create_backup(settings, None).path)
        shown = os.read(ours, 100_000).decode()
    os.close(ours)
    assert "Copying" in shown
    assert "Reading the copy" in shown
    assert shown.count("100%") == 2


def test_a_script_gets_no_bar(settings: Settings, capfd: pytest.CaptureFixture[str]):
    restore_backup(settings, create_backup(settings, None).path)
    assert capfd.readouterr() == ("", "")
