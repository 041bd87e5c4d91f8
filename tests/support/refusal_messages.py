"""What a person reads when an answer is refused: the whole sentence in both languages."""

from __future__ import annotations

from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

import pytest

from bot.refusal import Refusal
from bot.ui.i18n import Language, Translator
from bot.ui.screen import Text

if TYPE_CHECKING:
    from collections.abc import Callable

_TEXTS = Translator(ZoneInfo("Asia/Novosibirsk"))


def sentence(refusal: Refusal, *, language: str) -> str:
    """Say a refusal; a missing key or variable fails the test."""
    return _TEXTS.to_plain_text(Text(refusal.key, refusal.details), Language(language))


def refused(parse: Callable[[str], object], text: str) -> Refusal:
    """Expect a refusal that can be said in both languages, its suggestion being acceptable."""
    with pytest.raises(Refusal) as caught:
        parse(text)
    check_refusal(caught.value, parse=parse)
    return caught.value


def check_refusal(refusal: Refusal, *, parse: Callable[[str], object]) -> None:
    """Fail on a refusal that cannot be said, or that suggests what would be refused again."""
    assert sentence(refusal, language="ru") != sentence(refusal, language="en")
    assert refusal.details.get("odd") != ""
    if refusal.suggestion is not None:
        assert parse(refusal.suggestion)


def check_any(parse: Callable[[str], object], text: str) -> object:
    """Take whatever comes of `text`: something clean, or None after a refusal in order."""
    try:
        return parse(text)
    except Refusal as refusal:
        check_refusal(refusal, parse=parse)
        return None


def said(parse: Callable[[str], object], text: str) -> str:
    """Give the Russian sentence that answers `text`."""
    return sentence(refused(parse, text), language="ru")
