"""Progress bars of the backup and restore commands."""

from __future__ import annotations

import os
import pty
import sys
from pathlib import Path

import pytest

from bot.admin.backups import create_backup
from bot.admin.restore import restore_backup
from bot.config.settings import Settings
from tests.support.stopped_cluster import appoint
from tests.support.world import make_settings


@pytest.fixture
def settings(tmp_path: Path) -> Settings:
    """Settings with a database that has one appointed organiser."""
    folder = tmp_path / "data"
    folder.mkdir(mode=0o700)
    settings = make_settings(folder)
    appoint(settings, 7)
    return settings


def test_progress_bar_reaches_100_percent_on_a_terminal(
    settings: Settings, monkeypatch: pytest.MonkeyPatch
):
    controller_fd, terminal_fd = pty.openpty()
    with os.fdopen(terminal_fd, "w") as terminal:
        monkeypatch.setattr(sys, "stderr", terminal)
        restore_backup(settings, create_backup(settings, None).path)
        output = os.read(controller_fd, 100_000).decode()
    os.close(controller_fd)
    assert "Backing up" in output
    assert "Reading the backup" in output
    assert "Saving the present data" in output
    assert output.count("100%") == 3


def test_no_progress_bar_without_a_terminal(settings: Settings, capfd: pytest.CaptureFixture[str]):
    restore_backup(settings, create_backup(settings, None).path)
    assert capfd.readouterr() == ("", "")
