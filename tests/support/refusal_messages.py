"""Assertions about the refusals that input parsers raise."""

from __future__ import annotations

from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

import pytest

from bot.framework.i18n import Language, Translator
from bot.framework.screen import Text
from bot.lib.refusal import Refusal

if TYPE_CHECKING:
    from collections.abc import Callable

_TEXTS = Translator(ZoneInfo("Asia/Novosibirsk"))


def render_refusal(refusal: Refusal, *, language: str) -> str:
    """Render a refusal as plain text. A missing message or variable fails the test."""
    return _TEXTS.to_plain_text(Text(refusal.key, refusal.details), Language(language))


def expect_refusal(parse: Callable[[str], object], text: str) -> Refusal:
    """Assert that `parse(text)` raises a valid refusal, and return it."""
    with pytest.raises(Refusal) as caught:
        parse(text)
    assert_valid_refusal(caught.value, parse=parse)
    return caught.value


def assert_valid_refusal(refusal: Refusal, *, parse: Callable[[str], object]) -> None:
    """Assert that a refusal is translated and that `parse` accepts its suggestion."""
    assert render_refusal(refusal, language="ru") != render_refusal(refusal, language="en")
    if refusal.suggestion is not None:
        assert parse(refusal.suggestion)


def parse_or_none(parse: Callable[[str], object], text: str) -> object:
    """Return `parse(text)`, or None if it raises a valid refusal."""
    try:
        return parse(text)
    except Refusal as refusal:
        assert_valid_refusal(refusal, parse=parse)
        return None


def refusal_message(parse: Callable[[str], object], text: str) -> str:
    """Assert that `parse(text)` is refused and return the Russian message."""
    return render_refusal(expect_refusal(parse, text), language="ru")
