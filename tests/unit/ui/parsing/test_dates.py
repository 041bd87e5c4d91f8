"""Dates as papers show them are understood, or refused with what is wrong."""

from __future__ import annotations

from datetime import date
from functools import partial

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.ui.parsing.document_dates import parse_document_date
from bot.ui.parsing.text import line_parser, name_parser, paragraph_parser
from tests.support.refusal_messages import check_any, refused, said, sentence

TODAY = date(2026, 8, 1)
on_that_day = partial(parse_document_date, today=TODAY)


@pytest.mark.parametrize(
    "typed",
    [
        "05.07.2016",
        "5.7.16",
        " 05.07.2016 г.",
        "2016-07-05",
        "2016.07.05",
        "5-7-2016",
        "5 июля 2016",
        "5 Июля 2016 г.",
        "5 июля 2016 года",
        "«05» июля 2016 г.",
        '"5" июля 2016г',
        "5-го июля 2016",
        "5 июль 16",
        "5 июл. 2016",
        "5 July 2016",
        "5th july, 2016",
        "July 5, 2016",
        "Jul 5 2016.",
    ],
)
def test_a_date_is_understood_as_people_write_it(typed: str) -> None:
    assert on_that_day(typed) == date(2016, 7, 5)


def test_a_year_of_two_digits_is_near_today() -> None:
    assert on_that_day("31.12.27") == date(2027, 12, 31)
    assert on_that_day("01.01.56") == date(2056, 1, 1)
    assert on_that_day("01.01.57") == date(1957, 1, 1)
    assert on_that_day("01.01.00") == date(2000, 1, 1)


def test_the_29th_of_february_exists_in_leap_years_only() -> None:
    assert on_that_day("29.02.2024") == date(2024, 2, 29)
    assert said(on_that_day, "29.02.2025") == (
        "Такой даты нет: в феврале 2025 года 28 дней, а вы ввели 29. Проверьте и отправьте ещё раз."
    )
    assert sentence(refused(on_that_day, "29 февраля 2025"), language="en") == (
        "There is no such date: February 2025 has 28 days, but you entered 29. "
        "Check it and send it again."
    )


@pytest.mark.parametrize(
    ("typed", "words"),
    [
        ("31.12.0216", "Проверьте год: вы ввели 0216."),
        ("31.12.2916", "Проверьте год: вы ввели 2916."),
        ("31.13.2016", "Месяца с номером 13 нет."),
        ("05.00.2016", "Месяца с номером 0 нет."),
        ("32 мая 2016", "в мае 2016 года 31 день, а вы ввели 32."),
        ("0 мая 2016", "в мае 2016 года 31 день, а вы ввели 0."),
        ("завтра", "Не получилось понять дату: завтра."),
        ("5 брюмера 2016", "Не получилось понять дату: 5 брюмера 2016."),
        ("05/07/2016", "Не получилось понять дату: 05/07/2016."),
        ("5.07-2016", "Не получилось понять дату"),
        ("5.7.116", "Не получилось понять дату"),
        ("31 сентября", "В дате нет года. Напишите день, месяц и год"),
        ("ж" * 61, "Ответ слишком длинный"),
    ],
)
def test_a_date_that_cannot_be_is_refused_by_name(typed: str, words: str) -> None:
    refusal = refused(on_that_day, typed)
    assert words in sentence(refusal, language="ru")
    assert refusal.suggestion is None


def test_a_date_without_a_year_is_suggested_for_this_year() -> None:
    refusal = refused(on_that_day, "5 июля")
    assert refusal.suggestion == "05.07.2026"
    assert "Возможно, вы имели в виду 05.07.2026." in sentence(refusal, language="ru")


@pytest.mark.parametrize("month", range(1, 13))
def test_every_month_can_be_named_in_a_refusal(month: int) -> None:
    said_of_day_32 = said(on_that_day, f"32.{month}.2016")
    assert said_of_day_32.startswith("Такой даты нет: в ")


@given(st.dates(min_value=date(1997, 1, 1), max_value=date(2056, 12, 31)))
def test_every_date_near_today_is_read_back(day: date) -> None:
    assert on_that_day(f"{day:%d.%m.%Y}") == on_that_day(day.isoformat()) == day
    assert on_that_day(f"{day.day}.{day.month}.{day:%y}") == day


@given(st.text() | st.text(alphabet="0123456789. -июляJuly,г", max_size=20))
def test_no_text_breaks_the_reading_of_dates_and_names(typed: str) -> None:
    for parse in (on_that_day, name_parser(10), line_parser(10), paragraph_parser(10)):
        assert check_any(parse, typed) != ""
