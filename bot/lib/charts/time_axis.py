"""The time axis of a Gantt chart: which days it covers, and the periods into which it is cut."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from itertools import pairwise

MAX_WEEKS = 7
MAX_MONTHS = 12
MAX_QUARTERS = 8
MAX_YEARS = 9
"""With these limits the name of a period always fits its width."""
YEARS_PER_PERIOD = (2, 5, 10, 20, 50, 100, 1000)
MIN_MARGIN = timedelta(days=45)
"""How far the axis always reaches beyond the dates, for the start of a bar or for today."""
MAX_FAR_DAYS = 2
MIN_FAR_GAP = timedelta(days=365)
"""A date that is nearer than this to the others always stays on the axis."""

_WEEK = timedelta(days=7)
_MONTHS_PER_QUARTER = 3
_MONTHS_PER_YEAR = 12


@dataclass(frozen=True)
class Period:
    """A week, a month, a quarter, or one or more years."""

    start: date
    end: date
    """The first day of the next period."""
    name: str
    """What stands above its middle. Empty for several years, which have only a heading."""
    heading: str
    """What neighbouring periods share, such as their year. Empty for a single year."""


def choose_span(days: Sequence[date], starts: Sequence[date], today: date) -> tuple[date, date]:
    """Return the first and the last day that the axis must show.

    A far-off date at either end is left out, since it would squeeze all other bars into a line.
    For the same reason, today and the starts of the bars count only if they are near.
    """
    near_days = sorted(days)
    for _ in range(MAX_FAR_DAYS):
        if _is_far(near_days[0], near_days[1:]):
            near_days.pop(0)
        elif _is_far(near_days[-1], near_days[:-1]):
            near_days.pop()
    first = near_days[0]
    last = near_days[-1]
    margin = max(MIN_MARGIN, (last - first) / 4)
    for day in (*starts, today):
        if first - day <= margin and day - last <= margin:
            near_days.append(day)
    return min(near_days), max(near_days)


def _is_far(day: date, others: Sequence[date]) -> bool:
    """Return whether the gap to the others is over a year, and over twice their own span."""
    if len(others) <= 1:
        return False
    gap = min(abs(day - other) for other in others)
    return gap > max(MIN_FAR_GAP, 2 * (max(others) - min(others)))


def list_periods(
    first: date, last: date, month_names: Sequence[str], quarter_names: Sequence[str]
) -> list[Period]:
    """Return the shortest periods of which few enough cover the days from `first` to `last`."""
    monday = first - timedelta(days=first.weekday())
    week_count = (last - monday) // _WEEK + 1
    if week_count <= MAX_WEEKS:
        return [_week(monday + index * _WEEK, month_names) for index in range(week_count)]

    months = _list_bounds(first, last, 1)
    if len(months) <= MAX_MONTHS:
        return [
            Period(start, end, month_names[start.month - 1], str(start.year))
            for start, end in months
        ]

    quarters = _list_bounds(first, last, _MONTHS_PER_QUARTER)
    if len(quarters) <= MAX_QUARTERS:
        return [
            Period(start, end, quarter_names[start.month // _MONTHS_PER_QUARTER], str(start.year))
            for start, end in quarters
        ]

    years = _list_bounds(first, last, _MONTHS_PER_YEAR)
    if len(years) <= MAX_YEARS:
        return [Period(start, end, str(start.year), "") for start, end in years]

    for year_count in YEARS_PER_PERIOD:
        years = _list_bounds(first, last, year_count * _MONTHS_PER_YEAR)
        if len(years) <= MAX_YEARS:
            break
    return [Period(start, end, "", str(start.year)) for start, end in years]


def _week(monday: date, month_names: Sequence[str]) -> Period:
    sunday = monday + timedelta(days=6)
    heading = f"{month_names[monday.month - 1]} {monday.year}"
    return Period(monday, monday + _WEEK, f"{monday.day}–{sunday.day}", heading)


def _list_bounds(first: date, last: date, month_count: int) -> list[tuple[date, date]]:
    """Return the start and the end of each calendar period that is `month_count` months long."""
    # Months are counted from January of the year 0, so that they form a plain range.
    first_month = first.year * _MONTHS_PER_YEAR + first.month - 1
    last_month = last.year * _MONTHS_PER_YEAR + last.month - 1
    first_month -= first_month % month_count
    borders = []
    for month in range(first_month, last_month + month_count + 1, month_count):
        borders.append(date(month // _MONTHS_PER_YEAR, month % _MONTHS_PER_YEAR + 1, 1))
    return list(pairwise(borders))
