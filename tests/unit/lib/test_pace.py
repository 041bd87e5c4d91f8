"""Reading a provider's limit."""

from __future__ import annotations

from datetime import timedelta

import pytest

from bot.lib.pace import Pace, parse_pace


@pytest.mark.parametrize(
    ("text", "count", "minutes"),
    [
        ("60/min", 60, 1),
        ("60 a minute", 60, 1),
        ("50/15m", 50, 15),
        (" 50  in 15 Minutes ", 50, 15),
        ("100 an hour", 100, 60),
        ("300 / 2h", 300, 120),
        ("500 per day", 500, 24 * 60),
    ],
)
def test_limit_is_read_and_written_back(text: str, count: int, minutes: int) -> None:
    pace = parse_pace(text)
    assert pace == Pace(count, timedelta(minutes=minutes))
    assert parse_pace(str(pace)) == pace


@pytest.mark.parametrize(
    ("text", "cause"),
    [
        ("500", "a number and a period"),
        ("50/15", "a number and a period"),
        ("-5/min", "a number and a period"),
        ("3000/month", "a number and a period"),
        ("0/min", "zero"),
        ("5/0min", "zero"),
        ("900/2days", "longer than a day"),
    ],
)
def test_anything_else_is_refused_with_its_cause(text: str, cause: str) -> None:
    with pytest.raises(ValueError, match=cause):
        parse_pace(text)
