"""Counting working days."""

from __future__ import annotations

from datetime import date

import pytest

from bot.working_days import add_working_days


@pytest.mark.parametrize(
    ("day", "count", "expected"),
    [
        (date(2016, 7, 5), 2, date(2016, 7, 7)),
        (date(2016, 7, 7), 2, date(2016, 7, 11)),
        (date(2016, 7, 9), 2, date(2016, 7, 12)),
        (date(2026, 3, 5), 2, date(2026, 3, 10)),  # 9 March is a substitute holiday
        (date(2026, 12, 30), 1, date(2027, 1, 11)),
    ],
)
def test_weekends_and_holidays_are_skipped(day: date, count: int, expected: date):
    assert add_working_days(day, count) == expected
