"""The register's own columns in the dossier's tables: their headings, widths, cells and totals."""

from __future__ import annotations

from collections.abc import Sequence

from bot.lib.reports.docx_model import Alignment, Cell, RuledColumn, Strong, Style, cell
from bot.lib.reports.paper import UNKNOWN
from bot.plugins.dossier.contents import Contents
from bot.plugins.dossier.page_fit import column_width_mm
from bot.plugins.figures.columns.labels import column_label, value_text
from bot.plugins.figures.columns.models import NO_YEAR, ColumnKind, Total
from bot.plugins.figures.columns.printed import PrintedColumn

MIN_WIDTH_MM = 22
MAX_WIDTH_MM = 50
HEADER_LINES = 3
"""About how many lines a long heading takes."""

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
    texts = []
    for value in set(printed.values.values()):
        texts.append(contents.plain(value_text(value)))
    if printed.total:
        texts.append(describe_amount(contents, printed, printed.total))
    widths = [MIN_WIDTH_MM, column_width_mm(header) // HEADER_LINES]
    widths += [column_width_mm(word, Style.RULED_HEADER) for word in header.split()]
    widths += [column_width_mm(text) for text in texts]
    return min(max(widths), MAX_WIDTH_MM)


def describe_column(contents: Contents, printed: PrintedColumn) -> str:
    """Return its name, unit and year."""
    return _mark_plan(contents, printed, contents.plain(column_label(printed.column, printed.year)))


def _mark_plan(contents: Contents, printed: PrintedColumn, label: str) -> str:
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


def describe_total(contents: Contents, printed: PrintedColumn, total: Total) -> str:
    """Return a sentence with the total of a column, and how many participants it covers."""
    label = printed.column.name
    if printed.year != NO_YEAR:
        label = contents.translate("dossier-column-in-year", label=label, year=str(printed.year))
    label = _mark_plan(contents, printed, label)
    if printed.column.kind is ColumnKind.YES_NO:
        return contents.translate(
            "dossier-answers-sentence", label=label, count=total.amount, known=total.known_count
        )
    amount = value_text(total.amount, printed.column.unit)
    coverage = contents.translate("dossier-total-covers", count=total.known_count)
    return contents.translate("dossier-sum-sentence", label=label, amount=amount, coverage=coverage)


def total_cell(contents: Contents, printed: PrintedColumn) -> Cell:
    """Return the total above the number of participants that it covers; empty if it has none."""
    total = printed.total
    if total is None:
        return cell()
    coverage = contents.translate("dossier-total-covers", count=total.known_count)
    return cell(Strong(describe_amount(contents, printed, total)), notes=[coverage])
