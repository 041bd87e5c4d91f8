"""Parses complete dates as written in documents, past or future: 05.07.2016, 5 July 2016."""

from __future__ import annotations

import re
from datetime import date

from bot.lib.parsing.datetimes import build_date, expand_year
from bot.lib.parsing.text import parse_line
from bot.lib.refusal import Refusal
from bot.lib.vocabulary.dates import (
    ENGLISH_ORDINAL_ENDING,
    GENITIVE_ORDINAL_ENDING,
    MONTHS,
    YEAR_WITH_FULL_STOP,
)

_DAY = rf"(?P<day>[0-9]{{1,2}})(?:-?{GENITIVE_ORDINAL_ENDING}|{ENGLISH_ORDINAL_ENDING})?"
_YEAR = r"(?P<year>[0-9]{4}|[0-9]{2})"
_DATE_PATTERNS = tuple(
    re.compile(pattern, re.IGNORECASE)
    for pattern in (
        rf"(?P<day>[0-9]{{1,2}})(?P<mark>[.-])(?P<month>[0-9]{{1,2}})(?P=mark){_YEAR}",
        r"(?P<year>[0-9]{4})(?P<mark>[.-])(?P<month>[0-9]{1,2})(?P=mark)(?P<day>[0-9]{1,2})",
        rf"{_DAY} ?(?P<word>[^\W\d_]+)\.?(?:[ ,] ?{_YEAR})?",
        rf"(?P<word>[^\W\d_]+)\.? ?{_DAY}(?:[ ,] ?{_YEAR})?",
    )
)
_YEAR_WORD = re.compile(rf"(?<=[0-9]) ?(?:{YEAR_WITH_FULL_STOP})?[.,;]*$", re.IGNORECASE)
_QUOTES = re.compile("[«»\"“”„']")
_MAX_INPUT_CHARS = 60
_MIN_YEAR = 1900
_MAX_YEARS_AHEAD = 100


def parse_document_date(text: str, today: date) -> date:
    """Parse 05.07.2016, 5.7.16, 2016-07-05, «5» июля 2016 г. or 5 July 2016.

    A two-digit year is at most 30 years after `today`.

    Raises:
        Refusal: If the date is invalid, uses slashes (05/07/2016 is ambiguous) or has no year. For
            "5 July", the current year is suggested.
    """
    cleaned = parse_line(text, limit=_MAX_INPUT_CHARS)
    parts = _split_date(_YEAR_WORD.sub("", _QUOTES.sub("", cleaned)))
    if parts is None:
        raise Refusal("answers-date-shape", typed=cleaned)
    month = MONTHS.get(parts["word"].lower()) if "word" in parts else int(parts["month"])
    if month is None:
        raise Refusal("answers-date-shape", typed=cleaned)
    if parts["year"] is None:
        raise _missing_year_refusal(int(parts["day"]), month, today=today)
    year = expand_year(parts["year"], today=today)
    if not _MIN_YEAR <= year <= today.year + _MAX_YEARS_AHEAD:
        raise Refusal("answers-date-year", year=parts["year"])
    return build_date(year, month, int(parts["day"]))


def _split_date(text: str) -> dict[str, str] | None:
    """Return the groups of the first of `_DATE_PATTERNS` that fits the whole text."""
    for pattern in _DATE_PATTERNS:
        if match := pattern.fullmatch(text):
            return match.groupdict()
    return None


def _missing_year_refusal(day: int, month: int, *, today: date) -> Refusal:
    try:
        this_year = date(today.year, month, day)
    except ValueError:
        return Refusal("answers-date-year-missing")
    suggestion = f"{this_year:%d.%m.%Y}"
    return Refusal("answers-date-year-missing-fix", suggestion=suggestion, date=suggestion)
