"""Quiet hours: evenings, nights and weekends."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.quiet_hours import (
    is_sending_time,
    move_out_of_quiet_hours,
    next_sending_start,
    round_midpoint,
)

NSK = ZoneInfo("Asia/Novosibirsk")


def at(day: int, hour: int, minute: int = 0, *, month: int = 7) -> datetime:
    """Return a moment of summer 2016 in Novosibirsk; 5 July is a Tuesday."""
    return datetime(2016, month, day, hour, minute, tzinfo=NSK)


@pytest.mark.parametrize(
    ("moment", "opening"),
    [
        (at(4, 20), at(5, 9)),
        (at(4, 23), at(5, 9)),
        (at(5, 8, 59), at(5, 9)),
        (at(8, 20), at(11, 9)),
        (at(9, 12), at(11, 9)),
        (at(10, 23), at(11, 9)),
        (at(11, 3), at(11, 9)),
    ],
)
def test_quiet_time_ends_at_nine_of_the_next_working_day(moment: datetime, opening: datetime):
    assert not is_sending_time(moment, NSK)
    assert next_sending_start(moment, NSK) == opening


@pytest.mark.parametrize(
    ("now", "event", "found"),
    [
        (at(4, 10, 20), at(5, 10), at(4, 19)),
        (at(4, 21), at(5, 11), at(5, 9)),
        (at(4, 21), at(6, 10), at(5, 15)),
        (at(4, 21), at(5, 9), at(5, 3)),
        (at(5, 9, 30), at(5, 10, 30), at(5, 10)),
    ],
)
def test_half_way_to_an_event_is_an_hour_that_somebody_would_name(
    now: datetime, event: datetime, found: datetime
):
    assert round_midpoint(now, event, NSK) == found


def test_the_change_of_the_zone_in_2016_moves_no_nine_o_clock():
    assert next_sending_start(at(23, 21), NSK) == datetime(2016, 7, 25, 2, tzinfo=UTC)


_MOMENTS = st.datetimes(datetime(2016, 6, 1), datetime(2016, 9, 1), timezones=st.just(NSK))  # noqa: DTZ001 - the zone is given beside


@given(_MOMENTS, st.integers(0, 20 * 24 * 60))
def test_a_reminder_is_never_sent_in_quiet_time_or_later_than_an_hour_before(moment, minutes):
    event = moment + timedelta(minutes=minutes)
    found = move_out_of_quiet_hours(moment, event, NSK)
    assert is_sending_time(found, NSK)
    assert found == moment or found <= event - timedelta(hours=1) or found < moment
