"""What `xlsx` and `ods` share: both read a sheet row by row, and keep only the filled rows.

Calamine holds the whole rectangle between a sheet's farthest cells in memory: 880 MB for a space in
Z1048576. So it is given a copy of the file in which the filled rows follow one another.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from io import BytesIO
from shutil import copyfileobj
from typing import IO, Any
from zipfile import ZIP_DEFLATED, ZipFile

from lxml import etree

from bot.plugins.spreadsheet_import.reading.styles import SheetStyles

MAX_ROWS = 5000
"""How many filled rows the imported sheet may have."""
MAX_READ_COLUMNS = 256
"""Cells to the right of column IV are not read."""
GLANCED_ROWS = 60
"""How much of an unread sheet shows whether it has participants."""

Element = Any
"""An lxml element; the library is published without types."""


@dataclass
class TrimmedSheet:
    """The filled rows of a sheet; only the first ones if it has too many."""

    styles: SheetStyles = field(default_factory=SheetStyles)
    """By the cells' places in the original."""
    rows: list[bytes] = field(default_factory=list)
    """As XML."""
    row_numbers: list[int] = field(default_factory=list)
    """Where each of them is in the original, counted from 0."""
    shown_count: int = 0
    """How many rows have something in a column that is not hidden."""
    has_far_cells: bool = False
    """Whether something stands to the right of the columns that are read."""

    @property
    def is_oversized(self) -> bool:
        return self.shown_count > MAX_ROWS

    def add_row(self, number: int, xml: bytes, filled_column: int) -> None:
        """`filled_column` is a hidden one only if the row has nothing in the others."""
        self.rows.append(xml)
        self.row_numbers.append(number)
        if filled_column not in self.styles.hidden_columns:
            self.shown_count += 1
        if self.is_oversized:
            del self.rows[GLANCED_ROWS:]


@dataclass
class TrimmedBook:
    sheets: dict[str, TrimmedSheet] = field(default_factory=dict)
    """By name."""
    parts: dict[str, list[bytes]] = field(default_factory=dict)
    """The pieces of XML that replace parts of the file, by the part's name."""


def load_part(archive: ZipFile, name: str) -> Element:
    """Return a small part of the file. A missing one is empty."""
    if name not in archive.namelist():
        return etree.Element("missing")
    return etree.fromstring(archive.read(name), etree.XMLParser(resolve_entities=False))


def stream_elements(stream: IO[bytes], *tags: str) -> Iterator[Element]:
    """Yield the elements with these tags as they end, and then drop them from memory."""
    for _event, element in etree.iterparse(stream, tag=tags, resolve_entities=False):
        yield element
        element.clear()
        while element.getprevious() is not None:
            del element.getparent()[0]


def copy_with_parts(content: bytes, parts: Mapping[str, list[bytes]]) -> BytesIO:
    """Return a copy of a workbook with these parts replaced, and without its pictures."""
    result = BytesIO()
    with (
        ZipFile(BytesIO(content)) as original,
        ZipFile(result, "w", ZIP_DEFLATED, compresslevel=1) as copy,
    ):
        for name in original.namelist():
            if name.startswith(("xl/media/", "Pictures/")):
                continue
            with original.open(name) as source, copy.open(name, "w") as target:
                if name in parts:
                    target.writelines(parts[name])
                else:
                    copyfileobj(source, target)
    result.seek(0)
    return result
