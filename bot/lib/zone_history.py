"""A time zone that reads each moment in the zone that was in force at that moment.

A cluster can change its zone. A meeting that was held at 10:00 in Novosibirsk must still read
"10:00" after a change to Moscow time. `build_zone` returns a `ZoneInfo` that sees to this, so
`at.astimezone(zone)` and `datetime.combine(day, time, zone)` are right wherever they are written.
So no record stores a zone: the journal has the changes, and `request.app.zone` knows them.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from functools import cache
from typing import cast
from zoneinfo import ZoneInfo


@dataclass(frozen=True)
class EarlierZone:
    """A zone that has been replaced."""

    zone: ZoneInfo
    since: datetime
    """The earliest moment that was on record when it was replaced.

    An older meeting that is entered later was never shown in this zone, and so is not now.
    """
    until: datetime
    """When it was replaced."""


class _ChangedZone(ZoneInfo):
    """The present zone, which `key` names, together with those before it."""

    earlier: tuple[EarlierZone, ...]
    """Oldest first. Where periods overlap, the first one counts."""

    def fromutc(self, at: datetime, /) -> datetime:
        instant = at.replace(tzinfo=UTC)
        if instant >= self.earlier[-1].until:
            return super().fromutc(at)
        for period in self.earlier:
            if period.since <= instant < period.until:
                return instant.astimezone(period.zone)
        return instant.astimezone(ZoneInfo(self.key))

    def utcoffset(self, at: datetime | None, /) -> timedelta | None:
        """Return the offset of a time on the clock. One that a change repeats is the later one."""
        present = ZoneInfo(self.key)
        if at and at.replace(tzinfo=present) < self.earlier[-1].until:
            for period in self.earlier:
                if period.since <= at.replace(tzinfo=period.zone) < period.until:
                    return period.zone.utcoffset(at)
        return present.utcoffset(at)

    def __reduce__(self) -> tuple[Callable[..., ZoneInfo], tuple[object, ...]]:
        """Keep the earlier zones in a copy, such as `dataclasses.asdict` makes."""
        return build_zone, (self.key, self.earlier)


@cache
def build_zone(key: str, earlier: tuple[EarlierZone, ...]) -> ZoneInfo:
    """Return the zone named `key`, in which past moments keep their earlier zones."""
    if not earlier:
        return ZoneInfo(key)
    zone = _ChangedZone.no_cache(key)
    zone.earlier = earlier
    return zone


def zone_at(zone: ZoneInfo, instant: datetime) -> ZoneInfo:
    """Return the plain zone in which `zone` reads a moment, to name it or to store its key."""
    local = instant.astimezone(UTC).astimezone(zone)
    return ZoneInfo(cast("ZoneInfo", local.tzinfo).key)
