"""The data folder: permissions, locking, disk checks and generated secrets."""

from __future__ import annotations

from pathlib import Path

import pytest

from bot.config import data_dir
from bot.config.errors import FatalError


def test_new_folder_is_private(tmp_path):
    folder = tmp_path / "some" / "data"
    with data_dir.exclusive_lock(folder):
        assert folder.stat().st_mode & 0o777 == 0o700


def test_existing_folder_is_made_private(tmp_path):
    tmp_path.chmod(0o755)
    with data_dir.exclusive_lock(tmp_path):
        assert tmp_path.stat().st_mode & 0o777 == 0o700


def test_lock_is_released_on_exit(tmp_path):
    with data_dir.exclusive_lock(tmp_path):
        pass
    with data_dir.exclusive_lock(tmp_path):
        pass


def test_file_in_place_of_the_folder_is_refused(tmp_path):
    (tmp_path / "data").touch()
    with pytest.raises(FatalError, match="DATA_DIR="), data_dir.exclusive_lock(tmp_path / "data"):
        pytest.fail("a file served as a folder")


def test_network_disk_is_refused(tmp_path, monkeypatch):
    mounts = tmp_path / "mounts"
    mounts.write_text(f"/dev/sda1 / ext4 rw 0 0\nserver:/x {tmp_path} nfs4 rw 0 0\n")
    assert data_dir.filesystem_type(tmp_path / "data", mounts=mounts) == "nfs4"
    assert data_dir.filesystem_type(Path("/"), mounts=mounts) == "ext4"
    monkeypatch.setattr(data_dir, "filesystem_type", lambda _: "nfs4")
    with (
        pytest.raises(FatalError, match="network disk"),
        data_dir.exclusive_lock(tmp_path / "data"),
    ):
        pytest.fail("the database would lie on a network disk")


def test_filesystem_type_is_empty_without_a_mount_table(tmp_path):
    assert data_dir.filesystem_type(tmp_path, mounts=tmp_path / "nothing") == ""


def test_low_disk_space_is_detected(tmp_path, monkeypatch):
    monkeypatch.setattr(data_dir, "MIN_FREE_BYTES", 1)
    assert data_dir.has_free_space(tmp_path)
    monkeypatch.setattr(data_dir, "MIN_FREE_BYTES", 2**80)
    assert not data_dir.has_free_space(tmp_path)


def test_secret_is_generated_once_and_saved_privately(tmp_path):
    secrets = iter(["first-secret", "second-secret"])
    path = tmp_path / "webhook_secret"
    assert data_dir.read_or_create_secret(path, generate=lambda: next(secrets)) == "first-secret"
    assert data_dir.read_or_create_secret(path, generate=lambda: next(secrets)) == "first-secret"
    assert path.stat().st_mode & 0o777 == 0o600


def test_clear_leaves_only_the_lock_and_does_not_follow_symlinks(tmp_path):
    outside = tmp_path / "outside"
    outside.mkdir()
    (outside / "kept").touch()
    folder = tmp_path / "data" / "sandbox"
    with data_dir.exclusive_lock(folder):
        (folder / "veche.db").touch()
        (folder / "files").mkdir()
        (folder / "files" / "scan.pdf").touch()
        (folder / "link").symlink_to(outside)
        data_dir.clear(folder)
        assert [path.name for path in folder.iterdir()] == ["lock"]
    assert (outside / "kept").exists()
