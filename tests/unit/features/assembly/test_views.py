"""How a body is named inside a sentence."""

from __future__ import annotations

from zoneinfo import ZoneInfo

import pytest

from bot.features.assembly.views import body_as_object
from bot.framework.i18n import Language, Translator


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        ("Совет кластера", "совет кластера"),
        ("Научно-технический совет", "научно-технический совет"),
        ("Правление", "правление"),
        ("Рабочая группа", "орган «Рабочая группа»"),
        ("Советники", "орган «Советники»"),
        ("НТС", "орган «НТС»"),
    ],
)
def test_a_name_that_would_have_to_be_declined_stands_in_quotes(name: str, expected: str):
    translator = Translator(ZoneInfo("UTC"))

    assert translator.to_plain_text(body_as_object(name), Language.RU) == expected
    assert translator.to_plain_text(body_as_object(name), Language.EN) == f"“{name}”"
