"""The totals of one of the register's own columns in two years, over the same organisations.

A value that may be printed only within a total is called hidden here. Other papers print totals of
the same year over other organisations, and the difference of two totals must not give one away.
No value is left out to prevent that: the comparison is printed whole, or not at all.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from decimal import Decimal

from bot.features.people.models import MIN_VALUES_IN_PRINTED_TOTAL
from bot.plugins.figures.columns.models import Cell, Printing, RegisterColumn
from bot.plugins.figures.columns.rules import is_zero, printable_total, printing_of

CellsByYear = Mapping[int, Mapping[int, Cell]]
"""The cells of one column that have a value: year -> organisation id -> cell."""


@dataclass(frozen=True)
class Comparison:
    column: RegisterColumn
    before: Decimal
    """The total of the year before."""
    after: Decimal
    """The total of the report's year."""
    organisation_count: int


@dataclass(frozen=True)
class _HiddenValues:
    """Some organisations whose values of one year are hidden."""

    ids: set[int]
    is_summed_elsewhere: bool
    zero_ids: set[int] = field(default_factory=set)

    def is_exposed_by(self, total_ids: set[int]) -> bool:
        """Return whether a total gives a value away, alone or subtracted from another paper's."""
        inside = self.ids & total_ids
        if inside and self.is_summed_elsewhere and self._are_too_few(self.ids - inside):
            return True
        return self._are_too_few(inside)

    def _are_too_few(self, ids: set[int]) -> bool:
        """Return whether the sum of these would give a value away. Zeros hide nothing."""
        return bool(ids) and len(ids - self.zero_ids) < MIN_VALUES_IN_PRINTED_TOTAL


def compare(
    column: RegisterColumn,
    cells: CellsByYear,
    participant_ids: Mapping[int, Collection[int]],
    dossier_ids: Mapping[int, Collection[int]],
) -> Comparison | None:
    """Return the comparison for the last year in `participant_ids`; None if none may be printed.

    Args:
        participant_ids: Who took part at the end of each year, from the cluster's first. Each
            year's report adapts to the one before, with which it has a year in common.
        dossier_ids: Whose values today's dossier adds up, by the year that it prints.
    """
    compared_ids: set[int] = set()
    for year in sorted(participant_ids):
        answered_ids = set(participant_ids[year])
        answered_ids &= set(cells.get(year - 1, {}))
        answered_ids &= set(cells.get(year, {}))
        summed_ids = dossier_ids.get(year, ())
        groups = _group_hidden(column, cells.get(year, {}), [summed_ids])
        summed_ids = dossier_ids.get(year - 1, ())
        groups += _group_hidden(column, cells.get(year - 1, {}), [summed_ids, compared_ids])
        compared_ids = answered_ids
        if any(group.is_exposed_by(answered_ids) for group in groups):
            compared_ids = set()

    report_year = max(participant_ids)
    amounts = []
    for year in (report_year - 1, report_year):
        total = printable_total(column, [cells[year][each_id] for each_id in compared_ids])
        if total is None or total.amount is None:
            return None
        amounts.append(total.amount)
    return Comparison(column, amounts[0], amounts[1], len(compared_ids))


def _group_hidden(
    column: RegisterColumn, cells: Mapping[int, Cell], other_totals: Sequence[Collection[int]]
) -> list[_HiddenValues]:
    """Group a year's hidden values by which of the other papers' totals they are in."""
    groups: dict[tuple[bool, ...], _HiddenValues] = {}
    for organisation_id, cell in sorted(cells.items()):
        if printing_of(column, cell) is not Printing.TOTAL_ONLY:
            continue
        is_in_totals = tuple(organisation_id in ids for ids in other_totals)
        group = groups.setdefault(is_in_totals, _HiddenValues(set(), any(is_in_totals)))
        group.ids.add(organisation_id)
        if is_zero(cell.value):
            group.zero_ids.add(organisation_id)
    return list(groups.values())
