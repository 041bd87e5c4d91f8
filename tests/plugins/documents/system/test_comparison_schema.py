"""The Word file that compares two versions is valid Office Open XML."""

from __future__ import annotations

from datetime import date

from bot.plugins.documents.word.changes import render_changes
from bot.plugins.documents.word.comparison import compare_word
from tests.support.samples.word import word_file
from tests.support.word_schema import find_schema_errors

TEXT = " <Завод> & \x00\tсыновья\nвторая строка "
DAY = date(2026, 12, 17)


def test_the_comparison_of_two_versions_is_valid():
    comparison = compare_word(word_file("Взнос 100 рублей"), word_file("Взнос 50 рублей"))
    content = render_changes(TEXT, comparison, lambda key, **_: key, author=TEXT, created_on=DAY)
    assert find_schema_errors(content) == []
