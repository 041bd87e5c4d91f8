"""Spreadsheets as offices write them, read as rows of text."""

from __future__ import annotations

import zipfile
from datetime import UTC, date, datetime
from io import BytesIO
from typing import Any

import pytest
from xlsxwriter import Workbook

from bot.reports.spreadsheet_reader import (
    MAX_UNPACKED_BYTES,
    Row,
    UnreadableReason,
    UnreadableSpreadsheetError,
    read_sheets,
)
from bot.reports.spreadsheet_writer import Table, render_csv, render_xlsx

NOON = datetime(2026, 12, 17, 12, tzinfo=UTC)


def book(*rows: tuple[Any, ...], hidden: bool = False) -> bytes:
    drawn = BytesIO()
    with Workbook(drawn, {"in_memory": True}) as made:
        first, second = made.add_worksheet("Первый"), made.add_worksheet("Второй")
        second.write(0, 0, "второй")
        if hidden:
            second.add_secret()
        day = made.add_format({"num_format": "dd.mm.yyyy"})
        for number, cells in enumerate(rows):
            for column, cell in enumerate(cells):
                first.write(number, column, cell, *([day] if isinstance(cell, date) else []))
    return drawn.getvalue()


def first(content: bytes) -> list[Row]:
    return next(read_sheets(content))


def test_numbers_and_days_read_as_people_see_them_and_rows_keep_their_numbers():
    rows = first(book((), ("ИНН", 7707083893, 0.5), (), (date(2016, 7, 5), True, "")))
    assert rows == [(2, ("ИНН", "7707083893", "0.5")), (4, ("05.07.2016", "True", ""))]


def test_every_visible_sheet_is_read_and_no_hidden_one():
    assert len(list(read_sheets(book(("а",))))) == 2
    assert len(list(read_sheets(book(("а",), hidden=True)))) == 1


@pytest.mark.parametrize("encoding", ["cp1251", "utf-8", "utf-8-sig", "utf-16"])
@pytest.mark.parametrize("separator", [";", "\t", ","])
def test_text_is_read_however_it_was_saved(encoding: str, separator: str):
    text = f'Название{separator}ИНН\r\n"ООО ""Ёлка""\nи сын"{separator}0012345673\r\n'
    assert first(text.encode(encoding)) == [
        (1, ("Название", "ИНН")),
        (2, ('ООО "Ёлка"\nи сын', "0012345673")),
    ]


def test_the_line_by_which_excel_names_the_separator_is_no_row():
    assert first(b"sep=|\r\na|b;c\r\n") == [(2, ("a", "b;c"))]


def test_what_we_write_as_text_is_read_as_it_was():
    cells = ("=1+1", "+7 383 000-00-01", "-", "@x", "0012345673", "1165499000017", "5499000018")
    table = Table("Т", tuple("абвгдеж"), (cells,), NOON)
    written = render_csv(table)
    assert written.startswith(b"\xef\xbb\xbf")
    for begun in (b";=", b";+", b"\n=", b";-", b";@", b";0"):
        assert begun not in written
    assert tuple(cell.strip() for cell in first(written)[1][1]) == cells
    assert first(render_xlsx(table))[1][1] == cells


@pytest.mark.parametrize(
    ("content", "fault"),
    [
        (b"PK\x03\x04 is no book", UnreadableReason.BROKEN),
        (b"\xd0\xcf\x11\xe0" + b"x" * 600, UnreadableReason.BROKEN),
        (b"\xd0\xcf\x11\xe0" + "EncryptedPackage".encode("utf-16-le"), UnreadableReason.PROTECTED),
        (b"\x00\x01\x02", UnreadableReason.BROKEN),
        (b'"' + b"x" * 200_000, UnreadableReason.BROKEN),
    ],
)
def test_a_file_that_is_no_table_says_what_is_wrong(content: bytes, fault: UnreadableReason):
    with pytest.raises(UnreadableSpreadsheetError) as refused:
        list(read_sheets(content))
    assert refused.value.reason is fault


def test_a_book_that_would_burst_is_not_unpacked():
    packed = BytesIO()
    with (
        zipfile.ZipFile(packed, "w", zipfile.ZIP_DEFLATED) as parts,
        parts.open("xl/worksheets/sheet1.xml", "w") as part,
    ):
        for _ in range(MAX_UNPACKED_BYTES // 2**20 + 1):
            part.write(bytes(2**20))
    with pytest.raises(UnreadableSpreadsheetError) as refused:
        list(read_sheets(packed.getvalue()))
    assert refused.value.reason is UnreadableReason.TOO_LARGE


def test_an_empty_file_has_no_rows():
    assert first(b"") == []
    assert first(b"\r\n;;\r\n") == []
