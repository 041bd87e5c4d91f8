"""Matching inflected personal names and abbreviating names to initials."""

from __future__ import annotations

import pytest

from bot.lib.parsing.person_names import (
    matches_name,
    name_for_list,
    name_to_greet,
    surname_with_initials,
)


@pytest.mark.parametrize(
    ("mention", "name"),
    [
        ("Иванову", "Иванов Иван Петрович"),
        ("Иванову И. П.", "Иванов Иван Петрович"),
        ("И.П. Иванову", "Иван Петрович Иванов"),
        ("Анне Дёминой", "Анна Демина"),
        ("Заречному", "Борис Заречный"),
        ("Кравцу", "Олег Кравец"),
        ("Игорю Ткаченко", "Игорь Ткаченко"),
        ("Секретарёвой О. И.", "Секретарёва Ольга Игоревна"),
        ("Zarechny", "Boris Zarechny"),
    ],
)
def test_inflected_or_abbreviated_name_matches(mention: str, name: str):
    assert matches_name(mention, name)


@pytest.mark.parametrize(
    ("mention", "name"),
    [
        ("Ивановой", "Иванов Иван Петрович"),
        ("Иванову П. П.", "Иванов Иван Петрович"),
        ("И. П.", "Иванов Иван Петрович"),
        ("Обь-Имплант", "Борис Заречный"),
        ("", "Борис Заречный"),
    ],
)
def test_different_name_does_not_match(mention: str, name: str):
    assert not matches_name(mention, name)


def test_initials_are_used_only_if_the_surname_can_be_identified():
    assert surname_with_initials("Иванов Иван Петрович") == "Иванов И. П."
    assert surname_with_initials("Иван Петрович Иванов") == "Иванов И. П."
    assert surname_with_initials("Борис Заречный") == "Борис Заречный"


@pytest.mark.parametrize("name", ["Борис Заречный", "Заречный Борис"])
def test_a_list_shortens_the_given_name(name: str) -> None:
    assert name_for_list(name) == "Заречный Б."


@pytest.mark.parametrize(
    "name", ["Анна", "Анна Павловна", "Анна К.", "Anna K.", "Анна К.П.", "Роман Борис", "Ли Вэй"]
)
def test_a_list_keeps_a_name_without_a_certain_surname(name: str) -> None:
    assert name_for_list(name) == name


@pytest.mark.parametrize(
    ("name", "greeted"),
    [
        ("Ольга Секретарёва", "Ольга"),
        ("Секретарёва Ольга", "Ольга"),
        ("Демидова Анна Павловна", "Анна Павловна"),
        ("Пётр Ильич Сомов", "Пётр Ильич"),
        ("Анна Павловна", "Анна Павловна"),
        ("Анна Петровна Станкевич", "Анна Петровна"),
        ("Ким Марина", "Марина"),
        ("Орлова О. П.", "Орлова О. П."),
        ("Ли Вэй", "Ли Вэй"),
        ("Роман Борис", "Роман Борис"),
        ("olya_77", "olya_77"),
    ],
)
def test_a_greeting_uses_the_given_name_only_if_it_is_certain(name: str, greeted: str) -> None:
    assert name_to_greet(name) == greeted
