"""The register's own columns in the dossier's tables: their headings, widths, cells and totals."""

from __future__ import annotations

from collections.abc import Sequence
from math import ceil

from bot.features.dossier.contents import Contents
from bot.features.people.columns.labels import column_label, value_text
from bot.features.people.columns.models import ColumnKind, Total
from bot.features.people.columns.printed import PrintedColumn
from bot.lib.reports.docx_model import Alignment, Cell, RuledColumn, Strong, cell
from bot.lib.reports.page_fit import CELL_MARGINS_MM, POINTS_PER_MM, text_width
from bot.lib.reports.paper import UNKNOWN

MIN_WIDTH_MM = 22
MAX_WIDTH_MM = 50
MAX_HEADER_LINES = 4
FONT_SIZE = 10.5
HEADER_FONT_SIZE = 10

_ALIGNMENTS = {
    ColumnKind.NUMBER: Alignment.RIGHT,
    ColumnKind.YES_NO: Alignment.CENTRE,
    ColumnKind.TEXT: Alignment.LEFT,
}


def take_fitting(
    contents: Contents, columns: Sequence[PrintedColumn], room_mm: int
) -> list[PrintedColumn]:
    """Return as many of the first columns as fit side by side."""
    fitting = []
    for printed in columns:
        room_mm -= measure_width(contents, printed)
        if room_mm < 0:
            break
        fitting.append(printed)
    return fitting


def measure_width(contents: Contents, printed: PrintedColumn) -> int:
    """Return the millimetres in which no word of the heading and no number is broken."""
    if printed.column.kind is ColumnKind.TEXT:
        return MAX_WIDTH_MM
    header = describe_column(contents, printed)
    widths = [text_width(header, HEADER_FONT_SIZE, is_bold=True) / (MAX_HEADER_LINES - 1)]
    for word in header.split():
        widths.append(text_width(word, HEADER_FONT_SIZE, is_bold=True))
    values = list(printed.values.values())
    if printed.total and printed.total.amount:
        values.append(printed.total.amount)
    for value in set(values):
        widths.append(text_width(contents.plain(value_text(value)), FONT_SIZE, is_bold=True))
    width_mm = ceil(max(widths) / POINTS_PER_MM) + CELL_MARGINS_MM
    return min(max(width_mm, MIN_WIDTH_MM), MAX_WIDTH_MM)


def describe_column(contents: Contents, printed: PrintedColumn) -> str:
    """Return its name, unit and year. A year that has not begun is marked as a plan."""
    label = contents.plain(column_label(printed.column, printed.year))
    if printed.year > contents.today.year:
        return contents.translate("dossier-column-of-plans", label=label)
    return label


def ruled_column(contents: Contents, printed: PrintedColumn) -> RuledColumn:
    alignment = _ALIGNMENTS[printed.column.kind]
    header = describe_column(contents, printed)
    return RuledColumn(header, measure_width(contents, printed), alignment)


def value_cell(contents: Contents, printed: PrintedColumn, organisation_id: int) -> str:
    if organisation_id not in printed.values:
        return UNKNOWN
    return contents.plain(value_text(printed.values[organisation_id]))


def describe_amount(contents: Contents, printed: PrintedColumn, total: Total) -> str:
    """Return the sum of a column, or how many said "yes"."""
    if printed.column.kind is ColumnKind.YES_NO:
        return contents.translate("dossier-total-yes", count=total.amount)
    return contents.plain(value_text(total.amount))


def total_cell(contents: Contents, printed: PrintedColumn) -> Cell:
    """Return the total above the number of participants that it covers; empty if it has none."""
    total = printed.total
    if total is None:
        return cell()
    coverage = contents.translate("dossier-total-covers", count=total.known_count)
    return cell(Strong(describe_amount(contents, printed, total)), notes=[coverage])
