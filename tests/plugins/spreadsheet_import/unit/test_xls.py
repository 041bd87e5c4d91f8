"""An XLS file reads like the XLSX file from which it was saved."""

from __future__ import annotations

from pathlib import Path

from bot.plugins.spreadsheet_import.reading.sheets import ExcludedCell, read_sheets

XLSX_FILE = Path(__file__).with_name("hidden_and_struck_out.xlsx")
"""A list with a hidden row and column, a struck-out name, percentages and a merged cell."""
XLS_FILE = XLSX_FILE.with_suffix(".xls")
"""The same, saved by LibreOffice."""


def read_cells(file: Path) -> list[tuple[int, type[str], str]]:
    [rows] = read_sheets(file.read_bytes()).values()
    return [(number, type(cell), cell) for number, cells in rows for cell in cells]


def test_what_is_hidden_struck_out_or_formatted_reads_the_same() -> None:
    cells = read_cells(XLS_FILE)

    assert cells == read_cells(XLSX_FILE)
    assert {number for number, kind, _ in cells if kind is ExcludedCell} == {4, 5}
