"""How a question is shortened to the title of an absentee vote."""

from __future__ import annotations

import pytest

from bot.features.assembly.operations.absentee import shorten


@pytest.mark.parametrize(
    ("question", "title"),
    [
        ("Approve\n the  plan", "Approve the plan"),
        ("Approve the budget", "Approve the budget"),
        ("Approve the budgets", "Approve the…"),
        ("Approve the plan, too", "Approve the…"),
        ("Approve a plan, then go", "Approve a plan…"),
        ("A" * 19, "A" * 17 + "…"),
    ],
)
def test_a_title_has_one_line_and_is_cut_between_words(question: str, title: str):
    assert shorten(question, 18) == title
