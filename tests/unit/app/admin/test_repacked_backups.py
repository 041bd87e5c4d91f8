"""Backups that somebody unpacked and packed again with another program."""

from __future__ import annotations

import tarfile
from hashlib import sha256
from pathlib import Path
from zipfile import ZIP_BZIP2, ZIP_DEFLATED, ZIP_LZMA, ZIP_STORED, ZipFile

import pytest

from bot.app.admin.archives import unpack_backup, write_archive
from bot.config.errors import FatalError
from storage.migrate import migrate
from tests.support.world import START_TIME

MINUTES = b"minutes"
STORED_FILE = f"files/{sha256(MINUTES).hexdigest()}"


@pytest.fixture
def entries(tmp_path: Path) -> dict[str, bytes]:
    """The contents of a backup with one stored file, by name."""
    migrate(tmp_path / "veche.db")
    (tmp_path / "files").mkdir()
    (tmp_path / STORED_FILE).write_bytes(MINUTES)
    write_archive(tmp_path / "veche.db", tmp_path / "files", tmp_path / "own.zip", START_TIME)
    with ZipFile(tmp_path / "own.zip") as archive:
        return {name: archive.read(name) for name in archive.namelist()}


def pack(folder: Path, entries: dict[str, bytes], compression: int = ZIP_DEFLATED) -> Path:
    with ZipFile(folder / "repacked.zip", "w", compression) as archive:
        for name in reversed(entries):
            archive.writestr(name, entries[name])
    return folder / "repacked.zip"


def inside(prefix: str, entries: dict[str, bytes]) -> dict[str, bytes]:
    return {prefix + name: content for name, content in entries.items()}


def unpack(archive: Path) -> set[str]:
    """Return the paths of all the files that appear, from the folder that was given for them."""
    folder = archive.parent / "deep" / "target"
    folder.mkdir(parents=True, exist_ok=True)
    before = set(archive.parent.rglob("*"))
    assert unpack_backup(archive, folder).made_at == START_TIME
    files = [path for path in set(archive.parent.rglob("*")) - before if path.is_file()]
    return {str(path.relative_to(folder)) for path in files if "veche.db-" not in path.name}


@pytest.mark.parametrize("prefix", ["", "./", "/", "backup/", "Копия (1)/veche/", "files/", "../"])
@pytest.mark.parametrize("separator", ["/", "\\"])
def test_folders_and_the_litter_of_other_programs_are_ignored(entries, tmp_path, prefix, separator):
    litter = ["files/", ".DS_Store", "files/.DS_Store", "files/Thumbs.db", "files/desktop.ini"]
    repacked = inside(prefix, entries | dict.fromkeys(litter, b""))
    repacked[f"__MACOSX/{prefix}._manifest.json"] = b"resource fork"
    repacked[f"__MACOSX/{prefix}{STORED_FILE.replace('/', '/._')}"] = b"resource fork"
    repacked = {name.replace("/", separator): content for name, content in repacked.items()}
    assert unpack(pack(tmp_path, repacked)) == {"veche.db", STORED_FILE}


@pytest.mark.parametrize("compression", [ZIP_STORED, ZIP_BZIP2, ZIP_LZMA])
def test_another_compression_is_read(entries, tmp_path, compression):
    assert unpack(pack(tmp_path, entries, compression)) == {"veche.db", STORED_FILE}


@pytest.mark.parametrize("prefix", ["files/../../", "../", "files\\..\\..\\", "files/.."])
def test_no_entry_is_written_outside_the_folder(entries, tmp_path, prefix):
    entries[prefix + sha256(b"evil").hexdigest()] = b"evil"
    assert unpack(pack(tmp_path, entries)) == {"veche.db", STORED_FILE}


@pytest.mark.parametrize(
    ("name", "is_lost", "message"),
    [
        ("veche.db", False, "checksum"),
        (STORED_FILE, False, "checksum"),
        (STORED_FILE, True, "differ from the manifest"),
        ("veche.db", True, "it has no veche.db"),
        ("manifest.json", True, "it has no manifest.json"),
    ],
)
def test_a_repacked_backup_is_still_verified(entries, tmp_path, name, is_lost, message):
    entries[name] += b"changed"
    if is_lost:
        del entries[name]
    with pytest.raises(FatalError, match=message):
        unpack(pack(tmp_path, inside("backup/", entries)))


def test_what_cannot_be_read_says_how_to_pack_it(entries, tmp_path):
    with pytest.raises(FatalError, match="pack only one"):
        unpack(pack(tmp_path, inside("monday/", entries) | inside("tuesday/", entries)))
    with pytest.raises(FatalError, match="unpack and restore that"):
        unpack(pack(tmp_path, {"backups/own.zip": (tmp_path / "own.zip").read_bytes()}))
    with tarfile.open(tmp_path / "backup.tar.gz", "w:gz") as archive:
        archive.add(tmp_path / "veche.db", "veche.db")
    with pytest.raises(FatalError, match="ordinary ZIP"):
        unpack(tmp_path / "backup.tar.gz")


@pytest.mark.parametrize(("offset", "value"), [(8, 1), (10, 9)], ids=["password", "Deflate64"])
def test_a_password_or_an_unknown_compression_is_named(entries, tmp_path, offset, value):
    archive = pack(tmp_path, entries)
    content = bytearray(archive.read_bytes())
    content[content.rindex(b"PK\x01\x02") + offset] = value  # in the last central header
    archive.write_bytes(content)
    with pytest.raises(FatalError, match="a password or an unusual compression"):
        unpack(archive)
