"""Writes a table as an XLSX workbook or a CSV file."""

from __future__ import annotations

import csv
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import date, datetime
from decimal import Decimal
from io import BytesIO, StringIO
from math import ceil
from textwrap import wrap
from typing import Any

from bot.lib.parsing.decimals import to_typed
from bot.lib.reports.paper import UNKNOWN

Cell = str | Decimal | date | datetime | None
MIN_COLUMN_CHARS = 10
MAX_COLUMN_CHARS = 60
DATETIME_FORMAT = "dd.mm.yyyy hh:mm"
DATE_FORMAT = "dd.mm.yyyy"
MAX_SHEET_NAME_CHARS = 31
"""Excel's limit."""

LINE_HEIGHT_POINTS = 15
MAX_ROW_HEIGHT_POINTS = 409
GRID_HEADER_POINTS = 170
MIN_PRINT_SCALE_PERCENT = 75
PRINTED_PAGE_CHARS = 175
"""The column widths that landscape A4 holds at MIN_PRINT_SCALE_PERCENT."""

PAPER_SCALE_PERCENT = 65
PAPER_PAGE_CHARS = 250
"""The widest annex that is still readable when it is shrunk to the width of a page."""

SPARE_ROWS = 1_000
"""How far drop-down lists extend below the data, for rows that people add."""

_FORMULA_PREFIXES = ("=", "+", "-", "@")
_MAX_PLAIN_DIGITS = 11
"""The longest number from a CSV file that Excel does not show in scientific notation."""
_A4_PAPER = 9
_NOT_ON_SCREEN_OR_PAPER = 2
_PAPER_HEADER_ROW = 3
"""Above it are the title, the subtitle and an empty row."""
_PAPER_GREEN = "#14664f"
_PAPER_GREY = "#55625e"
_PAPER_RULE = "#b5bfba"
_PAPER_SHADE = "#f1f5f3"
_PAPER_MINT = "#cfe6dc"


@dataclass(frozen=True)
class PaperLayout:
    """Makes a table an annex to a paper: ruled, under its title, and with wrapped headings."""

    subtitle: str
    column_chars: tuple[int, ...]
    """The width of each column."""
    remark: str = ""
    """A line under the table."""
    is_grid: bool = False
    """Whether it is a matrix: a column of names, then narrow columns with rotated headings."""


@dataclass(frozen=True)
class Table:
    """Data for a spreadsheet or a web table. Datetimes must be in the reader's time zone."""

    title: str
    header: tuple[str, ...]
    rows: tuple[tuple[Cell, ...], ...]
    created_at: datetime
    choices: Mapping[int, tuple[str, ...]] = field(default_factory=dict)
    """The values of drop-down lists, by column index."""
    choices_title: str = ""
    """The name of the extra sheet that holds `choices`."""
    number_columns: frozenset[int] = frozenset()
    """The indexes of the columns in which what people type becomes a number, and not a text."""
    paper: PaperLayout | None = None


def render_xlsx(table: Table) -> bytes:
    """Return an XLSX file with a frozen, filterable header. Text never becomes a formula."""
    from xlsxwriter import Workbook  # noqa: PLC0415 - slow to import, and seldom needed

    widths = [_column_width(table, index) for index in range(len(table.header))]
    buffer = BytesIO()
    with Workbook(buffer, {"in_memory": True}) as book:
        book.set_properties({"title": table.title, "created": _naive(table.created_at)})
        sheet = book.add_worksheet(table.title[:MAX_SHEET_NAME_CHARS])
        sheet.ignore_errors({"number_stored_as_text": "A1:XFD1048576"})
        for column, width in enumerate(widths):
            number_format = "General" if column in table.number_columns else "@"
            sheet.set_column(column, column, width, book.add_format({"num_format": number_format}))
        if table.paper:
            _write_paper(book, sheet, table, table.paper)
            _set_paper_print_layout(sheet, sum(widths))
        else:
            _write_list(book, sheet, table, widths)
            _set_print_layout(sheet, table.title, sum(widths))
        if table.choices:
            _add_dropdowns(book, sheet, table)
    return buffer.getvalue()


def _write_list(book: Any, sheet: Any, table: Table, widths: list[int]) -> None:  # noqa: ANN401 - xlsxwriter has no types
    sheet.freeze_panes(1, 0)
    sheet.autofilter(0, 0, len(table.rows), len(table.header) - 1)
    header_format = book.add_format({"bold": True, "bottom": 1})
    for column, heading in enumerate(table.header):
        sheet.write_string(0, column, heading, header_format)
    top_left = {"align": "left", "valign": "top"}
    datetime_format = book.add_format({"num_format": DATETIME_FORMAT, **top_left})
    date_format = book.add_format({"num_format": DATE_FORMAT, **top_left})
    text_format = book.add_format({"num_format": "@", "text_wrap": True, "valign": "top"})
    whole_format = book.add_format({"num_format": "#,##0", "valign": "top"})
    fraction_format = book.add_format({"valign": "top"})
    for number, row in enumerate(table.rows, start=1):
        lines = max(map(_estimate_line_count, row, widths))
        if lines > 1:
            sheet.set_row(number, min(lines * LINE_HEIGHT_POINTS, MAX_ROW_HEIGHT_POINTS))
        for column, cell in enumerate(row):
            if isinstance(cell, datetime):
                sheet.write_datetime(number, column, _naive(cell), datetime_format)
            elif isinstance(cell, date):
                sheet.write_datetime(number, column, cell, date_format)
            elif isinstance(cell, Decimal) and cell == cell.to_integral_value():
                sheet.write_number(number, column, float(cell), whole_format)
            elif isinstance(cell, Decimal):
                sheet.write_number(number, column, float(cell), fraction_format)
            elif cell:
                sheet.write_string(number, column, _not_markup(cell), text_format)


def _write_paper(book: Any, sheet: Any, table: Table, layout: PaperLayout) -> None:  # noqa: ANN401 - xlsxwriter has no types
    sheet.hide_gridlines(_NOT_ON_SCREEN_OR_PAPER)
    title_format = book.add_format({"bold": True, "font_size": 14, "font_color": _PAPER_GREEN})
    note_format = book.add_format({"font_color": _PAPER_GREY})
    sheet.write_string(0, 0, table.title, title_format)
    sheet.write_string(1, 0, _not_markup(layout.subtitle), note_format)
    if layout.is_grid:
        _write_grid(book, sheet, table, layout)
    else:
        _write_ruled_rows(book, sheet, table, layout)
    if layout.remark:
        sheet.write_string(_PAPER_HEADER_ROW + len(table.rows) + 2, 0, layout.remark, note_format)


def _write_ruled_rows(book: Any, sheet: Any, table: Table, layout: PaperLayout) -> None:  # noqa: ANN401 - xlsxwriter has no types
    ruled = {"border": 1, "border_color": _PAPER_RULE, "valign": "top", "text_wrap": True}
    left = {**ruled, "align": "left", "indent": 1}
    right = {**ruled, "align": "right", "indent": 1}
    header_format = book.add_format({**left, "bold": True, "bg_color": _PAPER_SHADE})
    text_format = book.add_format({**left, "num_format": "@"})
    dash_format = book.add_format({**ruled, "align": "center", "font_color": _PAPER_GREY})
    for number, row in enumerate((table.header, *table.rows), _PAPER_HEADER_ROW):
        lines = max(map(_count_wrapped_lines, row, layout.column_chars))
        if number == _PAPER_HEADER_ROW:
            lines += 1  # its letters are bold, and its last line has the filters' buttons
        sheet.set_row(number, min(lines * LINE_HEIGHT_POINTS + 4, MAX_ROW_HEIGHT_POINTS))
        for column, cell in enumerate(row):
            if number == _PAPER_HEADER_ROW:
                sheet.write_string(number, column, _not_markup(str(cell)), header_format)
            elif isinstance(cell, Decimal):
                style = book.add_format({**right, "num_format": _exact_number_format(cell)})
                sheet.write_number(number, column, float(cell), style)
            elif cell == UNKNOWN:
                sheet.write_string(number, column, UNKNOWN, dash_format)
            else:
                sheet.write_string(number, column, _literal_text(cell), text_format)

    last_row = _PAPER_HEADER_ROW + len(table.rows)
    sheet.freeze_panes(_PAPER_HEADER_ROW + 1, 0)
    sheet.autofilter(_PAPER_HEADER_ROW, 0, last_row, len(table.header) - 1)


def _write_grid(book: Any, sheet: Any, table: Table, layout: PaperLayout) -> None:  # noqa: ANN401 - xlsxwriter has no types
    """Write a matrix, with its few filled cells in colour."""
    ruled = {"border": 1, "border_color": _PAPER_RULE, "text_wrap": True, "num_format": "@"}
    shaded = {**ruled, "bg_color": _PAPER_SHADE}
    centred = {"align": "center", "valign": "vcenter"}
    name_format = book.add_format({**shaded, "align": "left", "indent": 1})
    heading_format = book.add_format({**shaded, "rotation": 90, "align": "center"})
    empty_format = book.add_format(ruled)
    filled_format = book.add_format({**ruled, **centred, "bold": True, "bg_color": _PAPER_MINT})
    sheet.freeze_panes(_PAPER_HEADER_ROW + 1, 1)
    for number, row in enumerate((table.header, *table.rows), _PAPER_HEADER_ROW):
        lines = _count_wrapped_lines(row[0], layout.column_chars[0])
        sheet.set_row(number, lines * LINE_HEIGHT_POINTS + 2)
        for column, cell in enumerate(row):
            if column == 0:
                style = name_format
            elif number == _PAPER_HEADER_ROW:
                style = heading_format
            elif cell:
                style = filled_format
            else:
                style = empty_format
            sheet.write_string(number, column, _literal_text(cell), style)
    sheet.set_row(_PAPER_HEADER_ROW, GRID_HEADER_POINTS)


def _exact_number_format(number: Decimal) -> str:
    """Return the format that groups the thousands and shows all the decimals of this number."""
    decimals = f"{number:f}".partition(".")[2]
    return f"#,##0.{'0' * len(decimals)}".rstrip(".")


def _count_wrapped_lines(cell: Cell, width: int) -> int:
    """Count the lines of a text that breaks between words, with room for wide letters."""
    if not isinstance(cell, str):
        return 1
    return max(1, len(wrap(cell, width - 2)))


def _set_paper_print_layout(sheet: Any, width_chars: int) -> None:  # noqa: ANN401 - xlsxwriter has no types
    """Print on landscape A4. Columns that do not fit continue on other pages, after the names."""
    sheet.set_paper(_A4_PAPER)
    sheet.set_landscape()
    sheet.set_margins(left=0.4, right=0.4)
    if width_chars <= PAPER_PAGE_CHARS:
        sheet.fit_to_pages(1, 0)
    else:
        sheet.set_print_scale(PAPER_SCALE_PERCENT)
        sheet.repeat_columns(0, 1)
    sheet.repeat_rows(_PAPER_HEADER_ROW)
    sheet.set_footer("&C&P / &N")


def _literal_text(cell: Cell) -> str:
    return _not_markup(str(cell or ""))


def _not_markup(text: str) -> str:
    """Add a space to a text that XlsxWriter would otherwise copy into the file as XML."""
    if text.startswith("<r>") and text.endswith("</r>"):
        return f"{text} "
    return text


def _set_print_layout(sheet: Any, title: str, width_chars: int) -> None:  # noqa: ANN401 - xlsxwriter has no types
    """Print on landscape A4, with the title, the header and a number on each page.

    Columns that would be too small to read on one page continue on others, after the first column.
    """
    sheet.set_paper(_A4_PAPER)
    sheet.set_landscape()
    if width_chars <= PRINTED_PAGE_CHARS:
        sheet.fit_to_pages(1, 0)
    else:
        sheet.set_print_scale(MIN_PRINT_SCALE_PERCENT)
        sheet.repeat_columns(0)
    sheet.repeat_rows(0)
    sheet.set_header("&C" + title.replace("&", "&&"))
    sheet.set_footer("&C&P / &N")


def _add_dropdowns(book: Any, sheet: Any, table: Table) -> None:  # noqa: ANN401 - xlsxwriter has no types
    choices_sheet = book.add_worksheet(table.choices_title)
    header_format = book.add_format({"bold": True, "bottom": 1})
    for index, (column, choices) in enumerate(table.choices.items()):
        choices_sheet.write_string(0, index, table.header[column], header_format)
        choices_sheet.set_column(index, index, max(map(len, (table.header[column], *choices))) + 2)
        choices_sheet.write_column(1, index, choices)
        column_name = chr(ord("A") + index)
        source = f"='{table.choices_title}'!${column_name}$2:${column_name}${len(choices) + 1}"
        validation = {"validate": "list", "source": source, "error_type": "warning"}
        sheet.data_validation(1, column, len(table.rows) + SPARE_ROWS, column, validation)


def render_csv(table: Table) -> bytes:
    """Return a CSV file that Russian Excel opens directly: UTF-8 with a BOM, semicolons."""
    buffer = StringIO()
    writer = csv.writer(buffer, delimiter=";", lineterminator="\r\n")
    writer.writerow(map(_csv_cell, table.header))
    writer.writerows(tuple(map(_csv_cell, row)) for row in table.rows)
    return buffer.getvalue().encode("utf-8-sig")


def _csv_cell(cell: Cell) -> str:
    """Escape a cell so that Excel neither runs it as a formula nor reformats its digits."""
    if isinstance(cell, datetime):
        return f"{cell:%d.%m.%Y %H:%M}"
    if isinstance(cell, date):
        return f"{cell:%d.%m.%Y}"
    if isinstance(cell, Decimal):
        return to_typed(cell, ",")
    text = cell or ""
    if text.startswith(_FORMULA_PREFIXES):
        return f"'{text}"
    needs_escape = text.isdecimal() and (text.startswith("0") or len(text) > _MAX_PLAIN_DIGITS)
    return f"\t{text}" if needs_escape else text


def _naive(value: datetime) -> datetime:
    """Drop the time zone, which Excel does not support."""
    return value.replace(tzinfo=None)


def _column_width(table: Table, column: int) -> int:
    if table.paper:
        return table.paper.column_chars[column]
    longest = 0
    for row in (table.header, *table.rows):
        for line in _measured_text(row[column]).split("\n"):
            longest = max(longest, len(line))
    return min(max(longest + 2, MIN_COLUMN_CHARS), MAX_COLUMN_CHARS)


def _measured_text(cell: Cell) -> str:
    """Return a text that is as wide as the cell."""
    if isinstance(cell, date):
        return DATETIME_FORMAT
    if isinstance(cell, Decimal):
        return f"{cell:,f}"
    return cell or ""


def _estimate_line_count(cell: Cell, width: int) -> int:
    """Estimate the wrapped lines of a cell: only Excel itself fits row heights on opening."""
    if isinstance(cell, date | Decimal):
        return 1
    return sum(max(1, ceil(len(line) / width)) for line in (cell or "").split("\n"))
