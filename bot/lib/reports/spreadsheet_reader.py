"""Reads uploaded XLSX, XLS, ODS and CSV files as rows of text.

A crafted file can exhaust memory or CPU time, so use this only in a child process with limits.
"""

from __future__ import annotations

import csv
import io
import re
import zipfile
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from datetime import date, datetime
from enum import StrEnum

import python_calamine as calamine

MAX_UNPACKED_BYTES = 256 * 1024 * 1024

_ZIP_MAGIC = b"PK\x03\x04"
_OLE_MAGIC = b"\xd0\xcf\x11\xe0"
_ENCRYPTION_MARKER = "EncryptedPackage".encode("utf-16-le")
_ENCODING_BY_BOM = {b"\xef\xbb\xbf": "utf-8-sig", b"\xff\xfe": "utf-16", b"\xfe\xff": "utf-16"}
_SEPARATORS = ";\t,|"
_SAMPLE_CHARS = 100_000
_SEPARATOR_SAMPLE_LINES = 100
_FORMULA_ESCAPE = re.compile("^'(?=[=+@-])")
"""The apostrophe that stops a CSV cell from being treated as a formula."""

_WRAPPED_NUMBER = re.compile(r'^="([^"]*)"$|^(\d{8,})[.,]0+$')
"""How exports write identifiers and phones: `="0549900018"` or `5499000018.0`."""

_EXACT_INTEGER_LIMIT = 10**15
"""Excel stores integers below this without losing digits."""

_MAX_CELL_CHARS = 32_767
"""Excel's limit."""

Row = tuple[int, tuple[str, ...]]
"""The 1-based row number and the row's cells."""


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
        for sheet in book.sheets_metadata:
            if sheet.visible is calamine.SheetVisibleEnum.Visible:
                cells = book.get_sheet_by_name(sheet.name)
                yield sheet.name, list(_non_empty_rows(cells.iter_rows() if cells.height else ()))
    except calamine.PasswordError:
        raise UnreadableSpreadsheetError(UnreadableReason.PROTECTED) from None
    except calamine.CalamineError:
        is_protected = _ENCRYPTION_MARKER in content
        raise UnreadableSpreadsheetError(
            UnreadableReason.PROTECTED if is_protected else UnreadableReason.BROKEN
        ) from None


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


def _non_empty_rows(rows: Iterable[Sequence[object]]) -> Iterator[Row]:
    for number, row in enumerate(rows, start=1):
        if row.count("") == len(row):  # one stray cell can bring a million such rows
            continue
        cells = tuple(map(_cell_text, row))
        if any(map(str.strip, cells)):
            yield number, cells


def _cell_text(cell: object) -> str:
    """Format a cell as Excel displays it; calamine returns every number as a float."""
    if isinstance(cell, float) and cell.is_integer() and abs(cell) < _EXACT_INTEGER_LIMIT:
        return str(int(cell))
    if isinstance(cell, date):
        has_time = isinstance(cell, datetime) and (cell.hour or cell.minute)
        return f"{cell:%d.%m.%Y %H:%M}" if has_time else f"{cell:%d.%m.%Y}"
    return _FORMULA_ESCAPE.sub("", _WRAPPED_NUMBER.sub(r"\1\2", str(cell)[:_MAX_CELL_CHARS]))


def _read_csv(content: bytes) -> Iterator[list[str]]:
    """Detect the encoding and separator: Russian Excel writes cp1251 and semicolons."""
    text = _decode(content)
    if "\0" in text:
        raise UnreadableSpreadsheetError(UnreadableReason.BROKEN)
    first_line, _, rest = text.partition("\n")
    if first_line.strip().strip('"').lower().startswith("sep="):
        separator = first_line.strip().strip('"')[4:5] or ";"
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
    cell = re.compile(rf'"(?:[^"]|"")*+" *(?![^{ends}])|(?P<bare>[^{ends}]+)')
    return cell.sub(lambda m: '"' + m[0].replace('"', '""') + '"' if m["bare"] else m[0], text)


def _split_rows(text: str, separator: str) -> Iterator[list[str]]:
    lines = io.StringIO(text, newline="").readlines()
    # If every line is a whole row, an unpaired quote must not join it to the next one.
    counts = {line.count(separator) for line in lines if line.strip()}
    blocks = [[line] for line in lines] if len(counts) == 1 and all(counts) else [lines]
    for block in blocks:
        yield from csv.reader(block, delimiter=separator)


def _decode(content: bytes) -> str:
    bom_encoding = next(
        (name for bom, name in _ENCODING_BY_BOM.items() if content.startswith(bom)), ""
    )
    try:
        return content.decode(bom_encoding or "utf-8")
    except UnicodeDecodeError:
        readings = (content.decode(encoding, "replace") for encoding in ("cp1251", "cp866"))
        return max(readings, key=lambda text: len(re.findall("[А-я]{3}", text[:_SAMPLE_CHARS])))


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
