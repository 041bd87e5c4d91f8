"""The totals of one of the register's own columns in two years, over the same organisations.

A value that may be printed only within a total is called hidden here. Other papers print totals of
the same year over other organisations, and the difference of two totals must not give one away.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from decimal import Decimal

from bot.features.people.columns.models import Cell, Printing, RegisterColumn
from bot.features.people.columns.rules import (
    MIN_VALUES_IN_PRINTED_TOTAL,
    is_zero,
    printable_total,
    printing_of,
)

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
    is_reduced: bool
    """Whether some that answered for both years are left out, to protect a hidden value."""


@dataclass(frozen=True)
class _HiddenValues:
    """Some organisations whose values of one year are hidden."""

    ids: set[int]
    is_summed_elsewhere: bool
    zero_ids: set[int] = field(default_factory=set)

    def would_expose(self, ids: set[int]) -> bool:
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
    answered_ids: set[int] = set()
    compared_ids: set[int] = set()
    for year in sorted(participant_ids):
        answered_ids = set(participant_ids[year])
        answered_ids &= set(cells.get(year - 1, {}))
        answered_ids &= set(cells.get(year, {}))
        summed_ids = dossier_ids.get(year, ())
        groups = _group_hidden(column, cells.get(year, {}), [summed_ids])
        summed_ids = dossier_ids.get(year - 1, ())
        groups += _group_hidden(column, cells.get(year - 1, {}), [summed_ids, compared_ids])
        compared_ids = _protect(answered_ids, groups)

    report_year = max(participant_ids)
    amounts = []
    for year in (report_year - 1, report_year):
        total = printable_total(column, [cells[year][each_id] for each_id in compared_ids])
        if total is None or total.amount is None:
            return None
        amounts.append(total.amount)
    is_reduced = compared_ids != answered_ids
    return Comparison(column, amounts[0], amounts[1], len(compared_ids), is_reduced)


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


def _protect(answered_ids: set[int], groups: Sequence[_HiddenValues]) -> set[int]:
    """Leave organisations out until no sum of one or two hidden values can be worked out.

    The total must hold none of a group, or at least three. If the group is summed elsewhere, the
    same goes for its remainder. Those who were entered last are left out first.
    """
    kept_ids = set(answered_ids)
    is_settled = False
    while not is_settled:
        is_settled = True
        for group in groups:
            inside = group.ids & kept_ids
            outside = group.ids - kept_ids
            is_remainder_exposed = group.is_summed_elsewhere and group.would_expose(outside)
            if inside and (group.would_expose(inside) or is_remainder_exposed):
                kept_ids.remove(max(inside))
                is_settled = False
    if len(kept_ids) < MIN_VALUES_IN_PRINTED_TOTAL:
        return set()
    return kept_ids
