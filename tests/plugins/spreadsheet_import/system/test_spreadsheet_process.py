"""Spreadsheets are parsed in a child process with limited resources."""

from __future__ import annotations

from io import BytesIO
from pathlib import Path
from typing import Any

import pytest
from xlsxwriter import Workbook

from bot.plugins.spreadsheet_import.models import Layout
from bot.plugins.spreadsheet_import.process import parse_in_subprocess

HEADER = ("Название", "ИНН")
XLS_FILE = Path(__file__).with_name("space_in_last_cell.xls")
"""A header, two organisations, and a space in IV65536."""


def make_workbook(*rows: tuple[Any, ...], distant_cell: tuple[int, int]) -> bytes:
    """Return an XLSX file with the rows and a space in `distant_cell` (row, column)."""
    buffer = BytesIO()
    with Workbook(buffer, {"in_memory": True}) as workbook:
        sheet = workbook.add_worksheet()
        for number, cells in enumerate(rows):
            sheet.write_row(number, 0, cells)
        sheet.write_string(*distant_cell, " ")
    return buffer.getvalue()


@pytest.mark.parametrize("column", [3, 16_383])
async def test_million_empty_rows_are_skipped(column: int) -> None:
    content = make_workbook(HEADER, ("ООО «Ромашка»", 5499000018), distant_cell=(1_048_575, column))
    listing = await parse_in_subprocess(content, Layout())
    assert [entry.values["inn"] for entry in listing.entries] == ["5499000018"]


async def test_sheet_over_the_memory_limit_is_reported_as_too_large(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr("bot.plugins.spreadsheet_import.process.UPLOAD_HEAP_BYTES", 1024**2)
    rows = [(f"{number} {'я' * 32_000}",) for number in range(100)]
    listing = await parse_in_subprocess(make_workbook(HEADER, *rows, distant_cell=(0, 3)), Layout())
    assert listing.fault == "too_large"


async def test_xls_file_with_a_far_cell_is_not_said_to_have_too_many_rows() -> None:
    listing = await parse_in_subprocess(XLS_FILE.read_bytes(), Layout())
    assert listing.fault == "spread_out"


async def test_xls_file_is_read_if_its_far_cell_is_only_formatted() -> None:
    text_cell = bytes.fromhex("fd00 0a00 ffff ff00")  # the record's type, length, row and column
    blank_cell = bytes.fromhex("0102 0a00 ffff ff00")
    content = XLS_FILE.read_bytes().replace(text_cell, blank_cell)
    listing = await parse_in_subprocess(content, Layout())
    assert len(listing.entries) == 2
