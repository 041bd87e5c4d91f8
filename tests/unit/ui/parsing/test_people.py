"""Names of people: with initials, and as others write them in a sentence."""

from __future__ import annotations

import pytest

from bot.ui.parsing.person_names import matches_name, surname_with_initials


@pytest.mark.parametrize(
    ("written", "name"),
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
def test_a_name_in_a_sentence_means_its_bearer(written: str, name: str):
    assert matches_name(written, name)


@pytest.mark.parametrize(
    ("written", "name"),
    [
        ("Ивановой", "Иванов Иван Петрович"),
        ("Иванову П. П.", "Иванов Иван Петрович"),
        ("И. П.", "Иванов Иван Петрович"),
        ("Обь-Имплант", "Борис Заречный"),
        ("", "Борис Заречный"),
    ],
)
def test_nobody_else_is_meant(written: str, name: str):
    assert not matches_name(written, name)


def test_initials_are_written_where_the_surname_is_known():
    assert surname_with_initials("Иванов Иван Петрович") == "Иванов И. П."
    assert surname_with_initials("Иван Петрович Иванов") == "Иванов И. П."
    assert surname_with_initials("Борис Заречный") == "Борис Заречный"
