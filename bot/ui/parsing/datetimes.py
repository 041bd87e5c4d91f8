"""Parses future dates and times in everyday Russian and English, such as "tomorrow 10am".

Ambiguous input is refused with the likelier reading as a suggestion, never guessed.
"""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, date, datetime, time, timedelta
from zoneinfo import ZoneInfo

from bot.refusal import Refusal
from bot.ui.parsing.date_grammar import (
    DatePhrase,
    TimeOfDay,
    format_suggestion,
    hours_in_part_of_day,
    next_occurrence,
    parse_duration,
    parse_time_of_day,
    refusal_with_suggestion,
    resolve_date,
    resolve_datetime,
    tokenise,
)
from bot.ui.parsing.text import parse_line

_MAX_INPUT_CHARS = 100
_SUGGESTED_HOURS = (10, 14, 18, 22)


def parse_future_datetime(text: str, now: datetime, zone: ZoneInfo) -> datetime:
    """Parse «5 июля 14:00» or "tomorrow 10am" to an aware datetime in `zone`, after `now`.

    A time alone means today; a weekday or a date without a year means the nearest one ahead. `now`
    must be aware.

    Raises:
        Refusal: If the text is unrecognised, ambiguous, in the past or has no time. Any suggestion
            is valid input, such as "05.07.2016 14:00".
    """
    cleaned = parse_line(text, limit=_MAX_INPUT_CHARS)
    tokens = tokenise(cleaned)
    phrase = DatePhrase(tokens, now.astimezone(zone), zone, parse_time_of_day(tokens))
    if parse_duration(tokens)[0] == "minute":
        return _resolve_minutes_from_now(phrase, cleaned=cleaned)
    day = resolve_date(phrase) or _today_if_time_only(phrase)
    if day is None:
        raise Refusal("date-shape", typed=cleaned)
    if phrase.time_of_day is None:
        raise _missing_time_refusal(phrase, day)
    if phrase.time_of_day.ambiguity_key:
        raise _ambiguous_time_refusal(phrase, day, phrase.time_of_day)
    return _require_future(phrase, day, resolve_datetime(phrase, day, phrase.time_of_day.at))


def parse_future_date(text: str, now: datetime, zone: ZoneInfo) -> date:
    """Parse «5 июля» or "in two weeks" to a date that is today or later in `zone`.

    Raises:
        Refusal: If the text is unrecognised, ambiguous, in the past or includes a time. Any
            suggestion is valid input, such as "05.07.2016".
    """
    cleaned = parse_line(text, limit=_MAX_INPUT_CHARS)
    tokens = tokenise(cleaned)
    phrase = DatePhrase(tokens, now.astimezone(zone), zone, date_only=True)
    day = None if parse_duration(tokens)[0] == "minute" else resolve_date(phrase)
    if day is None:
        raise Refusal("date-day-shape", typed=cleaned)
    if {"time", "part", "zone"} & tokens.keys():
        raise refusal_with_suggestion(
            "date-time-unneeded", format_suggestion(phrase, day), date=day
        )
    if day < phrase.today:
        raise refusal_with_suggestion(
            "date-day-passed", format_suggestion(phrase, next_occurrence(phrase, day)), date=day
        )
    return day


def _today_if_time_only(phrase: DatePhrase) -> date | None:
    return phrase.today if "time" in phrase.tokens and "week" not in phrase.tokens else None


def _resolve_minutes_from_now(phrase: DatePhrase, *, cleaned: str) -> datetime:
    if phrase.tokens.keys() & {"time", "part", "weekday", "week", "zone"}:
        raise Refusal("date-shape", typed=cleaned)
    when = phrase.local_now.astimezone(UTC) + timedelta(minutes=parse_duration(phrase.tokens)[1])
    local = when.replace(second=0, microsecond=0).astimezone(phrase.zone)
    return _require_future(phrase, local.date(), local)


def _missing_time_refusal(phrase: DatePhrase, day: date) -> Refusal:
    """Ask for the time, suggesting the first typical hour that fits and is still ahead."""
    allowed = hours_in_part_of_day(phrase.tokens.get("part", "")) or range(24)
    candidates = (
        replace(phrase, time_of_day=TimeOfDay(time(hour)))
        for hour in _SUGGESTED_HOURS
        if hour in allowed
    )
    suggestions = (format_suggestion(candidate, day) for candidate in candidates)
    return refusal_with_suggestion(
        "date-time-missing", next(filter(None, suggestions), None), date=day
    )


def _ambiguous_time_refusal(phrase: DatePhrase, day: date, time_of_day: TimeOfDay) -> Refusal:
    hour = time_of_day.at.hour % 12
    return refusal_with_suggestion(
        time_of_day.ambiguity_key,
        format_suggestion(phrase, day),
        typed=phrase.tokens["time"],
        early=f"{hour:02}:00",
        late=f"{hour + 12}:00",
    )


def _require_future(phrase: DatePhrase, day: date, when: datetime) -> datetime:
    """Refuse a past datetime. Compares in UTC, since those of one zone compare by wall time."""
    if when.astimezone(UTC) > phrase.local_now.astimezone(UTC):
        return when
    raise refusal_with_suggestion(
        "date-passed", format_suggestion(phrase, next_occurrence(phrase, day)), at=when
    )
