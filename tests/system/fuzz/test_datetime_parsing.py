"""Property tests of date and time parsing in several time zones."""

from __future__ import annotations

from collections.abc import Callable
from datetime import UTC, datetime, timedelta
from functools import partial
from zoneinfo import ZoneInfo

import pytest
from babel.dates import format_date
from hypothesis import assume, example, given
from hypothesis import strategies as st

from bot.framework.i18n import Language, Translator, refusal_text
from bot.lib.parsing.datetimes import parse_future_date, parse_future_datetime
from bot.lib.refusal import Refusal

ZONES = {
    name: ZoneInfo(name)
    for name in (
        "Asia/Novosibirsk",
        "Europe/Moscow",
        "Europe/Berlin",
        "America/St_Johns",
        "Australia/Lord_Howe",
        "UTC",
    )
}
FORMATS = (
    "%d.%m.%Y %H:%M",
    "%d.%m.%y в %H.%M",
    "%Y-%m-%d %H:%M",
    "%Y-%m-%dT%H:%M",
    "%H:%M %d.%m.%Y",
    "%d {month_ru} %Y г., {weekday_ru}, %H:%M",
    "{weekday_ru}, %d {month_ru} %Y года, в %H-00",
    "%d {month_en} %Y %H:%M",
    "{weekday_en}, {month_en} %d, %Y at %I:%M %p",
    "%d/%m/%Y %H:%M",
)
MIN_TIMESTAMP, MAX_TIMESTAMP = (
    int(datetime(year, 1, 1, tzinfo=UTC).timestamp()) for year in (2005, 2040)
)
VOCABULARY = """
завтра сегодня вчера в на к через день дня 2 3 15 16 31 07 0 24 недели неделю час полночь noon
midnight среду следующую эту next this Friday week неделе июля July 29 февраля 05.07 05/07 31.06
2016 2017 99 999 10:00 02:30 18.30 утра ночи am pm числа th the of г. мск UTC+3 in at а an лет
месяца , - . <b> 2016-07-24 T10:00 12am 05/07/2016
"""
TEXTS = Translator(ZONES["Asia/Novosibirsk"])

zones = st.sampled_from(list(ZONES.values()))
instants = st.integers(MIN_TIMESTAMP, MAX_TIMESTAMP).map(partial(datetime.fromtimestamp, tz=UTC))
phrases = st.lists(st.sampled_from(VOCABULARY.split()), min_size=1, max_size=7).map(" ".join)


def fill_template(template: str, value: datetime) -> str:
    """Format a datetime with month and weekday names independent of the system locale."""
    names = {
        f"{piece}_{language}": format_date(value, pattern, locale=language)
        for piece, pattern in (("month", "MMMM"), ("weekday", "EEEE"))
        for language in Language
    }
    return value.strftime(template.format(**names))


def is_repeated_hour(value: datetime) -> bool:
    return value.replace(fold=0).utcoffset() != value.replace(fold=1).utcoffset()


@pytest.mark.parametrize("template", FORMATS)
@given(now=instants, ahead=st.integers(1, 60 * 24 * 3000), zone=zones)
def test_datetime_round_trips_through_every_format(template, now, ahead, zone):
    value = (now + timedelta(minutes=ahead)).replace(second=0, microsecond=0).astimezone(zone)
    value = value.replace(minute=0) if "%H-00" in template else value
    midnight_in_words = "%I" in template and (value.hour, value.minute) == (0, 0)
    ambiguous_date = "/" in template and value.month != value.day <= 12
    assume(value.astimezone(UTC) > now)
    assume(not (is_repeated_hour(value) or midnight_in_words or ambiguous_date))
    assert parse_future_datetime(fill_template(template, value), now, zone) == value


@given(now=instants, ahead=st.integers(1, 60 * 24 * 3000), zone=zones)
@example(datetime(2014, 10, 25, 20, tzinfo=UTC), 90, ZONES["Europe/Moscow"])
@example(datetime(2014, 10, 25, 20, tzinfo=UTC), 150, ZONES["Europe/Moscow"])
def test_iso_datetime_round_trips(now, ahead, zone):
    value = (now + timedelta(minutes=ahead)).replace(second=0, microsecond=0).astimezone(zone)
    assume(value.astimezone(UTC) > now)
    parsed = parse_future_datetime(value.isoformat(), now, zone)
    assert parsed.isoformat() == value.isoformat()
    assert parsed.tzinfo is zone


@given(now=instants, ahead=st.integers(0, 3000), zone=zones)
def test_date_round_trips(now, ahead, zone):
    expected = now.astimezone(zone).date() + timedelta(days=ahead)
    assert (
        parse_future_date(expected.isoformat(), now, zone)
        == parse_future_date(f"{expected:%d.%m.%Y}", now, zone)
        == expected
    )


def parse_or_use_suggestion(parse: Callable[[str], object], text: str) -> object:
    """Return the parsed text, else the parsed suggestion, else None.

    Also checks that a refusal renders in both languages.
    """
    try:
        return parse(text)
    except Refusal as refusal:
        TEXTS.to_html(refusal_text(refusal), Language.RU)
        TEXTS.to_html(refusal_text(refusal), Language.EN)
        return parse(refusal.suggestion) if refusal.suggestion else None


def assert_never_in_the_past(text: str, now: datetime, zone: ZoneInfo) -> None:
    value = parse_or_use_suggestion(partial(parse_future_datetime, now=now, zone=zone), text)
    assert value is None or value.astimezone(UTC) > now
    parsed_date = parse_or_use_suggestion(partial(parse_future_date, now=now, zone=zone), text)
    assert parsed_date is None or parsed_date >= now.astimezone(zone).date()


@given(st.text(), instants, zones)
def test_any_text_is_parsed_or_refused(typed, now, zone):
    assert_never_in_the_past(typed, now, zone)


@given(phrases, instants, zones)
def test_any_mix_of_date_words_is_parsed_or_refused(typed, now, zone):
    assert_never_in_the_past(typed, now, zone)


@given(st.integers(0, 23), st.integers(0, 59), instants, zones)
def test_time_without_a_date_is_today_or_refused(hour, minute, now, zone):
    text = f"{hour}:{minute:02}"
    assert_never_in_the_past(text, now, zone)
    try:
        parsed = parse_future_datetime(text, now, zone)
    except Refusal:
        return
    assert parsed.date() == now.astimezone(zone).date()
    assert (parsed.hour, parsed.minute) == (hour, minute)
