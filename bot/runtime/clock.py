"""The source of the current time: the system clock, or a file controlled by a test."""

from __future__ import annotations

import threading
import time
from collections.abc import Callable
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from pathlib import Path

from bot.config.errors import SettingsError

MAX_CLOCK_STEP = timedelta(seconds=10)
"""The largest change of the system clock, against the monotonic one, that is not a jump."""
JUMP_ACCEPTED_AFTER = timedelta(minutes=10)


def make_clock(test_file: Path | None) -> Callable[[], datetime]:
    """Return a function that gives the current time as an aware UTC datetime.

    With `test_file`, each call reads an ISO 8601 time from that file instead of the system clock,
    and raises SettingsError if no valid time has been read from it yet.
    """
    if test_file is None:
        return SteadyClock()
    return _FileClock(test_file).now


class SteadyClock:
    """The system time, except that a jump is ignored until it has lasted JUMP_ACCEPTED_AFTER.

    Meanwhile the time advances with the monotonic clock. The time at start-up is trusted.
    """

    def __init__(self) -> None:
        self.unreported_jump: timedelta | None = None
        """The latest jump, positive if forward. Whoever reports it resets this."""
        self._lock = threading.Lock()
        self._stable_since = timedelta(seconds=time.monotonic())
        # An origin is the system time at which the monotonic clock was zero; a jump moves it.
        self._trusted_origin = datetime.now(UTC) - self._stable_since
        self._last_origin = self._trusted_origin

    def __call__(self) -> datetime:
        with self._lock:
            uptime = timedelta(seconds=time.monotonic())
            origin = datetime.now(UTC) - uptime
            jump = origin - self._trusted_origin
            if abs(jump) <= MAX_CLOCK_STEP:  # ordinary drift
                self._trusted_origin = origin
            elif abs(origin - self._last_origin) > MAX_CLOCK_STEP:  # it has just jumped
                self._stable_since = uptime
                self.unreported_jump = jump
            elif uptime - self._stable_since >= JUMP_ACCEPTED_AFTER:  # the jump has lasted
                self._trusted_origin = origin
            self._last_origin = origin
            return self._trusted_origin + uptime


class _FileClock:
    """Reads the time from a file, and uses the last valid value while it is rewritten."""

    def __init__(self, file: Path) -> None:
        self._file = file
        self._last_time: datetime | None = None

    def now(self) -> datetime:
        with suppress(OSError, ValueError):
            if self._file.is_file():  # reading a pipe may never end
                self._last_time = _parse_utc(self._file.read_text(encoding="utf-8").strip())
        if self._last_time is None:
            raise SettingsError(
                "TEST_CLOCK_FILE: no such file, or no time in it; "
                "allowed: a file with an instant such as 2026-03-02T10:00:00+07:00"
            )
        return self._last_time


def _parse_utc(text: str) -> datetime:
    parsed = datetime.fromisoformat(text)
    if parsed.tzinfo is None:
        return parsed.replace(tzinfo=UTC)
    return parsed.astimezone(UTC)
