"""The calendar of a cluster: its working days and quiet hours."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import UTC, date, datetime, time, timedelta
from functools import lru_cache
from zoneinfo import ZoneInfo

from holidays import HolidayBase, country_holidays

QUIET_HOURS_START = time(20)
QUIET_HOURS_END = time(9)

_DAY = timedelta(days=1)
_COUNTRIES_WITH_YEARLY_TRANSFERS = frozenset({"RU", "BY", "CN"})
"""Where days off are transferred every year. Elsewhere a year without transfers may be right."""


@dataclass(frozen=True)
class WorkCalendar:
    """Working days of a country, and quiet hours: 20:00 to 09:00 and the whole of every day off.

    Dates are local to `zone`. Datetimes must be aware, in any zone; computed ones are in UTC.
    Weekends, public holidays, transferred days off and working Saturdays come from the `holidays`
    library, which knows a year's transfers only if it was released after they were decreed.
    """

    country: str
    """An ISO 3166-1 code that `holidays` supports, such as "RU"."""
    zone: ZoneInfo

    def is_working_day(self, day: date) -> bool:
        return _load_holidays(self.country, day.year).is_working_day(day)

    def lacks_transfers(self, year: int) -> bool:
        """Return whether the year has transferred days off that the library does not know."""
        if self.country not in _COUNTRIES_WITH_YEARLY_TRANSFERS:
            return False
        return not _load_holidays(self.country, year).get_named("substituted from")

    def add_working_days(self, day: date, count: int) -> date:
        """Return the date `count` working days after `day`, or before it if `count` is negative.

        `day` itself is never counted and may be a day off. With 0 it is returned unchanged.
        """
        step = _DAY if count > 0 else -_DAY
        for _ in range(abs(count)):
            day += step
            while not self.is_working_day(day):
                day += step
        return day

    def working_day_on_or_after(self, day: date) -> date:
        return self.add_working_days(day - _DAY, 1)

    def working_day_on_or_before(self, day: date) -> date:
        return self.add_working_days(day + _DAY, -1)

    def is_quiet(self, at: datetime) -> bool:
        local = at.astimezone(self.zone)
        is_daytime = QUIET_HOURS_END <= local.time() < QUIET_HOURS_START
        return not (is_daytime and self.is_working_day(local.date()))

    def start_of_day(self, day: date) -> datetime:
        """Return 09:00 on `day`, when quiet hours end if it is a working day."""
        return self._combine(day, QUIET_HOURS_END)

    def next_working_time(self, at: datetime) -> datetime:
        """Return `at` itself outside quiet hours, and otherwise their end."""
        if self.is_quiet(at):
            return self.next_working_day_at(QUIET_HOURS_END, after=at)
        return at

    def next_working_day_at(self, local_time: time, *, after: datetime) -> datetime:
        """Return the first `local_time` on a working day that is strictly later than `after`."""
        local = after.astimezone(self.zone)
        earliest_day = local.date() if local.time() < local_time else local.date() + _DAY
        return self._combine(self.working_day_on_or_after(earliest_day), local_time)

    def _combine(self, day: date, local_time: time) -> datetime:
        return datetime.combine(day, local_time, self.zone).astimezone(UTC)


@lru_cache
def _load_holidays(country: str, year: int) -> HolidayBase:
    """Load one complete year. A calendar that expands on demand could not be shared by threads."""
    return country_holidays(country, years=year, expand=False, language="en_US")
