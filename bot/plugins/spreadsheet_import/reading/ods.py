"""Reads the styles of an ODS file, and trims its sheets to their filled rows."""

from __future__ import annotations

from collections.abc import Iterator
from copy import deepcopy
from functools import partial
from zipfile import ZipFile

from lxml import etree

from bot.plugins.spreadsheet_import.reading.styles import PLAIN, CellStyle, Place, SheetStyles
from bot.plugins.spreadsheet_import.reading.trimming import (
    MAX_READ_COLUMNS,
    Element,
    TrimmedBook,
    TrimmedSheet,
    load_part,
    stream_elements,
)

CONTENT_PART = "content.xml"

_TABLE = "{urn:oasis:names:tc:opendocument:xmlns:table:1.0}"
_STYLE = "{urn:oasis:names:tc:opendocument:xmlns:style:1.0}"
_NUMBER = "{urn:oasis:names:tc:opendocument:xmlns:datastyle:1.0}"
_OFFICE = "{urn:oasis:names:tc:opendocument:xmlns:office:1.0}"
_VALUE_TYPE = f"{_OFFICE}value-type"
_FORMULA = f"{_TABLE}formula"
_STYLE_NAME = f"{_TABLE}style-name"
_ROWS_REPEATED = f"{_TABLE}number-rows-repeated"
_COLUMNS_REPEATED = f"{_TABLE}number-columns-repeated"
_ROWS_SPANNED = f"{_TABLE}number-rows-spanned"
_COLUMNS_SPANNED = f"{_TABLE}number-columns-spanned"
_AUTOMATIC_STYLES = f"{_OFFICE}automatic-styles"
_SHEET = f"{_TABLE}table"
_COLUMN = f"{_TABLE}table-column"
_ROW = f"{_TABLE}table-row"
_SHEET_START = b"<table:table "
_CHUNK_BYTES = 1024**2


def trim_ods(archive: ZipFile) -> TrimmedBook:
    book = TrimmedBook()
    stylesheets = etree.Element("styles")
    stylesheets.append(load_part(archive, "styles.xml"))
    sheet_count = _count_sheets(archive)
    styles: dict[str, CellStyle] = {}
    pieces = []
    reader = _SheetReader(styles)
    for element in _stream(archive):
        if element.tag == _AUTOMATIC_STYLES:  # calamine finds the hidden sheets by them
            pieces.append(etree.tostring(element))
            stylesheets.append(deepcopy(element))
            styles.update(_list_styles(stylesheets))
        elif element.tag == _COLUMN:
            reader.read_column(element)
        elif element.tag == _ROW:
            reader.read_row(element)
        # Reading to the end of an oversized sheet is slow, and only needed to reach the next one.
        is_last_cut = reader.sheet.is_oversized and len(book.sheets) + 1 == sheet_count
        if element.tag == _SHEET or is_last_cut:
            table = next(element.iterancestors(_SHEET), element)
            book.sheets[table.get(f"{_TABLE}name")] = reader.sheet
            pieces += [_to_start_tag(table), *reader.sheet.rows, b"</table:table>"]
            reader = _SheetReader(styles)
        if is_last_cut:
            break
    book.parts[CONTENT_PART] = [b"<content>", *pieces, b"</content>"]
    return book


def _stream(archive: ZipFile) -> Iterator[Element]:
    with archive.open(CONTENT_PART) as stream:
        yield from stream_elements(stream, _AUTOMATIC_STYLES, _SHEET, _COLUMN, _ROW)


def _count_sheets(archive: ZipFile) -> int:
    """Count them without parsing, which takes twenty times as long."""
    count = 0
    overlap = b""
    with archive.open(CONTENT_PART) as stream:
        for chunk in iter(partial(stream.read, _CHUNK_BYTES), b""):
            count += (overlap + chunk).count(_SHEET_START)
            overlap = chunk[1 - len(_SHEET_START) :]
    return count


def _to_start_tag(table: Element) -> bytes:
    empty: bytes = etree.tostring(etree.Element(table.tag, table.attrib, table.nsmap))
    return empty.removesuffix(b"/>") + b">"


class _SheetReader:
    def __init__(self, styles: dict[str, CellStyle]) -> None:
        self.sheet = TrimmedSheet()
        self._styles = styles
        self._column_style_names: dict[int, str] = {}
        self._next_column = 0
        self._next_row = 0

    def read_column(self, column: Element) -> None:
        first = self._next_column
        self._next_column += int(column.get(_COLUMNS_REPEATED, 1))
        columns = range(first, min(self._next_column, MAX_READ_COLUMNS))
        name = column.get(f"{_TABLE}default-cell-style-name")
        self._column_style_names.update(dict.fromkeys(columns, name))
        if _is_hidden(column):
            self.sheet.styles.hidden_columns.update(columns)

    def read_row(self, row: Element) -> None:
        """Keep the row, once for each that it stands for, unless it is blank."""
        first = self._next_row
        self._next_row += int(row.attrib.pop(_ROWS_REPEATED, 1))
        if self.sheet.is_oversized:
            return
        cells = _trim_cells(row, self.sheet)
        visible_first = sorted(cells, key=self.sheet.styles.hidden_columns.__contains__)
        filled_column = next((each for each in visible_first if _is_filled(cells[each])), None)
        if filled_column is None:
            return
        start, _, rest = etree.tostring(row, encoding="utf-8").partition(b">")
        xml = start.partition(b" ")[0] + b">" + rest  # without 2 KB of namespaces
        for number in range(first, self._next_row):
            if _is_hidden(row):
                self.sheet.styles.hidden_rows.add(number)
            for column, cell in cells.items():
                name = cell.get(_STYLE_NAME, self._column_style_names.get(column))
                style = self._styles.get(name, PLAIN)
                _read_style(cell, (number, column), style, self.sheet.styles)
            self.sheet.add_row(number, xml, filled_column)
            if self.sheet.is_oversized:
                break


def _trim_cells(row: Element, sheet: TrimmedSheet) -> dict[int, Element]:
    """Cut a row at the last column that is read, and return its cells with a value or a formula."""
    cells = {}
    first = 0
    for cell in list(row):
        repeats = int(cell.get(_COLUMNS_REPEATED, 1))
        columns = range(first, min(first + repeats, MAX_READ_COLUMNS))
        first += repeats
        if len(columns) < repeats:
            sheet.has_far_cells |= _is_filled(cell)
            cell.set(_COLUMNS_REPEATED, str(len(columns)))
        if not columns:
            row.remove(cell)
        if cell.get(_VALUE_TYPE) or cell.get(_FORMULA):
            cells.update(dict.fromkeys(columns, cell))
    return cells


def _is_filled(cell: Element) -> bool:
    if cell.get(_VALUE_TYPE) != "string":
        return cell.get(_VALUE_TYPE) is not None
    text = cell.get(f"{_OFFICE}string-value") or etree.tostring(cell, method="text", encoding=str)
    return bool(text.strip())


def _read_style(cell: Element, place: Place, style: CellStyle, sheet: SheetStyles) -> None:
    value_type = cell.get(_VALUE_TYPE)
    if value_type == "percentage" and not style.number_format:
        style = CellStyle("General%", style.is_struck_out)
    if style.number_format or style.is_struck_out:
        sheet.cells[place] = style
    if value_type is None and len(cell) == 0:
        sheet.uncalculated.append(place)
    last_row = place[0] + int(cell.get(_ROWS_SPANNED, 1)) - 1
    last_column = place[1] + int(cell.get(_COLUMNS_SPANNED, 1)) - 1
    if (last_row, last_column) != place:
        sheet.merged.append((place, (last_row, last_column)))


def _is_hidden(element: Element) -> bool:
    return element.get(f"{_TABLE}visibility") in {"collapse", "filter"}


def _list_styles(document: Element) -> dict[str, CellStyle]:
    formats: dict[str, str] = {}
    for style in document.iter("{*}number-style", "{*}currency-style", "{*}percentage-style"):
        code = "".join(map(_to_format_part, style))
        positive = style.find("{*}map")  # a style with maps is itself for negative numbers
        if positive is not None:
            code = formats.get(positive.get(f"{_STYLE}apply-style-name"), "")
        formats[style.get(f"{_STYLE}name")] = code
    styles: dict[str, CellStyle] = {}
    for style in document.iter(f"{_STYLE}style"):
        parent = styles.get(style.get(f"{_STYLE}parent-style-name"), PLAIN)
        code = formats.get(style.get(f"{_STYLE}data-style-name"), parent.number_format)
        strikes = style.xpath("*/@*[local-name() = 'text-line-through-style' and . != 'none']")
        styles[style.get(f"{_STYLE}name")] = CellStyle(code, bool(strikes))
    return styles


def _to_format_part(part: Element) -> str:
    """Write a part of an ODS number style in Excel's notation."""
    if part.tag != f"{_NUMBER}number":
        if part.getparent().tag == f"{_NUMBER}percentage-style":
            return part.text or ""
        return f'"{part.text or ""}"'
    decimals = part.get(f"{_NUMBER}decimal-places")
    if decimals is None:
        return "General"
    whole = "0" * int(part.get(f"{_NUMBER}min-integer-digits", 1))
    scale = "," * part.get(f"{_NUMBER}display-factor", "").count("000")
    return f"#{whole}.{'0' * int(decimals)}{scale}"
