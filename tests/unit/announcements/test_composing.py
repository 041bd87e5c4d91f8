"""Composing announcements: quiet hours and limits on text and files."""

from __future__ import annotations

from datetime import UTC, datetime
from zoneinfo import ZoneInfo

import pytest

from bot.announcements.composing.rules import Importance, check_file_count, check_text_length
from bot.announcements.sending.rules import held_until
from bot.refusal import Refusal
from bot.work_calendar import WorkCalendar
from tests.support.samples.calendar import CALENDAR

NSK = ZoneInfo("Asia/Novosibirsk")
BERLIN = ZoneInfo("Europe/Berlin")


def at(day: int, hour: int, minute: int = 0, month: int = 11) -> datetime:
    return datetime(2026, month, day, hour, minute, tzinfo=NSK)


@pytest.mark.parametrize(
    ("now", "expected"),
    [
        (at(27, 19, 59), None),  # a Friday
        (at(27, 20), at(30, 9)),
        (at(28, 12), at(30, 9)),
        (at(29, 23, 59), at(30, 9)),
        (at(30, 8, 59), at(30, 9)),
        (at(30, 9), None),
        (at(30, 20), at(1, 9, month=12)),
    ],
)
def test_normal_announcement_waits_for_the_end_of_quiet_hours(now, expected):
    assert held_until(Importance.NORMAL, now, CALENDAR) == expected
    assert held_until(Importance.NORMAL, now.astimezone(UTC), CALENDAR) == expected


@pytest.mark.parametrize("now", [at(27, 20), at(28, 12), at(30, 3)])
def test_urgent_announcement_ignores_quiet_hours(now):
    assert held_until(Importance.URGENT, now, CALENDAR) is None


def test_quiet_hours_use_the_cluster_time_zone():
    noon = at(26, 12)
    assert held_until(Importance.NORMAL, noon, CALENDAR) is None
    assert held_until(Importance.NORMAL, noon, WorkCalendar("DE", BERLIN)) == datetime(
        2026, 11, 26, 9, tzinfo=BERLIN
    )


def test_quiet_hours_end_at_nine_after_a_clock_change():
    friday = datetime(2026, 10, 23, 21, tzinfo=BERLIN)
    monday = held_until(Importance.NORMAL, friday, WorkCalendar("DE", BERLIN))
    assert monday == datetime(2026, 10, 26, 8, tzinfo=UTC)


@pytest.mark.parametrize(("is_caption", "limit"), [(False, 3900), (True, 900)])
def test_length_limit_is_inclusive_and_the_excess_is_reported(is_caption: bool, limit: int):
    check_text_length(limit, is_caption=is_caption)
    with pytest.raises(Refusal) as exc_info:
        check_text_length(limit + 7, is_caption=is_caption)
    assert exc_info.value.details == {"limit": limit, "excess": 7}


def test_excess_is_not_reported_if_telegram_may_have_split_the_text():
    with pytest.raises(Refusal, match="compose-too-long"):
        check_text_length(4095)
    with pytest.raises(Refusal, match="compose-cut") as exc_info:
        check_text_length(4096)
    assert exc_info.value.details == {"limit": 3900}


def test_empty_text_is_refused():
    with pytest.raises(Refusal, match="answers-empty"):
        check_text_length(0)


def test_at_most_ten_files_can_be_attached() -> None:
    check_file_count(10)
    with pytest.raises(Refusal, match="too-many-files"):
        check_file_count(11)
