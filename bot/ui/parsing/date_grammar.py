"""The Russian and English grammar of date and time phrases, used by `datetimes`."""

from __future__ import annotations

import re
from calendar import monthrange
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import UTC, date, datetime, time, timedelta, timezone, tzinfo
from typing import TypeVar
from zoneinfo import ZoneInfo

from bot.refusal import Refusal

_SHORT_YEARS_AHEAD = 30
_Meaning = TypeVar("_Meaning")


_ON = r"(?:(?:во?|на|ко?|до|on|by|at|for) )?(?:the )?"
_AT = r"(?:(?:во?|ко?|до|на|at|by|for|@) ?)?"
_IN = r"(?:во?|at|@) ?"
_DAY = r"(?P<day>[0-9]{1,2})(?:-?(?:го|е|ое|му)|st|nd|rd|th)?"
_HOUR = r"(?P<hour>[0-9]{1,2})"
# After a hyphen, accept only minutes that cannot be an hour: «10-12» is usually a range.
_MINUTE = r"(?:[:.]|-(?=00|2[5-9]|[3-5]))(?P<minute>[0-9]{2})(?::00)?(?: ?ч(?:ас(?:а|ов)?)?)?"
_YEAR = r"(?P<year>[0-9]{4}|[0-9]{2})(?: ?(?:года|год|г))?"
# Two digits after a month name could be the hour, so they are a year only before «г.».
_YEAR_AFTER_WORD = (
    r"(?:,? ?(?P<year>[0-9]{4}|[0-9]{2}(?= ?г))(?![:0-9])(?: ?(?:года|год|г)(?![а-я]))?)?"
)
_NUMBERS = r"(?P<day>[0-9]{1,2})\.(?P<month>0?[1-9]|1[0-2])"
_HOURS = r"(?:часов|часа|час|ч|o.?clock)"
_MINUTES = r"мин(?:уты|ут)?"

_REWRITTEN = tuple(
    (re.compile(shape), plain)
    for shape, plain in (
        ("ё", "е"),
        (r"[«»\"“”„()\[\]!?]| [–—-] ", " "),
        (r"[‐-―−]", "-"),
        (r"(-[0-9]{2})t([0-9]{2}:[0-9:]{2,5})([+-][0-9]{2}:[0-9]{2}|z)$", r"\1 \2 utc\3"),
        (r"(?<=-[0-9]{2})t(?=[0-9]{2}:)", " "),
        (r"(?<=[0-9])(?=[ap]\.?m\b)", " "),
        (r"\b(?:tonight|this evening)\b", "today evening"),
        (r"\s+", " "),
    )
)

_FIRST_YEAR = 1900
_YEARS_AHEAD = 10
_FAR = timedelta(days=183)
_DAY_DAYS = timedelta(days=1)
_WEEK = timedelta(days=7)

_NOON = 12
_MIDNIGHT = 24
_LAST_DOUBTFUL = 7  # «в 3» or «в 7» may mean p.m.; «в 8» is taken as a.m.


def _by_word(meanings: Mapping[str, _Meaning]) -> dict[str, _Meaning]:
    return {word: meaning for words, meaning in meanings.items() for word in words.split("|")}


MONTHS = _by_word(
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
WEEKDAYS = _by_word(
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

WHICH = _by_word(
    {
        "эту|этот|это|этой|this": "this",
        "следующую|следующий|следующее|следующей|следующего|следующему|след|будущей|next": "next",
        "ближайшую|ближайший|ближайшее|ближайшей|ближайшего|ближайшему|coming": "nearest",
    }
)
SHIFTS = _by_word(
    {
        "позавчера": -2,
        "вчера|yesterday": -1,
        "сегодня|today": 0,
        "завтра|tomorrow": 1,
        "послезавтра|day after tomorrow": 2,
    }
)
UNITS = _by_word(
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
COUNTS = _by_word(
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
PARTS_OF_DAY = _by_word(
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

ZONES = _by_word({"нск|nsk": "Asia/Novosibirsk", "мск|msk": "Europe/Moscow"})


def full_year(year: str, *, today: date) -> int:
    """Convert a year to an int; two digits mean the latest such year at most 30 years ahead."""
    if len(year) > 2:  # noqa: PLR2004 - more than two digits is a full year
        return int(year)
    latest = today.year + _SHORT_YEARS_AHEAD
    return latest - (latest - int(year)) % 100


def existing_date(year: int, month: int, day: int) -> date:
    """Return the date; raise Refusal with an explanation if the month or day does not exist."""
    if not 1 <= month <= 12:  # noqa: PLR2004 - months of the year
        raise Refusal("answers-date-month", month=month)
    days = monthrange(year, month)[1]
    if not 1 <= day <= days:
        raise Refusal("answers-date-day", day=day, days=days, month=month, year=str(year))
    return date(year, month, day)


def _any(words: Iterable[str]) -> str:
    return "|".join(sorted(words, key=len, reverse=True))


_SHAPES = tuple(
    (kind, re.compile(rf"{shape}\.?(?=[ ,;]|$)"))
    for kind, shape in (
        ("zone", rf"(?:по )?(?P<place>{_any(ZONES)})"),
        ("zone", r"(?:utc|gmt)(?: ?(?P<offset>[+-][0-9]{1,2}(?::?[0-9]{2})?|z))?"),
        ("part", rf"(?:in the |at )?(?P<part>{_any(PARTS_OF_DAY)}|[ap]\.m)"),
        ("weekday", rf"{_ON}(?:(?P<which>{_any(WHICH)})\.? )?(?P<weekday>{_any(WEEKDAYS)})"),
        ("week", r"(?:на |of )?(?P<week>этой|следующей|будущей|this|next) (?:неделе|week)"),
        (
            "date",
            rf"{_ON}(?P<year>[0-9]{{4}})(?P<mark>[./-])(?P<month>[0-9]{{1,2}})(?P=mark){_DAY}",
        ),
        ("date", rf"{_ON}{_DAY}(?P<mark>[.-])(?P<month>[0-9]{{1,2}})(?P=mark){_YEAR}"),
        ("date", rf"{_ON}(?P<first>[0-9]{{1,2}})/(?P<second>[0-9]{{1,2}})(?:/{_YEAR})?"),
        ("date", rf"{_ON}{_DAY} ?(?:of )?(?P<word>{_any(MONTHS)})\.?{_YEAR_AFTER_WORD}"),
        ("date", rf"{_ON}(?P<word>{_any(MONTHS)})\.? (?:the )?{_DAY}{_YEAR_AFTER_WORD}"),
        ("date", rf"{_ON}(?P<number>[0-9]{{1,2}})(?:-?(?:го|е|ое|му))? числ(?:а|о|у)"),
        ("date", rf"{_ON}(?P<number>[0-9]{{1,2}})(?:-?(?:го|е|ое|му)|st|nd|rd|th)"),
        (
            "date",
            rf"(?:через|in) (?:(?P<count>[0-9]{{1,3}}|{_any(COUNTS)}) )?(?P<unit>{_any(UNITS)})",
        ),
        ("date", rf"{_ON}(?P<shift>{_any(SHIFTS)})"),
        ("time", rf"{_IN}{_HOUR}{_MINUTE}"),
        ("date", rf"(?!(?:во?|at) ){_ON}{_NUMBERS}"),
        ("time", rf"{_AT}{_HOUR}{_MINUTE}"),
        (
            "time",
            rf"{_AT}{_HOUR} ?{_HOURS}\.? ?(?P<minute>[0-9]{{2}})(?: ?{_MINUTES}|(?<=ч[0-9]{{2}}))",
        ),
        ("time", rf"{_AT}{_HOUR} ?{_HOURS}"),
        ("time", rf"{_IN}(?P<hour>[0-9]{{1,2}}|час)"),
        ("time", rf"{_AT}(?:12 )?(?P<noon>полдень|noon|midday)"),
        ("time", rf"{_AT}(?:12 )?(?P<midnight>полночь|midnight)"),
        ("time", rf"{_AT}(?P<bare>[0-9]{{1,4}})"),
    )
)
"""(token kind, pattern), in order of preference: "5.07" is a date, but «в 5.07» is a time."""


def read(text: str) -> dict[str, str]:
    """Split a date or time phrase into named tokens; return {} if any part is not recognised.

    The keys are the token kinds (date, weekday, week, time, part, zone) and the named groups of
    their patterns, such as "day" and "hour".
    """
    plain = text.casefold()
    for shape, instead in _REWRITTEN:
        plain = shape.sub(instead, plain)
    return _cut(plain.strip(" .,;"), {}) or {}


def _cut(rest: str, said: Mapping[str, str]) -> dict[str, str] | None:
    """Match at most one token of each kind, backtracking until all text is consumed."""
    if not rest:
        return dict(said)
    for kind, shape in _SHAPES:
        found = None if kind in said else shape.match(rest)
        if found is None:
            continue
        groups = {name: words for name, words in found.groupdict().items() if words is not None}
        whole = _cut(rest[found.end() :].lstrip(" ,;"), {**said, kind: found[0], **groups})
        if whole is not None:
            return whole
    return None


@dataclass(frozen=True)
class Clock:
    """A parsed time of day, which is only the likelier reading if `ambiguity_key` is set."""

    at: time
    doubt: str = ""
    """The locale key of the refusal that asks to clarify the time; "" if it is unambiguous."""

    @property
    def is_midnight(self) -> bool:
        """Whether the user probably meant the end of the day, that is 00:00 of the next one."""
        return self.doubt == "moments-midnight"


@dataclass(frozen=True)
class Phrase:
    """A tokenised phrase with everything needed to interpret it."""

    said: Mapping[str, str]
    here: datetime
    zone: ZoneInfo
    clock: Clock | None = None
    whole_day: bool = False
    """Whether a date without a time is expected."""

    @property
    def today(self) -> date:
        return self.here.date()


def named_day(phrase: Phrase) -> date | None:
    """Return the date that the phrase refers to, possibly a past one; None if it names no date.

    Raises:
        Refusal: If the date is impossible, ambiguous, too far ahead or contradicts the weekday.
    """
    said = phrase.said
    if "date" not in said:
        return _on_weekday(phrase) if "weekday" in said else None
    if "week" in said and "weekday" not in said:
        return None
    kinds = {"first": _slashed, "number": _numbered, "unit": _after_days, "shift": _shifted}
    named = next((find(phrase) for key, find in kinds.items() if key in said), None)
    named = named or _dated(phrase, int(said["day"]), _month(said))
    _check_weekday(phrase, named)
    return named


def _month(said: Mapping[str, str]) -> int:
    month = MONTHS[said["word"]] if "word" in said else int(said["month"])
    if not 1 <= month <= 12:  # noqa: PLR2004 - months of the year
        raise Refusal("moments-month", month=month)
    return month


def _dated(phrase: Phrase, day: int, month: int) -> date:
    if "year" in phrase.said:
        year = full_year(phrase.said["year"], today=phrase.today)
        return existing_date(_near(phrase, year), month, day)
    named = _next_such(phrase, day, month)
    if named - phrase.today > _FAR and (phrase.whole_day or phrase.clock):
        raise _far(phrase, named)
    return named


def _near(phrase: Phrase, year: int) -> int:
    if not _FIRST_YEAR <= year <= phrase.today.year + _YEARS_AHEAD:
        raise Refusal("moments-year", year=str(year))
    return year


def _next_such(phrase: Phrase, day: int, month: int) -> date:
    today = phrase.today
    passed = (month, day) < (today.month, today.day)
    return existing_date(today.year + passed, month, day)


def _far(phrase: Phrase, named: date) -> Refusal:
    key = "moments-far" if named.year == phrase.today.year else "moments-date-passed"
    return refusal(key, offered(phrase, named), date=named)


def _slashed(phrase: Phrase) -> date:
    """Accept 25/07, which has only one reading; refuse 05/07 as ambiguous."""
    first, second = int(phrase.said["first"]), int(phrase.said["second"])
    readings = {(d, m) for d, m in ((first, second), (second, first)) if 1 <= m <= 12}  # noqa: PLR2004
    if len(readings) == 1:
        return _dated(phrase, *readings.pop())
    if not readings:
        raise Refusal("moments-month", month=second)
    raise _two(phrase, *(_one_of_two(phrase, d, m) for d, m in ((first, second), (second, first))))


def _one_of_two(phrase: Phrase, day: int, month: int) -> date:
    if "year" not in phrase.said:
        return _next_such(phrase, day, month)
    return _dated(phrase, day, month)


def _two(phrase: Phrase, likely: date, other: date) -> Refusal:
    typed = phrase.said["date"] if "date" in phrase.said else _weekday_as_typed(phrase.said)
    return refusal("moments-two", offered(phrase, likely), typed=typed, date=likely, other=other)


def _numbered(phrase: Phrase) -> date:
    number = int(phrase.said["number"])
    return _months_after(phrase.today, int(number < phrase.today.day), day=number)


def _months_after(today: date, months: int, *, day: int) -> date:
    years, month = divmod(today.month - 1 + months, 12)
    return existing_date(today.year + years, month + 1, day)


def _after_days(phrase: Phrase) -> date:
    said, today = phrase.said, phrase.today
    if said["date"] == "через день":
        raise _two(phrase, today + 2 * _DAY_DAYS, today + _DAY_DAYS)
    unit, number = distance(said)
    named = (
        today + number * _DAY_DAYS if unit == "day" else _months_after(today, number, day=today.day)
    )
    _near(phrase, named.year)
    return named


def distance(said: Mapping[str, str]) -> tuple[str, int]:
    """Return (unit, amount) of a phrase like "in 2 weeks": ("day", 14).

    The unit is "minute", "day" or "month". Returns ("", 0) if the phrase has no duration.
    """
    unit, size = UNITS.get(said.get("unit", ""), ("", 0))
    typed = said.get("count", "1")
    return unit, size * (COUNTS[typed] if typed in COUNTS else int(typed))


def _shifted(phrase: Phrase) -> date:
    return phrase.today + SHIFTS[phrase.said["shift"]] * _DAY_DAYS


def _on_weekday(phrase: Phrase) -> date:
    days = _weekdays(phrase)
    if len(days) > 1:
        raise _two(phrase, *days)
    return days[0]


def _weekdays(phrase: Phrase) -> tuple[date, ...]:
    """Return the dates that "on Friday" or "next Friday" can mean, the likelier one first.

    There are two for "next Friday" while this week's is still ahead, and for "Friday" typed on a
    Friday without a time.
    """
    today, said = phrase.today, phrase.said
    this = today + (WEEKDAYS[said["weekday"]] - today.weekday()) * _DAY_DAYS
    which = WHICH.get(said.get("which", ""))
    if "week" in said:
        return (this,) if WHICH[said["week"]] == "this" else (this + _WEEK,)
    if which == "this":
        return (this,)
    if which == "next":
        return (this + _WEEK, this) if this > today else (this + _WEEK,)
    if this == today and phrase.clock is None:
        return (this + _WEEK, this)
    return (this,) if this >= today else (this + _WEEK,)


def _check_weekday(phrase: Phrase, named: date) -> None:
    """Raise Refusal if the phrase also names a weekday and the date does not fall on it."""
    said = phrase.said
    if "weekday" not in said:
        return
    fits = named.weekday() == WEEKDAYS[said["weekday"]]
    if not fits or (said.keys() & {"which", "week"} and named not in _weekdays(phrase)):
        typed = _weekday_as_typed(said)
        offer = offered(phrase, named)
        raise refusal("moments-weekday", offer, typed=typed, date=named, weekday=named.isoweekday())


def _weekday_as_typed(said: Mapping[str, str]) -> str:
    return " ".join(said[key] for key in ("which", "weekday", "week") if key in said)


def next_such_day(phrase: Phrase, passed: date) -> date | None:
    """Return a later date that the phrase could mean instead of a past one, or None."""
    said = phrase.said
    if "date" not in said and "weekday" in said:
        return passed + _WEEK
    if passed != phrase.today or "unit" in said or "year" in said or "first" in said:
        return None
    try:
        if "number" in said:
            return _months_after(passed, 1, day=passed.day)
        return passed.replace(year=passed.year + 1) if "day" in said else passed + _DAY_DAYS
    except (Refusal, ValueError):
        return None


def clock(said: Mapping[str, str]) -> Clock | None:
    """Return the time in the tokens, or None if there is none; raise Refusal if impossible."""
    if "time" not in said:
        return None
    if "noon" in said:
        return Clock(time(_NOON))
    if "midnight" in said:
        return Clock(time(), "moments-midnight")
    typed = said.get("bare", said.get("hour", ""))
    hour = 1 if typed == "час" else int(typed)
    return _clock(said, hour=hour, minute=int(said.get("minute", "0")))


def _clock(said: Mapping[str, str], *, hour: int, minute: int) -> Clock:
    if (hour, minute) == (_MIDNIGHT, 0):
        return Clock(time(), "moments-midnight")
    meant = _hour(hour, said.get("part", ""))
    if (meant, hour, minute) == (0, _NOON, 0):
        return Clock(time(), "moments-midnight")
    try:
        return _doubted(said, time(meant, minute))
    except ValueError:
        named = " ".join(filter(None, (said["time"], said.get("part"))))
        raise Refusal("moments-clock", time=named) from None


def _hour(hour: int, part: str) -> int:
    """Return the hour (0 to 23) that fits the part of the day; -1 if none does."""
    possible = {hour, (hour + _NOON) % _MIDNIGHT} if hour <= _NOON else {hour}
    allowed = hours_of(part)
    return hour if allowed is None else next(iter(possible & allowed), -1)


def hours_of(part: str) -> frozenset[int] | None:
    """Return the hours (0 to 23) that a word such as «утра» or "pm" covers; None for ""."""
    return PARTS_OF_DAY[part.replace(".", "")] if part else None


def _doubted(said: Mapping[str, str], at: time) -> Clock:
    """Flag a lone hour: in «5 июля 16» it may be a year, and «в 3» may be 15:00."""
    typed = said.get("bare", said.get("hour", ""))
    if "part" in said or "minute" in said:
        return Clock(at)
    doubtful = 1 <= at.hour <= _LAST_DOUBTFUL and not typed.startswith("0")
    likely = at.replace(hour=at.hour + _NOON) if doubtful else at
    if "bare" in said and "shift" not in said:
        return Clock(likely, "moments-bare")
    return Clock(likely, "moments-hour" if doubtful else "")


def instant(phrase: Phrase, day: date, at: time) -> datetime:
    """Combine a date and a time into an aware datetime in `phrase.zone`.

    The time is read in the zone that the user typed, if any.

    Raises:
        Refusal: If a clock change skips or repeats that time.
    """
    zone = _stated_zone(phrase.said) or phrase.zone
    first, second = (datetime.combine(day, at.replace(fold=fold), zone) for fold in (0, 1))
    if first.utcoffset() == second.utcoffset():
        return first.astimezone(phrase.zone)
    shown = {"date": day, "time": f"{at:%H:%M}"}
    struck = first.astimezone(UTC).astimezone(zone)
    if struck.replace(tzinfo=None) != first.replace(tzinfo=None):
        raise refusal("moments-time-skipped", _written(phrase, struck), **shown)
    raise refusal("moments-time-twice", _written(phrase, first), **shown)


def _stated_zone(said: Mapping[str, str]) -> tzinfo | None:
    if "place" in said:
        return ZoneInfo(ZONES[said["place"]])
    return _offset(said.get("offset", "z")) if "zone" in said else None


def _offset(typed: str) -> timezone:
    digits = typed.strip("+-z").replace(":", "")
    hours, minutes = (digits[:-2], digits[-2:]) if len(digits) > 2 else (digits, "0")  # noqa: PLR2004
    ahead = timedelta(hours=int(hours or "0"), minutes=int(minutes))
    try:
        return timezone(-ahead if typed.startswith("-") else ahead)
    except ValueError:
        raise Refusal("moments-clock", time=f"UTC{typed}") from None


def offered(phrase: Phrase, day: date | None) -> str | None:
    """Format `day` with the phrase's time as a suggested answer: "05.07.2016 14:00".

    A date-only phrase gives "05.07.2016". Returns None if the day or a required time is missing, or
    the result is in the past.
    """
    if day is None or day < phrase.today:
        return None
    if phrase.whole_day:
        return f"{day:%d.%m.%Y}"
    if phrase.clock is None:
        return None
    try:
        after_midnight = timedelta(days=phrase.clock.is_midnight)
        return _written(phrase, instant(phrase, day + after_midnight, phrase.clock.at))
    except Refusal:
        return None


def _written(phrase: Phrase, when: datetime) -> str | None:
    """Format a datetime so that it parses back to itself; None if it is not in the future."""
    local = when.astimezone(phrase.zone)
    if local.astimezone(UTC) <= phrase.here.astimezone(UTC):
        return None
    twice = local.replace(fold=1).utcoffset() != local.replace(fold=0).utcoffset()
    return f"{local:%d.%m.%Y %H:%M}" + (f" UTC{local:%z}" if twice else "")


def refusal(key: str, offer: str | None, **details: object) -> Refusal:
    """Build a Refusal whose message gets the suggestion, or "none", as the variable `$offer`."""
    return Refusal(key, suggestion=offer, offer=offer or "none", **details)
