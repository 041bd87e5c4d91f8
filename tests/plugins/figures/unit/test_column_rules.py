"""What a cell accepts, and what totals cover."""

from __future__ import annotations

from dataclasses import replace
from decimal import Decimal

import pytest

from bot.lib.refusal import Refusal
from bot.plugins.figures.columns import rules
from bot.plugins.figures.columns.models import (
    Cell,
    CellFilter,
    CellKey,
    ColumnKind,
    Order,
    Printing,
    RegisterColumn,
    Total,
)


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


def number_column(name: str) -> RegisterColumn:
    return RegisterColumn(name=name, kind=ColumnKind.NUMBER)


@pytest.mark.parametrize("name", ["Средняя зарплата", "Доля в капитале", "Выручка"])
def test_staff_and_not_the_name_decide_whether_a_column_is_added_up(name: str) -> None:
    column = number_column(name)
    values = [Decimal(1), Decimal(2)]

    assert rules.add_up(values, column) == Total(Decimal(3), 2)
    assert rules.add_up(values, replace(column, is_summed=False)) == Total(None, 2)


def test_a_total_is_exact_and_counts_zeros_but_not_unknowns() -> None:
    agreement = RegisterColumn(name="Соглашение", kind=ColumnKind.YES_NO)
    values = [Decimal("0.1"), Decimal("0.2"), Decimal(0), None]

    assert rules.add_up(values, number_column("Выручка")) == Total(Decimal("0.3"), 3)
    assert rules.add_up([True, False, None], agreement) == Total(Decimal(1), 2)
    assert rules.add_up([None], agreement) == Total(None, 0)


def test_a_printed_total_needs_three_values() -> None:
    column = column_of(ColumnKind.NUMBER, Printing.TOTAL_ONLY)

    assert rules.printable_total(column, cells_of(None, 1, 2)) is None
    assert rules.printable_total(column, cells_of(None, 1, 2, 4)) == Total(Decimal(7), 3)


@pytest.mark.parametrize(
    ("others", "total"),
    [
        (cells_of(Printing.TOTAL_ONLY, 100), None),
        (cells_of(Printing.TOTAL_ONLY, 100, 0, 0), None),
        (cells_of(Printing.TOTAL_ONLY, 0), None),
        (cells_of(Printing.NOT_PRINTED, 10, 20, 30), None),
        (cells_of(Printing.TOTAL_ONLY, 10, 20, 30, 0), Total(Decimal(67), 7)),
    ],
)
def test_a_printed_total_is_whole_and_gives_away_no_answer(others: list[Cell], total: Total | None):
    column = column_of(ColumnKind.NUMBER, Printing.BY_ORGANISATION)

    assert rules.printable_total(column, [*cells_of(None, 1, 2, 4), *others]) == total


@pytest.mark.parametrize(
    ("typed", "expected"),
    [
        ("Выручка, млн руб.", ("Выручка", "млн руб.")),
        ("Взнос", ("Взнос", None)),
        ("Выручка, 2025", ("Выручка, 2025", None)),
    ],
)
def test_unit_is_what_follows_the_last_comma(typed, expected):
    assert rules.split_unit(typed) == expected


@pytest.mark.parametrize(
    ("parse", "typed"), [(rules.parse_name, " ?! "), (rules.parse_unit, "50 руб.")]
)
def test_name_needs_words_and_unit_is_no_figure(parse, typed):
    with pytest.raises(Refusal):
        parse(typed)


def test_name_is_taken_in_any_case_except_by_the_column_itself():
    columns = [column_of(ColumnKind.NUMBER)]
    rules.check_name_is_free(columns, "FEE", own_id=1)
    rules.check_name_is_free(columns, "Fees")
    with pytest.raises(Refusal):
        rules.check_name_is_free(columns, "FEE")


@pytest.mark.parametrize(
    ("order", "values", "expected"),
    [
        (Order.ASCENDING, {2: Decimal(10), 3: Decimal(0), 4: Decimal(9)}, [3, 4, 2, 1]),
        (Order.DESCENDING, {2: Decimal(-1), 3: Decimal(0), 4: Decimal(0)}, [3, 4, 2, 1]),
        (Order.ASCENDING, {2: True, 4: False}, [4, 2, 1, 3]),
        (Order.ASCENDING, {1: "Яблоко", 2: "арбуз", 3: "ёлка"}, [2, 3, 1, 4]),
        (Order.BY_NAME, {4: True}, [1, 2, 3, 4]),
    ],
)
def test_unknown_values_are_sorted_last_either_way(order, values, expected):
    assert rules.sort_by_value([1, 2, 3, 4], values, order) == expected


def test_zero_and_no_are_known_and_unknown_is_not_no():
    def list_passing(cell_filter: CellFilter) -> str:
        values = {"u": None, "0": Decimal(0), "n": False, "y": True}
        return "".join(name for name, value in values.items() if rules.passes(value, cell_filter))

    assert [list_passing(each) for each in CellFilter] == ["u0ny", "u", "0ny", "y", "n"]


def test_old_value_of_another_kind_is_shown_as_it_was_stored():
    assert rules.from_history_value("yes", ColumnKind.NUMBER) == "yes"
    assert rules.from_history_value("12", ColumnKind.YES_NO) == "12"
    assert rules.from_history_value("-1.5", ColumnKind.NUMBER) == Decimal("-1.5")
    assert rules.from_history_value("no", ColumnKind.YES_NO) is False


def test_only_a_column_by_year_has_years():
    plain = column_of(ColumnKind.NUMBER)
    yearly = RegisterColumn(name="Fee", kind=ColumnKind.NUMBER, is_yearly=True)
    assert [rules.is_year_of(plain, year, 2026) for year in (0, 2025)] == [True, False]
    assert [rules.is_year_of(yearly, year, 2026) for year in (0, 2025)] == [False, True]
    assert rules.list_other_years(rules.FIRST_YEAR, 2026) == [rules.FIRST_YEAR + 1, 2026]


def test_merge_never_makes_an_answer_more_open():
    cells = [
        Cell(CellKey(1, 1), Decimal(5), Printing.TOTAL_ONLY),  # fills a gap
        Cell(CellKey(2, 1), Decimal(5), Printing.NOT_PRINTED),  # agrees
        Cell(CellKey(2, 2), Decimal(5), Printing.BY_ORGANISATION),
        Cell(CellKey(3, 1), Decimal(5)),  # differs from a zero
        Cell(CellKey(3, 2), Decimal(0)),
        Cell(CellKey(4, 1), None),
    ]
    merged = rules.merge_cells({cell.key: cell for cell in cells}, duplicate_id=1, survivor_id=2)
    assert merged.survivor_cells == [
        Cell(CellKey(1, 2), Decimal(5), Printing.TOTAL_ONLY),
        Cell(CellKey(2, 2), Decimal(5), Printing.NOT_PRINTED),
    ]
    assert merged.conflicts == [(cells[4], cells[3])]
