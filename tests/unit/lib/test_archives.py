"""File names and ZIP archives that any system can unpack."""

from __future__ import annotations

from datetime import date
from io import BytesIO
from zipfile import ZipFile

import pytest

from bot.lib.archives import ZipArchive, file_name


@pytest.mark.parametrize(
    ("title", "original", "name"),
    [
        ("1. ../../etc/passwd", "a./../b", "1. .. .. etc passwd"),
        ('2. НИОКР: "А"\\Б?\n', "план.v2.DOCX", "2. НИОКР А Б.docx"),
        ("Досье на 2 марта 2026 г.", ".zip", "Досье на 2 марта 2026 г.zip"),
        ("3. " + "слово " * 50, "a.pdf", "3." + " слово" * 16 + "….pdf"),
    ],
)
def test_file_names_are_safe(title: str, original: str, name: str):
    assert file_name(title, original) == name


@pytest.mark.parametrize("title", ["Я" * 300, "😀" * 300, "会 " * 300])
def test_a_long_name_keeps_its_beginning_and_fits_any_file_system(title: str):
    name = file_name(title, "a.pdf")

    assert name.startswith(title[:40])
    assert name.endswith("….pdf")
    assert len(name.encode()) < 255


def test_no_file_overwrites_another_even_where_case_is_ignored():
    archive = ZipArchive(date(2026, 3, 2))
    for name in ("План.pdf", "план.pdf", "План.pdf"):
        archive.add(name, name.encode())

    with ZipFile(BytesIO(archive.finish())) as unpacked:
        assert unpacked.namelist() == ["План.pdf", "план (2).pdf", "План (3).pdf"]
