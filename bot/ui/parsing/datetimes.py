"""Parses future dates and times in everyday Russian and English, such as "tomorrow 10am".

Ambiguous input is refused with the likelier reading as a suggestion, never guessed.
"""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, date, datetime, time, timedelta
from zoneinfo import ZoneInfo

from bot.refusal import Refusal
from bot.ui.parsing.date_grammar import (
    Clock,
    Phrase,
    clock,
    distance,
    hours_of,
    instant,
    named_day,
    next_such_day,
    offered,
    read,
    refusal,
)
from bot.ui.parsing.text import clean

_LONGEST = 100
_USUAL_HOURS = (10, 14, 18, 22)


def moment(text: str, now: datetime, zone: ZoneInfo) -> datetime:
    """Parse «5 июля 14:00» or "tomorrow 10am" to an aware datetime in `zone`, after `now`.

    A time alone means today; a weekday or a date without a year means the nearest one ahead. `now`
    must be aware.

    Raises:
        Refusal: If the text is unrecognised, ambiguous, in the past or has no time. Any suggestion
            is valid input, such as "05.07.2016 14:00".
    """
    typed = clean(text, limit=_LONGEST)
    said = read(typed)
    phrase = Phrase(said, now.astimezone(zone), zone, clock(said))
    if distance(said)[0] == "minute":
        return _after_minutes(phrase, typed=typed)
    named = named_day(phrase) or _today_by_its_hour(phrase)
    if named is None:
        raise Refusal("moments-shape", typed=typed)
    if phrase.clock is None:
        raise _time_missing(phrase, named)
    if phrase.clock.doubt:
        raise _doubtful(phrase, named, phrase.clock)
    return _to_come(phrase, named, instant(phrase, named, phrase.clock.at))


def day(text: str, now: datetime, zone: ZoneInfo) -> date:
    """Parse «5 июля» or "in two weeks" to a date that is today or later in `zone`.

    Raises:
        Refusal: If the text is unrecognised, ambiguous, in the past or includes a time. Any
            suggestion is valid input, such as "05.07.2016".
    """
    typed = clean(text, limit=_LONGEST)
    said = read(typed)
    phrase = Phrase(said, now.astimezone(zone), zone, whole_day=True)
    named = None if distance(said)[0] == "minute" else named_day(phrase)
    if named is None:
        raise Refusal("moments-day-shape", typed=typed)
    if {"time", "part", "zone"} & said.keys():
        raise refusal("moments-time-unneeded", offered(phrase, named), date=named)
    if named < phrase.today:
        raise refusal(
            "moments-day-passed", offered(phrase, next_such_day(phrase, named)), date=named
        )
    return named


def _today_by_its_hour(phrase: Phrase) -> date | None:
    return phrase.today if "time" in phrase.said and "week" not in phrase.said else None


def _after_minutes(phrase: Phrase, *, typed: str) -> datetime:
    if phrase.said.keys() & {"time", "part", "weekday", "week", "zone"}:
        raise Refusal("moments-shape", typed=typed)
    when = phrase.here.astimezone(UTC) + timedelta(minutes=distance(phrase.said)[1])
    local = when.replace(second=0, microsecond=0).astimezone(phrase.zone)
    return _to_come(phrase, local.date(), local)


def _time_missing(phrase: Phrase, named: date) -> Refusal:
    """Ask for the time, suggesting the first typical hour that fits and is still ahead."""
    allowed = hours_of(phrase.said.get("part", "")) or range(24)
    timed = (replace(phrase, clock=Clock(time(hour))) for hour in _USUAL_HOURS if hour in allowed)
    offers = (offered(each, named) for each in timed)
    return refusal("moments-time-missing", next(filter(None, offers), None), date=named)


def _doubtful(phrase: Phrase, named: date, clock: Clock) -> Refusal:
    hour = clock.at.hour % 12
    return refusal(
        clock.doubt,
        offered(phrase, named),
        typed=phrase.said["time"],
        early=f"{hour:02}:00",
        late=f"{hour + 12}:00",
    )


def _to_come(phrase: Phrase, named: date, when: datetime) -> datetime:
    """Refuse a past datetime. Compares in UTC, since those of one zone compare by wall time."""
    if when.astimezone(UTC) > phrase.here.astimezone(UTC):
        return when
    raise refusal("moments-passed", offered(phrase, next_such_day(phrase, named)), moment=when)
