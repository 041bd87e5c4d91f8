"""What the columns of staff add to the register: cells, figures, filters, sorting and totals."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace

from bot.features.people.callbacks import FilterDirectory, Selection
from bot.features.people.models import Organisation, select_participants
from bot.framework.callbacks import Callback
from bot.framework.i18n import Language
from bot.framework.request import Request
from bot.framework.screen import Button, Column, Figure, SortOrder, Text, Value, lines
from bot.plugins.figures.columns import labels, rules, services, views
from bot.plugins.figures.columns.callbacks import ArrangeRegister, ShowColumn
from bot.plugins.figures.columns.models import NO_YEAR, CellFilter, ColumnKind, ColumnValues, Order
from bot.plugins.figures.columns.repository import RegisterColumnRepository

_MAIN_COLUMN_COUNT = 6
"""How many columns a phone shows. The others are on the cards."""
_MAIN_TEXT_COLUMN_COUNT = 3
"""A text takes much room, so a phone shows it only if it is among so many first columns."""
_MAX_FIGURES = 3
_MAX_CHIPS = 3
"""Every other filter is in the head of its column, and on the column's card."""

_SORT_ORDERS: dict[Order, SortOrder] = {
    Order.ASCENDING: "ascending",
    Order.DESCENDING: "descending",
}
_CHIP_TEXT_KEYS = {
    CellFilter.UNKNOWN: "column-chip-unknown",
    CellFilter.KNOWN: "column-chip-known",
    CellFilter.YES: "column-chip-yes",
    CellFilter.NO: "column-chip-no",
}


def load_own_columns(
    request: Request, arrangement: ArrangeRegister, participants: Sequence[Organisation]
) -> OwnColumns:
    """Load the columns, which only staff may see.

    An old link may name a column that has been deleted. That part of `arrangement` is dropped.
    """
    columns = request.store.use(RegisterColumnRepository).list_all()
    column_ids = [column.id for column in columns]
    this_year = request.today.year
    if arrangement.filtered_by not in column_ids or arrangement.cell_filter is CellFilter.ANY:
        arrangement = replace(arrangement, filtered_by=0, cell_filter=CellFilter.ANY)
    if arrangement.sorted_by not in column_ids or arrangement.order is Order.BY_NAME:
        arrangement = replace(arrangement, sorted_by=0, order=Order.BY_NAME)
    if not rules.is_possible_year(arrangement.year, this_year):
        arrangement = replace(arrangement, year=NO_YEAR)
    shown = services.load_values(request, columns, arrangement.year)
    return OwnColumns(shown, arrangement, participants, request.language, this_year)


@dataclass(frozen=True)
class OwnColumns:
    """The columns as one view of the register has them."""

    shown: Sequence[ColumnValues]
    arrangement: ArrangeRegister
    participants: Sequence[Organisation]
    """All of them, whatever the filter."""
    language: Language
    this_year: int

    def address(self) -> Callback:
        return _to_address(self.arrangement)

    def address_of_selection(self, selection: Selection) -> Callback:
        """Return the address of a part of the register, with the same sorting and year."""
        unfiltered = replace(self.arrangement, filtered_by=0, cell_filter=CellFilter.ANY)
        return _to_address(replace(unfiltered, selection=selection))

    def arrange(self, organisations: Sequence[Organisation]) -> Sequence[Organisation]:
        """Filter and sort the organisations."""
        for shown in self.shown:
            if shown.column.id == self.arrangement.filtered_by:
                organisations = views.select(organisations, shown, self.arrangement.cell_filter)
            if shown.column.id == self.arrangement.sorted_by:
                organisations = views.sort(organisations, shown, self.arrangement.order)
        return organisations

    def list_figures(self) -> list[Figure]:
        with_totals = [each for each in self.shown if views.total_figure(self.participants, each)]
        featured = _choose_featured(with_totals, _MAX_FIGURES)
        figures = [views.total_figure(self.participants, shown) for shown in featured]
        return [figure for figure in figures if figure]

    def list_filters(self) -> list[Button]:
        """Return a few filters that show what is missing, and the one in force."""
        with_gaps = [shown for shown in self.shown if self._list_gaps(shown)]
        featured = _choose_featured(with_gaps, _MAX_CHIPS)
        chips: list[Button] = []
        for shown in self.shown:
            cell_filters = []
            if shown in featured:
                cell_filters = self._list_gaps(shown)[:1]
            if self._is_filtered_by(shown) and self.arrangement.cell_filter not in cell_filters:
                cell_filters.append(self.arrangement.cell_filter)
            for cell_filter in cell_filters:
                label = Text.of(_CHIP_TEXT_KEYS[cell_filter], name=shown.column.name)
                button = self._filter_button(shown, cell_filter)
                chips.append(replace(button, label=label).as_rare().not_in_chat())
        return chips

    def _list_gaps(self, shown: ColumnValues) -> list[CellFilter]:
        """Return those of "no" and "not filled in" that somebody has. A note is never missing."""
        if shown.column.kind is ColumnKind.TEXT:
            return []
        gaps = (CellFilter.NO, CellFilter.UNKNOWN)
        return [gap for gap in gaps if views.select(self.participants, shown, gap)]

    def _is_filtered_by(self, shown: ColumnValues) -> bool:
        return shown.column.id == self.arrangement.filtered_by

    def _filter_button(self, shown: ColumnValues, cell_filter: CellFilter) -> Button:
        target = replace(
            self.arrangement,
            selection=Selection.ALL,
            filtered_by=shown.column.id,
            cell_filter=cell_filter,
        )
        return Button(
            views.FILTER_LABELS[cell_filter],
            target,
            is_chosen=target == self.arrangement,
            count=len(views.select(self.participants, shown, cell_filter)),
        )

    def list_heads(self) -> list[Column]:
        heads = []
        for position, shown in enumerate(self.shown):
            is_sorted = shown.column.id == self.arrangement.sorted_by
            is_in_use = is_sorted or self._is_filtered_by(shown)
            head = Column(
                views.head_label(shown),
                is_main=_is_on_phone(shown, position) or is_in_use,
                is_highlighted=is_in_use,
                is_numeric=shown.column.kind is ColumnKind.NUMBER,
                is_locked=True,
                options=self._list_options(shown),
            )
            if is_sorted:
                head = replace(head, order=_SORT_ORDERS[self.arrangement.order])
            heads.append(head)
        return heads

    def _list_options(self, shown: ColumnValues) -> list[Button]:
        """Return the menu of a column's head: sorting, filters, other years and its card."""
        column = shown.column
        options = []
        for order, label in views.ORDER_LABELS[column.kind].items():
            target = replace(self.arrangement, sorted_by=column.id, order=order)
            options.append(Button(label, target, is_chosen=target == self.arrangement))
        if column.id == self.arrangement.sorted_by:
            by_name = replace(self.arrangement, sorted_by=0, order=Order.BY_NAME)
            options.append(Button(Text("column-order-name"), _to_address(by_name)))
        for cell_filter in views.list_filters(column):
            button = self._filter_button(shown, cell_filter)
            if button.count:
                options.append(button)
        if column.is_yearly:
            for year in rules.list_years(shown.year, self.this_year):
                target = replace(self.arrangement, year=year)
                options.append(Button(views.year_label(year), target, is_chosen=year == shown.year))
        options.append(Button(Text("column-open"), ShowColumn(column.id, self.arrangement.year)))
        return options

    def list_cells(self, organisation: Organisation) -> list[Value]:
        return [views.cell_choice(shown, organisation, self.language) for shown in self.shown]

    def list_totals(self, organisations: Sequence[Organisation]) -> list[Value]:
        """Return each column's total for the participants among these, with how many it covers."""
        participants = select_participants(organisations)
        cells: list[Value] = []
        for shown in self.shown:
            total = views.add_up(participants, shown)
            coverage = Text.of("column-covers", known=total.known_count, count=len(participants))
            if total.known_count == 0:
                cells.append(labels.value_text(None))
            elif total.amount is None:
                cells.append(lines(Text("column-filter-known"), coverage))
            elif shown.column.kind is ColumnKind.YES_NO:
                cells.append(lines(Text.of("column-yes-count", yes=int(total.amount)), coverage))
            else:
                cells.append(lines(total.amount, coverage))
        return cells


def _choose_featured(columns: Sequence[ColumnValues], count: int) -> list[ColumnValues]:
    """Return the first few columns. If none of them is yes/no, such a one takes the last place."""
    featured = list(columns[:count])
    yes_no_columns = [shown for shown in columns if shown.column.kind is ColumnKind.YES_NO]
    if yes_no_columns and yes_no_columns[0] not in featured:
        featured[-1] = yes_no_columns[0]
    return featured


def _is_on_phone(shown: ColumnValues, position: int) -> bool:
    if shown.column.kind is ColumnKind.TEXT:
        return position < _MAIN_TEXT_COLUMN_COUNT
    return position < _MAIN_COLUMN_COUNT


def _to_address(arrangement: ArrangeRegister) -> Callback:
    """Return the button of a view. One that needs no columns is the same for members."""
    if arrangement == ArrangeRegister(arrangement.selection):
        return FilterDirectory(arrangement.selection)
    return arrangement
