"""Whose figures the annual report adds up for two years."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from decimal import Decimal
from itertools import product

import pytest

from bot.plugins.dossier.annual_report.comparison import compare
from bot.plugins.figures.columns.models import Cell, CellKey, ColumnKind, Printing, RegisterColumn

HIDDEN = RegisterColumn(
    name="Revenue", kind=ColumnKind.NUMBER, is_yearly=True, printing=Printing.TOTAL_ONLY
)
NAMED = replace(HIDDEN, printing=Printing.BY_ORGANISATION)
EVERYBODY = set(range(12))


def answers(ids: Iterable[int], limit: Printing | None = None) -> dict[int, Cell]:
    """Each value is a power of two, so that a total shows whose values are in it."""
    return {each: Cell(CellKey(1, each), Decimal(2**each), limit) for each in ids}


def read_ids(total: Decimal) -> set[int]:
    return {each for each in EVERYBODY if int(total) & 2**each}


def test_only_participants_that_answered_for_both_years_are_compared():
    cells = {2025: answers([0, 1, 2, 3, 5]), 2026: answers([1, 2, 3, 4, 5])}

    comparison = compare(NAMED, cells, {2026: EVERYBODY - {5}}, {2026: EVERYBODY})

    assert read_ids(comparison.before) == read_ids(comparison.after) == {1, 2, 3}


@pytest.mark.parametrize(
    ("column", "ids"),
    [
        (NAMED, [1, 2]),
        (replace(NAMED, printing=Printing.NOT_PRINTED), [1, 2, 3]),
        (replace(NAMED, unit="%"), [1, 2, 3]),
    ],
)
def test_nothing_is_compared_without_a_printable_total(column: RegisterColumn, ids: list[int]):
    cells = {2025: answers(ids), 2026: answers(ids)}
    assert compare(column, cells, {2026: EVERYBODY}, {}) is None


def test_an_answer_that_may_not_be_printed_leaves_no_total():
    later = answers([1, 2, 3]) | answers([5], Printing.NOT_PRINTED)

    assert compare(NAMED, {2025: answers(range(6)), 2026: later}, {2026: EVERYBODY}, {}) is None


def test_an_answer_that_was_promised_less_leaves_no_total():
    later = answers([1, 2, 3]) | answers([4], Printing.TOTAL_ONLY)

    assert compare(NAMED, {2025: answers(range(6)), 2026: later}, {2026: EVERYBODY}, {}) is None


def test_no_two_papers_differ_by_one_or_two_hidden_values():
    printed_count = 0
    for first, second, third in product(range(2, 12), repeat=3):
        cells = {2025: answers(range(first)), 2026: answers(range(second))}
        cells[2027] = answers(range(1, third))
        dossier_ids = {2026: EVERYBODY}
        earlier = compare(HIDDEN, cells, {2026: EVERYBODY}, dossier_ids)
        later = compare(HIDDEN, cells, {2026: EVERYBODY, 2027: EVERYBODY}, dossier_ids)

        totals_of_2026 = [set(range(second))]
        if earlier:
            assert read_ids(earlier.after) == set(range(min(first, second)))
            totals_of_2026.append(read_ids(earlier.after))
        if later:
            totals_of_2026.append(read_ids(later.before))
            printed_count += 1
        for one, other in product(totals_of_2026, repeat=2):
            assert len(one ^ other) not in {1, 2}
    assert printed_count > 100
