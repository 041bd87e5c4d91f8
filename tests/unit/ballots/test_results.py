"""Rules of results: how an adopted question reads, and between whom and when a run-off is."""

from __future__ import annotations

from datetime import date, datetime, time

import pytest

from bot.ballots.results.rules import (
    is_run_off_delayed,
    resolution_from_question,
    run_off_options,
    run_off_times,
    strip_round_suffix,
)
from bot.working_days import list_weekday_holidays
from tests.support.samples.ballots import FORMS, WHICH_FORM, ZONE


@pytest.mark.parametrize(
    ("asked", "resolved"),
    [
        ("Признать нужным?", "Признать нужным."),
        ("Признать нужным ??", "Признать нужным."),
        ("Признать нужным", "Признать нужным"),
        ("План готов. Утвердить его?", "План готов. Утвердить его."),
        ("Approve the road map?", "Approve the road map."),
        ("Какую форму вы поддерживаете?", ""),
        ("Нужна ли организация?", ""),
        ("Утвердить ли план?", ""),
        ("В какой форме её создать", ""),
        ("Which form do you support?", ""),
    ],
)
def test_what_was_asked_stands_among_what_was_resolved_without_its_mark(asked: str, resolved: str):
    assert resolution_from_question(asked) == resolved


def test_a_resolution_does_not_say_which_round_it_was():
    assert strip_round_suffix("Место встречи (повторное 2)") == "Место встречи"
    assert strip_round_suffix("Which form (run-off) (repeated)") == "Which form"
    assert strip_round_suffix("Планы (2026)") == "Планы (2026)"


def test_the_leaders_stand_again_in_the_order_they_had():
    assert run_off_options(WHICH_FORM, ("ooo", "association")) == (FORMS[0], FORMS[2])


def test_the_run_off_of_july_2016_crosses_the_change_of_the_clocks():
    """The first round closed at UTC+6; the second is at nine by the new clock, UTC+7."""
    opens, closes = run_off_times(datetime(2016, 7, 22, 18, 0, tzinfo=ZONE), list_weekday_holidays)

    assert opens.isoformat() == "2016-07-25T09:00:00+07:00"
    assert closes.isoformat() == "2016-07-29T18:00:00+07:00"


@pytest.mark.parametrize("day", range(4, 11))
def test_a_run_off_opens_on_the_monday_after_whatever_the_day(day):
    opens, _ = run_off_times(datetime(2016, 7, day, 23, 59, tzinfo=ZONE), list_weekday_holidays)

    assert opens.date() == date(2016, 7, 11)


@pytest.mark.parametrize(
    ("on", "opened"),
    [
        (date(2026, 12, 22), date(2027, 1, 11)),  # New Year and Christmas
        (date(2026, 10, 30), date(2026, 11, 9)),  # Unity Day is a Wednesday
        (date(2026, 4, 22), date(2026, 5, 4)),  # 1 May is a Friday
        (date(2026, 5, 6), date(2026, 5, 18)),  # Victory Day is moved to a Monday
    ],
)
def test_no_run_off_is_held_in_a_week_with_a_day_off(on: date, opened: date):
    closed = datetime.combine(on, time(18), ZONE)
    opens, closes = run_off_times(closed, list_weekday_holidays)

    assert (opens.date(), (closes - opens).days) == (opened, 4)
    assert is_run_off_delayed(closed, opens)


def test_a_run_off_on_the_next_monday_is_not_put_off():
    for closed in (datetime(2026, 3, 2, tzinfo=ZONE), datetime(2026, 3, 8, 23, 59, tzinfo=ZONE)):
        assert not is_run_off_delayed(closed, run_off_times(closed, lambda *_: ())[0])
