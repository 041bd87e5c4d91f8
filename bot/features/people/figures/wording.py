"""What a request for figures is called, and how it words its promises."""

from __future__ import annotations

from dataclasses import replace

from bot.features.people.columns.labels import column_label
from bot.features.people.columns.models import Printing
from bot.features.people.figures.models import AskedColumn, FigureRequest
from bot.framework.screen import Text

MAX_NAMES_IN_TITLE = 3

PROMISES = {
    Printing.NOT_PRINTED: Text("figures-promise-none"),
    Printing.TOTAL_ONLY: Text("figures-promise-total"),
    Printing.BY_ORGANISATION: Text("figures-promise-by-organisation"),
}


def title(figure_request: FigureRequest) -> Text:
    """Return "Figures for 2025: Revenue, Employees"."""
    columns = figure_request.columns
    if not columns:
        return Text("record-name-figure_request")
    names = Text.of(
        "figures-names",
        names=", ".join(column.name for column in columns[:MAX_NAMES_IN_TITLE]),
        more=max(len(columns) - MAX_NAMES_IN_TITLE, 0),
    )
    if figure_request.has_yearly_column:
        return Text.of("figures-title-for-year", year=str(figure_request.year), names=names)
    return Text.of("figures-title", names=names)


def value_label(asked: AskedColumn) -> Text:
    """Return "Revenue, 2025", to stand before a value that has its unit."""
    return column_label(replace(asked.column, unit=None), asked.year)
