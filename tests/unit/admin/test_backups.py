"""Copies: made beside the working bot, proved when they are made and when they come back."""

from __future__ import annotations

import json
from pathlib import Path
from zipfile import ZipFile

import pytest

from bot.address import telegram_address
from bot.admin.backups import create_backup, write_archive
from bot.admin.checks import diagnose_database
from bot.admin.commands import run_organiser_command
from bot.admin.organisers import list_organisers
from bot.admin.restore import restore_backup
from bot.config import data_dir
from bot.config.errors import FatalError
from bot.config.settings import Settings
from storage.database import open_database
from storage.migrations.migrate import migrate
from tests.support.world import BEGINNING, settings_for


@pytest.fixture
def settings(tmp_path: Path) -> Settings:
    """Settings of a stopped bot with an account that is to be an organiser."""
    folder = tmp_path / "data"
    folder.mkdir(mode=0o700)
    return settings_for(folder)


def appoint(settings: Settings, account: int) -> None:
    run_organiser_command(settings, "organisers add", telegram_address(account))


def appointed(settings: Settings) -> list[object]:
    return [row["telegram_id"] for row in list_organisers(settings)]


async def test_a_copy_made_beside_the_bot_has_what_was_committed_last(
    settings: Settings, tmp_path: Path
) -> None:
    database = await open_database(settings.database_path)
    await database.transaction(
        lambda store: store.organisers.appoint(telegram_address(7), BEGINNING)
    )
    archive = create_backup(settings, tmp_path)
    await database.transaction(
        lambda store: store.organisers.appoint(telegram_address(8), BEGINNING)
    )
    await database.close()

    assert archive.path.parent == tmp_path
    with pytest.raises(FatalError, match="already"):
        create_backup(settings, archive.path)
    with ZipFile(archive.path) as packed:
        assert set(packed.namelist()) == {"veche.db", "manifest.json"}
        assert len(json.loads(packed.read("manifest.json"))["sha256"]["veche.db"]) == 64


def test_there_is_nothing_to_copy_before_the_first_start(settings: Settings) -> None:
    with pytest.raises(FatalError, match="nothing to copy"):
        create_backup(settings, None)


def test_a_copy_comes_back_and_what_it_replaces_is_kept(settings: Settings) -> None:
    appoint(settings, 7)
    copy = create_backup(settings, None)
    appoint(settings, 8)
    done = restore_backup(settings, copy.path)
    assert appointed(settings) == [7]
    assert all(found.is_well for found in diagnose_database(settings)[:2])
    restore_backup(settings, done.kept)
    assert appointed(settings) == [7, 8]


def test_a_copy_comes_to_a_new_machine_and_in_place_of_a_broken_database(
    settings: Settings, tmp_path: Path
) -> None:
    appoint(settings, 7)
    copy = create_backup(settings, tmp_path).path
    for wound in (settings.database_path.unlink, lambda: settings.database_path.write_bytes(b"?")):
        wound()
        restore_backup(settings, copy)
        assert appointed(settings) == [7]


def flipped(path: Path) -> None:
    content = bytearray(path.read_bytes())
    content[len(content) // 2] ^= 1
    path.write_bytes(content)


def cut(path: Path) -> None:
    path.write_bytes(path.read_bytes()[:-100])


def another_file(path: Path) -> None:
    path.write_text("Протокол собрания")


def forged(path: Path) -> None:
    """Put another database under the manifest of this one."""
    migrate(path.with_suffix(".db"))
    with ZipFile(path) as archive:
        manifest = archive.read("manifest.json")
    with ZipFile(path, "w") as archive:
        archive.write(path.with_suffix(".db"), "veche.db")
        archive.writestr("manifest.json", manifest)


@pytest.mark.parametrize("happened", [flipped, cut, another_file, forged])
def test_a_copy_that_is_not_what_was_made_changes_nothing(
    settings: Settings, tmp_path: Path, happened
) -> None:
    appoint(settings, 7)
    copy = write_archive(
        settings.database_path, settings.data_dir / "files", tmp_path / "copy.zip", BEGINNING
    ).path
    appoint(settings, 8)
    happened(copy)
    with pytest.raises(FatalError, match="take another copy"):
        restore_backup(settings, copy)
    assert appointed(settings) == [7, 8]
    assert {path.name for path in settings.data_dir.iterdir()} <= {"veche.db", "lock", "erased"}


def test_beside_a_working_bot_nothing_is_replaced_and_the_next_command_is_said(
    settings: Settings, tmp_path: Path
) -> None:
    appoint(settings, 7)
    copy = create_backup(settings, tmp_path).path
    with (
        data_dir.exclusive_lock(settings.data_dir),
        pytest.raises(FatalError, match="systemctl stop") as told,
    ):
        restore_backup(settings, copy)
    assert f"python -m bot restore {copy}" in str(told.value)
