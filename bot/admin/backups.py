"""Creating, verifying, unpacking and expiring backups.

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
from collections.abc import Collection
from dataclasses import dataclass
from datetime import UTC, date, datetime, timedelta
from hashlib import file_digest
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import IO
from zipfile import ZIP_DEFLATED, BadZipFile, ZipFile, is_zipfile

from bot.admin.progress_bar import UNSEEN, Progress, Told, shown
from bot.config.errors import FatalError
from bot.config.settings import Settings
from bot.core.clock import clock
from storage.readonly import copy_database, find_damage

DATABASE = "veche.db"
MANIFEST = "manifest.json"
FILES = "files"
OF_SQLITE = b"SQLite format 3\0"
_PIECE = 1024 * 1024

FOLDER = "backups"
DAILY = 7
WEEKLY = 3
LONGEST = timedelta(days=30)
"""The consent text promises that erased data is gone from all backups after this time."""

_NAME = re.compile(r"veche-(\d{4}-\d\d-\d\d)-\d{6}\.zip")


@dataclass(frozen=True)
class Archive:
    """A finished backup and its hexadecimal SHA-256. Field names appear in `--json` output."""

    path: Path
    sha256: str


@dataclass(frozen=True)
class Copied:
    """The path of an extracted database, and when its backup was made."""

    path: Path
    made_at: datetime


def make_archive(
    database: Path, files: Path, target: Path, now: datetime, progress: Progress = UNSEEN
) -> Archive:
    """Write the database and stored files to a new ZIP archive.

    It appears at `target` only after being read back and verified. Uses three progress stages.

    Raises:
        FatalError: If `target` exists, the database is corrupt, or writing fails.
    """
    if target.exists():
        raise FatalError(f"{target} is there already: name another file")
    try:
        with TemporaryDirectory(dir=target.parent, prefix=".copying-") as folder:
            copy, unfinished = Path(folder, DATABASE), Path(folder, "archive")
            copy_database(database, copy, progress.part())
            if damage := find_damage(copy):
                raise FatalError(f"{database} is damaged ({damage}), so no copy was made of it")
            _pack(copy, files, unfinished, now, progress)
            unfinished.rename(target)
    except (OSError, sqlite3.Error) as error:
        raise FatalError(f"no copy could be made as {target} ({error})") from None
    return Archive(target, _sha256(target))


def unpack(file: Path, folder: Path, progress: Progress = UNSEEN) -> Copied:
    """Extract and verify a backup (a ZIP archive or a bare SQLite file) into `folder`.

    Uses one progress stage.

    Raises:
        FatalError: If the file is unreadable, a checksum is wrong or the database is corrupt.
    """
    copy = folder / DATABASE
    try:
        made_at = _unpacked(file, copy, progress.part())
    except (
        OSError,
        EOFError,
        ValueError,
        KeyError,
        BadZipFile,
        zlib.error,
        sqlite3.Error,
    ) as error:
        raise FatalError(f"{file} cannot be read ({error}): take another copy") from None
    if damage := find_damage(copy):
        raise FatalError(f"{file} is damaged ({damage}): take another copy")
    return Copied(copy, made_at)


def _pack(copy: Path, files: Path, unfinished: Path, now: datetime, progress: Progress) -> None:
    manifest = {"made_at": now.isoformat(), "sha256": {DATABASE: _sha256(copy)}}
    with ZipFile(unfinished, "w", ZIP_DEFLATED) as archive:
        with copy.open("rb") as plain, archive.open(DATABASE, "w", force_zip64=True) as packed:
            _pour(plain, packed, copy.stat().st_size, progress.part())
        archive.writestr(MANIFEST, json.dumps(manifest, indent=1))
        for file in sorted(files.glob("[0-9a-f]*")):
            archive.write(file, f"{FILES}/{file.name}")
    with unfinished.open("rb") as written:
        os.fsync(written.fileno())
    _unpacked(unfinished, copy, progress.part())


def _unpacked(file: Path, copy: Path, tell: Told) -> datetime:
    """Write the database to `snapshot` and the files beside it; return the backup's time."""
    if not is_zipfile(file):
        return _copied(file, copy, tell)
    with ZipFile(file) as archive:
        manifest = json.loads(archive.read(MANIFEST))
        with archive.open(DATABASE) as packed, copy.open("wb") as unpacked:
            _pour(packed, unpacked, archive.getinfo(DATABASE).file_size, tell)
        for name in archive.namelist():
            if name.startswith(f"{FILES}/"):
                _unpack_file(archive, name, copy.parent / FILES)
    if _sha256(copy) != manifest["sha256"][DATABASE]:
        raise ValueError("its SHA-256 is another one")
    return datetime.fromisoformat(manifest["made_at"])


def _unpack_file(archive: ZipFile, name: str, folder: Path) -> None:
    """Extract a file and verify it against its name, which is its SHA-256."""
    folder.mkdir(mode=0o700, exist_ok=True)
    place = folder / Path(name).name
    with archive.open(name) as packed, place.open("wb") as unpacked:
        shutil.copyfileobj(packed, unpacked)
    if _sha256(place) != place.name:
        raise ValueError(f"{name} is not what it was")


def _copied(file: Path, copy: Path, tell: Told) -> datetime:
    """Copy an SQLite file, such as a pre-migration backup; return its modification time."""
    with file.open("rb") as opened:
        if opened.read(len(OF_SQLITE)) != OF_SQLITE:
            raise ValueError("it is neither an archive nor a database")
    copy_database(file, copy, tell)
    return datetime.fromtimestamp(file.stat().st_mtime, UTC)


def _pour(source: IO[bytes], target: IO[bytes], size: int, tell: Told) -> None:
    done = 0
    while piece := source.read(_PIECE):
        target.write(piece)
        done += len(piece)
        tell(done, size)


def _sha256(path: Path) -> str:
    with path.open("rb") as opened:
        return file_digest(opened, "sha256").hexdigest()


def copies_of(settings: Settings) -> dict[Path, date]:
    """Return the archives in the backups folder with their local dates, newest first."""
    found = (settings.data_dir / FOLDER).glob("veche-*.zip")
    days = {path: _NAME.fullmatch(path.name) for path in sorted(found, reverse=True)}
    return {path: date.fromisoformat(name[1]) for path, name in days.items() if name}


def new_copy(settings: Settings, now: datetime) -> Path:
    """Return a timestamped path in the backups folder, creating the folder if needed."""
    folder = settings.data_dir / FOLDER
    folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    return folder / f"veche-{now.astimezone(settings.time_zone):%Y-%m-%d-%H%M%S}.zip"


def make_copy(settings: Settings, file: Path | None) -> Archive:
    """Back up the database and stored files, showing a progress bar on a terminal.

    `destination` is a new file, an existing folder, or None for the backups folder. Raises
    FatalError if there is no database or the backup fails.
    """
    database, now = settings.database_path, clock(settings.test_clock_file)()
    if not database.exists():
        raise FatalError(f"there is nothing to copy: no {database} yet")
    target = file or new_copy(settings, now)
    if target.is_dir():
        target /= new_copy(settings, now).name
    with shown("Copying", parts=3) as progress:
        return make_archive(database, settings.data_dir / FILES, target, now, progress)


def delete_old(settings: Settings, now: datetime) -> None:
    """Delete all backups except the newest of each day that `days_to_retain` selects.

    Also deletes databases left by migrations and restores once they exceed MAX_BACKUP_AGE.
    """
    copies = copies_of(settings)
    stay = days_that_stay(copies.values(), now.astimezone(settings.time_zone).date())
    seen: set[date] = set()
    for path, day in copies.items():
        if day not in stay or day in seen:
            path.unlink()
        seen.add(day)
    database = settings.database_path
    for left in (*database.parent.glob(f"{database.name}.before-*"), *_replaced(database)):
        if now.timestamp() - left.stat().st_mtime > LONGEST.total_seconds():
            left.unlink()


def days_that_stay(days: Collection[date], today: date) -> set[date]:
    """Select the seven latest backup days and, of the rest, the first of up to three weeks.

    Days older than MAX_BACKUP_AGE are never selected.
    """
    fresh = sorted({day for day in days if today - day <= LONGEST}, reverse=True)
    first_of_week = {day.isocalendar()[:2]: day for day in fresh[DAILY:]}
    return {*fresh[:DAILY], *list(first_of_week.values())[:WEEKLY]}


def _replaced(database: Path) -> list[Path]:
    return list(database.parent.glob(f"{database.name}.replaced-*"))
