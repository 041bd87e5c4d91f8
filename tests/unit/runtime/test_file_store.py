"""Saving file contents, and checking a file's first bytes against its extension."""

from __future__ import annotations

import asyncio
import operator
from collections.abc import AsyncIterator
from pathlib import Path
from unittest.mock import AsyncMock

import pytest

from bot.runtime.clock import make_clock
from bot.runtime.file_store import (
    FileContent,
    FileStore,
    content_matches_extension,
)
from storage.database import Database
from storage.file_contents import FolderContents
from storage.sqlite import open_database


@pytest.fixture
async def database(tmp_path: Path) -> AsyncIterator[Database]:
    database = await open_database(tmp_path / "veche.db")
    yield database
    await database.close()


@pytest.fixture
def files(tmp_path: Path, database: Database) -> FileStore:
    return FileStore(
        FolderContents(tmp_path / "files"), database, AsyncMock(), now=make_clock(None)
    )


async def test_saving_again_repairs_corrupt_content(files: FileStore, tmp_path: Path) -> None:
    await files.add("a.txt", b"text")
    next((tmp_path / "files").iterdir()).write_bytes(b"corrupt")
    assert await files.read(await files.add("a.txt", b"text")) == FileContent("a.txt", b"text")


async def test_cleanup_spares_a_file_that_is_being_saved(
    files: FileStore, database: Database, monkeypatch: pytest.MonkeyPatch
) -> None:
    commit = database.transaction
    cleanups = []

    async def commit_during_cleanup(unit):
        cleanups.append(asyncio.create_task(files.delete_unreferenced()))
        await asyncio.sleep(0)
        await database.read(lambda _store: None)  # waits for any read that the cleanup started
        await commit(unit)

    monkeypatch.setattr(
        "bot.runtime.file_store.run_in_thread", AsyncMock(side_effect=operator.call)
    )
    monkeypatch.setattr(database, "transaction", commit_during_cleanup)
    reference = await files.add("a.txt", b"text")
    await cleanups[0]
    assert await files.read(reference) == FileContent("a.txt", b"text")


@pytest.mark.parametrize(
    ("name", "first_bytes", "expected"),
    [
        ("Устав.pdf", b"%PDF-1.7", True),
        ("Устав.PDF", b"\r\n%PDF-1.4", True),
        ("Устав.pdf", b"MZ\x90\x00", False),
        ("Устав.pdf", b"<html><script>", False),
        ("Устав.pdf", b"MZ %PDF-1.7", False),
        ("Устав.pdf", b"<html>%PDF-1.7", False),
        ("Скан.jpg", b"\xff\xd8\xff\xe0", True),
        ("Скан.jpg", b"\x89PNG\r\n", False),
        ("Список.xlsx", b"PK\x03\x04", True),
        ("Письмо.doc", b"\xd0\xcf\x11\xe0", True),
        ("Письмо.doc", b"PK\x03\x04", True),
        ("Заметки.txt", "Собрание в четверг".encode(), True),
        ("Заметки.txt", b" <!DOCTYPE html><html>", False),
        ("Заметки", b"\x7fELF", False),
        ("setup.exe", b"MZ\x90\x00", False),
        ("Устав.docx.js", b"var shell", False),
        ("Устав.docx.JS. ", b"var shell", False),
        ("Смета.xlsx.lnk", b"L\x00\x00\x00", False),
        ("Отчёт.bat", b"", False),
        ("example.com.txt", b"text", True),
        ("Данные.json", b"{}", True),
        ("Страница.html", b"<!doctype html>", True),
    ],
)
def test_content_must_match_the_file_extension(
    name: str, first_bytes: bytes, expected: bool
) -> None:
    assert content_matches_extension(name, first_bytes) is expected
