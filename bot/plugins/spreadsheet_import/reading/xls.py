"""Reads the styles of an XLS file."""

from __future__ import annotations

import io

import xlrd

from bot.plugins.spreadsheet_import.reading.styles import PLAIN, CellStyle, SheetStyles
from bot.plugins.spreadsheet_import.reading.trimming import MAX_ROWS


def read_xls_styles(content: bytes) -> dict[str, SheetStyles]:
    """Return the styles of each sheet, by its name; none if the file is damaged."""
    try:
        with xlrd.open_workbook(
            file_contents=content,
            formatting_info=True,
            on_demand=True,
            ragged_rows=True,
            ignore_workbook_corruption=True,  # accounting programs write such files
            logfile=io.StringIO(),
        ) as book:
            return _read_book(book)
    except MemoryError:
        raise
    except Exception:  # noqa: BLE001 - xlrd also lets assertions and struct's errors through
        return {}


def _read_book(book: xlrd.Book) -> dict[str, SheetStyles]:
    cell_styles = []
    for style in book.xf_list:
        number_format = book.format_map[style.format_key].format_str
        if not number_format or number_format.lower() == "general":
            number_format = ""
        is_struck_out = bool(book.font_list[style.font_index].struck_out)
        cell_styles.append(CellStyle(number_format, is_struck_out))

    sheets = {}
    for name in book.sheet_names():
        sheets[name] = _read_sheet(book.sheet_by_name(name), cell_styles)
        book.unload_sheet(name)
    return sheets


def _read_sheet(sheet: xlrd.sheet.Sheet, cell_styles: list[CellStyle]) -> SheetStyles:
    styles = SheetStyles(
        hidden_rows={row for row, info in sheet.rowinfo_map.items() if info.hidden},
        hidden_columns={column for column, info in sheet.colinfo_map.items() if info.hidden},
    )
    for top, below, left, beyond in sheet.merged_cells:
        styles.merged.append(((top, left), (below - 1, beyond - 1)))

    filled_row_count = 0
    for row in range(sheet.nrows):
        values = sheet.row_values(row)
        filled_columns = [column for column, value in enumerate(values) if str(value).strip()]
        for column in filled_columns:
            style = cell_styles[sheet.cell_xf_index(row, column)]
            if style != PLAIN:
                styles.cells[row, column] = style
        filled_row_count += bool(filled_columns)
        if filled_row_count > MAX_ROWS:
            break
    return styles
