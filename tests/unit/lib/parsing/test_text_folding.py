"""Names are compared whatever their spelling."""

from __future__ import annotations

from unittest.mock import patch

import pytest

from bot.lib.parsing import text_folding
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


def test_typed_words_are_folded_once_for_a_whole_list():
    typed = "ёлка " * 8000
    with patch.object(text_folding, "fold_spelling", wraps=text_folding.fold_spelling) as folding:
        fits = [contains_words(name, typed) for name in ("ООО «Елка»", "АО «Юг»", "Ёлка")]
    assert fits == [True, False, True]
    assert [call.args[0] for call in folding.call_args_list].count(typed) == 1
