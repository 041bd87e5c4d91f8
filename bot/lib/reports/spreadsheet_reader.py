"""Reads uploaded XLSX, XLS, ODS and CSV files as rows of text.

A crafted file can exhaust memory or CPU time, so use this only in a child process with limits.
"""

from __future__ import annotations

import csv
import io
import math
import re
import zipfile
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from datetime import date, datetime
from decimal import Decimal
from enum import StrEnum

import python_calamine as calamine

from bot.lib.parsing.quantities import MAX_DIGITS, to_plain_digits
from bot.lib.parsing.spreadsheet_cells import unwrap_cell
from bot.lib.reports.spreadsheet_percents import Places, find_percent_cells
from bot.lib.vocabulary.alphabet import CYRILLIC_BASIC_LETTERS

MAX_UNPACKED_BYTES = 256 * 1024 * 1024

_ZIP_MAGIC = b"PK\x03\x04"
_OLE_MAGIC = b"\xd0\xcf\x11\xe0"
_ENCRYPTION_MARKER = "EncryptedPackage".encode("utf-16-le")
_ENCODING_BY_BOM = {b"\xef\xbb\xbf": "utf-8-sig", b"\xff\xfe": "utf-16", b"\xfe\xff": "utf-16"}
_SEPARATORS = ";\t,|"
_SAMPLE_CHARS = 100_000
_SEPARATOR_SAMPLE_LINES = 100

_MAX_CELL_CHARS = 32_767
"""Excel's limit."""

_RUSSIAN_LETTERS = re.compile(f"[{CYRILLIC_BASIC_LETTERS}]{{3}}")

Row = tuple[int, tuple[str, ...]]
"""The 1-based row number and the row's cells."""


class NumberCell(str):
    """The text of a cell that holds a real number: "1.125", or "15%" in a percent format.

    Unlike a typed "1.125", it can be read in only one way.
    """

    __slots__ = ()


class NumberCellWithoutFormat(NumberCell):
    """A number from a file whose formats cannot be read, so that "0.15" may be shown as 15%."""

    __slots__ = ()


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
        sheets = {"": list(_non_empty_rows(_read_csv(content)))}
    return {name: rows for name, rows in sheets.items() if rows}


def _read_workbook(content: bytes) -> Iterator[tuple[str, list[Row]]]:
    _check_unpacked_size(content)
    try:
        book = calamine.CalamineWorkbook.from_filelike(io.BytesIO(content))
        percent_cells = find_percent_cells(content)
        for sheet in book.sheets_metadata:
            if sheet.visible is calamine.SheetVisibleEnum.Visible:
                cells = book.get_sheet_by_name(sheet.name)
                rows = cells.iter_rows() if cells.height else ()
                percents = None
                if percent_cells is not None and cells.start:
                    first_column = cells.start[1]  # the rows lack the empty columns before it
                    places = percent_cells.get(sheet.name, ())
                    percents = {(row, column - first_column) for row, column in places}
                yield sheet.name, list(_non_empty_rows(rows, percents))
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
        with zipfile.ZipFile(io.BytesIO(content)) as archive:
            size = sum(entry.file_size for entry in archive.infolist())
    except (zipfile.BadZipFile, NotImplementedError, ValueError):
        raise UnreadableSpreadsheetError(UnreadableReason.BROKEN) from None
    if size > MAX_UNPACKED_BYTES:
        raise UnreadableSpreadsheetError(UnreadableReason.TOO_LARGE)


def _non_empty_rows(
    rows: Iterable[Sequence[object]], percents: Places | None = None
) -> Iterator[Row]:
    """Yield rows of text. `percents` are the cells in a percent format; None if that is unknown."""
    for number, row in enumerate(rows, start=1):
        if row.count("") == len(row):  # one stray cell can bring a million such rows
            continue
        cells = []
        for column, cell in enumerate(row):
            if isinstance(cell, bool) or not isinstance(cell, int | float):
                cells.append(_cell_text(cell))
            elif not math.isfinite(cell):
                cells.append(str(cell))
            elif percents is None:
                cells.append(NumberCellWithoutFormat(_number_text(cell)))
            elif (number - 1, column) in percents:
                cells.append(NumberCell(f"{_number_text(cell, factor=100)}%"))
            else:
                cells.append(NumberCell(_number_text(cell)))
        if any(map(str.strip, cells)):
            yield number, tuple(cells)


def _number_text(number: float, factor: int = 1) -> str:
    """Return the digits that Excel keeps, without the noise of 0.30000000000000004."""
    exact = Decimal(f"{number:.{MAX_DIGITS}g}") * factor
    if abs(exact) < 1:
        exact = round(exact, MAX_DIGITS)
    return to_plain_digits(exact + 0)  # adding turns -0 into 0


def _cell_text(cell: object) -> str:
    """Format a cell that is no number as Excel displays it."""
    if isinstance(cell, datetime) and (cell.hour or cell.minute):
        return f"{cell:%d.%m.%Y %H:%M}"
    if isinstance(cell, date):
        return f"{cell:%d.%m.%Y}"
    return unwrap_cell(str(cell)[:_MAX_CELL_CHARS])


def _read_csv(content: bytes) -> Iterator[list[str]]:
    """Yield the rows in any likely encoding and separator: Russian Excel writes cp1251 and ";"."""
    text = _decode(content)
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


def _decode(content: bytes) -> str:
    """Decode Unicode, or else the Windows or DOS encoding that gives more Russian words."""
    encoding = "utf-8"
    for bom, bom_encoding in _ENCODING_BY_BOM.items():
        if content.startswith(bom):
            encoding = bom_encoding
    try:
        return content.decode(encoding)
    except UnicodeDecodeError:
        readings = [content.decode("cp1251", "replace"), content.decode("cp866", "replace")]
        return max(readings, key=_count_russian_letter_runs)


def _count_russian_letter_runs(text: str) -> int:
    return len(_RUSSIAN_LETTERS.findall(text[:_SAMPLE_CHARS]))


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
