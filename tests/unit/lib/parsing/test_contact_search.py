"""Telephones and addresses are found in free text, however they are written."""

from __future__ import annotations

import pytest

from bot.lib.parsing.contact_search import (
    has_contact,
    list_fragments,
    list_keys,
    remove_all_contacts,
    remove_contacts,
)

CONTACTS = ("+73832000000;ext=5", "+442079460958", "anna.orlova@yandex.ru", "o'neil@lad.example")
KEYS = {key for contact in CONTACTS for key in list_keys(contact)}


@pytest.mark.parametrize(
    ("text", "left"),
    [
        *(
            (f"Звоните: {written}. Литьё", "Звоните: […]. Литьё")
            for written in (
                *("+7 383 200-00-00", "8(383)2000000", "83832000000", "3832000000", "200-00-00"),
                *("+7\xa0(383)\xa0200–00–00", "(383) 200 00 00", "8.383.200.00.00", "200 00 00"),
                *("+73832000000;ext=5", "8 383 200-00-00, доб. 5", "8-383-200-00-00 (доб. 5)"),
                *("+44 (0)20 7946 0958", "020 7946 0958", "0044 20 7946-0958", "(+44) 2079460958"),
                *("Anna.Orlova@Yandex.RU", "anna-orlova@ya.ru", "anna.orlova (at) yandex.ru"),
                *("anna.orlova[собака]yandex.ru", "anna.orlova @ yandex.ru", "O'Neil@lad.example"),
            )
        ),
        ("тел.200-00-00 (9-18)", "тел.[…] (9-18)"),
        ("каб. 12, # 8 383 200-00-00", "каб. 12, # […]"),
        ("каб. 12 200-00-00", "каб. 12 […]"),
        ("(+7 383 200-00-00)", "([…])"),
        ("8 913 111-22-33 8 383 200-00-00/8 913 111-22-44", "8 913 111-22-33 […]/8 913 111-22-44"),
        ("+7 383 200-00-00,+7 913 111-22-33 доб. 2", "[…],+7 913 111-22-33 доб. 2"),
        ("<mailto:anna.orlova@yandex.ru>", "<mailto:[…]>"),
    ],
)
def test_a_known_contact_is_removed(text: str, left: str) -> None:
    assert remove_contacts(text, KEYS.__contains__) == left


@pytest.mark.parametrize(
    "text",
    [
        *("+7 495 200-00-00", "8 383 200-00-01", "2 000 000 руб.", "2000000", "3832000000.5"),
        *("joanna.orlova@yandex.ru", "anna.orlova@yandex.ru.example", "138320000001"),
    ],
)
def test_other_contacts_and_amounts_stay(text: str) -> None:
    assert remove_contacts(text, KEYS.__contains__) == text


@pytest.mark.parametrize(
    "text", ["тел. 4-45-67", "89130000001", "+49 30 123456", "(415) 555-0123", "a@b.example"]
)
def test_anybodys_contact_is_noticed(text: str) -> None:
    assert has_contact(text)


@pytest.mark.parametrize(
    "text",
    ["1 250 000", "ИНН 5401000018", "с 01.02.2026 по 2026-03-01", "2024-2026", "25.11.1", "+15%"],
)
def test_other_numbers_are_no_contacts(text: str) -> None:
    assert not has_contact(text)


def test_all_contacts_are_removed_and_other_numbers_stay():
    kept = "В 2025-2026 годах, до 01.06.2026: 1 500 000 из 82 500 000 000 руб., ИНН 5401234567."
    text = f"{kept} Тел. 8 (383) 200-00-00, доб. 5 или 200-11-22; anna (at) lad.example"

    assert remove_all_contacts(text) == f"{kept} Тел. […] или […]; […]"


def test_fragments_are_found_in_lines_with_and_without_contacts() -> None:
    text = "Спросить Орлову,\nanna (at) post.example или 200-11-22 доб. 5\nОрлова_Анна"
    assert list_fragments(text) == [
        *("Спросить", "Орлову"),
        *("anna (at) post.example", "или", "200-11-22 доб. 5"),
        *("Орлова", "Анна"),
    ]
