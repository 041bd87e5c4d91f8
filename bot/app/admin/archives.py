"""Writing, verifying and unpacking backup archives.

A backup is a ZIP archive with an SQLite database, the stored files, and a manifest holding the
time, the database's SHA-256 and the totals. Both engines use the same format.

An archive that was unpacked and packed again by another program is read too, and verified in the
same way: see `_list_members`.
"""

from __future__ import annotations

import json
import lzma
import os
import re
import shutil
import sqlite3
import zlib
from contextlib import suppress
from dataclasses import dataclass
from datetime import UTC, date, datetime
from hashlib import file_digest, sha256
from pathlib import Path, PurePosixPath
from tempfile import TemporaryDirectory
from zipfile import ZIP_DEFLATED, BadZipFile, ZipFile, ZipInfo, is_zipfile

from bot.config.errors import FatalError
from bot.config.settings import Settings
from storage.database import is_unavailable
from storage.readonly import (
    connect_read_only,
    copy_database,
    count_rows,
    find_corruption,
    find_journal_head,
    list_file_digests,
    list_tables,
)

DATABASE_NAME = "veche.db"
MANIFEST_NAME = "manifest.json"
FILES_DIR = "files"
SQLITE_MAGIC = b"SQLite format 3\0"
ZIP_MAGIC = b"PK\x03\x04"
UNSAVED_MESSAGE = "nothing was restored, because the present data cannot be saved"
_BACKUP_NAME = re.compile(r"veche-(\d{4}-\d\d-\d\d)-\d{6}(?:-[0-9a-f]*)?\.zip")
_CHUNK_BYTES = 1024 * 1024
_STORED_FILE_NAME = re.compile(rf"{FILES_DIR}/([0-9a-f]{{64}})")
_READ_ERRORS = (
    OSError,
    EOFError,
    ValueError,
    KeyError,
    BadZipFile,
    zlib.error,
    lzma.LZMAError,
    sqlite3.Error,
)
_REPACK_ADVICE = "unpack it and pack its contents as an ordinary ZIP archive, without a password"
_OTHER_ARCHIVE_SUFFIXES = frozenset({".7z", ".rar", ".tar", ".gz", ".tgz", ".bz2", ".xz", ".zst"})


class DamagedDatabaseError(FatalError):
    """The database is too damaged to be archived."""


@dataclass(frozen=True)
class Totals:
    """What a backup holds. Field names appear in `--json` output."""

    rows: int
    """The number of rows in all tables together."""
    files: int
    journal_head: str
    """The hash of the journal's last entry; "" if there is none."""


@dataclass(frozen=True)
class Archive:
    """A finished backup and its hexadecimal SHA-256. Field names appear in `--json` output."""

    path: Path
    sha256: str
    totals: Totals
    missing_files: int
    """How many stored files the database needs that were absent or corrupt, and so left out."""


@dataclass(frozen=True)
class UnpackedBackup:
    """The path of an extracted database, and when its backup was made."""

    path: Path
    made_at: datetime
    totals: Totals


def name_archive(now: datetime, cluster_uid: str) -> str:
    """Return a file name with the time in UTC, so that no setting of the cluster affects it."""
    return f"veche-{now.astimezone(UTC):%Y-%m-%d-%H%M%S}-{cluster_uid}.zip"


def read_archive_time(path: Path) -> datetime:
    """Return the time in a name that `name_archive` gave, which has whole seconds."""
    name_without_uid = path.name.rpartition("-")[0]
    return datetime.strptime(name_without_uid, "veche-%Y-%m-%d-%H%M%S").replace(tzinfo=UTC)


def list_backups(settings: Settings, cluster_uid: str | None = None) -> dict[Path, date]:
    """Return the backups folder's archives, or one cluster's, with UTC dates, newest first."""
    pattern = "*.zip" if cluster_uid is None else f"*-{cluster_uid}.zip"
    paths = sorted(settings.backups_dir.glob(pattern), reverse=True)
    backups = {}
    for path in paths:
        if match := _BACKUP_NAME.fullmatch(path.name):
            backups[path] = date.fromisoformat(match[1])
    return backups


def write_archive(database: Path, files_dir: Path, target: Path, now: datetime) -> Archive:
    """Write the database and stored files to a new ZIP archive.

    It appears at `target` only after being read back and verified.

    Raises:
        DamagedDatabaseError: If the database is corrupt.
        FatalError: If `target` exists or writing fails.
    """
    if target.exists():
        raise FatalError(f"{target} already exists: choose another name")
    try:
        with TemporaryDirectory(dir=target.parent, prefix=".copying-") as folder:
            snapshot = Path(folder, DATABASE_NAME)
            temp_archive = Path(folder, "archive")
            copy_database(database, snapshot)
            if damage := find_corruption(snapshot):
                raise sqlite3.DatabaseError(damage)
            digests = set(list_file_digests(snapshot))
            totals, files = _pack_and_verify(snapshot, files_dir, temp_archive, now)
            missing_digests = digests - {file.name for file in files}
            temp_archive.rename(target)
    except (OSError, sqlite3.Error) as error:
        if isinstance(error, sqlite3.Error) and not is_unavailable(error):
            message = f"{database} is damaged ({error}), so it was not backed up"
            raise DamagedDatabaseError(message) from None
        raise FatalError(f"cannot write the backup {target} ({error})") from None
    return Archive(target, _sha256(target), totals, len(missing_digests))


def unpack_backup(file: Path, folder: Path) -> UnpackedBackup:
    """Extract and verify a backup (a ZIP archive or a bare SQLite file) into `folder`.

    Raises:
        FatalError: If the file is unreadable, a checksum is wrong or the database is corrupt.
    """
    snapshot = folder / DATABASE_NAME
    try:
        made_at = _extract(file, snapshot)
        if damage := find_corruption(snapshot):
            raise FatalError(f"{file} is damaged ({damage}): use another backup")
        totals = _count_totals(snapshot, _list_files(folder / FILES_DIR))
        return UnpackedBackup(snapshot, made_at, totals)
    except _READ_ERRORS as error:
        raise FatalError(f"{file} cannot be read ({error}): use another backup") from None


def extract_database(archive: Path, folder: Path) -> Path:
    """Extract only the database, unverified, and return its path; no file if that fails."""
    with suppress(*_READ_ERRORS), ZipFile(archive) as packed:
        packed.extract(DATABASE_NAME, folder)
    return folder / DATABASE_NAME


def find_backup_time(archive: Path) -> datetime | None:
    """Return the time in an archive's manifest, unverified; None if it is no readable backup."""
    with suppress(*_READ_ERRORS, FatalError, RuntimeError, TypeError), ZipFile(archive) as packed:
        manifest = json.loads(packed.read(_list_members(packed)[MANIFEST_NAME]))
        return datetime.fromisoformat(manifest["made_at"]).astimezone(UTC)
    return None


def _list_files(files_dir: Path) -> list[Path]:
    return sorted(files_dir.glob("[0-9a-f]*"))


def _count_totals(database: Path, files: list[Path]) -> Totals:
    with connect_read_only(database) as connection:
        rows = sum(count_rows(connection, table) for table in list_tables(connection))
        return Totals(rows, len(files), find_journal_head(connection))


def _pack_and_verify(
    snapshot: Path, files_dir: Path, temp_archive: Path, now: datetime
) -> tuple[Totals, list[Path]]:
    """Write the archive and read it back; return its totals and the stored files that it holds."""
    with ZipFile(temp_archive, "w", ZIP_DEFLATED) as archive:
        with (
            snapshot.open("rb") as source,
            archive.open(DATABASE_NAME, "w", force_zip64=True) as packed,
        ):
            shutil.copyfileobj(source, packed, _CHUNK_BYTES)
        files = []
        for file in _list_files(files_dir):
            if _pack_if_intact(archive, file):
                files.append(file)
        totals = _count_totals(snapshot, files)
        manifest = {
            "made_at": now.isoformat(),
            "sha256": {DATABASE_NAME: _sha256(snapshot)},
            "totals": _describe_totals(totals),
        }
        archive.writestr(MANIFEST_NAME, json.dumps(manifest, indent=1))
    with temp_archive.open("r+b") as stream:  # fsync may need the right to write
        os.fsync(stream.fileno())
    _extract(temp_archive, snapshot)
    return totals, files


def _describe_totals(totals: Totals) -> dict[str, int | str]:
    """Return the manifest's "totals". Any other field would fail the check of an older backup."""
    return {"rows": totals.rows, "files": totals.files, "journal_head": totals.journal_head}


def _pack_if_intact(archive: ZipFile, file: Path) -> bool:
    """Add a stored file to the archive; return False if it is gone or corrupt.

    The file is read only once, because the bot may delete it at any moment, as after a recall.
    """
    try:
        content = file.read_bytes()
    except FileNotFoundError:
        return False
    is_intact = sha256(content).hexdigest() == file.name
    if is_intact:
        archive.writestr(f"{FILES_DIR}/{file.name}", content)
    return is_intact


def _extract(file: Path, snapshot: Path) -> datetime:
    """Write the database to `snapshot` and the files beside it; return the backup's time."""
    if not is_zipfile(file):
        return _copy_bare_database(file, snapshot)
    with ZipFile(file) as archive:
        members = _list_members(archive)
        try:
            manifest = json.loads(archive.read(members[MANIFEST_NAME]))
            _extract_member(archive, members[DATABASE_NAME], snapshot)
            for name, member in members.items():
                if match := _STORED_FILE_NAME.fullmatch(name):
                    _extract_stored_file(archive, member, snapshot.parent / FILES_DIR / match[1])
        except RuntimeError:  # how `zipfile` reports a password or an unknown compression
            raise FatalError(
                f"{file} has a password or an unusual compression: {_REPACK_ADVICE}"
            ) from None
    if _sha256(snapshot) != manifest["sha256"][DATABASE_NAME]:
        raise ValueError("the database checksum does not match")
    totals = _count_totals(snapshot, _list_files(snapshot.parent / FILES_DIR))
    if manifest["totals"] != _describe_totals(totals):
        raise ValueError(
            f"its {totals.rows} rows and {totals.files} files differ from the manifest"
        )
    return datetime.fromisoformat(manifest["made_at"])


def _list_members(archive: ZipFile) -> dict[str, ZipInfo]:
    """Return an archive's entries by their lower-case paths from the folder of the manifest.

    Other programs wrap the contents in a folder, write backslashes, and add entries of their own,
    such as folders, __MACOSX and Thumbs.db. So the caller takes only the names that it knows, and
    never uses a path from the archive as a path on the disk.

    Raises:
        FatalError: If the archive holds several backups, or holds a backup's archive.
        ValueError: If it has no manifest or no database.
    """
    by_path = {}
    for member in archive.infolist():
        path = PurePosixPath(member.filename.replace("\\", "/").lower())
        by_path[path] = member
    folders = [path.parent for path in by_path if path.name == MANIFEST_NAME]
    if len(folders) > 1:
        raise FatalError(f"{archive.filename} holds several backups: pack only one of them")
    if not folders:
        if any(path.suffix == ".zip" for path in by_path):
            raise FatalError(f"{archive.filename} holds another archive: unpack and restore that")
        raise ValueError(f"it has no {MANIFEST_NAME}")
    members = {}
    for path, member in by_path.items():
        if path.is_relative_to(folders[0]):
            members[str(path.relative_to(folders[0]))] = member
    if DATABASE_NAME not in members:
        raise ValueError(f"it has no {DATABASE_NAME}")
    return members


def _extract_member(archive: ZipFile, member: ZipInfo, target: Path) -> None:
    with archive.open(member) as packed, target.open("wb") as unpacked:
        shutil.copyfileobj(packed, unpacked, _CHUNK_BYTES)


def _extract_stored_file(archive: ZipFile, member: ZipInfo, target: Path) -> None:
    """Extract a file and verify it against its name, which is its SHA-256."""
    target.parent.mkdir(mode=0o700, exist_ok=True)
    _extract_member(archive, member, target)
    if _sha256(target) != target.name:
        raise ValueError(f"the checksum of {FILES_DIR}/{target.name} does not match")


def _copy_bare_database(file: Path, snapshot: Path) -> datetime:
    """Copy an SQLite file, such as a pre-migration backup; return its modification time."""
    with file.open("rb") as stream:
        header = stream.read(len(SQLITE_MAGIC))
    if header.startswith(ZIP_MAGIC):
        raise ValueError("the archive is incomplete, perhaps after an interrupted copy")
    if header != SQLITE_MAGIC:
        if file.suffix.lower() in _OTHER_ARCHIVE_SUFFIXES:
            raise FatalError(f"{file} is not a ZIP archive: {_REPACK_ADVICE}")
        raise ValueError("it is neither an archive nor a database")
    copy_database(file, snapshot)
    return datetime.fromtimestamp(file.stat().st_mtime, UTC)


def _sha256(path: Path) -> str:
    with path.open("rb") as stream:
        return file_digest(stream, "sha256").hexdigest()
