"""Names are compared whatever their spelling."""

from __future__ import annotations

import pytest

from bot.lib.parsing.text_folding import contains_words


@pytest.mark.parametrize(
    ("name", "typed", "fits"),
    [
        ("ООО «Обь\u2011Имплант»", 'ооо "обь-имплант"', True),
        ("ООО «Неи\u0306роШаг»", "нейро", True),
        ("ООО «Стери\u00adУпак»", "Cтериупак", True),
        ("ООО «Луч»", "заря", False),
        ("ООО «Луч»", '""', False),
    ],
)
def test_a_picker_takes_any_spelling(name: str, typed: str, fits: bool) -> None:
    assert contains_words(name, typed) is fits
