"""Reads uploaded XLSX, XLS, ODS and CSV files as rows of the text that they show.

A crafted file can exhaust memory or CPU time, so use this only in a child process with limits.
"""

from __future__ import annotations

import csv
import io
import math
import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from datetime import date, datetime
from enum import StrEnum
from itertools import islice
from zipfile import BadZipFile, ZipFile

import python_calamine as calamine

from bot.lib.archives import measure_unpacked_bytes
from bot.lib.charsets import decode_text
from bot.plugins.spreadsheet_import.reading.number_formats import format_number
from bot.plugins.spreadsheet_import.reading.ods import CONTENT_PART, trim_ods
from bot.plugins.spreadsheet_import.reading.styles import PLAIN, Place, SheetStyles
from bot.plugins.spreadsheet_import.reading.trimming import (
    GLANCED_ROWS,
    MAX_ROWS,
    TrimmedSheet,
    copy_with_parts,
)
from bot.plugins.spreadsheet_import.reading.xls import read_xls_styles
from bot.plugins.spreadsheet_import.reading.xlsx import trim_xlsx
from bot.plugins.spreadsheet_import.repairs import unwrap_cell

MAX_UNPACKED_BYTES = 256 * 1024 * 1024
UNCALCULATED = "#FORMULA?"
"""Stands for a formula without a stored result. It has the form of a formula's error."""

_ZIP_MAGIC = b"PK\x03\x04"
OLE_MAGIC = b"\xd0\xcf\x11\xe0"
_ENCRYPTION_MARKER = "EncryptedPackage".encode("utf-16-le")
_XLS_DIMENSIONS = re.compile(rb"(?s)\0\x02\x0e\0..\0\0..[\0\x01]\0.\0.[\0\x01]\0\0")
"""A sheet's used range. Source: MS-XLS, section 2.4.90.

Calamine reserves memory for all of it, although it includes cells that are only formatted.
"""
_EMPTY_XLS_DIMENSIONS = b"\0\x02\x0e\0" + bytes(14)
_CSV_CHARSETS = ("utf_16", "cp1251", "cp866", "cp1252", "mac_cyrillic")
"""What Excel and accounting programs write besides UTF-8."""
_SEPARATORS = ";\t,|"
_LINE = re.compile(r"[^\r\n]*(?:\r\n?|\n)|[^\r\n]+")
_SAMPLE_CHARS = 100_000
_SEPARATOR_SAMPLE_LINES = 100

_MAX_CELL_CHARS = 32_767
"""Excel's limit."""

Row = tuple[int, tuple[str, ...]]
"""The 1-based row number and the row's cells."""
_Grid = dict[int, dict[int, str]]
"""The texts of the cells that are not empty, by row and column, both counted from 0."""


class FirstRows(list[Row]):
    """The beginning of a sheet that has more than MAX_ROWS."""


class FirstColumns(list[Row]):
    """The rows of a sheet that has more to the right of column IV."""


class NumberCell(str):
    """The text of a cell that holds a real number: "1.125", "15%" or "$1200".

    Unlike a typed "1.125", it can be read in only one way.
    """

    __slots__ = ()


class NumberCellWithoutFormat(NumberCell):
    """A number from a file whose formats cannot be read, so that "0.15" may be shown as 15%."""

    __slots__ = ()


class CoveredCell(str):
    """An empty cell over which a merged cell on its left extends."""

    __slots__ = ()


class ExcludedCell(str):  # noqa: SLOT000 - it has an attribute
    """A cell that is struck out, or in a hidden row. It reads as empty."""

    text: str
    """What it holds, by which the user knows the row that was left out."""


class UnreadableReason(StrEnum):
    BROKEN = "broken"
    PROTECTED = "protected"
    TOO_LARGE = "too_large"
    SPREAD_OUT = "spread_out"
    """An XLS file needs too much memory, for which one far cell is enough."""


class UnreadableSpreadsheetError(Exception):
    """The file is corrupt, password-protected or too large."""

    def __init__(self, reason: UnreadableReason) -> None:
        super().__init__(reason)
        self.reason = reason


def read_sheets(content: bytes) -> dict[str, list[Row]]:
    """Return the non-empty rows of each visible, non-empty sheet, by sheet name.

    The format is detected from the content; a CSV file has one sheet, named "". A sheet with more
    than MAX_ROWS is given as `FirstRows`, unless the file has no other to import.

    Raises:
        UnreadableSpreadsheetError: If the file is corrupt, password-protected or too large.
    """
    if content.startswith((_ZIP_MAGIC, OLE_MAGIC)):
        sheets = dict(_read_workbook(content))
    else:
        sheets = {"": _list_csv_rows(content)}
    sheets = {name: rows for name, rows in sheets.items() if rows}
    if sheets and all(isinstance(rows, FirstRows) for rows in sheets.values()):
        raise UnreadableSpreadsheetError(UnreadableReason.TOO_LARGE)
    return sheets


def _read_workbook(content: bytes) -> Iterator[tuple[str, list[Row]]]:
    _check_unpacked_size(content)
    xls_styles = read_xls_styles(content) if content.startswith(OLE_MAGIC) else {}
    file, trimmed_sheets = _trim(content)
    try:
        book = calamine.CalamineWorkbook.from_filelike(file)
        for sheet in book.sheets_metadata:
            if sheet.visible is calamine.SheetVisibleEnum.Visible:
                cells = book.get_sheet_by_name(sheet.name)
                if sheet.name in trimmed_sheets:
                    yield sheet.name, _read_trimmed_sheet(cells, trimmed_sheets[sheet.name])
                else:
                    yield sheet.name, _read_whole_sheet(cells, xls_styles.get(sheet.name))
    except calamine.PasswordError:
        raise UnreadableSpreadsheetError(UnreadableReason.PROTECTED) from None
    except calamine.CalamineError:
        if _ENCRYPTION_MARKER in content:
            raise UnreadableSpreadsheetError(UnreadableReason.PROTECTED) from None
        raise UnreadableSpreadsheetError(UnreadableReason.BROKEN) from None


def _trim(content: bytes) -> tuple[io.BytesIO, dict[str, TrimmedSheet]]:
    """Return a trimmed XLSX or ODS file with its sheets; an XLS or a damaged one without them."""
    if content.startswith(OLE_MAGIC):
        return io.BytesIO(_XLS_DIMENSIONS.sub(_EMPTY_XLS_DIMENSIONS, content)), {}
    try:
        with ZipFile(io.BytesIO(content)) as archive:
            is_ods = CONTENT_PART in archive.namelist()
            book = trim_ods(archive) if is_ods else trim_xlsx(archive)
        filled = [sheet for sheet in book.sheets.values() if sheet.rows]
        if not (filled and all(sheet.is_oversized for sheet in filled)):
            file = copy_with_parts(content, book.parts)
            for sheet in filled:
                sheet.rows.clear()  # frees the memory for calamine
            return file, book.sheets
    except MemoryError:
        raise
    except Exception:  # noqa: BLE001 - zipfile, zlib and lxml each have their own errors
        return io.BytesIO(content), {}
    raise UnreadableSpreadsheetError(UnreadableReason.TOO_LARGE)


def _read_trimmed_sheet(cells: calamine.CalamineSheet, trimmed: TrimmedSheet) -> list[Row]:
    if cells.start is None:
        return []
    numbered_rows = zip(trimmed.row_numbers, cells.iter_rows(), strict=False)
    grid = _to_grid(numbered_rows, cells.start[1], trimmed.styles)
    if trimmed.is_oversized:
        return _list_first_rows(grid, trimmed.styles)
    if trimmed.has_far_cells:
        return FirstColumns(_list_shown_rows(grid, trimmed.styles))
    return _list_shown_rows(grid, trimmed.styles)


def _read_whole_sheet(cells: calamine.CalamineSheet, styles: SheetStyles | None) -> list[Row]:
    """Read a sheet of an XLS file or of a damaged one, whose `styles` are None."""
    if cells.start is None:
        return []
    if styles is None:
        styles = SheetStyles(is_known=False, merged=list(cells.merged_cell_ranges or ()))
    grid = _to_grid(enumerate(cells.iter_rows()), cells.start[1], styles, limit=MAX_ROWS + 1)
    if len(grid) > MAX_ROWS:
        return _list_first_rows(grid, styles)
    return _list_shown_rows(grid, styles)


def _list_first_rows(grid: _Grid, styles: SheetStyles) -> FirstRows:
    return FirstRows(_list_shown_rows(dict(islice(grid.items(), GLANCED_ROWS)), styles))


def _check_unpacked_size(content: bytes) -> None:
    if not content.startswith(_ZIP_MAGIC):
        return
    try:
        size = measure_unpacked_bytes(content)
    except BadZipFile:
        raise UnreadableSpreadsheetError(UnreadableReason.BROKEN) from None
    if size > MAX_UNPACKED_BYTES:
        raise UnreadableSpreadsheetError(UnreadableReason.TOO_LARGE)


def _to_grid(
    rows: Iterable[tuple[int, Sequence[object]]],
    first_column: int,
    styles: SheetStyles,
    limit: int | None = None,
) -> _Grid:
    """Return the rows that are not blank, and no more than `limit` of them.

    Args:
        first_column: How many empty columns `rows` lack at their start.
    """
    grid = {}
    for row, values in rows:
        if values.count("") == len(values):  # a stray cell can bring 65,000 such rows
            continue
        texts = {}
        for column, value in enumerate(values, first_column):
            if value != "":
                texts[column] = _cell_text(value, (row, column), styles)
        if any(map(str.strip, texts.values())):
            grid[row] = texts
        if len(grid) == limit:
            break
    return grid


def _list_shown_rows(grid: _Grid, styles: SheetStyles) -> list[Row]:
    """Return the rows that are not empty, without hidden columns and blank ones at either side."""
    filled = {column for texts in grid.values() for column, text in texts.items() if text.strip()}
    if not filled:
        return []
    columns = set(range(min(filled), max(filled) + 1)) - styles.hidden_columns
    for row, column in styles.uncalculated:
        if row in grid:
            grid[row][column] = UNCALCULATED
    for first, last in styles.merged:
        _spread_merged_cell(grid, first, last, columns, styles)

    visible = sorted(columns)
    shown_rows = []
    for row, texts in grid.items():
        if any(texts.get(column, "").strip() for column in visible):
            cells = [_unless_excluded(texts.get(each, ""), (row, each), styles) for each in visible]
            shown_rows.append((row + 1, tuple(cells)))
    return shown_rows


def _spread_merged_cell(
    grid: _Grid, first: Place, last: Place, visible_columns: set[int], styles: SheetStyles
) -> None:
    """Repeat a merged cell in each of its rows, in the first of its columns that is visible."""
    top, left = first
    bottom, right = last
    if top not in grid:
        return
    text = grid[top].get(left, "")
    columns = sorted(column for column in visible_columns if left <= column <= right)
    for row in grid.keys() & range(top, bottom + 1):
        for column in columns:
            grid[row][column] = text if column == columns[0] else CoveredCell()
            styles.cells[row, column] = styles.cells.get(first, PLAIN)


def _unless_excluded(text: str, place: Place, styles: SheetStyles) -> str:
    is_excluded = place[0] in styles.hidden_rows or styles.cells.get(place, PLAIN).is_struck_out
    if not (text and is_excluded):
        return text
    excluded = ExcludedCell()
    excluded.text = text
    return excluded


def _cell_text(cell: object, place: Place, styles: SheetStyles) -> str:
    """Format a cell as Excel displays it."""
    if isinstance(cell, int | float) and not isinstance(cell, bool) and math.isfinite(cell):
        text = unwrap_cell(format_number(cell, styles.cells.get(place, PLAIN).number_format))
        return NumberCell(text) if styles.is_known else NumberCellWithoutFormat(text)
    if isinstance(cell, datetime) and (cell.hour or cell.minute):
        return f"{cell:%d.%m.%Y %H:%M}"
    if isinstance(cell, date):
        return f"{cell:%d.%m.%Y}"
    return unwrap_cell(str(cell)[:_MAX_CELL_CHARS])


def _list_csv_rows(content: bytes) -> list[Row]:
    rows: list[Row] = []
    for number, cells in enumerate(_read_csv(content), start=1):
        if not any(cells):
            continue
        texts = tuple(unwrap_cell(cell[:_MAX_CELL_CHARS]) for cell in cells)
        if any(map(str.strip, texts)):
            rows.append((number, texts))
        if len(rows) > MAX_ROWS:
            return FirstRows(rows[:GLANCED_ROWS])
    return rows


def _read_csv(content: bytes) -> Iterator[list[str]]:
    """Yield the rows in any likely encoding and separator: Russian Excel writes cp1251 and ";"."""
    text = decode_text(content, _CSV_CHARSETS)
    if "\0" in text:
        raise UnreadableSpreadsheetError(UnreadableReason.BROKEN)
    first_line = text[:_SAMPLE_CHARS].partition("\n")[0]
    directive = first_line.strip().strip('"')
    if directive.lower().startswith("sep="):
        separator = directive[4:5] or ";"
        yield []  # keeps the row numbers aligned with the file
        text = text[len(first_line) + 1 :]
    else:
        separator = max(_SEPARATORS, key=lambda candidate: _separator_score(text, candidate))
    try:
        yield from _split_rows(text, separator, _escape_stray_quotes(text, separator))
    except (csv.Error, ValueError):
        raise UnreadableSpreadsheetError(UnreadableReason.BROKEN) from None


def _escape_stray_quotes(text: str, separator: str) -> Iterator[str]:
    """Yield the lines with each cell properly quoted, or `csv` would read `"Лад" ООО` as `Лад ООО`.

    It goes row by row, so that the rest of an oversized file is not read.
    """
    ends = re.escape(separator) + r"\r\n"
    quoted = rf'"(?>(?:[^"]++|"")*)" *(?![^{ends}])'
    cell = re.compile(rf"{quoted}|(?P<bare>[^{ends}]+)")
    row = re.compile(rf"(?:{quoted}|[^{ends}]+|{re.escape(separator)}+)*(?:\r\n?|\n|\Z)")
    for match in row.finditer(text):
        yield from _split_lines(cell.sub(_quote_if_bare, match[0]))


def _quote_if_bare(cell: re.Match[str]) -> str:
    if not cell["bare"]:
        return cell[0]
    escaped = cell[0].replace('"', '""')
    return f'"{escaped}"'


def _split_lines(text: str) -> Iterator[str]:
    return (line[0] for line in _LINE.finditer(text))


def _split_rows(text: str, separator: str, lines: Iterable[str]) -> Iterator[list[str]]:
    """Yield the rows of `lines`, which are those of `text`, perhaps with other quotes."""
    # If every line is a whole row, an unpaired quote must not join it to the next one.
    first_lines = islice(filter(str.strip, _split_lines(text)), 2 * MAX_ROWS)
    counts = {line.count(separator) for line in first_lines}
    if len(counts) == 1 and 0 not in counts:
        for line in lines:
            yield from csv.reader([line], delimiter=separator)
    else:
        yield from csv.reader(lines, delimiter=separator)


def _separator_score(text: str, separator: str) -> int:
    """Count the rows that `separator` splits, and again those of the commonest width.

    Commas also occur in lists of names only, so they must split half of the rows. `csv.Sniffer`
    expects neither such lists nor title rows.
    """
    sample = "\n".join(text[:_SAMPLE_CHARS].splitlines()[:_SEPARATOR_SAMPLE_LINES])
    rows = _split_rows(sample, separator, _split_lines(sample))
    widths = Counter(len(row) for row in rows if row)
    unsplit = widths.pop(1, 0)
    if separator == "," and widths.total() < unsplit:
        return 0
    return widths.total() + max(widths.values(), default=0)
