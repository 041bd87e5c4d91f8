"""Normalisation and validation of free text: lines, paragraphs, names and reasons."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Callable, Iterable
from functools import partial
from itertools import groupby, islice

from bot.lib.refusal import Refusal
from bot.lib.vocabulary.alphabet import (
    CYRILLIC_BASIC_LOWER,
    CYRILLIC_LOWER,
    CYRILLIC_UPPER,
    KEYBOARD_ROWS,
)
from bot.lib.vocabulary.ballots import OR_PATTERN

_MAX_COMBINING_MARKS = 3  # enough for real text; more would overlap the neighbouring lines
_HIDDEN_CATEGORIES = frozenset({"Cc", "Cf", "Cs", "Co"})
# Invisible characters outside the categories above: fillers, variation selectors,
# the blank Braille pattern, tag characters and noncharacters.
_INVISIBLE = re.compile(
    "[\u034f\u115f\u1160\u17b4\u17b5\u180b-\u180f\u2065\u2800\u3164\ufe00-\ufe0f\uffa0\ufdd0-\ufdef"
    "\ufff0-\ufff8\ufffe\uffff\U0001fffe-\U0001ffff\U0002fffe-\U0002ffff\U000e0000-\U0010ffff]"
)
_SIMPLE_TEXT = re.compile(rf"[\s -~{CYRILLIC_UPPER}{CYRILLIC_LOWER}«»„“”’№–—…]*")
"""A text of common characters only, none invisible or combining, which allows a fast path."""

_SKIN_TONES = re.compile("[\U0001f3fb-\U0001f3ff]")
_REGIONAL_INDICATORS = re.compile("[\U0001f1e6-\U0001f1ff]")

_MAX_QUOTED_CHARS = 30
MAX_MESSAGE_UTF16_UNITS = 4096
"""Telegram's limit. Its clients split a longer text into several messages."""

_REPETITION = re.compile(r"(.{1,3})\1{2,}|(.)\2+|.")
_MIN_KEYBOARD_RUN_CHARS = 4

_LIST_MARKER = re.compile(
    r"^(?:[•·▪●*—]"
    r"|[–-](?!\d+(?:$|(?:[.,]\d+)? ?%))"
    r"|\d\d?(?:\)|\.(?=\D))"
    rf"|[a-z{CYRILLIC_BASIC_LOWER}]\)) ?"
)
"""A bullet or an item's number, but not a minus sign or the start of "1.5" or "12.03"."""


def normalise_text(text: str) -> str:
    """Return the text as one NFC-normalised line with single spaces; it may be empty.

    Control, zero-width, private-use and other invisible characters are dropped, as are combining
    marks beyond three on one character.
    """
    if _SIMPLE_TEXT.fullmatch(text):
        return " ".join(text.split())
    visible = text.translate({ord(each): _normalise_character(each) for each in set(text)})
    composed = unicodedata.normalize("NFC", visible)
    words = composed.split()
    if any(map(_is_combining_mark, set(composed))):
        words = list(map(_limit_combining_marks, words))
    return join_filled(" ", words)


def _normalise_character(character: str) -> str:
    if character.isspace():
        return " "
    hidden = unicodedata.category(character) in _HIDDEN_CATEGORIES or _INVISIBLE.match(character)
    return "" if hidden else character


def _limit_combining_marks(word: str) -> str:
    """Drop combining marks at the start of a word and beyond the limit on one character."""
    result = ""
    for are_marks, run in groupby(word, key=_is_combining_mark):
        if not are_marks:
            result += "".join(run)
        elif result:
            result += "".join(islice(run, _MAX_COMBINING_MARKS))
    return result


def _is_combining_mark(character: str) -> bool:
    return unicodedata.category(character).startswith("M")


def visible_length(text: str) -> int:
    """Count characters as people see them: accents and skin tones as none, a flag as one."""
    if _SIMPLE_TEXT.fullmatch(text):
        return len(text)
    modifiers = sum(map(_is_combining_mark, text)) + len(_SKIN_TONES.findall(text))
    return len(text) - modifiers - len(_REGIONAL_INDICATORS.findall(text)) // 2


def shorten_line(text: str, limit: int) -> str:
    """Return a text on one line, cut between words if it is longer than `limit`."""
    line = " ".join(text.split())
    if len(line) <= limit:
        return line
    whole_words = line[: limit - 1].rsplit(" ", 1)[0]
    return whole_words.rstrip(",.:;—") + "…"


def shorten(text: str, limit: int) -> str:
    """Return the first `limit` characters of a text, and an ellipsis if it has more."""
    if len(text) <= limit:
        return text
    return f"{text[:limit].rstrip()}…"


def has_letters(text: str) -> bool:
    return any(character.isalpha() for character in text)


def count_letters(text: str) -> int:
    return sum(character.isalpha() for character in text)


def parse_line(text: str, *, limit: int) -> str:
    """Normalise text to one line; raise Refusal if it is empty or over `limit` characters."""
    return _validate_length(normalise_text(text), limit=limit)


def _validate_length(text: str, *, limit: int) -> str:
    count = visible_length(text)
    if not count:
        raise Refusal("answers-empty")
    # Accents and emoji take more room in a message than they show, so that room is limited too.
    max_utf16_units = limit * 5 // 4 + 4
    excess = max(count - limit, utf16_length(text) - max_utf16_units)
    if excess > 0:
        raise Refusal("answers-too-long", limit=limit, excess=excess)
    return text


def utf16_length(text: str) -> int:
    """Return the length as Telegram counts it, in UTF-16 units: an emoji is two."""
    return len(text.encode("utf-16-le")) // 2


def line_parser(limit: int) -> Callable[[str], str]:
    """Return a parser of 1 to `limit` characters that turns line breaks into spaces."""
    return partial(parse_line, limit=limit)


def paragraph_parser(limit: int) -> Callable[[str], str]:
    """Return a parser of 1 to `limit` characters that keeps line breaks but drops empty lines."""
    return partial(_parse_paragraph, limit=limit)


def _parse_paragraph(text: str, *, limit: int) -> str:
    lines = map(normalise_text, text.splitlines())
    return _validate_length(join_filled("\n", lines), limit=limit)


def has_list_marker(line: str) -> bool:
    """Return whether a line begins with a bullet or an item's number."""
    return bool(_LIST_MARKER.match(line))


def strip_list_markers(lines: Iterable[str]) -> list[str]:
    """Return the items of a pasted list without bullets, numbers and trailing separators."""
    items = [_LIST_MARKER.sub("", line).rstrip(" ,;") for line in lines]
    return [item for item in items if item]


def reject_gibberish(parse: Callable[[str], str]) -> Callable[[str], str]:
    """Wrap a parser so that it also refuses filler: «аааа», "qwerty", one letter or none."""

    def validate(text: str) -> str:
        value = parse(text)
        letters = "".join(filter(str.isalpha, value.casefold()))
        is_keyboard_run = len(letters) >= _MIN_KEYBOARD_RUN_CHARS and any(
            letters in row for row in KEYBOARD_ROWS
        )
        if not letters or is_keyboard_run or _REPETITION.fullmatch(letters):
            raise Refusal("answers-nonsense", typed=value[:_MAX_QUOTED_CHARS])
        return value

    return validate


def name_parser(limit: int) -> Callable[[str], str]:
    """Return a parser of one line of up to `limit` characters that must contain a letter."""
    return partial(_parse_name, limit=limit)


def _parse_name(text: str, *, limit: int) -> str:
    cleaned = parse_line(text, limit=limit)
    if not has_letters(cleaned):
        raise Refusal("answers-name-letters")
    return cleaned


def reason_parser(limit: int) -> Callable[[str], str]:
    """Return a parser of an explanation of up to `limit` characters that must contain words."""
    parse = paragraph_parser(limit)

    def validate(text: str) -> str:
        value = parse(text)
        if not has_letters(value):
            raise Refusal("answers-reason-words")
        return value

    return validate


def filled_lines(text: str | None) -> list[str]:
    """Return the lines that are not blank, without the spaces around them."""
    if text is None:
        return []
    return [line.strip() for line in text.splitlines() if line.strip()]


def normalise_filled(texts: Iterable[str]) -> list[str]:
    """Return the normalised texts that are not empty."""
    return [text for text in map(normalise_text, texts) if text]


def join_filled(separator: str, parts: Iterable[str | None]) -> str:
    """Join the parts that are neither None nor empty."""
    return separator.join(part for part in parts if part)


def split_list(line: str, conjunction: str = OR_PATTERN) -> list[str]:
    """Return the items of "a, b or c". What stands in brackets or quotes is not divided.

    Args:
        conjunction: The pattern of the words that divide items as a comma does.
    """
    separator = rf"(?:,? (?:{conjunction}) |[,;] )(?![^(«“]{{0,500}}[)»”])"
    return strip_list_markers(re.split(separator, " ".join(line.split())))
