"""Parsing valid dates and times in Russian and English."""

from __future__ import annotations

from datetime import UTC, date, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from bot.framework.i18n import Language, Translator
from bot.lib.parsing.datetimes import parse_future_date, parse_future_datetime, parse_period
from bot.lib.refusal import Refusal

NSK = ZoneInfo("Asia/Novosibirsk")
FRIDAY = datetime(2016, 7, 1, 12, 0, tzinfo=NSK)
TODAY = datetime(2026, 12, 31, 23, 30, 20, tzinfo=NSK)


def at(day: int, hour: int, minute: int = 0, *, month: int = 7, year: int = 2016) -> datetime:
    return datetime(year, month, day, hour, minute, tzinfo=NSK)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("завтра в 10", at(2, 10)),
        ("сегодня в 18.30", at(1, 18, 30)),
        ("в пятницу в 15:00", at(1, 15)),
        ("5.07 14:00", at(5, 14)),
        ("в следующую среду 11:00", at(6, 11)),
        ("15 числа в 10", at(15, 10)),
    ],
)
def test_easily_misparsed_phrases_are_parsed(text, expected):
    assert parse_future_datetime(text, FRIDAY, NSK) == expected


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("5 июля 14:00", at(5, 14)),
        ("05.07 14:00", at(5, 14)),
        ("05.07 14.30", at(5, 14, 30)),
        ("5.07.2016 10:00", at(5, 10)),
        ("05.07.16 в 10:00", at(5, 10)),
        ("5-07-2016 10:00", at(5, 10)),
        ("5 июля 2016 г. 10:00", at(5, 10)),
        ("5 июля 2016 года в 10:00", at(5, 10)),
        ("«5» июля 2016 г., в 10:00", at(5, 10)),
        ("5-го июля, в 10 утра", at(5, 10)),
        ("5 июл. 16 г. 10:00", at(5, 10)),
        ("10:00 05.07.2016", at(5, 10)),
        ("14.10 05.07.2016", at(5, 14, 10)),
        ("в 14 часов 15 июля", at(15, 14)),
        ("в 10:00, 5 июля", at(5, 10)),
        ("5 июля – 10:00", at(5, 10)),
        ("2016-07-05 10:00", at(5, 10)),
        ("2016-07-05T10:00", at(5, 10)),
        ("2016-07-05T10:00:00+06:00", at(5, 10)),
        ("2016-07-05T04:00Z", at(5, 10)),
        ("2016.07.05 10:00", at(5, 10)),
        ("25/07 10:00", at(25, 10)),
        ("07/25/2016 10:00", at(25, 10)),
        ("на 5 июля 10:00", at(5, 10)),
        ("1 октября 2017 9:00", at(1, 9, month=10, year=2017)),
    ],
)
def test_date_with_a_time_is_parsed(text, expected):
    assert parse_future_datetime(text, FRIDAY, NSK) == expected


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("послезавтра в 9:15", at(3, 9, 15)),
        ("завтра 10", at(2, 10)),
        ("завтра к 18", at(2, 18)),
        ("завтра, 10-30", at(2, 10, 30)),
        ("завтра в 18ч30", at(2, 18, 30)),
        ("завтра в 18 ч. 30 мин.", at(2, 18, 30)),
        ("завтра в 14 часов", at(2, 14)),
        ("завтра в 07", at(2, 7)),
        ("завтра в полдень", at(2, 12)),
        ("завтра в час дня", at(2, 13)),
        ("3 дня", at(1, 15)),
        ("завтра в 10 утра", at(2, 10)),
        ("завтра утром в 7", at(2, 7)),
        ("7 вечера", at(1, 19)),
        ("сегодня вечером в 8", at(1, 20)),
        ("завтра в 2 ночи", at(2, 2)),
        ("завтра в 11 ночи", at(2, 23)),
        ("в 12:30 дня", at(1, 12, 30)),
        ("15:00", at(1, 15)),
        ("в 16", at(1, 16)),
        ("13.30", at(1, 13, 30)),
        ("через 3 дня в 12", at(4, 12)),
        ("через 2 недели в 10", at(15, 10)),
        ("через две недели в 10:00", at(15, 10)),
        ("через неделю, в 10:00", at(8, 10)),
        ("через месяц в 10", at(1, 10, month=8)),
        ("через полгода в 10", at(1, 10, month=1, year=2017)),
        ("через час", at(1, 13)),
        ("через полчаса", at(1, 12, 30)),
        ("через 45 минут", at(1, 12, 45)),
        ("1-го числа в 16:00", at(1, 16)),
        ("на 15-е в 10", at(15, 10)),
    ],
)
def test_relative_date_is_parsed(text, expected):
    assert parse_future_datetime(text, FRIDAY, NSK) == expected


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("пт в 15", at(1, 15)),
        ("во вторник в 10", at(5, 10)),
        ("вт. 10:00", at(5, 10)),
        ("в 10:00 в ближайший понедельник", at(4, 10)),
        ("в эту субботу в 15:00", at(2, 15)),
        ("в следующую пятницу в 15:00", at(8, 15)),
        ("в след. понедельник в 15:00", at(4, 15)),
        ("в субботу на следующей неделе в 11", at(9, 11)),
        ("на этой неделе в воскресенье в 11", at(3, 11)),
        ("в пятницу, 8 июля, в 15:00", at(8, 15)),
        ("8 июля (пятница) 15:00", at(8, 15)),
        ("в следующую пятницу, 8 июля, 15:00", at(8, 15)),
    ],
)
def test_weekday_means_the_nearest_one_unless_qualified(text, expected):
    assert parse_future_datetime(text, FRIDAY, NSK) == expected


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("tomorrow 10am", at(2, 10)),
        ("5 July 14:00", at(5, 14)),
        ("July 5th, 2016 at 2 p.m.", at(5, 14)),
        ("the 5th of July at 10:00", at(5, 10)),
        ("Jul 5 10:30pm", at(5, 22, 30)),
        ("10:00 on 5 July", at(5, 10)),
        ("next Friday 3pm", at(8, 15)),
        ("Fri 15:00", at(1, 15)),
        ("on Tuesday at 11", at(5, 11)),
        ("Saturday next week at 9 in the morning", at(9, 9)),
        ("Friday the 15th at 10:00", at(15, 10)),
        ("the 15th at noon", at(15, 12)),
        ("noon tomorrow", at(2, 12)),
        ("12pm tomorrow", at(2, 12)),
        ("12:30 am tomorrow", at(2, 0, 30)),
        ("the day after tomorrow at 5 in the afternoon", at(3, 17)),
        ("tonight at 8", at(1, 20)),
        ("8 o’clock tomorrow", at(2, 8)),
        ("in 2 weeks at 10:00", at(15, 10)),
        ("in a month at 10:00", at(1, 10, month=8)),
        ("in an hour", at(1, 13)),
        ("in half an hour", at(1, 12, 30)),
    ],
)
def test_english_phrases_are_parsed(text, expected):
    assert parse_future_datetime(text, FRIDAY, NSK) == expected


@pytest.mark.parametrize("text", ["ЗАВТРА В 10", " завтра\u00a0 в\n10. ", "«завтра», в 10!"])
def test_case_spaces_and_punctuation_do_not_matter(text):
    assert parse_future_datetime(text, FRIDAY, NSK) == at(2, 10)


def test_yo_and_ye_are_equivalent():
    assert parse_future_datetime("завтра днём в 3", FRIDAY, NSK) == parse_future_datetime(
        "завтра днем в 3", FRIDAY, NSK
    )


@pytest.mark.parametrize("zone", ["Asia/Novosibirsk", "Europe/Moscow"])
@pytest.mark.parametrize("language", Language)
def test_datetime_formatted_by_the_bot_round_trips(zone, language):
    formatted = Translator(ZoneInfo(zone)).format_datetime(at(5, 10), language)
    assert parse_future_datetime(formatted, FRIDAY, NSK) == at(5, 10)


@pytest.mark.parametrize("text", ["5 июля 10:00 мск", "10:00 (UTC+3), 5 July", "05.07 07:00 UTC"])
def test_time_in_another_zone_is_converted(text):
    assert parse_future_datetime(text, FRIDAY, NSK) == at(5, 13)
    assert parse_future_datetime(text, FRIDAY, NSK).tzinfo is NSK


def test_utc_offset_is_that_of_the_parsed_date():
    before, after = (parse_future_datetime(f"{n} июля 10:00", FRIDAY, NSK) for n in (23, 25))
    assert before.utcoffset() == timedelta(hours=6)
    assert after.utcoffset() == timedelta(hours=7)
    assert after - before == timedelta(days=2)
    assert after.astimezone(UTC) - before.astimezone(UTC) == timedelta(hours=47)


def test_in_an_hour_is_sixty_minutes_across_a_clock_change():
    late = datetime(2016, 7, 24, 1, 30, tzinfo=NSK)
    assert parse_future_datetime("через час", late, NSK) == datetime(2016, 7, 24, 3, 30, tzinfo=NSK)


def test_offset_disambiguates_a_repeated_hour():
    moscow = ZoneInfo("Europe/Moscow")
    now = datetime(2014, 10, 20, 12, tzinfo=moscow)
    first, second = (
        parse_future_datetime(f"2014-10-26T01:30:00+0{n}:00", now, moscow).astimezone(UTC)
        for n in (4, 3)
    )
    assert second - first == timedelta(hours=1)


def test_today_is_determined_in_the_cluster_time_zone():
    new_year = datetime(2016, 12, 31, 18, tzinfo=UTC)
    assert parse_future_datetime("завтра в 10", new_year, NSK) == at(2, 10, month=1, year=2017)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("сегодня", date(2016, 7, 1)),
        ("завтра", date(2016, 7, 2)),
        ("в понедельник", date(2016, 7, 4)),
        ("5 июля", date(2016, 7, 5)),
        ("05.07", date(2016, 7, 5)),
        ("«5» июля 2016 г.", date(2016, 7, 5)),
        ("5 июля 16 г.", date(2016, 7, 5)),
        ("вторник, 5 июля", date(2016, 7, 5)),
        ("2016-07-05", date(2016, 7, 5)),
        ("до 15 июля", date(2016, 7, 15)),
        ("15 числа", date(2016, 7, 15)),
        ("через 2 недели", date(2016, 7, 15)),
        ("in 2 weeks", date(2016, 7, 15)),
        ("5 July", date(2016, 7, 5)),
        ("by Tuesday", date(2016, 7, 5)),
        ("31 декабря", date(2016, 12, 31)),
        ("1 июля 2017", date(2017, 7, 1)),
    ],
)
def test_date_without_a_time_is_parsed(text, expected):
    assert parse_future_date(text, FRIDAY, NSK) == expected


def test_date_without_a_year_rolls_over_to_the_next_year():
    december = datetime(2016, 12, 20, 12, tzinfo=NSK)
    assert parse_future_date("5 января", december, NSK) == date(2017, 1, 5)
    assert parse_future_date("1 числа", december, NSK) == date(2017, 1, 1)
    assert parse_future_date("20 декабря", december, NSK) == date(2016, 12, 20)


def test_relative_dates_work_at_the_end_of_a_year():
    tomorrow, in_two_weeks = (TODAY.date() + timedelta(days=n) for n in (1, 14))
    for text in ("завтра в 10", "tomorrow 10am", f"{tomorrow:%d.%m.%Y} 10:00"):
        assert parse_future_datetime(text, TODAY, NSK).date() == tomorrow
    assert (
        parse_future_date("через 2 недели", TODAY, NSK)
        == parse_future_date("in 2 weeks", TODAY, NSK)
        == in_two_weeks
    )
    assert (
        timedelta(minutes=59)
        <= parse_future_datetime("через час", TODAY, NSK) - TODAY
        <= timedelta(hours=1)
    )


@pytest.mark.parametrize(
    "hours", ["с 11-00 до 12-00", "11:00–12:30", "11.00 - 12.00", "с 11 до 12 часов", "11am to 1pm"]
)
def test_range_gives_a_start_but_must_be_confirmed_as_a_deadline(hours):
    text = f"5 августа {hours}"
    assert parse_future_datetime(text, FRIDAY, NSK, is_start=True) == at(5, 11, month=8)
    with pytest.raises(Refusal, match="date-range") as refusal:
        parse_future_datetime(text, FRIDAY, NSK)
    assert refusal.value.suggestion == "05.08.2016 11:00"


@pytest.mark.parametrize(
    ("text", "start", "end"),
    [
        ("17 марта с 10:00 до 16:00", "17.03.2026 10:00", "16:00"),
        ("17 марта 10:00–16:30", "17.03.2026 10:00", "16:30"),
        ("17.03.2026 с 10-00ч. до 16-00ч.", "17.03.2026 10:00", "16:00"),
        ("с 10 часов до 16 часов 17 марта", "17.03.2026 10:00", "16:00"),
        ("17 марта, 10.00 - 12.30", "17.03.2026 10:00", "12:30"),
        ("завтра с 10 до 4", "03.03.2026 10:00", "16:00"),
        ("17 March 11am to 1pm", "17.03.2026 11:00", "13:00"),
        ("17 March from 10:00 to 16:00", "17.03.2026 10:00", "16:00"),
        ("16 апреля 2026г.17-00ч.", "16.04.2026 17:00", None),
        ("16.04.2026г.в 17.00", "16.04.2026 17:00", None),
        ("«16» апреля 2026 года, начало в 17 ч. 30 мин.", "16.04.2026 17:30", None),
        ("16 апреля,17:00", "16.04.2026 17:00", None),
        ("16 апреля с 17:00", "16.04.2026 17:00", None),
        ("вчера в 10:00", "01.03.2026 10:00", None),
        ("20 декабря 10:00", "20.12.2025 10:00", None),
        ("5 июля 2016 с 10:00 до 13:00", "05.07.2016 10:00", "13:00"),
    ],
)
def test_period_keeps_its_end_and_may_be_past(text, start, end):
    starts_at, ends_at = parse_period(text, datetime(2026, 3, 2, 9, tzinfo=NSK), NSK)
    assert (f"{starts_at:%d.%m.%Y %H:%M}", ends_at and f"{ends_at:%H:%M}") == (start, end)


@pytest.mark.parametrize(
    ("text", "key", "suggestion"),
    [
        ("5 августа с 16:00 до 10:00", "date-end-early", None),
        ("5 августа с 10:00 до 25:00", "date-clock", None),
        ("5 августа с 2 до 4", "date-hour", "05.08.2016 14:00-16:00"),
    ],
)
def test_unclear_period_is_refused(text, key, suggestion):
    with pytest.raises(Refusal, match=key) as refusal:
        parse_period(text, FRIDAY, NSK)
    assert refusal.value.suggestion == suggestion


def test_a_month_after_the_31st_is_the_last_day_of_a_shorter_month():
    assert parse_future_date("in a month", at(31, 9, month=1), NSK) == date(2016, 2, 29)


@pytest.mark.parametrize(
    ("text", "period"),
    [
        ("21 July, 3 to 5 pm", "21 15:00-17:00"),
        ("21 Jul 3-5pm", "21 15:00-17:00"),
        ("21 Jul 11-1pm", "21 11:00-13:00"),
        ("21 July, 10am for two hours", "21 10:00-12:00"),
        ("21 июля в 12 на полтора часа", "21 12:00-13:30"),
        ("Date: 21 July 2016. Time: 10:00", "21 10:00"),
        ("21 июля в три часа дня", "21 15:00"),
        ("в пятницу 15-го в два часа дня", "15 14:00"),
        ("21 июля в половине одиннадцатого", "21 10:30"),
        ("двадцать первого июля в десять утра", "21 10:00"),
        ("третьего августа в половине одиннадцатого", "03 10:30"),
        ("the twenty-fifth of July at ten", "25 10:00"),
        ("19 июля 2016 года в 17 ч. 30 мин. (время местное)", "19 17:30"),
        ("давайте в четверг в 11", "07 11:00"),
        ("21 July 9am London time", "21 14:00"),
    ],
)
def test_times_are_read_as_people_say_them(text, period):
    start, end = parse_period(text, FRIDAY, NSK)
    assert f"{start:%d %H:%M}" + (f"-{end:%H:%M}" if end else "") == period


@pytest.mark.parametrize(
    ("text", "day"),
    [
        ("Сентябрь 2017 г.", date(2017, 9, 30)),
        ("май 2017 года", date(2017, 5, 31)),
        ("сентябрь", date(2016, 9, 30)),
        ("I квартал", date(2017, 3, 31)),
        ("Q4", date(2016, 12, 31)),
        ("к концу августа", date(2016, 8, 31)),
    ],
)
def test_a_month_or_quarter_is_its_last_day(text, day):
    assert parse_future_date(text, FRIDAY, NSK) == day
