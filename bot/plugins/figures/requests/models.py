"""A request for figures, and the columns that it asks for."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime

from bot.plugins.figures.columns.models import NO_YEAR, CellKey, Printing, RegisterColumn

COLUMNS_KEY = "figure_columns"
"""The key of the form's question about the columns, which is also their field in the history."""


@dataclass(frozen=True)
class AskedColumn:
    """One thing that a request asks each organisation for."""

    column: RegisterColumn
    year: int
    """NO_YEAR unless the column is by year."""
    printing: Printing
    """How the request says that the answer will be printed."""

    def cell_of(self, organisation_id: int) -> CellKey:
        return CellKey(self.column.id, organisation_id, self.year)


@dataclass(frozen=True, kw_only=True)
class FigureRequest:
    id: int = 0
    """0 until it is stored."""
    columns: tuple[RegisterColumn, ...]
    """The columns as they are now, without those that have been deleted."""
    promises: Mapping[int, Printing]
    """What the request promised for each column when it first asked for it, by the column's id.

    It keeps the columns that an edit has taken out, so that putting one back promises the same.
    """
    year: int
    """The year that it asks for in the columns that are by year."""
    is_for_everybody: bool
    """Whether it asks all participants with a vote, also those who join before the deadline."""
    due_at: datetime
    """The deadline. Answers and corrections are taken after it too."""
    text: str | None = None
    """The covering text, which says why staff ask."""
    has_earlier_answers: bool = False
    """Whether organisations had answered before an edit added a column and so asked them again."""
    cancel_reason: str | None = None

    @property
    def asked_columns(self) -> list[AskedColumn]:
        asked = []
        for column in self.columns:
            year = self.year if column.is_yearly else NO_YEAR
            asked.append(AskedColumn(column, year, self.promises[column.id]))
        return asked

    @property
    def column_ids(self) -> set[int]:
        return {column.id for column in self.columns}

    @property
    def has_yearly_column(self) -> bool:
        return any(column.is_yearly for column in self.columns)

    @property
    def takes_answers(self) -> bool:
        return bool(self.columns) and not self.cancel_reason

    def is_running(self, now: datetime) -> bool:
        return self.takes_answers and now < self.due_at


@dataclass(frozen=True)
class Turnout:
    """How far the answers to a request have got."""

    answered_count: int = 0
    asked_count: int = 0
