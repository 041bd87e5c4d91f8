"""Stray cells change nothing, and an oversized sheet is not read to its end."""

from __future__ import annotations

from io import BytesIO
from unittest.mock import Mock
from zipfile import ZipFile
from zoneinfo import ZoneInfo

import pytest
from xlsxwriter import Workbook

from bot.framework.i18n import Translator
from bot.plugins.spreadsheet_import.cells import RowParser, list_choice_spellings
from bot.plugins.spreadsheet_import.models import Layout, Note, NoteKind
from bot.plugins.spreadsheet_import.parser import parse_sheets
from bot.plugins.spreadsheet_import.reading import sheets, trimming
from bot.plugins.spreadsheet_import.reading.sheets import (
    FirstRows,
    UnreadableReason,
    UnreadableSpreadsheetError,
    read_sheets,
)

SPELLINGS = list_choice_spellings(Translator(ZoneInfo("UTC")))
LAST_ROW = 1_048_575
NAMESPACES = " ".join(
    f'xmlns:{name}="urn:oasis:names:tc:opendocument:xmlns:{name}:1.0"'
    for name in ("office", "table", "text")
)
Cells = dict[int, tuple[int, str]]
"""The column and the text of each row's only cell, by row."""


def make_xlsx(*sheets_cells: Cells) -> bytes:
    buffer = BytesIO()
    with Workbook(buffer, {"in_memory": True}) as book:
        for number, cells in enumerate(sheets_cells):
            sheet = book.add_worksheet(str(number))
            for row, (column, text) in cells.items():
                sheet.write_string(row, column, text)
    return buffer.getvalue()


def make_ods(*sheets_cells: Cells) -> bytes:
    xml = f"<office:document-content {NAMESPACES}><office:body><office:spreadsheet>"
    for number, cells in enumerate(sheets_cells):
        xml += f'<table:table table:name="{number}">'
        next_row = 0
        for row, (column, text) in cells.items():
            if row > next_row:
                xml += f'<table:table-row table:number-rows-repeated="{row - next_row}"/>'
            xml += "<table:table-row>"
            if column:
                xml += f'<table:table-cell table:number-columns-repeated="{column}"/>'
            xml += f'<table:table-cell office:value-type="string"><text:p>{text}</text:p>'
            xml += "</table:table-cell></table:table-row>"
            next_row = row + 1
        xml += "</table:table>"
    xml += "</office:spreadsheet></office:body></office:document-content>"
    buffer = BytesIO()
    with ZipFile(buffer, "w") as archive:
        archive.writestr("mimetype", "application/vnd.oasis.opendocument.spreadsheet")
        archive.writestr("META-INF/manifest.xml", "<manifest/>")
        archive.writestr("content.xml", xml)
    return buffer.getvalue()


def fill(count: int, text: str = "Лад") -> Cells:
    return dict.fromkeys(range(count), (0, text))


@pytest.fixture(params=[make_xlsx, make_ods])
def make(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch):
    """Builds a workbook, in which a sheet may have ten rows."""
    monkeypatch.setattr(trimming, "MAX_ROWS", 10)
    return request.param


@pytest.mark.parametrize("stray", [(25, " "), (16_383, "x")])
def test_stray_cell_changes_nothing(make, stray: tuple[int, str]):
    assert read_sheets(make(fill(3) | {LAST_ROW: stray})) == read_sheets(make(fill(3)))


@pytest.mark.parametrize(
    ("cell", "is_told"),
    [((199, "x"), False), ((200, "x"), True), ((300, "x"), True), ((300, " "), False)],
)
def test_preview_says_that_far_columns_are_left_out(make, cell: tuple[int, str], is_told: bool):
    rows = read_sheets(make({0: (0, "Название"), 1: (0, "ООО «Лад»"), 2: cell}))
    parsed = parse_sheets(rows, Layout(), RowParser(SPELLINGS, "RU"))
    assert (Note(NoteKind.FAR_COLUMNS) in parsed.left_out) is is_told


def test_far_row_keeps_its_number(make):
    rows = read_sheets(make({2: (0, "Лад"), LAST_ROW: (1, "Луч")}))["0"]
    assert rows == [(3, ("Лад", "")), (LAST_ROW + 1, ("", "Луч"))]


def test_blank_rows_do_not_count_against_the_limit(make):
    assert len(read_sheets(make(fill(30, " ") | fill(10)))["0"]) == 10


def test_oversized_sheet_is_refused_unopened(make, monkeypatch: pytest.MonkeyPatch):
    monkeypatch.setattr(sheets, "copy_with_parts", opened := Mock())
    with pytest.raises(UnreadableSpreadsheetError) as raised:
        read_sheets(make(fill(11), {}))
    assert raised.value.reason is UnreadableReason.TOO_LARGE
    opened.assert_not_called()


def test_sheet_beside_an_oversized_one_is_read(make):
    first, second, third = read_sheets(make(fill(30), fill(2), fill(30))).values()
    assert isinstance(first, FirstRows)
    assert second == [(1, ("Лад",)), (2, ("Лад",))]
    assert isinstance(third, FirstRows)


def test_oversized_csv_is_not_read_to_its_end(monkeypatch: pytest.MonkeyPatch):
    monkeypatch.setattr(sheets, "MAX_ROWS", 10)
    monkeypatch.setattr(sheets, "_quote_if_bare", quote := Mock(wraps=sheets._quote_if_bare))
    with pytest.raises(UnreadableSpreadsheetError):
        read_sheets("Лад\n".encode() * 1_000)
    assert quote.call_count == 11
