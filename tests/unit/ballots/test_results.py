"""Wording of resolutions, and the options and dates of run-offs."""

from __future__ import annotations

from datetime import date, datetime, time

import pytest

from bot.ballots.closing_and_run_offs.rules import (
    is_run_off_delayed,
    run_off_options,
    run_off_times,
)
from bot.ballots.results.rules import resolution_from_question, strip_round_suffix
from tests.support.samples.ballots import LEGAL_FORM_OPTIONS, SINGLE_CHOICE_BALLOT, ZONE
from tests.support.samples.calendar import CALENDAR


@pytest.mark.parametrize(
    ("question", "expected"),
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
def test_only_a_question_worded_as_a_motion_becomes_a_resolution(question: str, expected: str):
    assert resolution_from_question(question) == expected


def test_round_suffix_is_removed_from_the_title():
    assert strip_round_suffix("Место встречи (повторное 2)") == "Место встречи"
    assert strip_round_suffix("Which form (run-off) (repeated)") == "Which form"
    assert strip_round_suffix("Планы (2026)") == "Планы (2026)"


def test_run_off_keeps_the_original_option_order():
    assert run_off_options(SINGLE_CHOICE_BALLOT, ("ooo", "association")) == (
        LEGAL_FORM_OPTIONS[0],
        LEGAL_FORM_OPTIONS[2],
    )


def test_run_off_times_follow_a_change_of_utc_offset():
    """Novosibirsk moved from UTC+6 to UTC+7 between the two rounds."""
    opens, closes = run_off_times(datetime(2016, 7, 22, 18, 0, tzinfo=ZONE), CALENDAR)

    assert opens.isoformat() == "2016-07-25T09:00:00+07:00"
    assert closes.isoformat() == "2016-07-29T18:00:00+07:00"


@pytest.mark.parametrize("day", range(4, 11))
def test_run_off_opens_on_the_next_monday(day):
    opens, _ = run_off_times(datetime(2016, 7, day, 23, 59, tzinfo=ZONE), CALENDAR)

    assert opens.date() == date(2016, 7, 11)


@pytest.mark.parametrize(
    ("closed_on", "opens_on"),
    [
        (date(2026, 12, 22), date(2027, 1, 11)),  # New Year and Christmas
        (date(2026, 10, 30), date(2026, 11, 9)),  # Unity Day is a Wednesday
        (date(2026, 4, 22), date(2026, 5, 4)),  # 1 May is a Friday
        (date(2026, 5, 6), date(2026, 5, 18)),  # Victory Day is moved to a Monday
    ],
)
def test_run_off_skips_weeks_with_a_holiday(closed_on: date, opens_on: date):
    closed = datetime.combine(closed_on, time(18), ZONE)
    opens, closes = run_off_times(closed, CALENDAR)

    assert (opens.date(), (closes - opens).days) == (opens_on, 4)
    assert is_run_off_delayed(closed, opens)


def test_run_off_on_the_next_monday_is_not_postponed():
    for closed in (datetime(2026, 4, 6, tzinfo=ZONE), datetime(2026, 4, 12, 23, 59, tzinfo=ZONE)):
        assert not is_run_off_delayed(closed, run_off_times(closed, CALENDAR)[0])
