"""The Russian and English grammar of date and time phrases, used by `datetimes`."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from typing import TypeVar

_Meaning = TypeVar("_Meaning")


_ON = r"(?:(?:во?|на|ко?|до|on|by|at|for) )?(?:the )?"
_AT = r"(?:(?:во?|ко?|до|на|at|by|for|@) ?)?"
_IN = r"(?:во?|с|at|from|@) ?"
_DAY = r"(?P<day>[0-9]{1,2})(?:-?(?:го|е|ое|му)|st|nd|rd|th)?"
_HOUR = r"(?P<hour>[0-9]{1,2})"
# After a hyphen, accept only minutes that cannot be an hour: «10-12» is usually a range.
_MINUTE = r"(?:[:.]|-(?=00|2[5-9]|[3-5]))(?P<minute>[0-9]{2})(?::00)?(?: ?ч(?:ас(?:а|ов)?)?)?"
_YEAR = r"(?P<year>[0-9]{4}|[0-9]{2})(?: ?(?:года|год|г))?"
# Two digits after a month name could be the hour, so they are a year only before «г.».
_YEAR_AFTER_MONTH_NAME = (
    r"(?:,? ?(?P<year>[0-9]{4}|[0-9]{2}(?= ?г))(?![:0-9])(?: ?(?:года|год|г)(?![а-я]))?)?"
)
_DAY_DOT_MONTH = r"(?P<day>[0-9]{1,2})\.(?P<month>0?[1-9]|1[0-2])"
_HOUR_WORD = r"(?:часов|часа|час|ч|o.?clock)"
_MINUTE_AFTER_HOUR_WORD = r"(?P<minute>[0-9]{2})(?: ?мин(?:уты|ут)?|(?<=ч[0-9]{2}))"
_RANGE_START = (
    rf"(?:с |from |{_AT}){_HOUR}(?:(?P<gap>[:.-])(?P<minute>[0-9]{{2}}))?(?: ?{_HOUR_WORD}\.?)?"
)
_RANGE_END = rf"(?P<end>[0-9]{{1,2}})(?:[:.-](?P<end_minute>[0-9]{{2}}))?(?: ?{_HOUR_WORD})?"
_END_PART = r"(?P<end_part>[ap]\.?m|утра|дня|вечера)"
_UNTIL = r" (?:до|по|to|till|until) "
_PART = r"(?:[ap]\.?m|утра|дня|вечера)"

_SUBSTITUTIONS = tuple(
    (re.compile(pattern), replacement)
    for pattern, replacement in (
        ("ё", "е"),
        (r"[«»\"“”„()\[\]!?]| [–—-] ", " "),
        (r"[‐-―−]", "-"),
        (r"(-[0-9]{2})t([0-9]{2}:[0-9:]{2,5})([+-][0-9]{2}:[0-9]{2}|z)$", r"\1 \2 utc\3"),
        (r"(?<=-[0-9]{2})t(?=[0-9]{2}:)", " "),
        (r"(?<=[0-9])(?=[ap]\.?m\b)", " "),
        (r"([0-9] ?(?:года|г)\.?|,)(?=[0-9]|в )", r"\1 "),
        (r"\b(?:начало|starting)\b:?", " "),
        (r"\b(?:tonight|this evening)\b", "today evening"),
        (r"\s+", " "),
    )
)


def _expand_synonyms(meanings: Mapping[str, _Meaning]) -> dict[str, _Meaning]:
    return {word: meaning for words, meaning in meanings.items() for word in words.split("|")}


MONTHS = _expand_synonyms(
    {
        "января|январь|янв|january|jan": 1,
        "февраля|февраль|фев|февр|february|feb": 2,
        "марта|март|мар|march|mar": 3,
        "апреля|апрель|апр|april|apr": 4,
        "мая|май|may": 5,
        "июня|июнь|июн|june|jun": 6,
        "июля|июль|июл|july|jul": 7,
        "августа|август|авг|august|aug": 8,
        "сентября|сентябрь|сен|сент|september|sep|sept": 9,
        "октября|октябрь|окт|october|oct": 10,
        "ноября|ноябрь|ноя|нояб|november|nov": 11,
        "декабря|декабрь|дек|december|dec": 12,
    }
)
WEEKDAYS = _expand_synonyms(
    {
        "понедельник|понедельника|понедельнику|пн|monday|mon": 0,
        "вторник|вторника|вторнику|вт|tuesday|tues|tue": 1,
        "среда|среду|среды|среде|ср|wednesday|wed": 2,
        "четверг|четверга|четвергу|чт|thursday|thurs|thur|thu": 3,
        "пятница|пятницу|пятницы|пятнице|пт|friday|fri": 4,
        "суббота|субботу|субботы|субботе|сб|saturday|sat": 5,
        "воскресенье|воскресенья|воскресенью|вс|sunday|sun": 6,
    }
)
"""Monday is 0, as in `date.weekday`. All word tables spell ё as е."""

WEEK_QUALIFIERS = _expand_synonyms(
    {
        "эту|этот|это|этой|this": "this",
        "следующую|следующий|следующее|следующей|следующего|следующему|след|будущей|next": "next",
        "ближайшую|ближайший|ближайшее|ближайшей|ближайшего|ближайшему|coming": "nearest",
    }
)
DAY_OFFSETS = _expand_synonyms(
    {
        "позавчера": -2,
        "вчера|yesterday": -1,
        "сегодня|today": 0,
        "завтра|tomorrow": 1,
        "послезавтра|day after tomorrow": 2,
    }
)
DURATION_UNITS = _expand_synonyms(
    {
        "минуту|минуты|минут|мин|minute|minutes|min": ("minute", 1),
        "полчаса|half an hour": ("minute", 30),
        "час|часа|часов|hour|hours": ("minute", 60),
        "день|дня|дней|day|days": ("day", 1),
        "неделю|недели|недель|week|weeks": ("day", 7),
        "месяц|месяца|месяцев|month|months": ("month", 1),
        "полгода|half a year": ("month", 6),
        "год|года|лет|year|years": ("month", 12),
    }
)
NUMBER_WORDS = _expand_synonyms(
    {
        "один|одну|одна|a|an|one": 1,
        "два|две|two": 2,
        "три|three": 3,
        "четыре|four": 4,
        "пять|five": 5,
        "шесть|six": 6,
        "семь|seven": 7,
        "восемь|eight": 8,
        "девять|nine": 9,
        "десять|ten": 10,
    }
)
PARTS_OF_DAY = _expand_synonyms(
    {
        "утра|утром": frozenset(range(3, 12)),
        "дня|днем|afternoon": frozenset(range(12, 18)),
        "вечера|вечером|evening": frozenset(range(16, 24)),
        "ночи|ночью|night": frozenset({22, 23, *range(6)}),
        "morning": frozenset(range(1, 12)),
        "am": frozenset(range(12)),
        "pm": frozenset(range(12, 24)),
    }
)
"""The hours (0 to 23) that each word can refer to."""

ZONES = _expand_synonyms({"нск|nsk": "Asia/Novosibirsk", "мск|msk": "Europe/Moscow"})


def _alternation(words: Iterable[str]) -> str:
    return "|".join(sorted(words, key=len, reverse=True))


_WEEK_QUALIFIER = rf"(?P<qualifier>{_alternation(WEEK_QUALIFIERS)})"
_MONTH_NAME = rf"(?P<word>{_alternation(MONTHS)})"
_COUNT = rf"(?P<count>[0-9]{{1,3}}|{_alternation(NUMBER_WORDS)})"
_TOKEN_PATTERNS = tuple(
    (kind, rf"{pattern}\.?(?=[ ,;]|$)")
    for kind, pattern in (
        ("zone", rf"(?:по )?(?P<place>{_alternation(ZONES)})"),
        ("zone", r"(?:utc|gmt)(?: ?(?P<offset>[+-][0-9]{1,2}(?::?[0-9]{2})?|z))?"),
        ("part", rf"(?:in the |at )?(?P<part>{_alternation(PARTS_OF_DAY)}|[ap]\.m)"),
        ("weekday", rf"{_ON}(?:{_WEEK_QUALIFIER}\.? )?(?P<weekday>{_alternation(WEEKDAYS)})"),
        ("week", r"(?:на |of )?(?P<week>этой|следующей|будущей|this|next) (?:неделе|week)"),
        (
            "date",
            rf"{_ON}(?P<year>[0-9]{{4}})(?P<mark>[./-])(?P<month>[0-9]{{1,2}})(?P=mark){_DAY}",
        ),
        ("date", rf"{_ON}{_DAY}(?P<mark>[.-])(?P<month>[0-9]{{1,2}})(?P=mark){_YEAR}"),
        ("date", rf"{_ON}(?P<first>[0-9]{{1,2}})/(?P<second>[0-9]{{1,2}})(?:/{_YEAR})?"),
        ("date", rf"{_ON}{_DAY} ?(?:of )?{_MONTH_NAME}\.?{_YEAR_AFTER_MONTH_NAME}"),
        ("date", rf"{_ON}{_MONTH_NAME}\.? (?:the )?{_DAY}{_YEAR_AFTER_MONTH_NAME}"),
        ("date", rf"{_ON}(?P<number>[0-9]{{1,2}})(?:-?(?:го|е|ое|му))? числ(?:а|о|у)"),
        ("date", rf"{_ON}(?P<number>[0-9]{{1,2}})(?:-?(?:го|е|ое|му)|st|nd|rd|th)"),
        ("date", rf"(?:через|in) (?:{_COUNT} )?(?P<unit>{_alternation(DURATION_UNITS)})"),
        ("date", rf"{_ON}(?P<shift>{_alternation(DAY_OFFSETS)})"),
        ("time", rf"{_IN}{_HOUR}{_MINUTE}"),
        ("date", rf"(?!(?:во?|at) ){_ON}{_DAY_DOT_MONTH}"),
        ("time", rf"{_AT}{_HOUR}{_MINUTE}"),
        ("time", rf"{_AT}{_HOUR} ?{_HOUR_WORD}\.? ?{_MINUTE_AFTER_HOUR_WORD}"),
        ("time", rf"{_AT}{_HOUR} ?{_HOUR_WORD}"),
        ("time", rf"{_IN}(?P<hour>[0-9]{{1,2}}|час)"),
        ("time", rf"{_AT}(?:12 )?(?P<noon>полдень|noon|midday)"),
        ("time", rf"{_AT}(?:12 )?(?P<midnight>полночь|midnight)"),
        ("time", rf"{_AT}(?P<bare>[0-9]{{1,4}})"),
        ("time", rf"{_RANGE_START} (?P<part>{_PART})(?:{_UNTIL}|[ -]){_RANGE_END} {_END_PART}"),
        ("time", rf"{_RANGE_START}(?:{_UNTIL}|[ -](?=\d+(?P=gap))){_RANGE_END}(?!.*\b{_PART})"),
    )
)
"""(token kind, pattern), in order of preference: "5.07" is a date, but «в 5.07» is a time."""


def tokenise(text: str) -> dict[str, str]:
    """Split a date or time phrase into named tokens; return {} if any part is not recognised.

    The keys are the token kinds (date, weekday, week, time, part, zone) and the named groups of
    their patterns, such as "day" and "hour".
    """
    normalised = text.casefold()
    for pattern, replacement in _SUBSTITUTIONS:
        normalised = pattern.sub(replacement, normalised)
    return _match_tokens(normalised.strip(" .,;"), {}) or {}


def _match_tokens(rest: str, tokens: Mapping[str, str]) -> dict[str, str] | None:
    """Match at most one token of each kind, backtracking until all text is consumed."""
    if not rest:
        return dict(tokens)
    for kind, pattern in _TOKEN_PATTERNS:
        match = None if kind in tokens else re.match(pattern, rest)
        if match is None:
            continue
        groups = {name: value for name, value in match.groupdict().items() if value is not None}
        result = _match_tokens(
            rest[match.end() :].lstrip(" ,;"), {**tokens, kind: match[0], **groups}
        )
        if result is not None:
            return result
    return None
