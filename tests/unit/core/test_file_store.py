"""Checking a file's first bytes against its extension."""

from __future__ import annotations

import pytest

from bot.core.file_store import content_matches_extension


@pytest.mark.parametrize(
    ("name", "first_bytes", "expected"),
    [
        ("Устав.pdf", b"%PDF-1.7", True),
        ("Устав.PDF", b"\r\n%PDF-1.4", True),
        ("Устав.pdf", b"MZ\x90\x00", False),
        ("Устав.pdf", b"<html><script>", False),
        ("Скан.jpg", b"\xff\xd8\xff\xe0", True),
        ("Скан.jpg", b"\x89PNG\r\n", False),
        ("Список.xlsx", b"PK\x03\x04", True),
        ("Письмо.doc", b"\xd0\xcf\x11\xe0", True),
        ("Письмо.doc", b"PK\x03\x04", True),
        ("Заметки.txt", "Собрание в четверг".encode(), True),
        ("Заметки.txt", b" <!DOCTYPE html><html>", False),
        ("Заметки", b"\x7fELF", False),
        ("setup.exe", b"MZ\x90\x00", False),
        ("Страница.html", b"<!doctype html>", True),
    ],
)
def test_content_must_match_the_file_extension(
    name: str, first_bytes: bytes, expected: bool
) -> None:
    assert content_matches_extension(name, first_bytes) is expected
