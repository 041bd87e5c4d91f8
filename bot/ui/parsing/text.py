"""What people type, cleaned: a line, a paragraph, a name, or a refusal that says what is wrong."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Callable
from functools import partial
from itertools import groupby, islice

from bot.refusal import Refusal

_MARKS_ON_ONE_LETTER = (
    3  # real writing needs no more; a tower of accents covers the neighbours' lines
)
_HIDDEN_CATEGORIES = frozenset({"Cc", "Cf", "Cs", "Co"})
# Letters and signs that draw nothing but are in none of the categories above: fillers, variation
# selectors, the blank Braille pattern, the plane of tags, code points that are no characters.
_BLANK = re.compile(
    "[\u034f\u115f\u1160\u17b4\u17b5\u180b-\u180f\u2065\u2800\u3164\ufe00-\ufe0f\uffa0\ufdd0-\ufdef"
    "\ufff0-\ufff8\ufffe\uffff\U0001fffe-\U0001ffff\U0002fffe-\U0002ffff\U000e0000-\U0010ffff]"
)
_PLAIN = re.compile("[\\s -~А-яЁё«»„“”’№–—…]*")
"""Nearly all that people write: nothing in it is hidden, composed or without a place of its own."""

_SKIN_TONES = re.compile("[\U0001f3fb-\U0001f3ff]")
_FLAG_LETTERS = re.compile("[\U0001f1e6-\U0001f1ff]")


def tidy(text: str) -> str:
    """Return one line of visible characters with single spaces; it may be empty.

    Control, zero-width, private and other hidden characters are dropped, and so are more than three
    accents on one letter.
    """
    if _PLAIN.fullmatch(text):
        return " ".join(text.split())
    visible = "".join(_visible(character) for character in text)
    words = map(_unpiled, unicodedata.normalize("NFC", visible).split())
    return " ".join(word for word in words if word)


def _visible(character: str) -> str:
    if character.isspace():
        return " "
    hidden = unicodedata.category(character) in _HIDDEN_CATEGORIES or _BLANK.match(character)
    return "" if hidden else character


def _unpiled(word: str) -> str:
    """Drop accents that stand on no letter, and those beyond three on one."""
    kept = ""
    for accents, run in groupby(word, key=_is_accent):
        allowed = _MARKS_ON_ONE_LETTER if kept else 0
        kept += "".join(islice(run, allowed if accents else None))
    return kept


def _is_accent(character: str) -> bool:
    return unicodedata.category(character).startswith("M")


def characters(text: str) -> int:
    """Count characters as people see them: accents and skin tones add none, a flag is one."""
    if _PLAIN.fullmatch(text):
        return len(text)
    accents = sum(map(_is_accent, text)) + len(_SKIN_TONES.findall(text))
    return len(text) - accents - len(_FLAG_LETTERS.findall(text)) // 2


_TYPED_SHOWN = 30
LONGEST_MESSAGE = 4096
"""Telegram's limit in UTF-16 units: its clients send more as further messages, which we leave."""


def clean(text: str, *, limit: int) -> str:
    """Tidy one line of 1 to `limit` visible characters, or raise Refusal."""
    return _fitting(tidy(text), limit=limit, sent=text)


def _fitting(text: str, *, limit: int, sent: str) -> str:
    count = characters(text)
    if not count:
        raise Refusal("answers-empty")
    excess = max(count - limit, _units(text) - limit * 5 // 4 - 4)
    if excess > 0 and _units(sent) >= LONGEST_MESSAGE:
        raise Refusal("answers-cut", limit=limit)
    if excess > 0:
        raise Refusal("answers-too-long", limit=limit, excess=excess)
    return text


def _units(text: str) -> int:
    """Count as Telegram does (an emoji is two), so that all answers fit the card of a form."""
    return len(text.encode("utf-16-le")) // 2


def line(limit: int) -> Callable[[str], str]:
    """Make a parser of one-line answers (line breaks become spaces)."""
    return partial(clean, limit=limit)


def paragraph(limit: int) -> Callable[[str], str]:
    """Make a parser of longer answers: line breaks are kept, empty lines are not."""
    return partial(_paragraph, limit=limit)


def _paragraph(text: str, *, limit: int) -> str:
    lines = map(tidy, text.splitlines())
    return _fitting("\n".join(each for each in lines if each), limit=limit, sent=text)


_ONE_SOUND = re.compile(r"(.{1,3})\1{2,}|(.)\2+|.")
_KEYS_IN_A_ROW = ("йцукенгшщзхъ", "фывапролджэ", "ячсмитьбю", "qwertyuiop", "asdfghjkl", "zxcvbnm")
_LEAST_OF_A_ROW = 4


def sensible(parse: Callable[[str], str]) -> Callable[[str], str]:
    """Make a parser refuse what only gets past a question: «аааа», «фыва», a single letter."""

    def parsed(text: str) -> str:
        typed = parse(text)
        letters = "".join(filter(str.isalpha, typed.casefold()))
        in_a_row = len(letters) >= _LEAST_OF_A_ROW and any(letters in row for row in _KEYS_IN_A_ROW)
        if not letters or in_a_row or _ONE_SOUND.fullmatch(letters):
            raise Refusal("answers-nonsense", typed=typed[:_TYPED_SHOWN])
        return typed

    return parsed


def name(limit: int) -> Callable[[str], str]:
    """Make a parser of names (people, organisations, positions): a line with a letter in it."""
    return partial(_name, limit=limit)


def _name(text: str, *, limit: int) -> str:
    cleaned = clean(text, limit=limit)
    if not any(map(str.isalpha, cleaned)):
        raise Refusal("answers-name-letters")
    return cleaned


_OF_COUNTS = re.compile(r"\b(?:за|против|возд\w*|for|against|abst\w*)\b", re.IGNORECASE)


def reason(limit: int) -> Callable[[str], str]:
    """Make a parser of reasons: votes that were counted, «9 2 1», are none."""
    parse = paragraph(limit)

    def parsed(text: str) -> str:
        typed = parse(text)
        if not any(map(str.isalpha, _OF_COUNTS.sub("", typed))):
            raise Refusal("answers-reason-words")
        return typed

    return parsed
