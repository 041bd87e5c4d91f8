"""Parses dates and times in everyday Russian and English, such as "tomorrow 10am".

Ambiguous input is refused with the likelier reading as a suggestion, never guessed.
"""

from __future__ import annotations

from calendar import monthrange
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import UTC, date, datetime, time, timedelta, timezone, tzinfo
from typing import cast
from zoneinfo import ZoneInfo

from bot.lib.parsing.date_tokens import tokenise
from bot.lib.parsing.text import parse_line
from bot.lib.refusal import Refusal
from bot.lib.vocabulary.dates import (
    DAY_OFFSETS,
    DURATION_UNITS,
    EVERY_OTHER_DAY,
    MONTHS,
    MONTHS_IN_ANY_CASE,
    NUMBER_WORDS,
    ONE_O_CLOCK,
    ORDINAL_STEMS,
    PARTS_OF_DAY,
    WEEK_QUALIFIERS,
    WEEKDAYS,
    ZONES,
    DurationUnit,
    Week,
)

MAX_DATE_CHARS = 100
_TWO_DIGIT_MAX_YEARS_AHEAD = 30
_MIN_YEAR = 1900
_MAX_YEARS_AHEAD = 10
_MAX_AHEAD_WITHOUT_YEAR = timedelta(days=183)
_ONE_DAY = timedelta(days=1)
_ONE_WEEK = timedelta(days=7)

_MONTHS_IN_YEAR = 12
_NOON_HOUR = 12
_MIDNIGHT_HOUR = 24
_LAST_AMBIGUOUS_HOUR = 7  # "at 3" or "at 7" may mean p.m.; "at 8" is taken as a.m.
_EARLIEST_PLAUSIBLE_HOUR = 7  # "7:30" is taken as a.m., and "6:30" is asked about


class HourNeededError(Refusal):
    """The day was understood, but its hour is missing or unusable. A form keeps the day."""

    def __init__(self, day: date, reason: Refusal | None = None) -> None:
        """`reason` says what is wrong with the hour; None means that there was none."""
        refusal = reason or Refusal("date-time-missing", date=day)
        super().__init__(refusal.key, suggestion=refusal.suggestion, **refusal.details)
        self.day = day
        self.reason = reason


@dataclass(frozen=True)
class TimeOfDay:
    """A parsed time of day, which is only the likelier reading if `ambiguity_key` is set."""

    at: time
    ambiguity_key: str = ""
    """The locale key of the refusal that asks to clarify the time; "" if it is unambiguous."""

    @property
    def is_midnight(self) -> bool:
        """Whether the user probably meant the end of the day, that is 00:00 of the next one."""
        return self.ambiguity_key == "date-midnight"


@dataclass(frozen=True)
class DatePhrase:
    """A tokenised phrase with everything needed to interpret it."""

    tokens: Mapping[str, str]
    """The result of `tokenise`."""
    local_now: datetime
    zone: ZoneInfo
    time_of_day: TimeOfDay | None = None
    date_only: bool = False
    """Whether a date without a time is expected."""
    is_period: bool = False
    """Whether the start of an event is expected, which may be past and may come with its end."""
    is_past: bool = False
    """Whether it must have happened: "5 July" or "Friday" is then the latest such day."""

    @property
    def today(self) -> date:
        return self.local_now.date()


def parse_future_datetime(
    text: str,
    now: datetime,
    zone: ZoneInfo,
    *,
    is_start: bool = False,
    default_day: date | None = None,
) -> datetime:
    """Parse «5 июля 14:00» or "tomorrow 10am" to an aware datetime in `zone`, after `now`.

    A time alone is on `default_day`, or else today; a weekday or a date without a year means the
    nearest one ahead. `now` must be aware. A range such as «с 11 до 12» gives its beginning if
    `is_start`, and is ambiguous otherwise.

    Raises:
        Refusal: If the text is unrecognised, ambiguous, in the past or has no time. Any suggestion
            is valid input, such as "05.07.2016 14:00".
    """
    cleaned = parse_line(text, limit=MAX_DATE_CHARS)
    tokens = tokenise(cleaned)
    phrase = DatePhrase(tokens, now.astimezone(zone), zone, parse_time_of_day(tokens))
    if is_minutes_from_now(tokens):
        return _resolve_minutes_from_now(phrase, cleaned=cleaned)
    day, at = _resolve_day_and_time(phrase, cleaned=cleaned, default_day=default_day)
    if tokens.keys() & {"end", "length"} and not is_start:
        refusal = refusal_with_suggestion("date-range", format_suggestion(phrase, day))
        raise HourNeededError(day, refusal)
    return _require_future(phrase, day, resolve_datetime(phrase, day, at))


def parse_period(
    text: str,
    now: datetime,
    zone: ZoneInfo,
    *,
    default_day: date | None = None,
    is_past: bool = False,
) -> tuple[datetime, datetime | None]:
    """Parse «17 марта с 10:00 до 16:00» to (start, end) in `zone`; the end is None if not given.

    The start may be in the past: a date without a year is the nearest one in either direction. A
    time without a date is on `default_day`, or else today.

    With `is_past`, a weekday or a date without a year is the latest one up to today, and nothing
    after `now` is suggested. Refusing a time that is still to come is left to the caller.

    Raises:
        Refusal: As `parse_future_datetime` does, and if the end is not later on the same day.
    """
    cleaned = parse_line(text, limit=MAX_DATE_CHARS)
    tokens = tokenise(cleaned)
    phrase = DatePhrase(
        tokens,
        now.astimezone(zone),
        zone,
        parse_time_of_day(tokens),
        is_period=True,
        is_past=is_past,
    )
    if is_minutes_from_now(tokens):
        return _resolve_minutes_from_now(phrase, cleaned=cleaned), None
    day, start_time = _resolve_day_and_time(phrase, cleaned=cleaned, default_day=default_day)
    end_time = _parse_end_time(tokens, day, start_time)
    start = resolve_datetime(phrase, day, start_time)
    if end_time is None:
        return start, None
    return start, resolve_datetime(phrase, day, end_time)


def _resolve_day_and_time(
    phrase: DatePhrase, *, cleaned: str, default_day: date | None = None
) -> tuple[date, time]:
    day = resolve_date(phrase) or _day_if_time_only(phrase, default_day)
    if day is None:
        key = "date-past-shape" if phrase.is_past else "date-shape"
        raise Refusal(key, typed=cleaned)
    if phrase.time_of_day is None:
        raise HourNeededError(day)
    if phrase.time_of_day.ambiguity_key:
        raise HourNeededError(day, _ambiguous_time_refusal(phrase, day, phrase.time_of_day))
    return day, phrase.time_of_day.at


def _parse_end_time(tokens: Mapping[str, str], day: date, start: time) -> time | None:
    """Return the end of a range, or None if there is none. "From 10 to 4" ends at 16:00."""
    if "length" in tokens:
        return _add_length(tokens, day, start)
    if "end" not in tokens:
        return None
    hour = _to_24_hour(int(tokens["end"]), tokens.get("end_part", ""))
    if 0 < hour < min(start.hour, _LAST_AMBIGUOUS_HOUR + 1) and "end_part" not in tokens:
        hour += _NOON_HOUR
    try:
        end = time(hour, int(tokens.get("end_minute", "0")))
    except ValueError:
        raise Refusal("date-clock", time=tokens["time"]) from None
    if end <= start:
        raise HourNeededError(day, Refusal("date-end-early"))
    return end


def _add_length(tokens: Mapping[str, str], day: date, start: time) -> time:
    """Return the end of "10 am for two hours"; raise Refusal unless it is on the same day."""
    unit, minutes = parse_duration(
        {"unit": tokens["length_unit"], "count": tokens.get("length_count", "1")}
    )
    end = datetime.combine(day, start) + timedelta(minutes=minutes)
    if unit is not DurationUnit.MINUTE or end.date() != day:
        raise HourNeededError(day, Refusal("date-end-early"))
    return end.time()


def parse_future_date(text: str, now: datetime, zone: ZoneInfo) -> date:
    """Parse «5 июля» or "in two weeks" to a date that is today or later in `zone`.

    A month or a quarter gives its last day.

    Raises:
        Refusal: If the text is unrecognised, ambiguous, in the past or includes a time. Any
            suggestion is valid input, such as "05.07.2016".
    """
    cleaned = parse_line(text, limit=MAX_DATE_CHARS)
    phrase = DatePhrase(tokenise(cleaned), now.astimezone(zone), zone, date_only=True)
    if "period" in phrase.tokens:
        day = _resolve_end_of_period(phrase)
    else:
        day = _resolve_day_alone(phrase, if_unread=Refusal("date-day-shape", typed=cleaned))
    if day < phrase.today:
        raise refusal_with_suggestion(
            "date-day-passed", format_suggestion(phrase, next_occurrence(phrase, day)), date=day
        )
    return day


def _resolve_end_of_period(phrase: DatePhrase) -> date:
    """Return the last day of a month, quarter, half or year; without a year, of the next such."""
    tokens = phrase.tokens
    number = ORDINAL_STEMS.get(tokens.get("stem", "")) or tokens.get("nth", tokens.get("quarter"))
    if number:
        month = int(number) * (6 if "half" in tokens else 3)
    elif "this_month" in tokens:
        month = phrase.today.month
    else:
        month = MONTHS_IN_ANY_CASE.get(tokens.get("period_month", ""), _MONTHS_IN_YEAR)
    year = int(tokens.get("year", phrase.today.year + (month < phrase.today.month)))
    first_day = build_date(_validate_year(phrase, year), month, 1)
    return _months_after(first_day, 1, day=1) - _ONE_DAY


def parse_past_date(text: str, now: datetime, zone: ZoneInfo) -> date:
    """Parse «29 декабря», "Friday" or "yesterday" to the latest such day up to today in `zone`.

    Raises:
        Refusal: If the text is unrecognised, ambiguous, in the future or includes a time. Any
            suggestion is valid input.
    """
    cleaned = parse_line(text, limit=MAX_DATE_CHARS)
    phrase = DatePhrase(tokenise(cleaned), now.astimezone(zone), zone, date_only=True, is_past=True)
    day = _resolve_day_alone(phrase, if_unread=Refusal("date-past-day-shape", typed=cleaned))
    if day > phrase.today:
        raise Refusal("date-day-ahead")
    return day


def _resolve_day_alone(phrase: DatePhrase, *, if_unread: Refusal) -> date:
    day = None if is_minutes_from_now(phrase.tokens) else resolve_date(phrase)
    if day is None:
        raise if_unread
    if {"time", "part", "zone", "length"} & phrase.tokens.keys():
        raise refusal_with_suggestion(
            "date-time-unneeded", format_suggestion(phrase, day), date=day
        )
    return day


def _day_if_time_only(phrase: DatePhrase, default_day: date | None) -> date | None:
    if "time" in phrase.tokens and "week" not in phrase.tokens:
        return default_day or phrase.today
    return None


def is_minutes_from_now(tokens: Mapping[str, str]) -> bool:
    """Return whether the phrase counts minutes or hours from now, as "in half an hour" does."""
    unit, _amount = parse_duration(tokens)
    return unit is DurationUnit.MINUTE


def _resolve_minutes_from_now(phrase: DatePhrase, *, cleaned: str) -> datetime:
    if phrase.tokens.keys() & {"time", "part", "weekday", "week", "zone"}:
        raise Refusal("date-shape", typed=cleaned)
    _unit, minutes = parse_duration(phrase.tokens)
    when = phrase.local_now.astimezone(UTC) + timedelta(minutes=minutes)
    local = when.replace(second=0, microsecond=0).astimezone(phrase.zone)
    return _require_future(phrase, local.date(), local)


def _ambiguous_time_refusal(phrase: DatePhrase, day: date, time_of_day: TimeOfDay) -> Refusal:
    hour = time_of_day.at.hour % 12
    suggestion = format_suggestion(phrase, day)
    if suggestion and phrase.is_period:
        end = _parse_end_time(phrase.tokens, day, time_of_day.at)
        if end is not None:
            suggestion += f"-{end:%H:%M}"
            if not _can_suggest(phrase, resolve_datetime(phrase, day, end)):
                suggestion = None
    return refusal_with_suggestion(
        time_of_day.ambiguity_key,
        suggestion,
        typed=phrase.tokens["time"],
        early=f"{hour:02}:{time_of_day.at:%M}",
        late=f"{hour + 12}:{time_of_day.at:%M}",
    )


def _require_future(phrase: DatePhrase, day: date, when: datetime) -> datetime:
    """Refuse a past datetime. Compares in UTC, since those of one zone compare by wall time."""
    if when.astimezone(UTC) > phrase.local_now.astimezone(UTC):
        return when
    raise refusal_with_suggestion(
        "date-passed", format_suggestion(phrase, next_occurrence(phrase, day)), at=when
    )


def expand_year(year: str, *, today: date) -> int:
    """Convert a year to an int; two digits mean the latest such year at most 30 years ahead."""
    if len(year) > 2:  # noqa: PLR2004 - more than two digits is a full year
        return int(year)
    latest = today.year + _TWO_DIGIT_MAX_YEARS_AHEAD
    return latest - (latest - int(year)) % 100


def build_date(year: int, month: int, day: int) -> date:
    """Return the date; raise Refusal with an explanation if the month or day does not exist."""
    if not 1 <= month <= _MONTHS_IN_YEAR:
        raise Refusal("answers-date-month", month=month)
    days = monthrange(year, month)[1]
    if not 1 <= day <= days:
        raise Refusal("answers-date-day", day=day, days=days, month=month, year=str(year))
    return date(year, month, day)


def resolve_date(phrase: DatePhrase) -> date | None:
    """Return the date that the phrase refers to, possibly a past one; None if it names no date.

    Raises:
        Refusal: If the date is impossible, ambiguous, too far ahead or contradicts the weekday.
    """
    tokens = phrase.tokens
    if "date" not in tokens:
        return _resolve_weekday(phrase) if "weekday" in tokens else None
    if "week" in tokens and "weekday" not in tokens:
        return None
    if "first" in tokens:
        resolved = _resolve_slash_date(phrase)
    elif "number" in tokens:
        resolved = _resolve_day_of_month(phrase)
    elif "unit" in tokens:
        resolved = _resolve_duration(phrase)
    elif "shift" in tokens:
        resolved = _resolve_day_offset(phrase)
    else:
        resolved = _resolve_day_and_month(phrase, int(tokens["day"]), _parse_month(tokens))
    _check_weekday(phrase, resolved)
    return resolved


def list_possible_days(tokens: Mapping[str, str], now: datetime) -> list[date]:
    """Return the days, past ones too, that a phrase can mean at a time in the cluster's zone."""
    if is_minutes_from_now(tokens):
        return []
    try:
        zone = cast("ZoneInfo", now.tzinfo)
        day = resolve_date(DatePhrase(tokens, now, zone, parse_time_of_day(tokens)))
    except Refusal as refusal:
        if refusal.key != "date-two":
            return []
        return [cast("date", refusal.details[name]) for name in ("date", "other")]
    return [day] if day else []


def _parse_month(tokens: Mapping[str, str]) -> int:
    month = MONTHS[tokens["word"]] if "word" in tokens else int(tokens["month"])
    if not 1 <= month <= _MONTHS_IN_YEAR:
        raise Refusal("date-month", month=month)
    return month


def _resolve_day_and_month(phrase: DatePhrase, day: int, month: int) -> date:
    if "year" in phrase.tokens:
        year = expand_year(phrase.tokens["year"], today=phrase.today)
        return build_date(_validate_year(phrase, year), month, day)
    resolved = _date_without_year(phrase, day, month)
    if resolved - phrase.today <= _MAX_AHEAD_WITHOUT_YEAR:
        return resolved
    if phrase.is_period:  # it may be in the past, and last year's date is the nearer one
        return build_date(resolved.year - 1, month, day)
    if phrase.date_only or phrase.time_of_day:
        raise _too_far_refusal(phrase, resolved)
    return resolved


def _validate_year(phrase: DatePhrase, year: int) -> int:
    if not _MIN_YEAR <= year <= phrase.today.year + _MAX_YEARS_AHEAD:
        raise Refusal("date-year", year=str(year))
    return year


def _date_without_year(phrase: DatePhrase, day: int, month: int) -> date:
    today = phrase.today
    if phrase.is_past:
        is_ahead = (month, day) > (today.month, today.day)
        year = today.year - 1 if is_ahead else today.year
        return build_date(year, month, day)
    has_passed = (month, day) < (today.month, today.day)
    year = today.year + 1 if has_passed else today.year
    return build_date(year, month, day)


def _too_far_refusal(phrase: DatePhrase, resolved: date) -> Refusal:
    key = "date-far" if resolved.year == phrase.today.year else "date-date-passed"
    return refusal_with_suggestion(key, format_suggestion(phrase, resolved), date=resolved)


def _resolve_slash_date(phrase: DatePhrase) -> date:
    """Accept 25/07, which has only one reading; refuse 05/07 as ambiguous."""
    first = int(phrase.tokens["first"])
    second = int(phrase.tokens["second"])
    can_be_day_first = 1 <= second <= _MONTHS_IN_YEAR
    can_be_month_first = 1 <= first <= _MONTHS_IN_YEAR
    if can_be_day_first and can_be_month_first and first != second:
        day_first = _candidate_date(phrase, day=first, month=second)
        month_first = _candidate_date(phrase, day=second, month=first)
        raise _ambiguous_date_refusal(phrase, day_first, month_first)
    if can_be_day_first:
        return _resolve_day_and_month(phrase, day=first, month=second)
    if can_be_month_first:
        return _resolve_day_and_month(phrase, day=second, month=first)
    raise Refusal("date-month", month=second)


def _candidate_date(phrase: DatePhrase, day: int, month: int) -> date:
    if "year" not in phrase.tokens:
        return _date_without_year(phrase, day, month)
    return _resolve_day_and_month(phrase, day, month)


def _ambiguous_date_refusal(phrase: DatePhrase, likely: date, other: date) -> Refusal:
    typed = phrase.tokens.get("date") or _weekday_as_typed(phrase.tokens)
    return refusal_with_suggestion(
        "date-two", format_suggestion(phrase, likely), typed=typed, date=likely, other=other
    )


def _resolve_day_of_month(phrase: DatePhrase) -> date:
    day = int(phrase.tokens["number"])
    if phrase.is_past:
        months_ahead = -1 if day > phrase.today.day else 0
    else:
        months_ahead = 1 if day < phrase.today.day else 0
    return _months_after(phrase.today, months_ahead, day=day)


def _months_after(today: date, months: int, *, day: int) -> date:
    years, month = divmod(today.month - 1 + months, _MONTHS_IN_YEAR)
    return build_date(today.year + years, month + 1, day)


def _resolve_duration(phrase: DatePhrase) -> date:
    today = phrase.today
    if phrase.tokens["date"] == EVERY_OTHER_DAY:
        raise _ambiguous_date_refusal(phrase, today + 2 * _ONE_DAY, today + _ONE_DAY)
    resolved = add_duration(phrase.local_now, *parse_duration(phrase.tokens)).date()
    _validate_year(phrase, resolved.year)
    return resolved


def add_duration(start: datetime, unit: DurationUnit | None, amount: int) -> datetime:
    """Return the wall time that many units later, or earlier if `amount` is negative.

    A shorter month ends the period on its last day (Civil Code, art. 192(3)).
    """
    if unit is DurationUnit.MINUTE:
        return start + timedelta(minutes=amount)
    if unit is DurationUnit.DAY:
        return start + amount * _ONE_DAY
    last_day = _months_after(start.date(), amount + 1, day=1) - _ONE_DAY
    return datetime.combine(last_day.replace(day=min(start.day, last_day.day)), start.timetz())


def parse_duration(tokens: Mapping[str, str]) -> tuple[DurationUnit | None, int]:
    """Return (unit, amount) of a phrase: (DAY, 14) for "in 2 weeks", (None, 0) without one."""
    if "unit" not in tokens:
        return None, 0
    unit, size = DURATION_UNITS[tokens["unit"]]
    typed_count = tokens.get("count") or "1"
    count = NUMBER_WORDS.get(typed_count) or int(typed_count)
    return unit, size * count


def _resolve_day_offset(phrase: DatePhrase) -> date:
    return phrase.today + DAY_OFFSETS[phrase.tokens["shift"]] * _ONE_DAY


def _resolve_weekday(phrase: DatePhrase) -> date:
    days = _weekday_candidates(phrase)
    if len(days) > 1:
        raise _ambiguous_date_refusal(phrase, *days)
    return days[0]


def _weekday_candidates(phrase: DatePhrase) -> tuple[date, ...]:
    """Return the dates that "on Friday" or "next Friday" can mean, the likelier one first.

    There are two for "next Friday" while this week's is still ahead, and for "Friday" typed on a
    Friday without a time.
    """
    today = phrase.today
    tokens = phrase.tokens
    this_week = today + (WEEKDAYS[tokens["weekday"]] - today.weekday()) * _ONE_DAY
    next_week = this_week + _ONE_WEEK
    qualifier = WEEK_QUALIFIERS.get(tokens.get("qualifier", ""))
    if "week" in tokens:
        is_this_week = WEEK_QUALIFIERS[tokens["week"]] is Week.THIS
        return (this_week,) if is_this_week else (next_week,)
    if qualifier is Week.THIS:
        return (this_week,)
    if qualifier is Week.LAST:
        last_week = this_week - _ONE_WEEK
        return (last_week, this_week) if this_week < today else (last_week,)
    if phrase.is_past and qualifier is None:
        days_ago = (today - this_week).days % _ONE_WEEK.days
        return (today - days_ago * _ONE_DAY,)
    is_next = qualifier is Week.NEXT
    if this_week < today or (is_next and this_week == today):
        return (next_week,)
    is_ambiguous = is_next or (this_week == today and phrase.time_of_day is None)
    return (next_week, this_week) if is_ambiguous else (this_week,)


def _check_weekday(phrase: DatePhrase, resolved: date) -> None:
    """Raise Refusal if the phrase also names a weekday and the date does not fall on it."""
    tokens = phrase.tokens
    if "weekday" not in tokens:
        return
    fits = resolved.weekday() == WEEKDAYS[tokens["weekday"]]
    if fits and ("qualifier" in tokens or "week" in tokens):
        fits = resolved in _weekday_candidates(phrase)
    if not fits:
        raise refusal_with_suggestion(
            "date-weekday",
            format_suggestion(phrase, resolved),
            typed=_weekday_as_typed(tokens),
            date=resolved,
            weekday=resolved.isoweekday(),
        )


def _weekday_as_typed(tokens: Mapping[str, str]) -> str:
    return " ".join(tokens[key] for key in ("qualifier", "weekday", "week") if key in tokens)


def next_occurrence(phrase: DatePhrase, past_date: date) -> date | None:
    """Return a later date that the phrase could mean instead of a past one, or None."""
    tokens = phrase.tokens
    if "date" not in tokens and "weekday" in tokens:
        return past_date + _ONE_WEEK
    if past_date != phrase.today or "unit" in tokens or "year" in tokens or "first" in tokens:
        return None
    try:
        if "number" in tokens:
            return _months_after(past_date, 1, day=past_date.day)
        if "day" in tokens:
            return past_date.replace(year=past_date.year + 1)
    except (Refusal, ValueError):  # the next month or year has no such day
        return None
    return past_date + _ONE_DAY


def parse_time_of_day(tokens: Mapping[str, str]) -> TimeOfDay | None:
    """Return the time in the tokens, or None if there is none; raise Refusal if impossible."""
    if "time" not in tokens:
        return None
    if "noon" in tokens:
        return TimeOfDay(time(_NOON_HOUR))
    if "midnight" in tokens:
        return TimeOfDay(time(), "date-midnight")
    typed_hour = tokens.get("bare", tokens.get("hour", ""))
    hour = 1 if typed_hour == ONE_O_CLOCK else int(typed_hour)
    return _build_time_of_day(tokens, hour=hour, minute=int(tokens.get("minute", "0")))


def _build_time_of_day(tokens: Mapping[str, str], *, hour: int, minute: int) -> TimeOfDay:
    if (hour, minute) == (_MIDNIGHT_HOUR, 0):
        return TimeOfDay(time(), "date-midnight")
    hour_24 = _to_24_hour(hour, tokens.get("part", ""))
    if "end_part" in tokens and "part" not in tokens:  # "3 to 5 pm", but also "11 to 1 pm"
        is_afternoon = hour + _NOON_HOUR <= _to_24_hour(int(tokens["end"]), tokens["end_part"])
        hour_24 += _NOON_HOUR * is_afternoon
    if hour == _NOON_HOUR and hour_24 == 0 and minute == 0:  # "12 at night"
        return TimeOfDay(time(), "date-midnight")
    try:
        return _flag_ambiguous_hour(tokens, time(hour_24, minute))
    except ValueError:
        typed = tokens["time"]
        if "part" in tokens:
            typed += f" {tokens['part']}"
        raise Refusal("date-clock", time=typed) from None


def _to_24_hour(hour: int, part: str) -> int:
    """Return the hour (0 to 23) that fits the part of the day; -1 if none does."""
    allowed_hours = hours_in_part_of_day(part)
    if allowed_hours is None or hour in allowed_hours:
        return hour
    twelve_hours_later = (hour + _NOON_HOUR) % _MIDNIGHT_HOUR
    if hour <= _NOON_HOUR and twelve_hours_later in allowed_hours:
        return twelve_hours_later
    return -1


def hours_in_part_of_day(part: str) -> frozenset[int] | None:
    """Return the hours (0 to 23) that a word such as "morning" or "pm" covers; None for ""."""
    if not part:
        return None
    return PARTS_OF_DAY[part.replace(".", "")]


def _flag_ambiguous_hour(tokens: Mapping[str, str], at: time) -> TimeOfDay:
    """Flag a doubtful hour: the 16 of "5 July 16" may be a year, and "at 3:30" may be 15:30."""
    is_plausible = "minute" in tokens and at.hour >= _EARLIEST_PLAUSIBLE_HOUR
    if tokens.keys() & {"part", "end_part"} or is_plausible:
        return TimeOfDay(at)
    typed_hour = tokens.get("bare", tokens.get("hour", ""))
    may_be_pm = 1 <= at.hour <= _LAST_AMBIGUOUS_HOUR and not typed_hour.startswith("0")
    likely = at.replace(hour=at.hour + _NOON_HOUR) if may_be_pm else at
    if "bare" in tokens and "shift" not in tokens:
        return TimeOfDay(likely, "date-bare")
    if may_be_pm:
        return TimeOfDay(likely, "date-hour")
    return TimeOfDay(likely)


def resolve_datetime(phrase: DatePhrase, day: date, at: time) -> datetime:
    """Combine a date and a time into an aware datetime in `phrase.zone`.

    The time is read in the zone that the user typed, if any.

    Raises:
        Refusal: If a clock change skips or repeats that time.
    """
    zone = _explicit_zone(phrase.tokens) or phrase.zone
    first = datetime.combine(day, at.replace(fold=0), zone)
    second = datetime.combine(day, at.replace(fold=1), zone)
    if first.utcoffset() == second.utcoffset():
        return first.astimezone(phrase.zone)
    details = {"date": day, "time": f"{at:%H:%M}"}
    round_trip = first.astimezone(UTC).astimezone(zone)
    if round_trip.replace(tzinfo=None) != first.replace(tzinfo=None):
        raise refusal_with_suggestion(
            "date-time-skipped", _format_suggested_datetime(phrase, round_trip), **details
        )
    raise refusal_with_suggestion(
        "date-time-twice", _format_suggested_datetime(phrase, first), **details
    )


def _explicit_zone(tokens: Mapping[str, str]) -> tzinfo | None:
    if "place" in tokens:
        return ZoneInfo(ZONES[tokens["place"]])
    if "zone" in tokens:
        return _parse_utc_offset(tokens.get("offset", "z"))
    return None


def _parse_utc_offset(typed: str) -> timezone:
    """Parse "+7", "-03:30", "+0700" or "z"."""
    digits = typed.strip("+-z").replace(":", "")
    if len(digits) > len("07"):
        offset = timedelta(hours=int(digits[:-2]), minutes=int(digits[-2:]))
    else:
        offset = timedelta(hours=int(digits or "0"))
    if typed.startswith("-"):
        offset = -offset
    try:
        return timezone(offset)
    except ValueError:
        raise Refusal("date-clock", time=f"UTC{typed}") from None


def format_suggestion(phrase: DatePhrase, day: date | None) -> str | None:
    """Format `day` with the phrase's time as a suggested answer: "05.07.2016 14:00".

    A date-only phrase gives "05.07.2016". Returns None if the day or a required time is missing, or
    the result would be refused for being in the past or, with `is_past`, in the future.
    """
    if day is None:
        return None
    is_refused = day > phrase.today if phrase.is_past else day < phrase.today
    if is_refused:
        return None
    if phrase.date_only:
        return f"{day:%d.%m.%Y}"
    if phrase.time_of_day is None:
        return None
    if phrase.time_of_day.is_midnight:
        day += _ONE_DAY
    try:
        when = resolve_datetime(phrase, day, phrase.time_of_day.at)
    except Refusal:
        return None
    return _format_suggested_datetime(phrase, when)


def _can_suggest(phrase: DatePhrase, when: datetime) -> bool:
    has_passed = when.astimezone(UTC) <= phrase.local_now.astimezone(UTC)
    return has_passed == phrase.is_past


def _format_suggested_datetime(phrase: DatePhrase, when: datetime) -> str | None:
    """Format a datetime so that it parses back to itself; None if it would be refused."""
    if not _can_suggest(phrase, when):
        return None
    local = when.astimezone(phrase.zone)
    is_repeated_hour = local.replace(fold=1).utcoffset() != local.replace(fold=0).utcoffset()
    if is_repeated_hour:
        return f"{local:%d.%m.%Y %H:%M} UTC{local:%z}"
    return f"{local:%d.%m.%Y %H:%M}"


def refusal_with_suggestion(key: str, suggestion: str | None, **details: object) -> Refusal:
    """Build a Refusal whose message gets the suggestion, or "none", as the variable `$offer`."""
    return Refusal(key, suggestion=suggestion, offer=suggestion or "none", **details)
