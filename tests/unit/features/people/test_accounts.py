"""Reading an emailed code in typed text, and hiding it."""

from __future__ import annotations

import pytest

from bot.features.people.accounts.rules import find_code, is_bare_code, mask_codes


@pytest.mark.parametrize(
    "text",
    [
        "01234567",
        " 0123 4567.",
        "01-23-45-67",
        "0123\u00a04567\u200b",
        "０１２３４５６７",
        "мой код 0123 4567, спасибо",
        "01234567 20 минут",
        "Telegram (ID 98765432)\nОдноразовый код: 01234567\nКод действует 20 мин.",
        "One-time code: *01234567*",
    ],
)
def test_code_is_read_among_other_characters(text: str) -> None:
    assert find_code(text) == "01234567"


@pytest.mark.parametrize("text", ["", "0123456", "012345678", "+7 913 123-45-67", "01.02.2026"])
def test_other_numbers_are_not_codes(text: str) -> None:
    assert find_code(text) == ""


def test_only_a_lone_or_quoted_code_is_kept_from_the_organisers() -> None:
    assert is_bare_code("0123 4567")
    assert is_bare_code("Пришло вот это: Одноразовый код: 01234567")
    assert not is_bare_code("Наш ОКПО 01234567")


def test_quoted_code_is_masked_wherever_it_is_repeated() -> None:
    text = "Вот: 0123 4567, ОКПО 76543210\n> Одноразовый код: 01234567"
    assert mask_codes(text) == "Вот: …, ОКПО 76543210\n> Одноразовый код: …"
