"""When an announcement goes that is to go now: quiet hours, weekends, another zone."""

from __future__ import annotations

from datetime import UTC, datetime
from zoneinfo import ZoneInfo

import pytest

from bot.announcements.composing.rules import (
    Importance,
    check_file_count,
    check_text_length,
    held_until,
)
from bot.refusal import Refusal

NSK = ZoneInfo("Asia/Novosibirsk")
BERLIN = ZoneInfo("Europe/Berlin")


def at(day: int, hour: int, minute: int = 0, month: int = 11) -> datetime:
    return datetime(2026, month, day, hour, minute, tzinfo=NSK)


@pytest.mark.parametrize(
    ("moment", "expected"),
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
def test_a_normal_one_waits_for_the_end_of_quiet_hours(moment, expected):
    assert held_until(Importance.NORMAL, moment, NSK) == expected
    assert held_until(Importance.NORMAL, moment.astimezone(UTC), NSK) == expected


@pytest.mark.parametrize("moment", [at(27, 20), at(28, 12), at(30, 3)])
def test_an_urgent_one_waits_for_nothing(moment):
    assert held_until(Importance.URGENT, moment, NSK) is None


def test_the_hours_are_those_of_the_zone_in_which_the_cluster_lives():
    noon = at(26, 12)
    assert held_until(Importance.NORMAL, noon, NSK) is None
    assert held_until(Importance.NORMAL, noon, BERLIN) == datetime(2026, 11, 26, 9, tzinfo=BERLIN)


def test_the_hour_stays_nine_when_clocks_were_changed_over_the_weekend():
    friday = datetime(2026, 10, 23, 21, tzinfo=BERLIN)
    monday = held_until(Importance.NORMAL, friday, BERLIN)
    assert monday == datetime(2026, 10, 26, 8, tzinfo=UTC)


@pytest.mark.parametrize(("is_caption", "limit"), [(False, 3900), (True, 900)])
def test_a_text_fits_up_to_its_last_character(is_caption: bool, limit: int):
    check_text_length(limit, is_caption=is_caption)
    with pytest.raises(Refusal) as refused:
        check_text_length(limit + 7, is_caption=is_caption)
    assert refused.value.details == {"limit": limit, "excess": 7}


def test_of_a_text_that_telegram_may_have_cut_nobody_says_by_how_many():
    with pytest.raises(Refusal, match="writing-too-long"):
        check_text_length(4095)
    with pytest.raises(Refusal, match="writing-cut") as refused:
        check_text_length(4096)
    assert refused.value.details == {"limit": 3900}


def test_a_message_without_words_is_none():
    with pytest.raises(Refusal, match="answers-empty"):
        check_text_length(0)


def test_up_to_ten_files_go_along() -> None:
    check_file_count(10)
    with pytest.raises(Refusal, match="too-many-files"):
        check_file_count(11)
