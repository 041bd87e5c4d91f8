"""A time that is typed without a day, in place of an earlier answer."""

from __future__ import annotations

from datetime import datetime
from zoneinfo import ZoneInfo

import pytest

from bot.framework.forms.question_types import ParseContext
from bot.framework.forms.questions import now_or_later, parse_deadline

NOW = datetime(2026, 3, 2, 10, tzinfo=ZoneInfo("Asia/Novosibirsk"))


@pytest.mark.parametrize(
    ("old", "day"),
    [("2026-03-24T20:00:00+00:00", 25), ("2026-02-20T10:00:00+00:00", 2), ("now", 2), ("", 2)],
)
def test_it_keeps_the_local_day_unless_that_is_past(old: str, day: int) -> None:
    context = ParseContext({"due": old}, NOW)
    expected = f"2026-03-{day:02}T09:00:00+00:00"
    assert parse_deadline("due", "16:00", context) == expected
    assert now_or_later("due").parse("16:00", context) == expected
