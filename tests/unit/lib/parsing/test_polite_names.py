"""A reader is greeted by name only if the name and the gender are certain."""

from __future__ import annotations

import pytest

from bot.lib.parsing.polite_names import PoliteName, find_polite_name


@pytest.mark.parametrize(
    ("full_name", "words", "gender"),
    [
        ("Орлова Анна Сергеевна", "Анна Сергеевна", "female"),
        ("Вера Ильинична Шостакович", "Вера Ильинична", "female"),
        ("Шостакович Вера Ильинична", "Вера Ильинична", "female"),
        ("Глеб Фомич Мицкевич", "Глеб Фомич", "male"),
        ("Мицкевич  Пётр Фомич", "Пётр Фомич", "male"),
        ("Алиев Рашид Гасанович", "Рашид Гасанович", "male"),
    ],
)
def test_patronymic_tells_the_name_and_the_gender(full_name: str, words: str, gender: str) -> None:
    assert find_polite_name(full_name) == PoliteName(words, gender)


@pytest.mark.parametrize(
    "full_name",
    [
        "",
        "Вера Мицкевич",
        "Орлова А. С.",
        "Анна Мария Мицкевич",
        "Жан Поль Мицкевич",
        "Любовь Мицкевич Петровна",
        "Директор Иван Мицкевич",
        "ОРЛОВ ГЛЕБ ФОМИЧ",
        "Алиев Рашид Гасан оглы",
        "Приёмная Глеба Фомича",
        "Mary Ann Smith",
    ],
)
def test_doubtful_name_is_not_used(full_name: str) -> None:
    assert find_polite_name(full_name) is None
