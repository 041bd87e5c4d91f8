"""Which year of a column a paper prints, and which of its values."""

from __future__ import annotations

from decimal import Decimal

import pytest

from bot.plugins.figures.columns.models import (
    Cell,
    CellKey,
    ColumnKind,
    Printing,
    RegisterColumn,
    Total,
)
from bot.plugins.figures.columns.printed import choose_year, select_printed


@pytest.mark.parametrize(
    ("counts", "year"),
    [
        ({2024: 20, 2025: 18}, 2025),
        ({2025: 20, 2026: 1}, 2025),
        ({2025: 20, 2026: 9}, 2025),
        ({2025: 20, 2026: 10}, 2026),
        ({2024: 20, 2025: 4, 2026: 3}, 2024),
        ({2025: 3, 2026: 2}, 2025),
        ({2025: 1, 2026: 1}, 2026),
        ({2020: 40, 2023: 8, 2024: 8, 2025: 8}, 2025),
        ({2025: 5, 2027: 20}, 2025),
        ({2027: 5, 2030: 20}, 2027),
        ({0: 1}, 0),
    ],
)
def test_the_latest_year_is_neither_half_filled_nor_a_plan(counts: dict[int, int], year: int):
    assert choose_year(counts, 2026) == year


@pytest.mark.parametrize(
    ("withheld_count", "total"),
    [(1, None), (2, None), (3, Total(Decimal(303), 6))],
)
def test_a_withheld_value_cannot_be_found_by_subtracting(withheld_count: int, total: Total | None):
    column = RegisterColumn(name="Staff", kind=ColumnKind.NUMBER, printing=Printing.BY_ORGANISATION)
    cells = [Cell(CellKey(0, number), Decimal(1)) for number in range(3)]
    for number in range(withheld_count):
        cells.append(Cell(CellKey(0, 10 + number), Decimal(100), Printing.TOTAL_ONLY))

    printed = select_printed(column, cells, 2026)

    assert printed is not None
    assert list(printed.values) == [0, 1, 2]
    assert printed.total == total


def test_a_total_of_two_answers_leaves_nothing_to_print():
    column = RegisterColumn(name="Revenue", kind=ColumnKind.NUMBER, printing=Printing.TOTAL_ONLY)
    cells = [Cell(CellKey(0, number), Decimal(1)) for number in range(2)]

    assert select_printed(column, cells, 2026) is None
