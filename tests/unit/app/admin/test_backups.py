"""Creating, verifying and restoring backups."""

from __future__ import annotations

import asyncio
import json
import shutil
from hashlib import sha256
from pathlib import Path
from zipfile import ZipFile

import pytest
from click.testing import CliRunner

from bot.app.admin.archives import write_archive
from bot.app.admin.backups import create_backup, ensure_backup
from bot.app.admin.checks import check_cluster, find_backup_problems, verify_journal
from bot.app.admin.engine import select_engine
from bot.app.admin.restore import rehearse_restore, restore_backup
from bot.cli import main as cli
from bot.config import data_dir
from bot.config.errors import FatalError
from bot.config.settings import Settings
from bot.lib.threads import run_in_thread
from bot.runtime.file_store import FileStore, open_file_contents
from storage.file_contents import FolderContents
from storage.migrate import migrate
from storage.readonly import read_database
from storage.sqlite import open_database
from tests.support.engines import SqliteEngine
from tests.support.problems import by_code
from tests.support.stopped_cluster import add_numbered_organiser, appoint, list_organisers
from tests.support.world import START_TIME, make_settings


@pytest.fixture
def settings(tmp_path: Path) -> Settings:
    """Settings with an empty data folder."""
    folder = tmp_path / "data"
    folder.mkdir(mode=0o700)
    return make_settings(folder)


async def store_file(settings: Settings, content: bytes) -> str:
    database = await open_database(settings.database_path)
    files = FileStore(open_file_contents(settings), database, None, now=lambda: START_TIME)
    await files.add("file.txt", content)
    await database.close()
    return sha256(content).hexdigest()


async def test_online_backup_has_a_manifest_and_is_never_overwritten(
    settings: Settings, tmp_path: Path
) -> None:
    database = await open_database(settings.database_path)
    await database.transaction(lambda store: add_numbered_organiser(store, 7))
    archive = create_backup(settings, tmp_path)
    await database.transaction(lambda store: add_numbered_organiser(store, 8))
    await database.close()

    assert archive.path.parent == tmp_path
    with pytest.raises(FatalError, match="already"):
        create_backup(settings, archive.path)
    with ZipFile(archive.path) as zip_file:
        assert set(zip_file.namelist()) == {"veche.db", "manifest.json"}
        assert len(json.loads(zip_file.read("manifest.json"))["sha256"]["veche.db"]) == 64
        snapshot = Path(zip_file.extract("veche.db", tmp_path / "unpacked"))
    [organiser] = read_database(snapshot, lambda store: store.organisers.list_all())
    assert organiser.name == "7"


def test_backup_fails_before_the_first_start(settings: Settings) -> None:
    with pytest.raises(FatalError, match="nothing to back up"):
        create_backup(settings, None)


def test_restore_saves_the_database_that_it_replaces(settings: Settings) -> None:
    appoint(settings, 7)
    backup = create_backup(settings, None)
    appoint(settings, 8)
    result = restore_backup(settings, backup.path)
    assert list_organisers(settings) == [7]
    assert verify_journal(settings) == []
    restore_backup(settings, result.kept)
    assert list_organisers(settings) == [7, 8]


def test_the_backup_of_another_cluster_is_refused_unless_forced(
    settings: Settings, tmp_path: Path
) -> None:
    (tmp_path / "other").mkdir()
    other = make_settings(tmp_path / "other")
    appoint(other, 7)
    backup = create_backup(other, None)
    appoint(settings, 8)
    for attempt in (rehearse_restore, restore_backup):
        with pytest.raises(FatalError, match=r"nothing was restored.*another cluster.*--force"):
            attempt(settings, backup.path)
    assert list_organisers(settings) == [8]
    restore_backup(settings, backup.path, force=True)
    assert list_organisers(settings) == [7]


def test_a_renamed_cluster_restores_its_backups(settings: Settings) -> None:
    appoint(settings, 7)
    backup = create_backup(settings, None)
    appoint(settings, 8)
    restore_backup(settings.model_copy(update={"cluster_name": "Север"}), backup.path)
    assert list_organisers(settings) == [7]


def test_a_restore_without_the_erasure_log_is_a_problem_until_it_is_repeated_with_it(
    settings: Settings, tmp_path: Path
) -> None:
    """Also if an empty cluster was started first, and has made a log of its own."""
    appoint(settings, 7)
    archive = Path(shutil.copy(create_backup(settings, None).path, tmp_path))
    (tmp_path / "new").mkdir(mode=0o700)
    new = make_settings(tmp_path / "new")
    appoint(new, 8)
    for _ in range(2):
        ensure_backup(new, START_TIME)
        assert not restore_backup(new, archive, force=True).has_erasure_log
        ensure_backup(new, START_TIME)
        assert "erasures-unknown" in by_code(find_backup_problems(new, START_TIME))
    shutil.copy(settings.backups_dir / "erased", tmp_path)
    assert restore_backup(new, archive).has_erasure_log
    assert find_backup_problems(new, START_TIME) == []


def read_folder(folder: Path) -> dict[Path, bytes | None]:
    return {path: path.read_bytes() if path.is_file() else None for path in folder.rglob("*")}


def test_a_dry_run_describes_an_archive_and_changes_nothing_while_the_bot_runs(
    settings: Settings, monkeypatch: pytest.MonkeyPatch
) -> None:
    appoint(settings, 7)
    asyncio.run(store_file(settings, b"agenda"))
    backup = create_backup(settings, None).path
    with (settings.backups_dir / "erased").open("a") as log:
        log.write("ref7\n")
    monkeypatch.setattr(cli, "_cluster_settings", lambda: settings)
    with data_dir.exclusive_lock(settings.data_dir):
        before = read_folder(settings.data_dir)
        result = CliRunner().invoke(cli.veche, ["restore", "--dry-run", str(backup)])
        assert read_folder(settings.data_dir) == before
    for part in ("1 files", "People to erase again: 1", "Nothing was changed"):
        assert part in result.output
    assert "Warning" not in result.output
    assert "damaged" not in result.output


def test_a_dry_run_finds_an_altered_journal_and_a_file_that_the_archive_lacks(
    settings: Settings,
) -> None:
    appoint(settings, 7)
    restore_backup(settings, create_backup(settings, None).path)  # for an entry in the journal
    digest = asyncio.run(store_file(settings, b"minutes"))
    (settings.data_dir / "files" / digest).unlink()
    SqliteEngine().tamper(settings.database_path, "UPDATE journal SET entry = entry || ' '")
    backup = create_backup(settings, settings.data_dir / "copy.zip").path
    open_file_contents(settings).write(digest, b"minutes")
    _, damage = rehearse_restore(settings, backup)
    assert by_code(damage).keys() == {"journal-broken", "files-lost"}


async def test_undoing_a_restore_brings_back_later_files(settings: Settings) -> None:
    await run_in_thread(appoint, settings, 7)
    backup = create_backup(settings, None).path
    digest = await store_file(settings, b"minutes")
    result = await run_in_thread(restore_backup, settings, backup)
    (settings.data_dir / "files" / digest).unlink()  # as the next start does
    await run_in_thread(restore_backup, settings, result.kept)
    assert open_file_contents(settings).read(digest) == b"minutes"


def test_replaced_data_are_named_by_the_time_and_never_overwritten(
    settings: Settings, tmp_path: Path
) -> None:
    (tmp_path / "clock").write_text(START_TIME.isoformat())
    settings = settings.model_copy(update={"test_clock_file": tmp_path / "clock"})
    appoint(settings, 7)
    backup = create_backup(settings, None).path
    first, second = (restore_backup(settings, backup).kept for _ in range(2))
    assert first.name == "veche.db.replaced-2026-03-02-030000.zip"
    assert second != first


def test_nothing_is_restored_if_sound_data_cannot_be_archived(
    settings: Settings, monkeypatch: pytest.MonkeyPatch
) -> None:
    def fail(_descriptor: int) -> None:
        raise OSError("No space left on device")

    appoint(settings, 7)
    backup = create_backup(settings, None).path
    appoint(settings, 8)
    monkeypatch.setattr("os.fsync", fail)
    with pytest.raises(FatalError, match=r"nothing was restored.*No space"):
        restore_backup(settings, backup)
    assert list_organisers(settings) == [7, 8]


@pytest.mark.parametrize("remaining", ["backups", "files"])
def test_lost_database_is_not_replaced_with_an_empty_one(
    settings: Settings, tmp_path: Path, remaining: str
) -> None:
    appoint(settings, 1)
    asyncio.run(store_file(settings, b"charter"))
    archive = shutil.copy(create_backup(settings, None).path, tmp_path / "copy.zip")
    shutil.rmtree(settings.data_dir / ("files" if remaining == "backups" else "backups"))
    settings.database_path.unlink()
    for attempt in (
        lambda: select_engine(settings),
        lambda: appoint(settings, 2),
        lambda: list_organisers(settings),
        lambda: create_backup(settings, None),
    ):
        with pytest.raises(FatalError, match=r"is missing.*restore FILE.*empty folder"):
            attempt()
    assert "is missing" in by_code(check_cluster(settings))["database-unusable"]
    assert not settings.database_path.exists()
    restore_backup(settings, archive)
    assert len(list_organisers(settings)) == 1


def test_restore_replaces_a_missing_or_corrupt_database(settings: Settings, tmp_path: Path) -> None:
    appoint(settings, 7)
    backup = create_backup(settings, tmp_path).path
    for destroy_database in (
        settings.database_path.unlink,
        lambda: settings.database_path.write_bytes(b"?"),
    ):
        destroy_database()
        result = restore_backup(settings, backup)
        assert list_organisers(settings) == [7]
    assert result.kept.read_bytes() == b"?"


@pytest.mark.parametrize("lose", [Path.unlink, lambda file: file.write_bytes(b"corrupt")])
def test_backup_and_restore_warn_of_lost_files_and_still_work(
    settings: Settings, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, lose
) -> None:
    asyncio.run(store_file(settings, b"agenda"))
    lose(settings.data_dir / "files" / asyncio.run(store_file(settings, b"minutes")))
    monkeypatch.setattr(cli, "_cluster_settings", lambda: settings)
    backup = str(tmp_path / "copy.zip")
    results = [CliRunner().invoke(cli.veche, ["backup", backup])]
    shutil.rmtree(settings.data_dir / "files")
    results.append(CliRunner().invoke(cli.veche, ["restore", backup]))
    for result in results:
        assert result.exit_code == 0
        assert "Warning: Stored files are missing or corrupt (1)" in result.output


@pytest.mark.parametrize("lose", [Path.unlink, lambda file: file.write_bytes(b"corrupt")])
async def test_check_reports_missing_and_corrupt_files(settings: Settings, capsys, lose) -> None:
    digest = await store_file(settings, b"minutes")
    assert "files-lost" not in by_code(await run_in_thread(check_cluster, settings))
    lose(settings.data_dir / "files" / digest)
    capsys.readouterr()
    problems = by_code(await run_in_thread(check_cluster, settings))
    assert not capsys.readouterr().out  # a log line would spoil --json
    assert "older backup" in problems["files-lost"]


def test_truncated_archive_is_called_incomplete(settings: Settings) -> None:
    appoint(settings, 7)
    backup = create_backup(settings, None).path
    truncate(backup)
    with pytest.raises(FatalError, match="archive is incomplete"):
        restore_backup(settings, backup)


def flip_bit(path: Path) -> None:
    content = bytearray(path.read_bytes())
    content[len(content) // 2] ^= 1
    path.write_bytes(content)


def truncate(path: Path) -> None:
    path.write_bytes(path.read_bytes()[:-100])


def overwrite_with_text(path: Path) -> None:
    path.write_text("Протокол собрания")


def swap_database(path: Path) -> None:
    """Replace the database in the archive without updating the manifest."""
    migrate(path.with_suffix(".db"))
    with ZipFile(path) as archive:
        manifest = archive.read("manifest.json")
    with ZipFile(path, "w") as archive:
        archive.write(path.with_suffix(".db"), "veche.db")
        archive.writestr("manifest.json", manifest)


def remove_stored_file(path: Path) -> None:
    with ZipFile(path) as archive:
        kept = {name: archive.read(name) for name in ("veche.db", "manifest.json")}
    with ZipFile(path, "w") as archive:
        for name, content in kept.items():
            archive.writestr(name, content)


@pytest.mark.parametrize(
    "corrupt", [flip_bit, truncate, overwrite_with_text, swap_database, remove_stored_file]
)
def test_corrupt_backup_is_refused_and_changes_nothing(
    settings: Settings, tmp_path: Path, corrupt
) -> None:
    appoint(settings, 7)
    FolderContents(tmp_path / "files").write(sha256(b"text").hexdigest(), b"text")
    backup = write_archive(
        settings.database_path, tmp_path / "files", tmp_path / "copy.zip", START_TIME
    ).path
    appoint(settings, 8)
    corrupt(backup)
    for attempt in (rehearse_restore, restore_backup):
        with pytest.raises(FatalError, match="use another backup"):
            attempt(settings, backup)
    assert list_organisers(settings) == [7, 8]
    assert {path.name for path in settings.data_dir.iterdir()} <= {"veche.db", "lock"}


def test_restore_is_refused_with_instructions_while_the_bot_runs(
    settings: Settings, tmp_path: Path
) -> None:
    appoint(settings, 7)
    backup = create_backup(settings, tmp_path).path
    with (
        data_dir.exclusive_lock(settings.data_dir),
        pytest.raises(FatalError, match="the bot is running: stop it") as raised,
    ):
        restore_backup(settings, backup)
    assert "then restore again" in str(raised.value)


def test_backup_skips_a_file_that_is_deleted_while_it_runs(
    settings: Settings, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    asyncio.run(store_file(settings, b"agenda"))
    (settings.data_dir / "files" / ("0" * 64)).symlink_to("gone")  # listed, but cannot be opened
    monkeypatch.setattr(cli, "_cluster_settings", lambda: settings)
    result = CliRunner().invoke(cli.veche, ["backup", str(tmp_path / "copy.zip")])
    assert result.exit_code == 0, result.output


def test_a_restore_over_damaged_data_says_that_it_cannot_count_the_loss(
    settings: Settings, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    appoint(settings, 1)
    backup = create_backup(settings, tmp_path / "copy.zip").path
    settings.database_path.write_bytes(b"damaged" * 1000)
    monkeypatch.setattr(cli, "_cluster_settings", lambda: settings)
    result = CliRunner().invoke(cli.veche, ["restore", str(backup)])
    assert "cannot be counted" in result.output
    assert list_organisers(settings) == [1]
