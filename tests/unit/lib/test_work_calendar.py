"""Working days and quiet hours, in Russia and elsewhere."""

from __future__ import annotations

from datetime import UTC, date, datetime, time, timedelta
from zoneinfo import ZoneInfo

import pytest

from bot.lib.work_calendar import WorkCalendar

RUSSIA = WorkCalendar("RU", ZoneInfo("Asia/Novosibirsk"))
GERMANY = WorkCalendar("DE", ZoneInfo("Europe/Berlin"))
SAUDI_ARABIA = WorkCalendar("SA", ZoneInfo("Asia/Riyadh"))


def local(text: str, calendar: WorkCalendar = RUSSIA) -> datetime:
    return datetime.fromisoformat(text).replace(tzinfo=calendar.zone)


@pytest.mark.parametrize(
    ("day", "count", "expected"),
    [
        pytest.param("2026-07-07", 2, "2026-07-09", id="within a week"),
        pytest.param("2026-07-09", 2, "2026-07-13", id="over a weekend"),
        pytest.param("2026-07-11", 1, "2026-07-13", id="from a day off"),
        pytest.param("2026-07-11", 0, "2026-07-11", id="no days"),
        pytest.param("2026-07-14", -3, "2026-07-09", id="backwards"),
        pytest.param("2026-03-06", 1, "2026-03-10", id="a holiday moved to Monday"),
        pytest.param("2025-12-30", 1, "2026-01-12", id="New Year and transferred days off"),
        pytest.param("2026-01-12", -1, "2025-12-30", id="New Year backwards"),
        pytest.param("2025-10-31", 1, "2025-11-01", id="a working Saturday"),
    ],
)
def test_counting_working_days_in_russia(day: str, count: int, expected: str):
    assert RUSSIA.add_working_days(date.fromisoformat(day), count).isoformat() == expected


def test_only_a_day_off_moves_to_the_nearest_working_day():
    friday, sunday, monday = (date(2026, 7, day) for day in (10, 12, 13))
    assert RUSSIA.working_day_on_or_after(sunday) == monday
    assert RUSSIA.working_day_on_or_before(sunday) == friday
    assert RUSSIA.working_day_on_or_after(friday) == friday
    assert RUSSIA.working_day_on_or_before(monday) == monday


def test_holidays_are_those_of_the_country():
    days = [date(2025, 12, 31), *(date(2026, 1, day) for day in (1, 2, 5))]
    assert not any(map(RUSSIA.is_working_day, days))
    assert [day for day in days if not GERMANY.is_working_day(day)] == [date(2026, 1, 1)]


def test_a_weekend_of_friday_and_saturday():
    thursday, sunday = date(2026, 7, 9), date(2026, 7, 12)
    assert SAUDI_ARABIA.add_working_days(thursday, 1) == sunday
    friday_noon = local("2026-07-10 12:00", SAUDI_ARABIA)
    assert SAUDI_ARABIA.next_working_time(friday_noon) == local("2026-07-12 09:00", SAUDI_ARABIA)


@pytest.mark.parametrize(
    ("at", "end"),
    [
        pytest.param("2026-07-06 20:00", "2026-07-07 09:00", id="evening"),
        pytest.param("2026-07-07 08:59", "2026-07-07 09:00", id="morning"),
        pytest.param("2026-07-10 20:00", "2026-07-13 09:00", id="Friday evening"),
        pytest.param("2026-07-11 12:00", "2026-07-13 09:00", id="weekend"),
        pytest.param("2025-12-31 12:00", "2026-01-12 09:00", id="New Year"),
        pytest.param("2025-10-31 21:00", "2025-11-01 09:00", id="before a working Saturday"),
    ],
)
def test_quiet_hours_end_at_nine_on_a_working_day(at: str, end: str):
    assert RUSSIA.is_quiet(local(at).astimezone(UTC))
    assert RUSSIA.next_working_time(local(at).astimezone(UTC)) == local(end)


@pytest.mark.parametrize("at", ["2026-07-07 09:00", "2026-07-07 19:59", "2025-11-01 12:00"])
def test_nothing_waits_in_the_daytime_of_a_working_day(at: str):
    assert not RUSSIA.is_quiet(local(at).astimezone(UTC))
    assert RUSSIA.next_working_time(local(at)) == local(at)


@pytest.mark.parametrize(
    ("friday_evening", "monday"),
    [
        pytest.param("2026-03-27 21:00", datetime(2026, 3, 30, 7, tzinfo=UTC), id="spring"),
        pytest.param("2026-10-23 21:00", datetime(2026, 10, 26, 8, tzinfo=UTC), id="autumn"),
    ],
)
def test_the_day_starts_at_nine_after_the_clocks_change(friday_evening: str, monday: datetime):
    assert GERMANY.next_working_time(local(friday_evening, GERMANY)) == monday
    assert GERMANY.start_of_day(monday.date()) == monday


def test_the_next_time_of_day_is_strictly_later():
    friday = local("2026-07-10 17:00")
    assert RUSSIA.next_working_day_at(time(17), after=friday - timedelta(minutes=1)) == friday
    assert RUSSIA.next_working_day_at(time(17), after=friday) == local("2026-07-13 17:00")


@pytest.mark.parametrize(
    ("country", "is_warned"),
    [("RU", True), ("BY", True), ("CN", True), ("KZ", False), ("DE", False)],
)
def test_transfers_are_missed_only_where_every_year_has_them(country, is_warned):
    calendar = WorkCalendar(country, ZoneInfo("UTC"))
    assert not any(calendar.lacks_transfers(year) for year in range(2014, 2027))
    assert calendar.lacks_transfers(2090) is is_warned
