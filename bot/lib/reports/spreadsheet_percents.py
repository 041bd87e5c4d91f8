"""Finds the cells of a workbook that are formatted as percentages.

A cell that shows "15%" holds 0.15, and calamine reads only that number.
"""

from __future__ import annotations

import io
import re
import zipfile
from collections.abc import Iterator
from typing import Any

from lxml import etree

Places = set[tuple[int, int]]
"""Cells as (row, column), both counted from 0."""

_BUILT_IN_PERCENT_FORMATS = ("9", "10")
"""The ids of "0%" and "0.00%". Source: ECMA-376, part 1, section 18.8.30."""
_LITERAL_IN_FORMAT = re.compile(r'"[^"]*"|[\\_*].|\[[^\]]*\]')
"""A part of a number format in which a percent sign does not multiply by 100."""
_CELL_REFERENCE = re.compile(r"([A-Z]+)([0-9]+)")
_LETTER_COUNT = 26
_MAX_REPEATS = 1000
_RELATIONSHIP_ID = "{http://schemas.openxmlformats.org/officeDocument/2006/relationships}id"
_ODS_TABLE = "{urn:oasis:names:tc:opendocument:xmlns:table:1.0}"
_ODS_VALUE_TYPE = "{urn:oasis:names:tc:opendocument:xmlns:office:1.0}value-type"

_Element = Any
"""An lxml element; the library is published without types."""


def find_percent_cells(content: bytes) -> dict[str, Places] | None:
    """Return the percent cells of an XLSX or ODS file, by sheet name.

    The result is None if the formats cannot be read, as in an XLS file.
    """
    try:
        with zipfile.ZipFile(io.BytesIO(content)) as archive:
            if "content.xml" in archive.namelist():
                return dict(_read_ods(archive))
            return dict(_read_xlsx(archive))
    except MemoryError:
        raise
    except Exception:  # noqa: BLE001 - zipfile, zlib and lxml each have their own errors
        return None


def _parse(content: bytes) -> _Element:
    return etree.fromstring(content, etree.XMLParser(resolve_entities=False))


def _read_xlsx(archive: zipfile.ZipFile) -> Iterator[tuple[str, Places]]:
    styles = _list_percent_styles(_parse(archive.read("xl/styles.xml")))
    if not styles:
        return
    paths = {}
    for relationship in _parse(archive.read("xl/_rels/workbook.xml.rels")).iter("{*}Relationship"):
        target = relationship.get("Target").removeprefix("/xl/")
        paths[relationship.get("Id")] = f"xl/{target}"
    for sheet in _parse(archive.read("xl/workbook.xml")).iter("{*}sheet"):
        places = set()
        with archive.open(paths[sheet.get(_RELATIONSHIP_ID)]) as stream:
            for _event, row in etree.iterparse(stream, tag="{*}row", resolve_entities=False):
                for cell in row:
                    if len(cell) and cell.get("s", "0") in styles:
                        places.add(_to_place(cell.get("r")))
                row.clear()
        yield sheet.get("name"), places


def _list_percent_styles(stylesheet: _Element) -> set[str]:
    """Return the numbers by which cells refer to the styles with a percent format."""
    format_ids = set(_BUILT_IN_PERCENT_FORMATS)
    for number_format in stylesheet.iterfind("{*}numFmts/{*}numFmt"):
        if "%" in _LITERAL_IN_FORMAT.sub("", number_format.get("formatCode")):
            format_ids.add(number_format.get("numFmtId"))
    styles = set()
    for number, style in enumerate(stylesheet.iterfind("{*}cellXfs/{*}xf")):
        if style.get("numFmtId") in format_ids:
            styles.add(str(number))
    return styles


def _to_place(reference: str) -> tuple[int, int]:
    """Return (4, 1) for "B5"."""
    [(letters, row)] = _CELL_REFERENCE.findall(reference)
    column = 0
    for letter in letters:
        column = column * _LETTER_COUNT + ord(letter) - ord("A") + 1
    return int(row) - 1, column - 1


def _read_ods(archive: zipfile.ZipFile) -> Iterator[tuple[str, Places]]:
    content = archive.read("content.xml")
    if b"percentage" not in content:
        return
    for table in _parse(content).iter(f"{_ODS_TABLE}table"):
        places: Places = set()
        first_row = 0
        for row in table.iter(f"{_ODS_TABLE}table-row"):
            repeats = int(row.get(f"{_ODS_TABLE}number-rows-repeated", 1))
            for column in _list_percent_columns(row):
                for offset in range(min(repeats, _MAX_REPEATS)):
                    places.add((first_row + offset, column))
            first_row += repeats
        yield table.get(f"{_ODS_TABLE}name"), places


def _list_percent_columns(row: _Element) -> Iterator[int]:
    first_column = 0
    for cell in row:
        repeats = int(cell.get(f"{_ODS_TABLE}number-columns-repeated", 1))
        if cell.get(_ODS_VALUE_TYPE) == "percentage":
            yield from range(first_column, first_column + min(repeats, _MAX_REPEATS))
        first_column += repeats
