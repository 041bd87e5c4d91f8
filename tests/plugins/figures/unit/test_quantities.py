"""Typed figures are read exactly, and doubtful ones are asked about."""

from __future__ import annotations

from decimal import Decimal

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.lib.parsing.decimals import to_typed
from bot.lib.refusal import Refusal
from bot.plugins.figures.columns.quantities import changes_meaning, is_same_unit, parse_quantity
from tests.support.labels import en, ru


def refusal_of(text: str, unit: str | None) -> Refusal:
    with pytest.raises(Refusal) as raised:
        parse_quantity(text, unit)
    return raised.value


@pytest.mark.parametrize(
    ("text", "unit", "number"),
    [
        ("1 250,5", None, "1250.5"),
        ("1\u00a0250\u202f000", None, "1250000"),
        ("1,250.5", None, "1250.5"),
        ("1.250,5", None, "1250.5"),
        ("1,250,000", None, "1250000"),
        ("1'250", None, "1250"),
        ("0,125", None, "0.125"),
        ("1250,125", None, "1250.125"),
        ("−12,5", None, "-12.5"),
        ("0", None, "0"),
        ("31.", None, "31"),
        ("50 000 рублей", "руб.", "50000"),
        ("50000р.", "руб.", "50000"),
        ("12,5 млн", "млн руб.", "12.5"),
        ("12,5 млн.руб.", "млн руб.", "12.5"),
        ("12 миллионов ₽", "млн руб.", "12"),
        ("$12 million", "million USD", "12"),
        ("31 человек", "чел.", "31"),
        ("40%", "%", "40"),
        ("120 м2", "м2", "120"),
        ("7 Кв.м", "кв. м", "7"),
    ],
)
def test_a_figure_is_read_exactly(text: str, unit: str | None, number: str) -> None:
    assert parse_quantity(text, unit) == Decimal(number)


@pytest.mark.parametrize("text", ["1,250", "1.250", "-12,500", "250,125"])
def test_an_ambiguous_figure_is_refused_with_two_spellings_that_are_read(text: str) -> None:
    refusal = refusal_of(text, None)

    whole = parse_quantity(str(refusal.details["whole"]), None)
    fraction = parse_quantity(str(refusal.details["fraction"]), None)
    assert whole == fraction * 1000
    assert refusal.suggestion is None


@pytest.mark.parametrize(
    ("text", "unit", "suggestion"),
    [
        ("500 тыс. руб.", "млн руб.", "0,5"),
        ("5 000 000 руб.", "млн руб.", "5"),
        ("1,2 млрд", "млн руб.", "1200"),
        ("50к", "руб.", "50000"),
        ("1125 тыс", "млн руб.", "1,1250"),
        ("31 чел.", None, "31"),
    ],
)
def test_another_multiplier_is_asked_about(text: str, unit: str | None, suggestion: str) -> None:
    assert refusal_of(text, unit).suggestion == suggestion


def test_a_suggested_figure_is_written_in_the_readers_language() -> None:
    refusal = refusal_of("50 тыс.", "млн руб.")
    assert "0.05" in en(refusal.key, **refusal.details)
    assert "0,05" in ru(refusal.key, **refusal.details)


@pytest.mark.parametrize(
    "text",
    [
        *("", "нет", "около 30", "30-40", "30–40", ">100", "100+", "12 50", "1.2.2026", "1e5"),
        *("5 долларов", "$5", "5%", "(-5)", "5 (план)", "NaN", "1" * 16, "31, 40", "٣"),
    ],
)
def test_anything_else_is_refused_without_a_guess(text: str) -> None:
    assert refusal_of(text, "руб.").suggestion is None


@given(st.decimals(min_value=-(10**9), max_value=10**9, places=3), st.sampled_from(",."))
def test_a_filled_in_number_is_read_back(number: Decimal, decimal_mark: str) -> None:
    assert parse_quantity(to_typed(number, decimal_mark), None) == number


def test_units_are_compared_by_meaning() -> None:
    assert is_same_unit("тыс. руб.", "тысяч рублей")
    assert not is_same_unit("тыс. руб.", "млн руб.")


def test_a_corrected_typo_in_a_unit_keeps_the_meaning() -> None:
    assert not changes_meaning("млн рб.", "млн руб.")
    assert not changes_meaning(None, "чел.")
    assert changes_meaning("млн руб.", "тыс. руб.")
    assert changes_meaning("руб.", "долл.")
