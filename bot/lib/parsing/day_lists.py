"""Rewrites days that share a month, such as "6–8 April" and "Feb 9 or 10", as whole dates."""

from __future__ import annotations

import re

from bot.lib.parsing.date_bounds import MONTH
from bot.lib.parsing.date_tokens import any_of
from bot.lib.parsing.patterns import says
from bot.lib.vocabulary import dates as date_words
from bot.lib.vocabulary import reading as words

DAY_SPAN = re.compile(rf"(?i)(?<![\w:.])(?P<first>\d\d?)[–-](?P<last>\d\d?)(?= (?:{MONTH})\b)")
"""Matches the days of "6–8 April"."""
_DAY_SPAN_IN_WORDS = re.compile(
    rf"(?i)\b(?:{date_words.FROM}) (\d\d?) (?:{date_words.UNTIL}) (\d\d?)(?= (?:{MONTH})\b)"
)
"""Matches «с 6 по 8» before «апреля», where the numbers are days and not hours."""


_DAY = r"\d\d?(?:-?[^\W\d]{1,2})?"
_WEEKDAY = rf"\b(?:{any_of(date_words.WEEKDAYS)})[.,]? "
_BEFORE_DAY = rf"(?:(?:(?:{date_words.BEFORE_DATE}) )?{_WEEKDAY})?(?:the )?"
_DAYS = rf"(?:{_DAY}(?:(?:, ?|,? (?:{words.OR}) ){_BEFORE_DAY}|[–-])){{1,9}}{_DAY}"
_DAYS_BEFORE_MONTH = re.compile(
    rf"(?i)(?<![\w:./–-]){words.NOT_AFTER_AT}(?P<days>{_DAYS}) (?:of )?(?P<month>{MONTH})\b"
)
_DAYS_AFTER_MONTH = re.compile(
    rf"(?i)(?<!\d )(?<!th )\b(?P<month>{MONTH}) (?P<days>{_DAYS})\b"
    rf"(?![:.]\d| ?[ap]m| (?:{MONTH})\b)"
)


def join_day_spans(text: str) -> str:
    """Turn «с 6 по 8 апреля» into «6–8 апреля», so that its numbers are not taken for hours."""
    return _DAY_SPAN_IN_WORDS.sub(r"\1–\2", text)


def keep_first_days(text: str) -> str:
    """Turn "6–8 April" and "April 6–8" into the day on which they begin."""
    text = DAY_SPAN.sub(r"\g<first>", join_day_spans(text))
    return re.sub(
        rf"(?i)(?<!\d )(?<!th )\b((?:{MONTH}) \d\d?)[–-]\d\d?\b(?![:.]\d| ?[ap]m)", r"\1", text
    )


def repeat_months(text: str, *, also_after_commas: bool) -> str:
    """Spell out «2, 4 или 9 февраля» and "Feb 9 or 10" as whole dates.

    Args:
        also_after_commas: False leaves "room 5, 12 March" alone.
    """

    def repeat(match: re.Match[str]) -> str:
        days = match["days"]
        is_list = also_after_commas or says(rf"[–-]\d| (?:{words.OR}) ", days)
        # The 12 of "from 10 to 12 or Thu 11 March" is no day, but the 9 of "Tue 9 or…" is.
        before = match.string[: match.start()]
        if says(_WEEKDAY, days) and not says(rf"{_WEEKDAY}(?:the )?$", before):
            is_list = False
        if not is_list or says(r"\d[ap]m", days):
            return match[0]
        days = re.sub(r"[–-](?=\d)", " / ", days)
        return re.sub(_DAY, rf"\g<0> {match['month']}", days)

    return _DAYS_BEFORE_MONTH.sub(repeat, _DAYS_AFTER_MONTH.sub(repeat, text))


def list_backward_days(text: str) -> list[int]:
    """Return the 26 of "26 or 2 March" and the 2 of "March 26 or 2": their month is in doubt."""
    backward = []
    for match in _DAYS_BEFORE_MONTH.finditer(text):
        *days, last = map(int, re.findall(r"\d+", match["days"]))
        backward += [day for day in days if day > last]
    for match in _DAYS_AFTER_MONTH.finditer(text):
        first, *days = map(int, re.findall(r"\d+", match["days"]))
        backward += [day for day in days if day < first]
    return backward
