"""Tells which words of a sentence are a date, and where that date ends."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence

from bot.lib.parsing.date_tokens import any_of, tokenise
from bot.lib.parsing.patterns import says
from bot.lib.parsing.text_folding import fold_case
from bot.lib.vocabulary import dates as date_words
from bot.lib.vocabulary import reading as words

MONTH = any_of(date_words.MONTHS)
LOOK_AHEAD_WORDS = 4
"""A date may need this many more words to be complete again, as «по московскому времени» does."""
MAX_CONTEXT_WORDS = 12
_DATE_WORD = re.compile(
    rf"\d|\b(?:{any_of([*date_words.WEEKDAYS, *date_words.MONTHS_IN_ANY_CASE])}"
    rf"|{any_of([*date_words.DAY_OFFSETS, *date_words.DURATION_UNITS, *date_words.PARTS_OF_DAY])}"
    rf"|{date_words.NOON}|{date_words.WEEK}|{date_words.QUARTER}|{date_words.HALF_YEAR}|half)\b"
    rf"|\b(?:{date_words.HALF_TO_HOUR})",
    re.IGNORECASE,
)
_NUMBERED = re.compile(
    rf"(?i)(?:{words.NUMBERED_THINGS})\.? \d(?!\d* (?:{MONTH}))|(?:{words.NAMED_AFTER_DAYS})\.? \d"
    rf"|{date_words.FOR_DAYS}"
)
"""Matches a number that begins no date: "room 2.14", the street «ул. 8 Марта», «на два дня»."""
_BARE_LENGTH = (
    rf"^(?:\d|{any_of(date_words.NUMBER_WORDS)}) (?:{any_of(date_words.DURATION_UNITS)})\W*$"
)
"""Matches «три дня» and «два часа», which only a preposition makes 3 pm and two o'clock."""
_LAST_UNIT = rf"\b(?:{any_of(date_words.DURATION_UNITS)})$"
_DIRECTION = rf"^(?:{date_words.LATER}|{date_words.EARLIER})\b"


def names_time(text: str) -> bool:
    """Return whether a text has a number, or a word such as "March", "tomorrow" or "week"."""
    return bool(_DATE_WORD.search(text))


def find_end_of_date(parts: Sequence[str], start: int) -> int:
    """Return the end of the longest date that begins at this word; `start` if none does."""
    if start and _NUMBERED.match(" ".join(parts[start - 1 : start + 2])):
        return start
    longest = start
    end = start
    while end < min(len(parts), longest + LOOK_AHEAD_WORDS, start + 2 * MAX_CONTEXT_WORDS):
        end += 1
        text = " ".join(parts[start:end]).rstrip(":")
        if _is_date(text, " ".join(parts[end : end + 3])):
            longest = end
            if "time" in tokenise(text) and says(
                r"^\(\d\d?(?::|[ap]m)", "".join(parts[end : end + 1])
            ):
                break  # "11:00 (15:00 in Omsk)" is no range
    return longest


def _is_part_of_name(tokens: Mapping[str, str]) -> bool:
    """Return True for the first word of «Москве 12 мая» and of "evening on 4 May"."""
    first_kind = next(iter(tokens))
    return first_kind == "zone" or (
        first_kind == "part" and tokens["part"].isascii() and "date" in tokens
    )


def _is_shift(text: str, after: str) -> bool:
    """Return True for «на два часа», which is two o'clock unless «позже» follows it."""
    return says(_DIRECTION, fold_case(after)) and says(_LAST_UNIT, text)


def _is_date(text: str, after: str) -> bool:
    """Return whether words are a date where they stand: "2nd" in "2nd floor" is none."""
    tokens = tokenise(text)
    keys = tokens.keys()
    if not keys & {"date", "weekday", "week", "time", "period"}:
        return False
    if _is_part_of_name(tokens) or says(_BARE_LENGTH, text) or _is_shift(text, after):
        return False
    ends_with_number = says(r"(?<![:.]\d)\d(?:-?(?![ap]m)[^\W\d]{1,2})?$", text)
    following = rf"{words.COUNTED_THINGS}|(?:{MONTH})\b" if ends_with_number else words.STREET
    if says(f"^(?:{following})", after):
        return False
    if keys == {"date", "number"} and ends_with_number:  # "10th anniversary"
        return not says(rf"^(?!(?:{words.SMALL_WORDS})\b)[^\W\d]", after)
    is_lone_number = "part" not in keys and tokens.get("time", "-").strip(".") == tokens.get("bare")
    is_lone_number |= keys == {"time", "bare"}
    # Such as "1.5" and "3-5". In "10.02, 11.02" the second date would pass for an hour.
    is_other_number = says(r"^\W*\d\d?(?:\.\d|[–-](?!00|30)\d\d?)\W*$|^1,5\b|^may\W*$", text)
    is_second_date = says(r"^\d\d?\.(?:0[1-9]|1[0-2])$", tokens.get("time", "").rstrip("."))
    return not (is_lone_number or is_other_number or is_second_date)
