"""What a cell accepts, and what totals cover."""

from __future__ import annotations

from decimal import Decimal

import pytest

from bot.features.people.columns import rules
from bot.features.people.columns.models import (
    Cell,
    CellKey,
    ColumnKind,
    Printing,
    RegisterColumn,
    Total,
)
from bot.lib.refusal import Refusal


def column_of(kind: ColumnKind, printing: Printing = Printing.NOT_PRINTED) -> RegisterColumn:
    return RegisterColumn(id=1, name="Fee", kind=kind, printing=printing)


def cells_of(limit: Printing | None, *numbers: int) -> list[Cell]:
    return [Cell(CellKey(1, number), Decimal(number), limit) for number in numbers]


@pytest.mark.parametrize("kind", ColumnKind)
def test_a_dash_is_unknown(kind: ColumnKind) -> None:
    assert rules.parse_value(" — ", column_of(kind)) is None


def test_no_is_a_value_but_not_a_number() -> None:
    assert rules.parse_value("Нет", column_of(ColumnKind.YES_NO)) is False
    with pytest.raises(Refusal):
        rules.parse_value("Нет", column_of(ColumnKind.NUMBER))


def test_a_total_is_exact_and_counts_zeros_but_not_unknowns() -> None:
    values = [Decimal("0.1"), Decimal("0.2"), Decimal(0), None]

    assert rules.add_up(values) == Total(Decimal("0.3"), 3)
    assert rules.add_up([True, False, None]) == Total(Decimal(1), 2)
    assert rules.add_up([None]) == Total(None, 0)


def test_a_printed_total_needs_three_values() -> None:
    column = column_of(ColumnKind.NUMBER, Printing.TOTAL_ONLY)

    assert rules.printable_total(column, cells_of(None, 1, 2)) is None
    assert rules.printable_total(column, cells_of(None, 1, 2, 4)) == Total(Decimal(7), 3)


def test_a_printed_total_gives_away_no_answer_that_was_promised_more_privacy() -> None:
    column = column_of(ColumnKind.NUMBER, Printing.BY_ORGANISATION)
    cells = [
        *cells_of(None, 1, 2, 4),
        *cells_of(Printing.TOTAL_ONLY, 100),
        *cells_of(Printing.NOT_PRINTED, 1000),
    ]

    assert rules.printable_total(column, cells) == Total(Decimal(7), 3)
