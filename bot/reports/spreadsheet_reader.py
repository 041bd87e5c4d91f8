"""Reads uploaded XLSX, XLS, ODS and CSV files as rows of text.

A crafted file can exhaust memory or CPU time, so use this only in a child process with limits.
"""

from __future__ import annotations

import csv
import io
import re
import zipfile
from collections.abc import Iterable, Iterator
from datetime import date, datetime
from enum import StrEnum

LARGEST = 256 * 1024 * 1024

_ZIP, _OLD_OFFICE = b"PK\x03\x04", b"\xd0\xcf\x11\xe0"
_ENCRYPTED = "EncryptedPackage".encode("utf-16-le")
_MARKS = {b"\xef\xbb\xbf": "utf-8-sig", b"\xff\xfe": "utf-16", b"\xfe\xff": "utf-16"}
_SEPARATORS = ";\t,"
_QUOTED = re.compile("^'(?=[=+@-])")
"""The apostrophe that stops a CSV cell from being treated as a formula."""

_EXACT = 10**15
"""Excel stores integers below this without losing digits."""

_LONGEST_CELL = 32_767
"""Excel's limit."""

Row = tuple[int, tuple[str, ...]]
"""The 1-based row number and the row's cells."""


class Fault(StrEnum):
    BROKEN = "broken"
    PROTECTED = "protected"
    TOO_LARGE = "too_large"


class Unreadable(Exception):  # noqa: N818 - an answer with a reason, not a bug
    """The file is corrupt, password-protected or too large."""

    def __init__(self, fault: Fault) -> None:
        super().__init__(fault)
        self.fault = fault


def read_sheets(content: bytes) -> Iterator[list[Row]]:
    """Yield the non-empty rows of each visible sheet, as (row number, cell texts).

    The format is detected from the content; a CSV file has one sheet.

    Raises:
        UnreadableSpreadsheetError: If the file is corrupt, password-protected or too large.
    """
    if content.startswith((_ZIP, _OLD_OFFICE)):
        yield from _workbook(content)
    else:
        yield list(_filled(_separated(content)))


def _workbook(content: bytes) -> Iterator[list[Row]]:
    from python_calamine import (  # noqa: PLC0415 - imported lazily to keep start-up fast
        CalamineError,
        CalamineWorkbook,
        PasswordError,
        SheetVisibleEnum,
    )

    _check_size(content)
    try:
        book = CalamineWorkbook.from_filelike(io.BytesIO(content))
        for sheet in book.sheets_metadata:
            if sheet.visible is SheetVisibleEnum.Visible:
                yield list(_filled(book.get_sheet_by_name(sheet.name).iter_rows()))
    except PasswordError:
        raise Unreadable(Fault.PROTECTED) from None
    except CalamineError:
        is_protected = _ENCRYPTED in content
        raise Unreadable(Fault.PROTECTED if is_protected else Fault.BROKEN) from None


def _check_size(content: bytes) -> None:
    if not content.startswith(_ZIP):
        return
    try:
        with zipfile.ZipFile(io.BytesIO(content)) as parts:
            size = sum(part.file_size for part in parts.infolist())
    except (zipfile.BadZipFile, ValueError):
        raise Unreadable(Fault.BROKEN) from None
    if size > LARGEST:
        raise Unreadable(Fault.TOO_LARGE)


def _filled(rows: Iterable[Iterable[object]]) -> Iterator[Row]:
    for number, row in enumerate(rows, start=1):
        cells = tuple(map(_text, row))
        if any(map(str.strip, cells)):
            yield number, cells


def _text(cell: object) -> str:
    """Format a cell as Excel displays it; calamine returns every number as a float."""
    if isinstance(cell, float) and cell.is_integer() and abs(cell) < _EXACT:
        return str(int(cell))
    if isinstance(cell, date):
        has_time = isinstance(cell, datetime) and (cell.hour or cell.minute)
        return f"{cell:%d.%m.%Y %H:%M}" if has_time else f"{cell:%d.%m.%Y}"
    return _QUOTED.sub("", str(cell)[:_LONGEST_CELL])


def _separated(content: bytes) -> Iterator[list[str]]:
    """Detect the encoding and separator: Russian Excel writes cp1251 and semicolons."""
    text = _decoded(content)
    if "\0" in text:
        raise Unreadable(Fault.BROKEN)
    first, _, rest = text.partition("\n")
    if first.strip().strip('"').lower().startswith("sep="):
        separator = first.strip().strip('"')[4:5] or ";"
        yield []  # keeps the row numbers aligned with the file
        text = rest
    else:
        separator = max(_SEPARATORS, key=_beginning(text).count)
    try:
        yield from csv.reader(io.StringIO(text, newline=""), delimiter=separator)
    except csv.Error:
        raise Unreadable(Fault.BROKEN) from None


def _decoded(content: bytes) -> str:
    marked = next((how for mark, how in _MARKS.items() if content.startswith(mark)), "")
    for encoding in (marked or "utf-8", "cp1251"):
        try:
            return content.decode(encoding)
        except UnicodeDecodeError:
            continue
    raise Unreadable(Fault.BROKEN)


def _beginning(text: str) -> str:
    return "\n".join(text[:5000].splitlines()[:10])
