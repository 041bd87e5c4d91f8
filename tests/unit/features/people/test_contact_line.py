"""Which contacts for partners have a person's surname, email or telephone."""

from __future__ import annotations

import pytest

from bot.features.people.organisations.contact_line import PersonalDetail, is_in_line

NAME = PersonalDetail("name", "Орлова Анна Ильинична")
EMAIL = PersonalDetail("email", "anna@lad.example")
PHONE = PersonalDetail("phone", "+73832001122;ext=5")


@pytest.mark.parametrize(
    ("detail", "line"),
    [
        (NAME, "А.И.Орлова, директор"),
        (NAME, "приёмная ОРЛОВОЙ"),
        (NAME, "orlova@lad.example"),
        (PersonalDetail("name", "Пётр Королёв"), "спросить Королева"),
        (PersonalDetail("name", "Jane Smith"), "Ms Smith, sales"),
        (EMAIL, "Пишите: Anna@Lad.example."),
        (PHONE, "8 (383) 200-11-22"),
        (PHONE, "тел. 200-11-22, доб. 5"),
        (PHONE, "200-11-22 (9-18)"),
        (PHONE, "каб. 12 200-11-22"),
        (PHONE, "каб. 312 200-11-22"),
        (PHONE, "+7 913 000-00-00, +7 383 200 11 22"),
    ],
)
def test_line_names_the_person(detail: PersonalDetail, line: str) -> None:
    assert is_in_line(detail, line)


@pytest.mark.parametrize(
    ("detail", "line"),
    [
        (NAME, "Анна Ильинична Соколова"),
        (NAME, "Орловский филиал"),
        (NAME, "Орлов Пётр, отдел продаж"),
        (PersonalDetail("name", "Анна Ли"), "горячая линия, Лидия"),
        (EMAIL, "joanna@lad.example"),
        (PHONE, "+7 383 201-11-22"),
        (PHONE, "офис 122"),
    ],
)
def test_line_names_somebody_else(detail: PersonalDetail, line: str) -> None:
    assert not is_in_line(detail, line)
