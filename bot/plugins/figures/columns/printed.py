"""What a paper may print of the register's own columns, each for its latest year."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass

from bot.features.people.models import MIN_VALUES_IN_PRINTED_TOTAL
from bot.framework.request import Context
from bot.plugins.figures.columns import rules
from bot.plugins.figures.columns.models import (
    NO_YEAR,
    Cell,
    CellValue,
    Printing,
    RegisterColumn,
    Total,
)
from bot.plugins.figures.columns.repository import RegisterColumnRepository

COMPARED_YEAR_COUNT = 2
"""How many earlier years show whether a year is still being filled in."""


@dataclass(frozen=True)
class PrintedColumn:
    """One year of a column. It holds nothing that may not be printed."""

    column: RegisterColumn
    year: int
    """NO_YEAR if the column is not by year."""
    values: Mapping[int, CellValue]
    """The values that may stand beside a name, by organisation id."""
    total: Total | None
    """None if no total may be printed."""
    has_withheld_values: bool
    """Whether some organisation has a value that is not among `values`."""


def load_printed_columns(
    context: Context, organisation_ids: Collection[int]
) -> list[PrintedColumn]:
    """Return the columns that have something to print about these organisations, in order."""
    columns = context.store.use(RegisterColumnRepository).list_all()
    cells_by_column = load_printed_cells(context, columns, organisation_ids)
    printed_columns = []
    for column in columns:
        printed = select_printed(column, cells_by_column[column.id], context.today.year)
        if printed is not None:
            printed_columns.append(printed)
    return printed_columns


def load_printed_cells(
    context: Context, columns: Sequence[RegisterColumn], organisation_ids: Collection[int]
) -> defaultdict[int, list[Cell]]:
    """Return these organisations' cells by column id. A column that is not printed has none."""
    repository = context.store.use(RegisterColumnRepository)
    printed_ids = [each.id for each in columns if each.printing is not Printing.NOT_PRINTED]
    cells_by_column = defaultdict(list)
    for key, cell in repository.load_cells_of_columns(printed_ids).items():
        if key.organisation_id in organisation_ids:
            cells_by_column[key.column_id].append(cell)
    return cells_by_column


def select_printed(
    column: RegisterColumn, cells: Sequence[Cell], this_year: int
) -> PrintedColumn | None:
    """Return what may be printed of a column's cells, which are of any years; None if nothing."""
    printed = _select_in_year(column, *select_year(cells, this_year))
    if printed.values or printed.total:
        return printed
    return None


def select_year(cells: Sequence[Cell], this_year: int) -> tuple[int, list[Cell]]:
    """Return the year that papers are about, and its cells that have a value."""
    known = [cell for cell in cells if cell.value is not None]
    year = choose_year(Counter(cell.key.year for cell in known), this_year)
    return year, [cell for cell in known if cell.key.year == year]


def _select_in_year(column: RegisterColumn, year: int, cells: Sequence[Cell]) -> PrintedColumn:
    values = {}
    has_withheld_values = False
    for cell in cells:
        if cell.value is None:
            continue
        if rules.printing_of(column, cell) is Printing.BY_ORGANISATION:
            values[cell.key.organisation_id] = cell.value
        else:
            has_withheld_values = True
    total = rules.printable_total(column, cells)
    return PrintedColumn(column, year, values, total, has_withheld_values)


def choose_year(counts: Mapping[int, int], this_year: int) -> int:
    """Return the latest year that is filled in, given {year: how many values it has}.

    A year is passed over while it has too few values for a total, or less than half as many as
    one of the years just before it. Future years are plans: the nearest is taken only if there is
    nothing else.
    """
    years = sorted((year for year in counts if year <= this_year), reverse=True)
    if not years:
        return min(counts, default=NO_YEAR)
    for index, year in enumerate(years[:-1]):
        earlier_years = years[index + 1 : index + 1 + COMPARED_YEAR_COUNT]
        usual_count = max(counts[earlier] for earlier in earlier_years)
        needed_count = max(usual_count / 2, min(usual_count, MIN_VALUES_IN_PRINTED_TOTAL))
        if counts[year] >= needed_count:
            return year
    return years[-1]
