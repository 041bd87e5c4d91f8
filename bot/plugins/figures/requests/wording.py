"""What a request for figures is called, and how it words its promises."""

from __future__ import annotations

from bot.framework.screen import Text
from bot.plugins.figures.columns.models import NO_YEAR, Printing
from bot.plugins.figures.requests.models import AskedColumn, FigureRequest

MAX_NAMES_IN_TITLE = 3

PROMISES = {
    Printing.NOT_PRINTED: Text("figures-promise-none"),
    Printing.TOTAL_ONLY: Text("figures-promise-total"),
    Printing.BY_ORGANISATION: Text("figures-promise-by-organisation"),
}
PROMISES_FOR_STAFF = PROMISES | {Printing.BY_ORGANISATION: Text("figures-promised-by-organisation")}
"""The same promises, which do not call the organisation "yours"."""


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
    """Return "Revenue in 2025", to stand before a value that has its unit."""
    if asked.year == NO_YEAR:
        return Text.of("as-is", text=asked.column.name)
    return Text.of("figures-label-with-year", name=asked.column.name, year=str(asked.year))


def question_label(asked: AskedColumn) -> Text:
    """Return "Revenue in 2025 (million roubles)", to ask for a value."""
    if not asked.column.unit:
        return value_label(asked)
    return Text.of("figures-label-with-unit", label=value_label(asked), unit=asked.column.unit)
