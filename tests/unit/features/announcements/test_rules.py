"""The subject that an announcement gets from its text."""

from __future__ import annotations

import pytest

from bot.features.announcements.rules import find_changed_line, find_subject


@pytest.mark.parametrize(
    ("html", "subject"),
    [
        ("Собрание переносится. Просим подтвердить.", "Собрание переносится"),
        ("<b>Взносы</b>\nПросим оплатить до пятницы.", "Взносы"),
        ("Уважаемые коллеги!\nСобрание переносится. Ждём вас.", "Собрание переносится"),
        ("Добрый день, коллеги! Зал изменился.", "Зал изменился"),
        ("Коллеги, напоминаем о взносах.", "Напоминаем о взносах"),
        ("Коллеги из Томска зовут на форум.", "Коллеги из Томска зовут на форум"),
        ("Dear all,\n\nThe venue has changed. See you there.", "The venue has changed"),
        ("Просим прислать:\nустав\nвыписку", "Просим прислать"),
        ("Здравствуйте!", "Здравствуйте!"),
    ],
)
def test_subject_is_the_opening_after_any_salutation(html: str, subject: str) -> None:
    assert find_subject("", html).subject == subject


def test_typed_subject_leaves_the_text_whole() -> None:
    text = find_subject("Взносы", "Первая строка\nВторая")
    assert text.subject == "Взносы"
    assert text.html == "Первая строка\nВторая"


@pytest.mark.parametrize(
    ("html", "line"),
    [("Взнос\n\n<b>До 14 января</b>\nСпасибо", "До 14 января"), ("Взнос\n\nДо 12 января", "")],
)
def test_the_first_changed_line_is_found(html: str, line: str) -> None:
    assert find_changed_line(html, other_html="Взнос\nДо 12 января") == line
