"""Reads the styles of an XLSX file, and trims its sheets to their filled rows."""

from __future__ import annotations

from collections.abc import Iterator
from functools import cache
from itertools import islice
from string import digits
from typing import IO
from zipfile import ZipFile

from lxml import etree

from bot.plugins.spreadsheet_import.reading.styles import PLAIN, CellStyle, Place
from bot.plugins.spreadsheet_import.reading.trimming import (
    MAX_READ_COLUMNS,
    Element,
    TrimmedBook,
    TrimmedSheet,
    load_part,
    stream_elements,
)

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
_LETTER_COUNT = 26
_RELATIONSHIP_ID = "{http://schemas.openxmlformats.org/officeDocument/2006/relationships}id"
_HAS_CELL_CONTENT = etree.XPath("boolean(*/*)")


class _SharedStrings:
    """Tells which of the texts that cells refer to are blank, reading no more than it must."""

    def __init__(self, archive: ZipFile) -> None:
        self._are_blank: list[bool] = []
        self._unread = self._read(archive)

    def is_blank(self, number: int) -> bool:
        self._are_blank += islice(self._unread, max(0, number + 1 - len(self._are_blank)))
        return number < len(self._are_blank) and self._are_blank[number]

    @staticmethod
    def _read(archive: ZipFile) -> Iterator[bool]:
        for name in archive.namelist():
            if name.lower() == "xl/sharedstrings.xml":
                with archive.open(name) as stream:
                    yield from map(_is_blank, stream_elements(stream, "{*}si"))


def _is_blank(text: Element) -> bool:
    return not etree.tostring(text, method="text", encoding=str).strip()


def trim_xlsx(archive: ZipFile) -> TrimmedBook:
    styles = _list_styles(load_part(archive, "xl/styles.xml"))
    strings = _SharedStrings(archive)
    paths = {}
    for relationship in load_part(archive, "xl/_rels/workbook.xml.rels").iter("{*}Relationship"):
        target = relationship.get("Target").removeprefix("/xl/")
        paths[relationship.get("Id")] = f"xl/{target}"
    book = TrimmedBook()
    for entry in load_part(archive, "xl/workbook.xml").iter("{*}sheet"):
        path = paths[entry.get(_RELATIONSHIP_ID)]
        with archive.open(path) as stream:
            sheet = _SheetReader(styles, strings).read(stream)
        book.sheets[entry.get("name")] = sheet
        book.parts[path] = [b"<worksheet><sheetData>", *sheet.rows, b"</sheetData></worksheet>"]
    return book


class _SheetReader:
    def __init__(self, styles: dict[str, CellStyle], strings: _SharedStrings) -> None:
        self._styles = styles
        self._strings = strings
        self._sheet = TrimmedSheet()

    def read(self, stream: IO[bytes]) -> TrimmedSheet:
        styles = self._sheet.styles
        number = -1
        for element in stream_elements(stream, "{*}col", "{*}row", "{*}mergeCell"):
            if element.tag.endswith("row"):
                number = int(element.get("r", number + 2)) - 1
                if _HAS_CELL_CONTENT(element):
                    self._read_row(element, number)
            elif element.tag.endswith("mergeCell"):
                first, _, last = element.get("ref").partition(":")
                styles.merged.append((_to_place(first), _to_place(last or first)))
            elif element.get("hidden") in _TRUE:
                columns = range(int(element.get("min")) - 1, int(element.get("max")))
                styles.hidden_columns.update(columns[:MAX_READ_COLUMNS])
            if self._sheet.is_oversized:
                break
        return self._sheet

    def _read_row(self, row: Element, number: int) -> None:
        """Keep the row, below the one kept last, unless it is blank."""
        cells = {}
        column = -1
        for cell in list(row):
            letters = cell.get("r", "").rstrip(digits)
            column = _to_column(letters) if letters else column + 1
            if len(cell) and column < MAX_READ_COLUMNS:
                cells[column] = cell
            else:
                self._sheet.has_far_cells |= len(cell) > 0 and self._is_filled(cell)
                row.remove(cell)
        hidden_columns = self._sheet.styles.hidden_columns
        visible_first = sorted(cells, key=hidden_columns.__contains__)
        filled_column = next((each for each in visible_first if self._is_filled(cells[each])), None)
        if filled_column is None:
            return

        if row.get("hidden") in _TRUE:
            self._sheet.styles.hidden_rows.add(number)
        new_number = str(len(self._sheet.rows) + 1)
        row.set("r", new_number)
        for column, cell in cells.items():
            self._read_style(cell, (number, column))
            cell.set("r", _to_letters(column) + new_number)
        self._sheet.add_row(number, etree.tostring(row, encoding="utf-8"), filled_column)

    def _is_filled(self, cell: Element) -> bool:
        """Return whether a cell has a value. A formula's error is read as none."""
        value = cell.find("{*}is")
        if value is None:
            value = cell.find("{*}v")
        if value is None or _is_blank(value) or cell.get("t") == "e":
            return False
        return not (cell.get("t") == "s" and self._strings.is_blank(int(value.text)))

    def _read_style(self, cell: Element, place: Place) -> None:
        style = self._styles.get(cell.get("s", "0"), PLAIN)
        if style.number_format or style.is_struck_out:
            self._sheet.styles.cells[place] = style
        if not cell[0].tag.endswith("f"):  # a formula comes before its result
            return
        result = cell.findtext("{*}v")
        if result is None or (not result and cell.get("t") != "str"):
            self._sheet.styles.uncalculated.append(place)


def _list_styles(stylesheet: Element) -> dict[str, CellStyle]:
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
    letters = reference.rstrip(digits)
    return int(reference.removeprefix(letters)) - 1, _to_column(letters)


@cache
def _to_column(letters: str) -> int:
    """Return 0 for "A" and 26 for "AA"."""
    number = 0
    for letter in letters.upper():
        number = number * _LETTER_COUNT + ord(letter) - ord("A") + 1
    return number - 1


@cache
def _to_letters(column: int) -> str:
    if column < 0:
        return ""
    earlier, last = divmod(column, _LETTER_COUNT)
    return _to_letters(earlier - 1) + chr(ord("A") + last)
