"""Quiet hours: 20:00 to 09:00 and weekends, in the cluster's time zone.

The rest is called sending hours. Public holidays are not taken into account.
"""

from __future__ import annotations

from datetime import UTC, date, datetime, time, timedelta, tzinfo
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from zoneinfo import ZoneInfo

OPENS, CLOSES = time(9), time(20)
"""Local times between which reminders are sent, Monday to Friday."""

HOURS = {"closes": f"{CLOSES:%H:%M}", "opens": f"{OPENS:%H:%M}"}
"""Fluent variables for messages that mention the quiet hours."""

LATEST = timedelta(hours=1)
"""A postponed reminder must still come at least this long before its event."""

_MINUTE = timedelta(minutes=1)
_SATURDAY = 5


def is_open(moment: datetime, zone: tzinfo) -> bool:
    """Return whether `at` is on Monday to Friday, from 09:00 until before 20:00 in `zone`."""
    local = moment.astimezone(zone)
    return is_working(local.date()) and OPENS <= local.time() < CLOSES


def open_moment(moment: datetime, event: datetime, zone: ZoneInfo) -> datetime:
    """Return the UTC time at which to send a reminder planned for `at`.

    A time within quiet hours moves to their end or, if that leaves less than an hour before
    `event_at`, back to the last minute before they began. Other times are unchanged.
    """
    if is_open(moment, zone):
        return moment.astimezone(UTC)
    opening = next_opening(moment, zone)
    return opening if opening <= event - LATEST else _last_minute(moment, zone)


def halfway(now: datetime, event: datetime, zone: ZoneInfo) -> datetime:
    """Return a whole hour about halfway from `now` to `event_at`, outside quiet hours.

    Falls back to the exact midpoint, to the minute, if rounding would leave that interval.
    """
    middle = now + (event - now) / 2
    by_day = (
        (middle,)
        if is_open(middle, zone)
        else (_last_minute(middle, zone), next_opening(middle, zone))
    )
    hours = (at.astimezone(zone).replace(minute=0, second=0, microsecond=0) for at in by_day)
    found = next((at for at in hours if now < at < event), middle)
    return found.replace(second=0, microsecond=0)


def next_opening(moment: datetime, zone: tzinfo) -> datetime:
    """Return, in UTC, the first 09:00 in `zone` on a Monday to Friday after `at`."""
    return next_at(OPENS, moment, zone)


def next_at(hour: time, moment: datetime, zone: tzinfo) -> datetime:
    """Return, in UTC, the first `local_time` on a Monday to Friday later than `after`."""
    local = moment.astimezone(zone)
    day = local.date() + timedelta(days=int(local.time() >= hour))
    while not is_working(day):
        day += timedelta(days=1)
    return datetime.combine(day, hour, tzinfo=zone).astimezone(UTC)


def is_working(day: date) -> bool:
    return day.weekday() < _SATURDAY


def _last_minute(moment: datetime, zone: ZoneInfo) -> datetime:
    local = moment.astimezone(zone)
    day = local.date() - timedelta(days=int(local.time() < CLOSES))
    while not is_working(day):
        day -= timedelta(days=1)
    return datetime.combine(day, CLOSES, tzinfo=zone).astimezone(UTC) - _MINUTE
