"""Reads how the sheets of a workbook look: number formats, and what is hidden or struck out.

Calamine reads only the stored values, such as 0.15 for a cell that shows "15%".
"""

from __future__ import annotations

import io
import re
import zipfile
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from itertools import product
from typing import Any

from lxml import etree

Place = tuple[int, int]
"""A cell as (row, column), both counted from 0."""

_BUILT_IN_FORMATS = {
    **dict.fromkeys(("1", "3", "37", "38", "41"), "0"),
    **dict.fromkeys(("2", "4", "39", "40", "43"), "0.00"),
    **dict.fromkeys(("5", "6", "42"), "$0"),
    **dict.fromkeys(("7", "8", "44"), "$0.00"),
    "9": "0%",
    "10": "0.00%",
}
"""By id, without the grouping of thousands. Source: ECMA-376, part 1, section 18.8.30."""
_TRUE = ("1", "true")
_CELL_REFERENCE = re.compile(r"([A-Z]+)([0-9]+)")
_LETTER_COUNT = 26
_MAX_REPEATS = 5000
_RELATIONSHIP_ID = "{http://schemas.openxmlformats.org/officeDocument/2006/relationships}id"
_ODS_TABLE = "{urn:oasis:names:tc:opendocument:xmlns:table:1.0}"
_ODS_STYLE = "{urn:oasis:names:tc:opendocument:xmlns:style:1.0}"
_ODS_NUMBER = "{urn:oasis:names:tc:opendocument:xmlns:datastyle:1.0}"
_ODS_VALUE_TYPE = "{urn:oasis:names:tc:opendocument:xmlns:office:1.0}value-type"

_Element = Any
"""An lxml element; the library is published without types."""


@dataclass(frozen=True)
class CellStyle:
    number_format: str = ""
    """In Excel's notation, such as "0.0%"; "" for the general one."""
    is_struck_out: bool = False


PLAIN = CellStyle()


@dataclass
class SheetStyles:
    is_known: bool = True
    """False for a file whose styles cannot be read."""
    cells: dict[Place, CellStyle] = field(default_factory=dict)
    hidden_rows: set[int] = field(default_factory=set)
    hidden_columns: set[int] = field(default_factory=set)
    uncalculated: list[Place] = field(default_factory=list)
    """The formulas whose results the file does not have."""
    merged: list[tuple[Place, Place]] = field(default_factory=list)
    """The first and last cell of each merged range of an ODS file. Calamine reads the others'."""


def read_styles(content: bytes) -> dict[str, SheetStyles]:
    """Return the styles of an XLSX or ODS file by sheet name; {} for another or a damaged one."""
    try:
        with zipfile.ZipFile(io.BytesIO(content)) as archive:
            if "content.xml" in archive.namelist():
                return dict(_read_ods(archive))
            return dict(_read_xlsx(archive))
    except MemoryError:
        raise
    except Exception:  # noqa: BLE001 - zipfile, zlib and lxml each have their own errors
        return {}


def _parse(archive: zipfile.ZipFile, name: str) -> _Element:
    """Return a part of the file. A missing one is empty."""
    if name not in archive.namelist():
        return etree.Element("missing")
    return etree.fromstring(archive.read(name), etree.XMLParser(resolve_entities=False))


def _read_xlsx(archive: zipfile.ZipFile) -> Iterator[tuple[str, SheetStyles]]:
    styles = _list_xlsx_styles(_parse(archive, "xl/styles.xml"))
    paths = {}
    for relationship in _parse(archive, "xl/_rels/workbook.xml.rels").iter("{*}Relationship"):
        target = relationship.get("Target").removeprefix("/xl/")
        paths[relationship.get("Id")] = f"xl/{target}"
    for entry in _parse(archive, "xl/workbook.xml").iter("{*}sheet"):
        sheet = SheetStyles()
        with archive.open(paths[entry.get(_RELATIONSHIP_ID)]) as stream:
            tags = ("{*}col", "{*}row")
            for _event, element in etree.iterparse(stream, tag=tags, resolve_entities=False):
                if element.tag.endswith("row"):
                    _read_xlsx_row(element, styles, sheet)
                elif element.get("hidden") in _TRUE:
                    columns = range(int(element.get("min")) - 1, int(element.get("max")))
                    sheet.hidden_columns.update(columns[:_MAX_REPEATS])
                element.clear()
        yield entry.get("name"), sheet


def _read_xlsx_row(row: _Element, styles: dict[str, CellStyle], sheet: SheetStyles) -> None:
    if row.get("hidden") in _TRUE:
        sheet.hidden_rows.add(int(row.get("r")) - 1)
    for cell in filter(len, row):
        style = styles.get(cell.get("s", "0"), PLAIN)
        if style != PLAIN:
            sheet.cells[_to_place(cell.get("r"))] = style
        if cell.find("{*}f") is None:
            continue
        result = cell.findtext("{*}v")
        if result is None or (not result and cell.get("t") != "str"):
            sheet.uncalculated.append(_to_place(cell.get("r")))


def _list_xlsx_styles(stylesheet: _Element) -> dict[str, CellStyle]:
    """Return the styles by the numbers with which cells refer to them."""
    formats = dict(_BUILT_IN_FORMATS)
    for number_format in stylesheet.iterfind("{*}numFmts/{*}numFmt"):
        formats[number_format.get("numFmtId")] = number_format.get("formatCode", "")
    struck_fonts = set()
    for number, font in enumerate(stylesheet.iterfind("{*}fonts/{*}font")):
        strike = font.find("{*}strike")
        if strike is not None and strike.get("val", "1") in _TRUE:
            struck_fonts.add(str(number))
    styles = {}
    for number, style in enumerate(stylesheet.iterfind("{*}cellXfs/{*}xf")):
        is_struck_out = style.get("fontId") in struck_fonts
        styles[str(number)] = CellStyle(formats.get(style.get("numFmtId"), ""), is_struck_out)
    return styles


def _to_place(reference: str) -> Place:
    """Return (4, 1) for "B5"."""
    [(letters, row)] = _CELL_REFERENCE.findall(reference)
    column = 0
    for letter in letters:
        column = column * _LETTER_COUNT + ord(letter) - ord("A") + 1
    return int(row) - 1, column - 1


def _read_ods(archive: zipfile.ZipFile) -> Iterator[tuple[str, SheetStyles]]:
    document = _parse(archive, "content.xml")
    document.insert(0, _parse(archive, "styles.xml"))
    styles = _list_ods_styles(document)
    for table in document.iter(f"{_ODS_TABLE}table"):
        sheet = SheetStyles()
        default_names = {}
        for column, columns in _with_positions(table.iter(f"{_ODS_TABLE}table-column"), "columns"):
            name = column.get(f"{_ODS_TABLE}default-cell-style-name")
            default_names.update(dict.fromkeys(columns, name))
            if _is_ods_hidden(column):
                sheet.hidden_columns.update(columns)
        for row, rows in _with_positions(table.iter(f"{_ODS_TABLE}table-row"), "rows"):
            if _is_ods_hidden(row):
                sheet.hidden_rows.update(rows)
            for cell, columns in _with_positions(row, "columns"):
                if cell.get(_ODS_VALUE_TYPE) is None and cell.get(f"{_ODS_TABLE}formula") is None:
                    continue
                for place in product(rows, columns):
                    name = cell.get(f"{_ODS_TABLE}style-name", default_names.get(place[1]))
                    _read_ods_cell(cell, place, styles.get(name, PLAIN), sheet)
        yield table.get(f"{_ODS_TABLE}name"), sheet


def _read_ods_cell(cell: _Element, place: Place, style: CellStyle, sheet: SheetStyles) -> None:
    value_type = cell.get(_ODS_VALUE_TYPE)
    if value_type == "percentage" and not style.number_format:
        style = CellStyle("General%", style.is_struck_out)
    sheet.cells[place] = style
    if value_type is None and len(cell) == 0:
        sheet.uncalculated.append(place)
    last_row = place[0] + int(cell.get(f"{_ODS_TABLE}number-rows-spanned", 1)) - 1
    last_column = place[1] + int(cell.get(f"{_ODS_TABLE}number-columns-spanned", 1)) - 1
    if (last_row, last_column) != place:
        sheet.merged.append((place, (last_row, last_column)))


def _with_positions(elements: Iterable[_Element], axis: str) -> Iterator[tuple[_Element, range]]:
    """Yield each element with the "rows" or "columns" that it stands for."""
    first = 0
    for element in elements:
        repeats = int(element.get(f"{_ODS_TABLE}number-{axis}-repeated", 1))
        yield element, range(first, first + min(repeats, _MAX_REPEATS))
        first += repeats


def _is_ods_hidden(element: _Element) -> bool:
    return element.get(f"{_ODS_TABLE}visibility") in {"collapse", "filter"}


def _list_ods_styles(document: _Element) -> dict[str, CellStyle]:
    formats: dict[str, str] = {}
    for style in document.iter("{*}number-style", "{*}currency-style", "{*}percentage-style"):
        code = "".join(map(_to_format_part, style))
        positive = style.find("{*}map")  # a style with maps is itself for negative numbers
        if positive is not None:
            code = formats.get(positive.get(f"{_ODS_STYLE}apply-style-name"), "")
        formats[style.get(f"{_ODS_STYLE}name")] = code
    styles: dict[str, CellStyle] = {}
    for style in document.iter(f"{_ODS_STYLE}style"):
        parent = styles.get(style.get(f"{_ODS_STYLE}parent-style-name"), PLAIN)
        code = formats.get(style.get(f"{_ODS_STYLE}data-style-name"), parent.number_format)
        strikes = style.xpath("*/@*[local-name() = 'text-line-through-style' and . != 'none']")
        styles[style.get(f"{_ODS_STYLE}name")] = CellStyle(code, bool(strikes))
    return styles


def _to_format_part(part: _Element) -> str:
    """Write a part of an ODS number style in Excel's notation."""
    if part.tag != f"{_ODS_NUMBER}number":
        if part.getparent().tag == f"{_ODS_NUMBER}percentage-style":
            return part.text or ""
        return f'"{part.text or ""}"'
    decimals = part.get(f"{_ODS_NUMBER}decimal-places")
    if decimals is None:
        return "General"
    whole = "0" * int(part.get(f"{_ODS_NUMBER}min-integer-digits", 1))
    scale = "," * part.get(f"{_ODS_NUMBER}display-factor", "").count("000")
    return f"#{whole}.{'0' * int(decimals)}{scale}"
