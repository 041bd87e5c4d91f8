"""The value in a correction is told from the few words that say what it is."""

from __future__ import annotations

import pytest

from bot.framework.forms.corrections import find_labelled_value


@pytest.mark.parametrize(
    ("text", "value"),
    [
        ("почта z@firm.example", "z@firm.example"),
        ("ой эл. почта — z@firm.example.", "z@firm.example"),
        ("My e-mail is z@firm.example", "z@firm.example"),
        ("мой номер +7 (913) 111-22-33", "+7 (913) 111-22-33"),
        ("our INN is 5499000018", "5499000018"),
        ("сайт firm.example", "firm.example"),
        ("website: https://firm.example/a", "https://firm.example/a"),
        ("не z@firm.example", ""),
        ("Орлова Анна z@firm.example", ""),
        ("630090, Новосибирск, Ленина 5", ""),
        ("зал 5", ""),
        ("19.03.2027", ""),
    ],
)
def test_a_labelled_value_is_found(text: str, value: str) -> None:
    assert find_labelled_value(text) == value
