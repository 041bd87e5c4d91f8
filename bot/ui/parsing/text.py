"""Normalisation and validation of free text: lines, paragraphs, names and reasons."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Callable
from functools import partial
from itertools import groupby, islice

from bot.refusal import Refusal

_MARKS_ON_ONE_LETTER = 3  # enough for real text; more would overlap the neighbouring lines
_HIDDEN_CATEGORIES = frozenset({"Cc", "Cf", "Cs", "Co"})
# Invisible characters outside the categories above: fillers, variation selectors,
# the blank Braille pattern, tag characters and noncharacters.
_BLANK = re.compile(
    "[\u034f\u115f\u1160\u17b4\u17b5\u180b-\u180f\u2065\u2800\u3164\ufe00-\ufe0f\uffa0\ufdd0-\ufdef"
    "\ufff0-\ufff8\ufffe\uffff\U0001fffe-\U0001ffff\U0002fffe-\U0002ffff\U000e0000-\U0010ffff]"
)
_PLAIN = re.compile("[\\s -~А-яЁё«»„“”’№–—…]*")
"""The fast path: common characters, none of them invisible or combining."""

_SKIN_TONES = re.compile("[\U0001f3fb-\U0001f3ff]")
_FLAG_LETTERS = re.compile("[\U0001f1e6-\U0001f1ff]")


def tidy(text: str) -> str:
    """Return the text as one NFC-normalised line with single spaces; it may be empty.

    Control, zero-width, private-use and other invisible characters are dropped, as are combining
    marks beyond three on one character.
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
    """Drop combining marks at the start of a word and beyond the limit on one character."""
    kept = ""
    for accents, run in groupby(word, key=_is_accent):
        allowed = _MARKS_ON_ONE_LETTER if kept else 0
        kept += "".join(islice(run, allowed if accents else None))
    return kept


def _is_accent(character: str) -> bool:
    return unicodedata.category(character).startswith("M")


def characters(text: str) -> int:
    """Count characters as people see them: accents and skin tones as none, a flag as one."""
    if _PLAIN.fullmatch(text):
        return len(text)
    accents = sum(map(_is_accent, text)) + len(_SKIN_TONES.findall(text))
    return len(text) - accents - len(_FLAG_LETTERS.findall(text)) // 2


_TYPED_SHOWN = 30
LONGEST_MESSAGE = 4096
"""Telegram's limit. Its clients split a longer text into several messages."""


def clean(text: str, *, limit: int) -> str:
    """Normalise text to one line; raise Refusal if it is empty or over `limit` characters."""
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
    """Count as Telegram does (an emoji is two), so that all answers fit on the review screen."""
    return len(text.encode("utf-16-le")) // 2


def line(limit: int) -> Callable[[str], str]:
    """Return a parser of 1 to `limit` characters that turns line breaks into spaces."""
    return partial(clean, limit=limit)


def paragraph(limit: int) -> Callable[[str], str]:
    """Return a parser of 1 to `limit` characters that keeps line breaks but drops empty lines."""
    return partial(_paragraph, limit=limit)


def _paragraph(text: str, *, limit: int) -> str:
    lines = map(tidy, text.splitlines())
    return _fitting("\n".join(each for each in lines if each), limit=limit, sent=text)


_ONE_SOUND = re.compile(r"(.{1,3})\1{2,}|(.)\2+|.")
_KEYS_IN_A_ROW = ("йцукенгшщзхъ", "фывапролджэ", "ячсмитьбю", "qwertyuiop", "asdfghjkl", "zxcvbnm")
_LEAST_OF_A_ROW = 4


def sensible(parse: Callable[[str], str]) -> Callable[[str], str]:
    """Wrap a parser so that it also refuses filler: «аааа», "qwerty", one letter or none."""

    def parsed(text: str) -> str:
        typed = parse(text)
        letters = "".join(filter(str.isalpha, typed.casefold()))
        in_a_row = len(letters) >= _LEAST_OF_A_ROW and any(letters in row for row in _KEYS_IN_A_ROW)
        if not letters or in_a_row or _ONE_SOUND.fullmatch(letters):
            raise Refusal("answers-nonsense", typed=typed[:_TYPED_SHOWN])
        return typed

    return parsed


def name(limit: int) -> Callable[[str], str]:
    """Return a parser of one line of up to `limit` characters that must contain a letter."""
    return partial(_name, limit=limit)


def _name(text: str, *, limit: int) -> str:
    cleaned = clean(text, limit=limit)
    if not any(map(str.isalpha, cleaned)):
        raise Refusal("answers-name-letters")
    return cleaned


_OF_COUNTS = re.compile(r"\b(?:за|против|возд\w*|for|against|abst\w*)\b", re.IGNORECASE)


def reason(limit: int) -> Callable[[str], str]:
    """Return a parser of an explanation of up to `limit` characters that must contain words.

    A vote count typed by mistake, such as "9 2 1" or "for 9, against 2", is refused.
    """
    parse = paragraph(limit)

    def parsed(text: str) -> str:
        typed = parse(text)
        if not any(map(str.isalpha, _OF_COUNTS.sub("", typed))):
            raise Refusal("answers-reason-words")
        return typed

    return parsed
