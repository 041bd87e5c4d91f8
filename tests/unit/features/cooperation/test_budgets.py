"""Budgets are added up only if all are a number with one unit."""

from __future__ import annotations

from decimal import Decimal

import pytest

from bot.features.cooperation.budgets import Budgets, read_budgets
from bot.features.cooperation.models import Project


def read(*texts: str | None) -> Budgets | None:
    projects = []
    for number, text in enumerate(texts, 1):
        projects.append(Project(id=number, title="", goal="", lead_id=1, budget=text))
    return read_budgets(projects)


@pytest.mark.parametrize(
    ("texts", "total", "unit"),
    [
        (["86 млн руб.", "1 250,5 млн. рублей", "9млн ₽"], "1345.5", "млн руб."),
        (["RUB 86 million", "0.1 mln roubles", "RUB 0.2 million"], "86.3", "RUB million"),
        (["$1,200,000", "300 USD"], "1200300", "$"),
        (["500\xa0000 тенге", "0 тенге"], "500000", "тенге"),
    ],
)
def test_one_unit_in_any_spelling_is_added_up(texts: list[str], total: str, unit: str):
    budgets = read(*texts)

    assert budgets is not None
    assert budgets.total == Decimal(total)
    assert budgets.unit == unit


@pytest.mark.parametrize(
    "text",
    [
        None,
        "уточняется",
        "86",
        "около 86 млн руб.",
        "до 86 млн руб.",
        "80–90 млн руб.",
        "80-90 млн руб.",
        "-5 млн руб.",
        "86 млн руб. (грант)",
        "86 млн руб.?",
        "86 млн руб., из них 20 — свои",
        "1,250 млн руб.",
        "15 %",
    ],
)
def test_a_budget_that_is_not_a_number_with_a_unit_prevents_the_sum(text: str | None):
    assert read(text) is None
    assert read("54 млн руб.", text) is None


@pytest.mark.parametrize("text", ["500 тыс. руб.", "2 млн евро", "2 млн", "2 млн руб. в год"])
def test_another_unit_prevents_the_sum(text: str):
    assert read("54 млн руб.", text) is None


def test_no_projects_have_no_budget():
    assert read() is None
