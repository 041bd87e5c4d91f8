"""Parsing calendar dates as they appear in documents."""

from __future__ import annotations

from datetime import date
from functools import partial

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.lib.parsing.document_dates import parse_document_date
from bot.lib.parsing.text import line_parser, name_parser, paragraph_parser
from tests.support.refusal_messages import (
    expect_refusal,
    parse_or_none,
    refusal_message,
    render_refusal,
)

TODAY = date(2026, 8, 1)
to_date = partial(parse_document_date, today=TODAY)


@pytest.mark.parametrize(
    "text",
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
def test_common_date_formats_are_parsed(text: str) -> None:
    assert to_date(text) == date(2016, 7, 5)


def test_two_digit_year_is_at_most_thirty_years_ahead() -> None:
    assert to_date("31.12.27") == date(2027, 12, 31)
    assert to_date("01.01.56") == date(2056, 1, 1)
    assert to_date("01.01.57") == date(1957, 1, 1)
    assert to_date("01.01.00") == date(2000, 1, 1)


def test_the_29th_of_february_exists_in_leap_years_only() -> None:
    assert to_date("29.02.2024") == date(2024, 2, 29)
    assert refusal_message(to_date, "29.02.2025") == (
        "Такой даты нет: в феврале 2025 года 28 дней, а вы ввели 29. Проверьте и отправьте ещё раз."
    )
    assert render_refusal(expect_refusal(to_date, "29 февраля 2025"), language="en") == (
        "There is no such date: February 2025 has 28 days, but you entered 29. "
        "Check it and send it again."
    )


@pytest.mark.parametrize(
    ("text", "fragment"),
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
def test_invalid_date_is_refused_with_a_reason(text: str, fragment: str) -> None:
    refusal = expect_refusal(to_date, text)
    assert fragment in render_refusal(refusal, language="ru")
    assert refusal.suggestion is None


def test_a_date_without_a_year_is_suggested_for_this_year() -> None:
    refusal = expect_refusal(to_date, "5 июля")
    assert refusal.suggestion == "05.07.2026"
    assert "Возможно, вы имели в виду 05.07.2026." in render_refusal(refusal, language="ru")


@pytest.mark.parametrize("month", range(1, 13))
def test_every_month_can_be_named_in_a_refusal(month: int) -> None:
    message = refusal_message(to_date, f"32.{month}.2016")
    assert message.startswith("Такой даты нет: в ")


@given(st.dates(min_value=date(1997, 1, 1), max_value=date(2056, 12, 31)))
def test_dates_round_trip_through_text(day: date) -> None:
    assert to_date(f"{day:%d.%m.%Y}") == to_date(day.isoformat()) == day
    assert to_date(f"{day.day}.{day.month}.{day:%y}") == day


@given(st.text() | st.text(alphabet="0123456789. -июляJuly,г", max_size=20))
def test_any_text_gives_a_non_empty_value_or_is_refused(typed: str) -> None:
    for parse in (to_date, name_parser(10), line_parser(10), paragraph_parser(10)):
        assert parse_or_none(parse, typed) != ""
