"""How the register's own columns will be printed, and which of them lack values."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from bot.features.people.models import MIN_VALUES_IN_PRINTED_TOTAL
from bot.framework.records.callbacks import EditRecord
from bot.framework.request import Request
from bot.framework.screen import Button, Text
from bot.plugins.dossier.models import GapKind
from bot.plugins.dossier.page.gaps import GapItem
from bot.plugins.figures.columns import rules
from bot.plugins.figures.columns.callbacks import ShowColumn
from bot.plugins.figures.columns.models import (
    NO_YEAR,
    PRINTING_KEY,
    Cell,
    CellFilter,
    Printing,
    RegisterColumn,
)
from bot.plugins.figures.columns.printed import load_printed_cells, select_year
from bot.plugins.figures.columns.repository import RegisterColumnRepository
from bot.plugins.figures.columns.views import name_with_year
from bot.plugins.figures.requests.callbacks import AskForFigures, ShowFigureRequest
from bot.plugins.figures.requests.models import FigureRequest
from bot.plugins.figures.requests.repository import FigureRequestRepository


@dataclass(frozen=True)
class ColumnState:
    """What the dossier will make of a column."""

    column: RegisterColumn
    year: int
    """The year that the dossier is about; NO_YEAR if the column has no years or no values."""
    cells: Sequence[Cell]
    """The voters' cells of that year that have a value; none if it is not printed."""
    has_total: bool

    @property
    def edit_printing(self) -> EditRecord:
        """The button that opens the column's form at the question of how it is printed."""
        return EditRecord.at(self.column, PRINTING_KEY)

    @property
    def prints_nothing(self) -> bool:
        """Whether no values could change that, as with the total of a column of texts."""
        if self.column.printing is Printing.TOTAL_ONLY:
            return not rules.is_additive(self.column)
        return self.column.printing is Printing.NOT_PRINTED

    @property
    def promised_count(self) -> int:
        """How many answers are printed less openly than the column, since their request said so."""
        printings = [rules.printing_of(self.column, cell) for cell in self.cells]
        return len(printings) - printings.count(self.column.printing)


def load_states(request: Request) -> list[ColumnState]:
    """Return all columns, in the order of the register."""
    columns = request.store.use(RegisterColumnRepository).list_all()
    voter_ids = set(request.store.organisations.list_voter_ids())
    cells_by_column = load_printed_cells(request, columns, voter_ids)
    states = []
    for column in columns:
        year, cells = select_year(cells_by_column[column.id], request.today.year)
        has_total = rules.printable_total(column, cells) is not None
        states.append(ColumnState(column, year, cells, has_total))
    return states


def find_gaps(request: Request, states: Sequence[ColumnState]) -> dict[GapKind, list[GapItem]]:
    """Return the columns that get no total, and those that lack some voter's value."""
    voter_ids = set(request.store.organisations.list_voter_ids())
    are_enough_for_total = len(voter_ids) >= MIN_VALUES_IN_PRINTED_TOTAL
    running = request.store.use(FigureRequestRepository).list_running(request.now)
    without_total = _list_unprinted_totals(request, states)
    incomplete = []
    for state in states:
        if state.prints_nothing or not voter_ids:
            continue
        name = name_with_year(state.column, state.year)
        buttons = _list_buttons(state, running)
        unknown_ids = voter_ids - {cell.key.organisation_id for cell in state.cells}
        note = None
        if unknown_ids:
            note = Text.of("gap-values-unknown", count=len(unknown_ids), total=len(voter_ids))
        if rules.is_additive(state.column) and are_enough_for_total and not state.has_total:
            if withheld_count := rules.count_withheld(state.column, state.cells):
                note = Text.of("gap-totals-withheld", count=withheld_count)
            elif state.promised_count:
                note = Text("gap-totals-promised")
            without_total.append(GapItem(name, buttons, note))
        elif unknown_ids:
            incomplete.append(GapItem(name, buttons, note))
    return {GapKind.TOTALS: without_total, GapKind.VALUES: incomplete}


def _list_unprinted_totals(request: Request, states: Sequence[ColumnState]) -> list[GapItem]:
    """Return the columns that were asked for as "total only", but are set not to be printed."""
    promises: set[tuple[int, Printing]] = set()
    for figure_request in request.store.use(FigureRequestRepository).list_all():
        if figure_request.takes_answers:
            promises.update(figure_request.promises.items())
    items = []
    for state in states:
        column = state.column
        if column.printing is Printing.NOT_PRINTED and (column.id, Printing.TOTAL_ONLY) in promises:
            edit = Button(Text("record-edit"), state.edit_printing)
            items.append(GapItem(column.name, [edit], Text("gap-totals-not-printed")))
    return items


def _list_buttons(state: ColumnState, running: Sequence[FigureRequest]) -> list[Button]:
    """Offer to ask the organisations, unless they are being asked, and to type the values in."""
    column = state.column
    ask = Button(Text("figures-ask"), AskForFigures(column.id))
    for figure_request in running:
        is_same_year = state.year in (NO_YEAR, figure_request.year)
        if is_same_year and column.id in figure_request.column_ids:
            ask = Button(Text("gap-values-request"), ShowFigureRequest(figure_request.id))
    unknown_cells = ShowColumn(column.id, state.year, cell_filter=CellFilter.UNKNOWN)
    return [ask, Button(Text("gap-values-fill"), unknown_cells)]
