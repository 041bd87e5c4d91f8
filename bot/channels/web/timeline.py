"""Places the rows of a timeline on an axis of whole months."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date, timedelta
from math import ceil

from babel.dates import format_date

from bot.framework.i18n import Language
from bot.framework.rendered import RenderedBlock, RenderedRow

MAX_TICKS = 12
"""More names do not fit, so a longer axis has a tick for every few months, or for every year."""
MIN_BAR_PERCENT = 1.4
_MONTHS_PER_TICK = (1, 2, 3, 6)
_MONTHS_PER_YEAR = 12


@dataclass(frozen=True)
class Tick:
    name: str
    start: float
    """The position of its grid line, in percent of the axis."""
    middle: float
    """The position of its name."""


@dataclass(frozen=True)
class Axis:
    first_day: date
    day_count: int
    ticks: list[Tick]
    today: float | None
    """Its position in percent; None if the axis does not reach it."""

    def place_bar(self, row: RenderedRow) -> tuple[float, float]:
        """Return the start and the width of a row's span in percent. Even one day is visible."""
        first_day, last_day = sorted(map(date.fromisoformat, row.span))
        width = max(100 * ((last_day - first_day).days + 1) / self.day_count, MIN_BAR_PERCENT)
        start = min(100 * (first_day - self.first_day).days / self.day_count, 100 - width)
        return round(start, 2), round(width, 2)


def build_axis(timeline: RenderedBlock, language: Language) -> Axis | None:
    """Return an axis that covers the spans of all rows; None if no row has one."""
    days = [date.fromisoformat(day) for row in timeline.rows for day in row.span]
    if not days:
        return None
    first_month = _month_number(min(days))
    last_month = _month_number(max(days))
    step = _choose_step(last_month - first_month + 1)
    first_month -= first_month % min(step, _MONTHS_PER_YEAR)
    starts = [_first_day(month) for month in range(first_month, last_month + 1, step)]
    end = _first_day(first_month + len(starts) * step)
    day_count = (end - starts[0]).days

    def percent(day: date) -> float:
        return round(100 * (day - starts[0]).days / day_count, 2)

    ticks = []
    for start, next_start in zip(starts, [*starts[1:], end], strict=True):
        is_year = step >= _MONTHS_PER_YEAR or (start.month == 1 and start != starts[0])
        name = str(start.year) if is_year else format_date(start, "LLLL", language)[:3]
        middle = start + timedelta(days=(next_start - start).days // 2)
        ticks.append(Tick(name, percent(start), percent(middle)))

    today = None
    if timeline.today and starts[0] <= date.fromisoformat(timeline.today) < end:
        today = percent(date.fromisoformat(timeline.today))
    return Axis(starts[0], day_count, ticks, today)


def _choose_step(month_count: int) -> int:
    """Return the fewest months per tick with which about MAX_TICKS cover the period."""
    for step in _MONTHS_PER_TICK:
        if month_count <= step * MAX_TICKS:
            return step
    return _MONTHS_PER_YEAR * ceil(month_count / _MONTHS_PER_YEAR / MAX_TICKS)


def _month_number(day: date) -> int:
    return day.year * _MONTHS_PER_YEAR + day.month - 1


def _first_day(month_number: int) -> date:
    return date(month_number // _MONTHS_PER_YEAR, month_number % _MONTHS_PER_YEAR + 1, 1)
