"""Spreadsheets that people send, as rows of text: XLSX, XLS, ODS and CSV as offices write it.

A file may be made to use up all memory or time: read it in a process of its own, with limits.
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
"""How many bytes the parts of a workbook may take once they are unpacked."""

_ZIP, _OLD_OFFICE = b"PK\x03\x04", b"\xd0\xcf\x11\xe0"
_ENCRYPTED = "EncryptedPackage".encode("utf-16-le")
_MARKS = {b"\xef\xbb\xbf": "utf-8-sig", b"\xff\xfe": "utf-16", b"\xfe\xff": "utf-16"}
_SEPARATORS = ";\t,"
_QUOTED = re.compile("^'(?=[=+@-])")
"""The sign by which a text with separators says that no formula begins."""

_EXACT = 10**15
"""Excel keeps whole numbers below this digit by digit."""

_LONGEST_CELL = 32_767
"""Excel takes no longer one."""

Row = tuple[int, tuple[str, ...]]
"""The number of a row as Excel shows it, and its cells."""


class Fault(StrEnum):
    """Why a file cannot be read."""

    BROKEN = "broken"
    PROTECTED = "protected"
    TOO_LARGE = "too_large"


class Unreadable(Exception):  # noqa: N818 - an answer with a reason, not a bug
    """The file is no spreadsheet that can be read."""

    def __init__(self, fault: Fault) -> None:
        """Keep the reason."""
        super().__init__(fault)
        self.fault = fault


def read_sheets(content: bytes) -> Iterator[list[Row]]:
    """Yield the rows of each visible sheet, without empty ones; raises Unreadable."""
    if content.startswith((_ZIP, _OLD_OFFICE)):
        yield from _workbook(content)
    else:
        yield list(_filled(_separated(content)))


def _workbook(content: bytes) -> Iterator[list[Row]]:
    from python_calamine import (  # noqa: PLC0415 - nothing waits for it at start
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
    """Refuse a workbook whose parts are too large, before anything is unpacked."""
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
    """Write a cell as people see it: calamine gives every number as a fraction."""
    if isinstance(cell, float) and cell.is_integer() and abs(cell) < _EXACT:
        return str(int(cell))
    if isinstance(cell, date):
        has_time = isinstance(cell, datetime) and (cell.hour or cell.minute)
        return f"{cell:%d.%m.%Y %H:%M}" if has_time else f"{cell:%d.%m.%Y}"
    return _QUOTED.sub("", str(cell)[:_LONGEST_CELL])


def _separated(content: bytes) -> Iterator[list[str]]:
    """Read text with separators: Excel writes «;» and cp1251 where Russian is spoken."""
    text = _decoded(content)
    if "\0" in text:
        raise Unreadable(Fault.BROKEN)
    first, _, rest = text.partition("\n")
    if first.strip().strip('"').lower().startswith("sep="):
        separator = first.strip().strip('"')[4:5] or ";"
        yield []  # so that the numbers of the rows stay those of the file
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
    """Return the first lines, in which the headings stand."""
    return "\n".join(text[:5000].splitlines()[:10])
