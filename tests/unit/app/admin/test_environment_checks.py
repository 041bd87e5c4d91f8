"""Environment checks: data folder and disk."""

from __future__ import annotations

import pytest

from bot.app.admin.checks import (
    check_cluster,
)
from bot.config import data_dir
from bot.config.settings import Settings
from tests.support.problems import by_code


@pytest.fixture
def folder(tmp_path):
    folder = tmp_path / "data"
    folder.mkdir(mode=0o700)
    return folder


def failed_checks(settings: Settings) -> dict[str, str]:
    return by_code(check_cluster(settings))


def test_healthy_environment_passes(folder):
    assert failed_checks(Settings(data_dir=folder, bot_token="")) == {}


def test_check_does_not_create_the_data_folder(tmp_path):
    assert failed_checks(Settings(data_dir=tmp_path / "nowhere", bot_token="")) == {}
    assert not (tmp_path / "nowhere").exists()


def test_readable_folder_is_reported_with_a_chmod_command(folder):
    folder.chmod(0o755)
    assert (
        f"chmod 700 {folder}"
        in failed_checks(Settings(data_dir=folder, bot_token=""))["folder-public"]
    )


def test_network_disk_and_low_space_are_reported(folder, monkeypatch):
    monkeypatch.setattr(data_dir, "filesystem_type", lambda _: "nfs4")
    monkeypatch.setattr(data_dir, "has_free_space", lambda _: False)
    assert failed_checks(Settings(data_dir=folder, bot_token="")).keys() == {
        "network-disk",
        "disk-full",
    }
