"""The buttons of the register's own columns. All of them are only for staff."""

from __future__ import annotations

from enum import StrEnum
from typing import Annotated

from bot.features.people.callbacks import Selection
from bot.framework.callbacks import Callback
from bot.plugins.figures.columns.models import NO_YEAR, CellFilter, CellKey, Order

MAX_VALUE_BYTES = 15


class NewColumn(Callback, tag="newcol"):
    pass


class ShowColumns(Callback, tag="cols"):
    """List the columns in a chat. On a page they are tabs of one another."""


class ShowColumn(Callback, tag="col"):
    """Show a column's card, which lists its values."""

    register_column_id: int
    year: int = NO_YEAR
    """NO_YEAR stands for the latest year that has a value."""
    order: Order = Order.BY_NAME
    cell_filter: CellFilter = CellFilter.ANY


class ArrangeRegister(Callback, tag="reg"):
    """Show the register filtered by one column and sorted by one, each given as its id or 0."""

    selection: Selection
    filtered_by: int = 0
    cell_filter: CellFilter = CellFilter.ANY
    sorted_by: int = 0
    order: Order = Order.BY_NAME
    year: int = NO_YEAR
    """That of all columns by year. With NO_YEAR, each shows its latest year that has a value."""

    FIELDS_WITHOUT_POLICY = ("filtered_by", "sorted_by")
    """Looked up only among the register's own columns, and only for staff."""


class Origin(StrEnum):
    """Where a cell is being changed, and so what is shown afterwards."""

    PAGE = "p"
    """In place on a web page, which stays as it is and gets a receipt."""
    ORGANISATION = "o"
    COLUMN = "c"


class WriteToFiltered(Callback, tag="regw"):
    """Begin an announcement to those whom a filter shows. For the fields, see `ArrangeRegister`."""

    selection: Selection
    filtered_by: int = 0
    cell_filter: CellFilter = CellFilter.ANY
    year: int = NO_YEAR

    FIELDS_WITHOUT_POLICY = ("filtered_by",)
    """Looked up only among the register's own columns, and only for staff."""


class EditCell(Callback, tag="ce"):
    """Store `value` in a cell or, without one, ask for it. A typed value goes here too."""

    register_column_id: int
    organisation_id: int
    year: int
    origin: Origin
    order: Order = Order.BY_NAME
    cell_filter: CellFilter = CellFilter.ANY
    """These two are those of the column's card, to which the chat returns."""
    value: Annotated[str, MAX_VALUE_BYTES] = ""
    """As it would be typed."""

    @property
    def key(self) -> CellKey:
        return CellKey(self.register_column_id, self.organisation_id, self.year)


class ReviewCell(Callback, tag="cellrev"):
    """The subject of the form that reviews a value which was typed long after its question."""

    register_column_id: int
    organisation_id: int
    year: int


class ShowValueHistory(Callback, tag="valhist"):
    """Show an organisation's values of all years, and who changed them."""

    organisation_id: int
