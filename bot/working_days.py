"""The Russian working calendar: public holidays and transferred days off."""

from __future__ import annotations

from calendar import SATURDAY
from collections.abc import Container
from datetime import date, timedelta
from functools import cache


@cache
def is_weekday_holiday(day: date) -> bool:
    """Return whether `day` is a Monday to Friday that is an official day off in Russia."""
    return day.weekday() < SATURDAY and day in _russian_holidays()


def roll_to_working_day(day: date, step: int = 1) -> date:
    """Return `day` if it is a working day, else the next one, or the previous if `step` is -1."""
    while day.weekday() >= SATURDAY or is_weekday_holiday(day):
        day += timedelta(days=step)
    return day


def add_working_days(day: date, count: int) -> date:
    """Return the date `count` working days after `day`, skipping weekends and holidays."""
    for _ in range(count):
        day = roll_to_working_day(day + timedelta(days=1))
    return day


def list_weekday_holidays(first: date, last: date) -> tuple[date, ...]:
    """Return Russian official days off on Monday to Friday, `first` to `last` inclusive."""
    days = (first + timedelta(offset) for offset in range((last - first).days + 1))
    return tuple(day for day in days if is_weekday_holiday(day))


@cache
def _russian_holidays() -> Container[date]:
    from holidays import country_holidays  # noqa: PLC0415 - slow to import

    return country_holidays("RU")
