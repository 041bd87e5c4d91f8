"""Loading and storing the values of the register's own columns, with their history."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from bot.features.people.models import MIN_VALUES_IN_PRINTED_TOTAL
from bot.framework.records.models import Action, Edit, Subject, type_name
from bot.framework.request import Context, Request
from bot.framework.screen import Text
from bot.plugins.figures.columns import rules
from bot.plugins.figures.columns.models import (
    NO_YEAR,
    Cell,
    CellKey,
    CellValue,
    ColumnValues,
    MergedCells,
    Printing,
    RegisterColumn,
)
from bot.plugins.figures.columns.repository import RegisterColumnRepository
from bot.plugins.figures.requests.repository import FigureRequestRepository


def add_column(request: Request, column: RegisterColumn, *, is_imported: bool = False) -> int:
    """Store a new column and return its id. An erasure has staff check the imported texts."""
    column_id = request.store.use(RegisterColumnRepository).add(column, is_imported=is_imported)
    subject = Subject(type_name(RegisterColumn), column_id)
    request.store.changes.add(subject, Action.CREATED, request.actor.id, request.now)
    request.audit("register_column created", register_column=column_id)
    return column_id


def choose_years(
    context: Context, columns: Sequence[RegisterColumn], wanted_year: int = NO_YEAR
) -> dict[int, int]:
    """Return {column id: the year to show}.

    Unless a year is wanted, that is the column's latest year with a value, or else the present one.
    """
    this_year = context.today.year
    latest_years = context.store.use(RegisterColumnRepository).load_latest_years()
    years = {}
    for column in columns:
        if not column.is_yearly:
            years[column.id] = NO_YEAR
        elif rules.is_possible_year(wanted_year, this_year):
            years[column.id] = wanted_year
        else:
            years[column.id] = latest_years.get(column.id, this_year)
    return years


def load_values(
    context: Context, columns: Sequence[RegisterColumn], wanted_year: int = NO_YEAR
) -> list[ColumnValues]:
    """Return one year of each column; see `choose_years`. The caller checks the actor's rights."""
    if not columns:
        return []
    years = choose_years(context, columns, wanted_year)
    values: dict[int, dict[int, CellValue]] = {column.id: {} for column in columns}
    for key, cell in context.store.use(RegisterColumnRepository).load_cells_of_years(years).items():
        if cell.value is not None:
            values[key.column_id][key.organisation_id] = cell.value
    asked_by_place = context.store.use(FigureRequestRepository).load_asked_ids()
    loaded = []
    for column in columns:
        year = years[column.id]
        asked_ids = frozenset(asked_by_place.get((column.id, year), ()))
        loaded.append(ColumnValues(column, year, values[column.id], asked_ids))
    return loaded


def is_far_off(request: Request, key: CellKey, value: CellValue | None) -> bool:
    """Return whether a typed number is so unlike its column's values that it is asked back.

    While fewer than three other organisations have one, a member's number is compared only with
    their own, since the question would tell them the size of somebody's figure.
    """
    cells = request.store.use(RegisterColumnRepository).load_cells_of_columns([key.column_id])
    known = [cell for cell in cells.values() if cell.value and cell.key != key]
    other_ids = {cell.key.organisation_id for cell in known} - {key.organisation_id}
    if len(other_ids) < MIN_VALUES_IN_PRINTED_TOTAL and not request.actor.is_organiser:
        known = [cell for cell in known if cell.key.organisation_id == key.organisation_id]
    return rules.is_far_off(value, rules.find_usual_magnitude(cell.value for cell in known))


def set_values(
    request: Request,
    values: Mapping[CellKey, CellValue | None],
    *,
    printing_limit: Printing | None = None,
) -> int:
    """Store values, where None clears a cell, and return how many differ from the old ones.

    Each difference goes into the history of its column. The number of queries does not depend on
    the number of values. The caller checks the actor's rights.

    Args:
        printing_limit: For an organisation's answer, how its request said that it is printed.
            Otherwise None, and each cell keeps the limit that it has.
    """
    organisation_ids = {key.organisation_id for key in values}
    repository = request.store.use(RegisterColumnRepository)
    old_cells = repository.load_cells_of_organisations(organisation_ids)

    new_cells = []
    edits = []
    for key, value in values.items():
        old = old_cells.get(key, Cell(key, None))
        new = Cell(key, value, printing_limit or old.printing_limit)
        if new != old:
            new_cells.append(new)
        if new.value != old.value:
            edits.append(_describe_edit(old, new))

    repository.save_cells(new_cells)
    if edits:
        request.store.changes.add_edits(edits, request.actor.id, request.now)
        column_ids = sorted({edit.subject.id for edit in edits})
        request.audit("cells edited", columns=" ".join(map(str, column_ids)), count=len(edits))
    return len(edits)


def plan_merge(context: Context, duplicate_id: int, survivor_id: int) -> MergedCells:
    repository = context.store.use(RegisterColumnRepository)
    cells = repository.load_cells_of_organisations([duplicate_id, survivor_id])
    return rules.merge_cells(cells, duplicate_id, survivor_id)


def merge_values(request: Request, duplicate_id: int, survivor_id: int) -> Text | None:
    """Give the survivor the values that it lacks. The duplicate's others stay in the history."""
    merged = plan_merge(request, duplicate_id, survivor_id)
    values = {cell.key: cell.value for cell in merged.survivor_cells}
    for _own, dropped in merged.conflicts:
        values[dropped.key] = None
    repository = request.store.use(RegisterColumnRepository)
    set_values(request, values)
    repository.save_cells(merged.survivor_cells)  # with their limits
    repository.delete_cells_of_organisation(duplicate_id)
    if merged.conflicts:
        return Text("column-merge-kept")
    return None


def _describe_edit(old: Cell, new: Cell) -> Edit:
    return Edit(
        subject=Subject(type_name(RegisterColumn), new.key.column_id),
        field=rules.to_history_field(new.key),
        old_value=rules.to_stored(old.value),
        new_value=rules.to_stored(new.value),
    )
