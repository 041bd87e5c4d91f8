"""The weekly schedule: Mondays at 10:00 in the cluster's time zone."""

from __future__ import annotations

from datetime import datetime
from zoneinfo import ZoneInfo

import pytest

from bot.home.weekly_digest.rules import is_weekly_digest_time, next_weekly_digest_at

ZONE = ZoneInfo("Asia/Novosibirsk")


@pytest.mark.parametrize(
    ("now", "monday", "is_due"),
    [
        ("2026-03-02T09:59", "2026-03-02T10:00", False),
        ("2026-03-02T10:00", "2026-03-09T10:00", True),
        ("2026-03-04T12:00", "2026-03-09T10:00", False),
        ("2016-07-22T18:00", "2016-07-25T10:00", False),
    ],
)
def test_next_weekly_run_is_on_monday_at_ten(now: str, monday: str, is_due: bool):
    at = datetime.fromisoformat(now).replace(tzinfo=ZONE)
    assert next_weekly_digest_at(at) == datetime.fromisoformat(monday).replace(tzinfo=ZONE)
    assert is_weekly_digest_time(at) is is_due
