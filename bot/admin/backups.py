"""Scheduling, creating, verifying, unpacking and expiring backups.

A backup is a ZIP archive with the database, a manifest holding its SHA-256, and the stored files.
It can be made while the bot is running.
"""

from __future__ import annotations

import json
import os
import re
import shutil
import sqlite3
import zlib
from collections.abc import Callable, Collection
from dataclasses import dataclass
from datetime import UTC, date, datetime, timedelta
from hashlib import file_digest
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import IO
from zipfile import ZIP_DEFLATED, BadZipFile, ZipFile, is_zipfile

import structlog

from bot.admin.erasure_log import append_erased_refs
from bot.admin.progress_bar import NO_PROGRESS_BAR, ProgressBar, ProgressCallback, show_progress_bar
from bot.config.data_dir import BACKUPS_DIR
from bot.config.errors import FatalError
from bot.config.settings import Settings
from bot.core.clock import make_clock
from bot.core.file_store import FileStore
from bot.core.workers.base import SleepingWorker
from bot.threads import run_in_thread
from storage.database import Database
from storage.readonly import copy_database, find_corruption
from storage.sql import EPOCH

DATABASE_NAME = "veche.db"
MANIFEST_NAME = "manifest.json"
FILES_DIR = "files"
SQLITE_MAGIC = b"SQLite format 3\0"
_CHUNK_BYTES = 1024 * 1024
_READ_ERRORS = (OSError, EOFError, ValueError, KeyError, BadZipFile, zlib.error, sqlite3.Error)

DAILY_BACKUPS = 7
WEEKLY_BACKUPS = 3
MAX_BACKUP_AGE = timedelta(days=30)
"""The consent text promises that erased data is gone from all backups after this time."""

_BACKUP_NAME = re.compile(r"veche-(\d{4}-\d\d-\d\d)-\d{6}\.zip")

BACKUP_STUCK_AFTER_SECONDS = 1800.0
BACKUP_CHECK_INTERVAL = timedelta(hours=1)

log = structlog.get_logger("veche.backups")


@dataclass(frozen=True)
class Archive:
    """A finished backup and its hexadecimal SHA-256. Field names appear in `--json` output."""

    path: Path
    sha256: str


@dataclass(frozen=True)
class UnpackedBackup:
    """The path of an extracted database, and when its backup was made."""

    path: Path
    made_at: datetime


def write_archive(
    database: Path,
    files_dir: Path,
    target: Path,
    now: datetime,
    progress: ProgressBar = NO_PROGRESS_BAR,
) -> Archive:
    """Write the database and stored files to a new ZIP archive.

    It appears at `target` only after being read back and verified. Uses three progress stages.

    Raises:
        FatalError: If `target` exists, the database is corrupt, or writing fails.
    """
    if target.exists():
        raise FatalError(f"{target} already exists: choose another name")
    try:
        with TemporaryDirectory(dir=target.parent, prefix=".copying-") as folder:
            snapshot, temp_archive = Path(folder, DATABASE_NAME), Path(folder, "archive")
            copy_database(database, snapshot, progress.next_stage())
            if damage := find_corruption(snapshot):
                raise FatalError(f"{database} is damaged ({damage}), so it was not backed up")
            _pack_and_verify(snapshot, files_dir, temp_archive, now, progress)
            temp_archive.rename(target)
    except (OSError, sqlite3.Error) as error:
        raise FatalError(f"cannot write the backup {target} ({error})") from None
    return Archive(target, _sha256(target))


def unpack_backup(
    file: Path, folder: Path, progress: ProgressBar = NO_PROGRESS_BAR
) -> UnpackedBackup:
    """Extract and verify a backup (a ZIP archive or a bare SQLite file) into `folder`.

    Uses one progress stage.

    Raises:
        FatalError: If the file is unreadable, a checksum is wrong or the database is corrupt.
    """
    snapshot = folder / DATABASE_NAME
    try:
        made_at = _extract(file, snapshot, progress.next_stage())
    except _READ_ERRORS as error:
        raise FatalError(f"{file} cannot be read ({error}): use another backup") from None
    if damage := find_corruption(snapshot):
        raise FatalError(f"{file} is damaged ({damage}): use another backup")
    return UnpackedBackup(snapshot, made_at)


def _pack_and_verify(
    snapshot: Path, files_dir: Path, temp_archive: Path, now: datetime, progress: ProgressBar
) -> None:
    manifest = {"made_at": now.isoformat(), "sha256": {DATABASE_NAME: _sha256(snapshot)}}
    with ZipFile(temp_archive, "w", ZIP_DEFLATED) as archive:
        with (
            snapshot.open("rb") as source,
            archive.open(DATABASE_NAME, "w", force_zip64=True) as packed,
        ):
            _copy_stream(source, packed, snapshot.stat().st_size, progress.next_stage())
        archive.writestr(MANIFEST_NAME, json.dumps(manifest, indent=1))
        for file in sorted(files_dir.glob("[0-9a-f]*")):
            archive.write(file, f"{FILES_DIR}/{file.name}")
    with temp_archive.open("rb") as stream:
        os.fsync(stream.fileno())
    _extract(temp_archive, snapshot, progress.next_stage())


def _extract(file: Path, snapshot: Path, on_progress: ProgressCallback) -> datetime:
    """Write the database to `snapshot` and the files beside it; return the backup's time."""
    if not is_zipfile(file):
        return _copy_bare_database(file, snapshot, on_progress)
    with ZipFile(file) as archive:
        manifest = json.loads(archive.read(MANIFEST_NAME))
        with archive.open(DATABASE_NAME) as packed, snapshot.open("wb") as unpacked:
            _copy_stream(packed, unpacked, archive.getinfo(DATABASE_NAME).file_size, on_progress)
        for name in archive.namelist():
            if name.startswith(f"{FILES_DIR}/"):
                _extract_stored_file(archive, name, snapshot.parent / FILES_DIR)
    if _sha256(snapshot) != manifest["sha256"][DATABASE_NAME]:
        raise ValueError("the database checksum does not match")
    return datetime.fromisoformat(manifest["made_at"])


def _extract_stored_file(archive: ZipFile, name: str, folder: Path) -> None:
    """Extract a file and verify it against its name, which is its SHA-256."""
    folder.mkdir(mode=0o700, exist_ok=True)
    target = folder / Path(name).name
    with archive.open(name) as packed, target.open("wb") as unpacked:
        shutil.copyfileobj(packed, unpacked)
    if _sha256(target) != target.name:
        raise ValueError(f"the checksum of {name} does not match")


def _copy_bare_database(file: Path, snapshot: Path, on_progress: ProgressCallback) -> datetime:
    """Copy an SQLite file, such as a pre-migration backup; return its modification time."""
    with file.open("rb") as stream:
        if stream.read(len(SQLITE_MAGIC)) != SQLITE_MAGIC:
            raise ValueError("it is neither an archive nor a database")
    copy_database(file, snapshot, on_progress)
    return datetime.fromtimestamp(file.stat().st_mtime, UTC)


def _copy_stream(
    source: IO[bytes], target: IO[bytes], size: int, on_progress: ProgressCallback
) -> None:
    done = 0
    while chunk := source.read(_CHUNK_BYTES):
        target.write(chunk)
        done += len(chunk)
        on_progress(done, size)


def _sha256(path: Path) -> str:
    with path.open("rb") as stream:
        return file_digest(stream, "sha256").hexdigest()


def list_backups(settings: Settings) -> dict[Path, date]:
    """Return the archives in the backups folder with their local dates, newest first."""
    paths = (settings.data_dir / BACKUPS_DIR).glob("veche-*.zip")
    matches = {path: _BACKUP_NAME.fullmatch(path.name) for path in sorted(paths, reverse=True)}
    return {path: date.fromisoformat(match[1]) for path, match in matches.items() if match}


def new_backup_path(settings: Settings, now: datetime) -> Path:
    """Return a timestamped path in the backups folder, creating the folder if needed."""
    folder = settings.data_dir / BACKUPS_DIR
    folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    return folder / f"veche-{now.astimezone(settings.time_zone):%Y-%m-%d-%H%M%S}.zip"


def create_backup(settings: Settings, destination: Path | None) -> Archive:
    """Back up the database and stored files, showing a progress bar on a terminal.

    `destination` is a new file, an existing folder, or None for the backups folder. Raises
    FatalError if there is no database or the backup fails.
    """
    database, now = settings.database_path, make_clock(settings.test_clock_file)()
    if not database.exists():
        raise FatalError(f"nothing to back up: {database} does not exist yet")
    target = destination or new_backup_path(settings, now)
    if target.is_dir():
        target /= new_backup_path(settings, now).name
    with show_progress_bar("Backing up", stages=3) as progress:
        return write_archive(database, settings.data_dir / FILES_DIR, target, now, progress)


def delete_expired_backups(settings: Settings, now: datetime) -> None:
    """Delete all backups except today's and the newest of each day in `days_to_retain`.

    Also deletes databases left by migrations and restores once they exceed MAX_BACKUP_AGE.
    """
    backups = list_backups(settings)
    today = now.astimezone(settings.time_zone).date()
    retained_days = days_to_retain(backups.values(), today)
    seen: set[date] = set()
    for path, day in backups.items():
        if day not in retained_days or (day in seen and day != today):
            path.unlink()
        seen.add(day)
    database = settings.database_path
    migrated = database.parent.glob(f"{database.name}.before-*")
    replaced = database.parent.glob(f"{database.name}.replaced-*")
    for leftover in (*migrated, *replaced):
        if now.timestamp() - leftover.stat().st_mtime > MAX_BACKUP_AGE.total_seconds():
            leftover.unlink()


def days_to_retain(days: Collection[date], today: date) -> set[date]:
    """Select the seven latest backup days and, of the rest, the first of up to three weeks.

    Days older than MAX_BACKUP_AGE are never selected.
    """
    recent = sorted({day for day in days if today - day <= MAX_BACKUP_AGE}, reverse=True)
    first_of_week = {day.isocalendar()[:2]: day for day in recent[DAILY_BACKUPS:]}
    return {*recent[:DAILY_BACKUPS], *list(first_of_week.values())[:WEEKLY_BACKUPS]}


class BackupWorker(SleepingWorker):
    """Makes one backup a day, deletes old ones, and logs erasures as they happen."""

    name = "backup"

    def __init__(
        self,
        settings: Settings,
        database: Database,
        files: FileStore,
        *,
        now: Callable[[], datetime],
    ) -> None:
        super().__init__()
        self._stalls.limit_seconds = BACKUP_STUCK_AFTER_SECONDS
        self._settings = settings
        self._database = database
        self._files = files
        self._now = now
        self._erasures_logged_until = self._next_backup_check = EPOCH
        self._is_wal_clean = False

    def _has_work(self) -> bool:
        return not self._is_wal_clean

    async def _run_once(self) -> datetime:
        await self.finish_erasures()
        if self._now() >= self._next_backup_check:
            self._next_backup_check = self._now() + BACKUP_CHECK_INTERVAL
            await run_in_thread(self._ensure_daily_backup)
        return self._next_backup_check

    async def finish_erasures(self) -> None:
        """Log newly erased people, delete their files and truncate the WAL, which has old rows."""
        since = self._erasures_logged_until
        self._erasures_logged_until = self._now() - BACKUP_CHECK_INTERVAL
        refs = await self._database.read(lambda store: store.people.list_erased_refs(since))
        if append_erased_refs(self._settings.data_dir, refs):
            self._is_wal_clean = False
            await self._files.delete_unreferenced()
        if not self._is_wal_clean:
            self._is_wal_clean = await self._database.truncate_wal()

    def _ensure_daily_backup(self) -> None:
        now = self._now()
        today = now.astimezone(self._settings.time_zone).date()
        if today not in list_backups(self._settings).values():
            self._back_up(now)
        # While backups fail, the old ones are the only way to recover, so they are not deleted.
        if today in list_backups(self._settings).values():
            delete_expired_backups(self._settings, now)

    def _back_up(self, now: datetime) -> None:
        files_dir = self._settings.data_dir / FILES_DIR
        target = new_backup_path(self._settings, now)
        try:
            archive = write_archive(self._settings.database_path, files_dir, target, now)
        except FatalError as error:
            log.error("daily backup failed", why=str(error))  # noqa: TRY400 - the message needs no traceback
            return
        log.info("backup created", path=str(archive.path), sha256=archive.sha256)
