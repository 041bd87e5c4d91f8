"""The words for columns, their values and their totals, in the reader's language."""

from __future__ import annotations

from decimal import Decimal

from bot.framework.screen import Text
from bot.plugins.figures.columns.headings import join_label
from bot.plugins.figures.columns.models import (
    NO_YEAR,
    CellValue,
    ColumnKind,
    RegisterColumn,
    Total,
)


def column_label(column: RegisterColumn, year: int = NO_YEAR) -> Text:
    """Return "Revenue, million roubles, 2025", or as much of that as there is."""
    return Text.of("as-is", text=join_label(column, year))


def value_text(value: CellValue | None, unit: str | None = None) -> Text:
    """Return a value as people read it: "1,250.5", "yes", a text, or a dash if it is unknown.

    A number is exact, and is followed by `unit` if that is given.
    """
    if value is None:
        return Text("cell-unknown")
    if value is True:
        return Text("cell-yes")
    if value is False:
        return Text("cell-no")
    if isinstance(value, Decimal) and unit:
        return Text.of("cell-with-unit", number=value, unit=unit)
    return Text.of("as-is", text=value)


def coverage_text(total: Total, organisation_count: int) -> Text:
    """Say for how many of the organisations a value is known."""
    if total.known_count == 0:
        return Text("column-no-values")
    return Text.of("column-coverage", known=total.known_count, count=organisation_count)


def total_text(column: RegisterColumn, total: Total, organisation_count: int) -> Text:
    """Return a sentence with the total of some organisations, and how many of them it covers."""
    if total.known_count == 0:
        return Text("column-total-unknown")
    counts = {"known": total.known_count, "count": organisation_count}
    if total.amount is None:
        return Text.of("column-total-texts", **counts)
    if column.kind is ColumnKind.YES_NO:
        yes_count = int(total.amount)
        no_count = total.known_count - yes_count
        return Text.of("column-total-answers", yes=yes_count, no=no_count, **counts)
    return Text.of("column-total-sum", amount=value_text(total.amount, column.unit), **counts)
