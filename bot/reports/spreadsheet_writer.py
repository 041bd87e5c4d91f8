"""Writes a table as an XLSX workbook or a CSV file."""

from __future__ import annotations

import csv
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import date, datetime
from io import BytesIO, StringIO
from math import ceil
from typing import Any

Cell = str | date | datetime | None
NARROWEST, WIDEST = 10, 60
MOMENT, DAY = "dd.mm.yyyy hh:mm", "dd.mm.yyyy"
LONGEST_TITLE = 31
"""Excel's limit."""

LINE, HIGHEST = 15, 409

EMPTY_ROWS = 1_000
"""Drop-down lists extend this far below the data, for rows that people add."""

_FORMULA_BEGINS = ("=", "+", "-", "@")
_EXACT_DIGITS = 11
"""Excel shows longer numbers from a CSV file in scientific notation."""


@dataclass(frozen=True)
class Table:
    """Data for a spreadsheet or a web table. Datetimes must be in the reader's time zone."""

    title: str
    head: tuple[str, ...]
    rows: tuple[tuple[Cell, ...], ...]
    made_at: datetime
    choices: Mapping[int, tuple[str, ...]] = field(default_factory=dict)
    """The values of drop-down lists, by column index."""
    choices_title: str = ""
    """The name of the extra sheet that holds `choices`."""
    opens: tuple[object, ...] = ()
    """On the web page, the callback that opens each row."""
    late: frozenset[str] = frozenset()
    """On the web page, rows whose first cell is in this set are marked as needing attention."""


def workbook(table: Table) -> bytes:
    """Return an XLSX file with a frozen, filterable header. Text never becomes a formula."""
    from xlsxwriter import Workbook  # noqa: PLC0415 - imported lazily to keep start-up fast

    drawn = BytesIO()
    with Workbook(drawn, {"in_memory": True}) as book:
        book.set_properties({"title": table.title, "created": _naive(table.made_at)})
        sheet = book.add_worksheet(table.title[:LONGEST_TITLE])
        _write_head(book, sheet, table)
        _write_rows(book, sheet, table)
        _set_pages(sheet)
        if table.choices:
            _write_choices(book, sheet, table)
    return drawn.getvalue()


def _write_head(book: Any, sheet: Any, table: Table) -> None:  # noqa: ANN401 - xlsxwriter has no types
    head, text = book.add_format({"bold": True, "bottom": 1}), book.add_format({"num_format": "@"})
    sheet.freeze_panes(1, 0)
    sheet.autofilter(0, 0, len(table.rows), len(table.head) - 1)
    sheet.ignore_errors({"number_stored_as_text": "A1:XFD1048576"})
    for column, words in enumerate(table.head):
        sheet.write_string(0, column, words, head)
        sheet.set_column(column, column, _width(table, column), text)


def _write_rows(book: Any, sheet: Any, table: Table) -> None:  # noqa: ANN401 - xlsxwriter has no types
    moment, day = (
        book.add_format({"num_format": f, "align": "left", "valign": "top"}) for f in (MOMENT, DAY)
    )
    text = book.add_format({"num_format": "@", "text_wrap": True, "valign": "top"})
    widths = [_width(table, column) for column in range(len(table.head))]
    for number, row in enumerate(table.rows, start=1):
        lines = max(map(_lines, row, widths))
        if lines > 1:
            sheet.set_row(number, min(lines * LINE, HIGHEST))
        for column, cell in enumerate(row):
            if isinstance(cell, datetime):
                sheet.write_datetime(number, column, _naive(cell), moment)
            elif isinstance(cell, date):
                sheet.write_datetime(number, column, cell, day)
            elif cell:
                sheet.write_string(number, column, cell, text)


def _set_pages(sheet: Any) -> None:  # noqa: ANN401 - xlsxwriter has no types
    """Fit all columns on landscape A4, with the header and a number on each page."""
    sheet.set_paper(9)
    sheet.set_landscape()
    sheet.fit_to_pages(1, 0)
    sheet.repeat_rows(0)
    sheet.set_footer("&C&P / &N")


def _write_choices(book: Any, sheet: Any, table: Table) -> None:  # noqa: ANN401 - xlsxwriter has no types
    values = book.add_worksheet(table.choices_title)
    head = book.add_format({"bold": True, "bottom": 1})
    for place, (column, choices) in enumerate(table.choices.items()):
        values.write_string(0, place, table.head[column], head)
        values.set_column(place, place, max(map(len, (table.head[column], *choices))) + 2)
        values.write_column(1, place, choices)
        letter = chr(ord("A") + place)
        source = f"='{table.choices_title}'!${letter}$2:${letter}${len(choices) + 1}"
        offered = {"validate": "list", "source": source, "error_type": "warning"}
        sheet.data_validation(1, column, len(table.rows) + EMPTY_ROWS, column, offered)


def separated(table: Table) -> bytes:
    """Return a CSV file that Russian Excel opens directly: UTF-8 with a BOM, semicolons."""
    written = StringIO()
    lines = csv.writer(written, delimiter=";", lineterminator="\r\n")
    lines.writerow(table.head)
    lines.writerows(tuple(map(_as_text, row)) for row in table.rows)
    return written.getvalue().encode("utf-8-sig")


def _as_text(cell: Cell) -> str:
    """Escape a cell so that Excel neither runs it as a formula nor reformats its digits."""
    if isinstance(cell, datetime):
        return f"{cell:%d.%m.%Y %H:%M}"
    if isinstance(cell, date):
        return f"{cell:%d.%m.%Y}"
    text = cell or ""
    if text.startswith(_FORMULA_BEGINS):
        return f"'{text}"
    is_changed = text.isdecimal() and (text.startswith("0") or len(text) > _EXACT_DIGITS)
    return f"\t{text}" if is_changed else text


def _naive(moment: datetime) -> datetime:
    """Drop the time zone, which Excel does not support."""
    return moment.replace(tzinfo=None)


def _width(table: Table, column: int) -> int:
    cells = (table.head[column], *(row[column] for row in table.rows))
    longest = max(len(MOMENT if isinstance(c, date) else c or "") for c in cells)
    return min(max(longest + 2, NARROWEST), WIDEST)


def _lines(cell: Cell, width: int) -> int:
    """Estimate the wrapped lines of a cell: only Excel itself fits row heights on opening."""
    if isinstance(cell, date):
        return 1
    return sum(max(1, ceil(len(line) / width)) for line in (cell or "").split("\n"))
