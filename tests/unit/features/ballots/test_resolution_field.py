"""The form's field with the resolution of a choice, and what counts as a typo in a title."""

from __future__ import annotations

import pytest

from bot.features.ballots.resolutions import (
    follow_options,
    is_same_title,
    read_resolutions,
)
from bot.lib.refusal import Refusal

TITLES = ("Омск", "Томск", "Вариант 3: отложить")


@pytest.mark.parametrize(
    "place",
    [
        *("_", "__", "__________", "[___]", "…", "...", "(…)", "*", "***", "XXX", "ХХХ", "%s"),
        *("[победитель]", "{winner}", "{{ winner }}", "<победитель>", "(победитель)", "{}"),
        *("[название города]", "[город]", "ПОБЕДИТЕЛЬ", "$winner", "%winner%"),
    ],
)
def test_the_place_may_be_typed_in_many_ways(place: str):
    typed = read_resolutions(f"Провести форум в городе {place} до мая", TITLES)

    assert typed.common == "Провести форум в городе ___ до мая."


@pytest.mark.parametrize(
    ("text", "stored"),
    [
        ("Провести форум в городе", "Провести форум в городе ___."),
        ("Провести форум в городе:", "Провести форум в городе: ___."),
        ("Решили: выбрать ___.", "Решили: выбрать ___."),
        ("Выбрать ___ [приложение 1] и т. д…", "Выбрать ___ [приложение 1] и т. д…"),
        ("Выбрать ___ (вариант А сметы)", "Выбрать ___ (вариант А сметы)."),
    ],
)
def test_a_missing_place_is_added_and_other_marks_stay(text: str, stored: str):
    assert read_resolutions(text, TITLES).common == stored
    assert read_resolutions(stored, TITLES).common == stored


def test_a_line_may_be_for_one_option():
    typed = read_resolutions("Ехать в ___\nомск: Остаться\nВариант 3: отложить: Ждать", TITLES)

    assert typed == ("Ехать в ___.", {"Омск": "Остаться", "Вариант 3: отложить": "Ждать"})
    assert read_resolutions(typed.to_text(), TITLES) == typed


def test_a_line_for_no_option_is_refused():
    with pytest.raises(Refusal, match="ballot-resolution-no-option"):
        read_resolutions("Барнаул: Ехать в Барнаул", TITLES)


def test_a_line_follows_a_mended_title_but_not_a_removed_one():
    text = "Омск: Остаться\nБарнул: Ехать"

    assert (
        follow_options(text, ("Омск", "Томск", "Барнул"), ("Барнаул", "Томск")) == "Барнаул: Ехать"
    )


@pytest.mark.parametrize("title", ["ассоциация.", "Асоциация", "Ассоциацыя", "Ассоцаиция"])
def test_a_typo_leaves_the_title_the_same(title: str):
    assert is_same_title(title, "Ассоциация")


@pytest.mark.parametrize(
    ("first", "second"),
    [
        ("АО (публичное)", "АО (непубличное)"),
        ("АО", "АНО"),
        ("Омск", "Томск"),
        ("ОАО", "ООО"),
        ("Не фонд", "Фонд"),
        ("Смета 2026", "Смета 2027"),
    ],
)
def test_a_small_change_of_meaning_is_no_typo(first: str, second: str):
    assert not is_same_title(first, second)
