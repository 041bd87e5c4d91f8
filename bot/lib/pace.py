"""A limit on events in any period of one length, such as 50 in 15 minutes."""

from __future__ import annotations

import re
from dataclasses import dataclass
from datetime import timedelta

MAX_PERIOD = timedelta(days=1)

_MINUTES_BY_UNIT = {"m": 1, "h": 60, "d": 24 * 60}
_PACE = re.compile(
    r"(?P<count>[0-9]{1,7}) ?(?:/|in|per|an?) ?(?P<units>[0-9]{0,4}) ?"
    r"(?P<unit>m|mins?|minutes?|h|hours?|d|days?)"
)


@dataclass(frozen=True)
class Pace:
    count: int
    period: timedelta

    @property
    def per_second(self) -> float:
        return self.count / self.period.total_seconds()

    def __str__(self) -> str:
        """Return it as `parse_pace` reads it."""
        minutes = self.period // timedelta(minutes=1)
        names = {1: "min", 60: "hour", 24 * 60: "day"}
        return f"{self.count}/{names.get(minutes, f'{minutes}min')}"


def parse_pace(text: str) -> Pace:
    """Read a limit such as "60/min", "500/day", "50/15min" or "50 in 15 minutes".

    Raises:
        ValueError: If it is none, allows nothing, or has a period of over MAX_PERIOD.
    """
    match = _PACE.fullmatch(" ".join(text.lower().split()))
    if match is None:
        raise ValueError("this is not a number and a period")
    count = int(match["count"])
    minutes = int(match["units"] or 1) * _MINUTES_BY_UNIT[match["unit"][0]]
    if not (count and minutes):
        raise ValueError("zero is not allowed")
    period = timedelta(minutes=minutes)
    if period > MAX_PERIOD:
        raise ValueError("the period is longer than a day")
    return Pace(count, period)
