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
from zipfile import BadZipFile

import python_calamine as calamine

from bot.lib.archives import measure_unpacked_bytes
from bot.lib.charsets import decode_text
from bot.plugins.spreadsheet_import.reading.number_formats import format_number
from bot.plugins.spreadsheet_import.reading.styles import PLAIN, Place, SheetStyles, read_styles
from bot.plugins.spreadsheet_import.repairs import unwrap_cell

MAX_UNPACKED_BYTES = 256 * 1024 * 1024
UNCALCULATED = "#FORMULA?"
"""Stands for a formula without a stored result. It has the form of a formula's error."""

_ZIP_MAGIC = b"PK\x03\x04"
_OLE_MAGIC = b"\xd0\xcf\x11\xe0"
_ENCRYPTION_MARKER = "EncryptedPackage".encode("utf-16-le")
_CSV_CHARSETS = ("utf_16", "cp1251", "cp866", "cp1252", "mac_cyrillic")
"""What Excel and accounting programs write besides UTF-8."""
_SEPARATORS = ";\t,|"
_SAMPLE_CHARS = 100_000
_SEPARATOR_SAMPLE_LINES = 100

_MAX_CELL_CHARS = 32_767
"""Excel's limit."""

Row = tuple[int, tuple[str, ...]]
"""The 1-based row number and the row's cells."""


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


class UnreadableSpreadsheetError(Exception):
    """The file is corrupt, password-protected or too large."""

    def __init__(self, reason: UnreadableReason) -> None:
        super().__init__(reason)
        self.reason = reason


def read_sheets(content: bytes) -> dict[str, list[Row]]:
    """Return the non-empty rows of each visible, non-empty sheet, by sheet name.

    The format is detected from the content; a CSV file has one sheet, named "".

    Raises:
        UnreadableSpreadsheetError: If the file is corrupt, password-protected or too large.
    """
    if content.startswith((_ZIP_MAGIC, _OLE_MAGIC)):
        sheets = dict(_read_workbook(content))
    else:
        sheets = {"": _list_shown_rows(_read_csv(content), SheetStyles())}
    return {name: rows for name, rows in sheets.items() if rows}


def _read_workbook(content: bytes) -> Iterator[tuple[str, list[Row]]]:
    _check_unpacked_size(content)
    try:
        book = calamine.CalamineWorkbook.from_filelike(io.BytesIO(content))
        styles_by_sheet = read_styles(content)
        for sheet in book.sheets_metadata:
            if sheet.visible is calamine.SheetVisibleEnum.Visible:
                cells = book.get_sheet_by_name(sheet.name)
                if cells.start is None:
                    continue
                styles = styles_by_sheet.get(sheet.name, SheetStyles(is_known=False))
                styles.merged += cells.merged_cell_ranges or ()
                yield sheet.name, _list_shown_rows(cells.iter_rows(), styles, cells.start[1])
    except calamine.PasswordError:
        raise UnreadableSpreadsheetError(UnreadableReason.PROTECTED) from None
    except calamine.CalamineError:
        if _ENCRYPTION_MARKER in content:
            raise UnreadableSpreadsheetError(UnreadableReason.PROTECTED) from None
        raise UnreadableSpreadsheetError(UnreadableReason.BROKEN) from None


def _check_unpacked_size(content: bytes) -> None:
    if not content.startswith(_ZIP_MAGIC):
        return
    try:
        size = measure_unpacked_bytes(content)
    except BadZipFile:
        raise UnreadableSpreadsheetError(UnreadableReason.BROKEN) from None
    if size > MAX_UNPACKED_BYTES:
        raise UnreadableSpreadsheetError(UnreadableReason.TOO_LARGE)


def _list_shown_rows(
    rows: Iterable[Sequence[object]], styles: SheetStyles, first_column: int = 0
) -> list[Row]:
    """Return the rows that are not empty, without the hidden columns.

    Args:
        first_column: How many empty columns `rows` lack at their start.
    """
    grid: dict[int, dict[int, str]] = {}
    for row, values in enumerate(rows):
        if values.count("") == len(values):  # one stray cell can bring a million such rows
            continue
        grid[row] = {}
        for column, value in enumerate(values, first_column):
            grid[row][column] = _cell_text(value, (row, column), styles)
    for row, column in styles.uncalculated:
        if column in grid.get(row, ()):
            grid[row][column] = UNCALCULATED
    for first, last in styles.merged:
        _spread_merged_cell(grid, first, last, styles)

    shown_rows = []
    for row, texts in grid.items():
        visible = [column for column in texts if column not in styles.hidden_columns]
        if any(texts[column].strip() for column in visible):
            cells = [_unless_excluded(texts[column], (row, column), styles) for column in visible]
            shown_rows.append((row + 1, tuple(cells)))
    return shown_rows


def _spread_merged_cell(
    grid: dict[int, dict[int, str]], first: Place, last: Place, styles: SheetStyles
) -> None:
    """Repeat a merged cell in each of its rows, in the first of its columns that is visible."""
    top, left = first
    bottom, right = last
    top_row = grid.get(top, {})
    text = top_row.get(left, "")
    columns = sorted((top_row.keys() & range(left, right + 1)) - styles.hidden_columns)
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


def _read_csv(content: bytes) -> Iterator[list[str]]:
    """Yield the rows in any likely encoding and separator: Russian Excel writes cp1251 and ";"."""
    text = decode_text(content, _CSV_CHARSETS)
    if "\0" in text:
        raise UnreadableSpreadsheetError(UnreadableReason.BROKEN)
    first_line, _, rest = text.partition("\n")
    directive = first_line.strip().strip('"')
    if directive.lower().startswith("sep="):
        separator = directive[4:5] or ";"
        yield []  # keeps the row numbers aligned with the file
        text = rest
    else:
        separator = max(_SEPARATORS, key=lambda candidate: _separator_score(text, candidate))
    try:
        yield from _split_rows(_escape_stray_quotes(text, separator), separator)
    except (csv.Error, ValueError):
        raise UnreadableSpreadsheetError(UnreadableReason.BROKEN) from None


def _escape_stray_quotes(text: str, separator: str) -> str:
    """Quote each cell that is not properly quoted, or `csv` would read `"Лад" ООО` as `Лад ООО`."""
    ends = re.escape(separator) + r"\r\n"
    cell = re.compile(rf'"(?>(?:[^"]++|"")*)" *(?![^{ends}])|(?P<bare>[^{ends}]+)')
    return cell.sub(_quote_if_bare, text)


def _quote_if_bare(cell: re.Match[str]) -> str:
    if not cell["bare"]:
        return cell[0]
    escaped = cell[0].replace('"', '""')
    return f'"{escaped}"'


def _split_rows(text: str, separator: str) -> Iterator[list[str]]:
    lines = io.StringIO(text, newline="").readlines()
    # If every line is a whole row, an unpaired quote must not join it to the next one.
    counts = {line.count(separator) for line in lines if line.strip()}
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
    widths = Counter(len(row) for row in _split_rows(sample, separator) if row)
    unsplit = widths.pop(1, 0)
    if separator == "," and widths.total() < unsplit:
        return 0
    return widths.total() + max(widths.values(), default=0)
