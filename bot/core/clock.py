"""The source of the current time: the system clock, or a file controlled by a test."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from datetime import UTC, datetime
from pathlib import Path

from bot.config.errors import SettingsError


def make_clock(test_file: Path | None) -> Callable[[], datetime]:
    """Return a function that gives the current time as an aware UTC datetime.

    With `test_file`, each call reads an ISO 8601 time from that file instead of the system clock,
    and raises SettingsError if no valid time has been read from it yet.
    """
    return (lambda: datetime.now(UTC)) if test_file is None else _FileClock(test_file).now


class _FileClock:
    """Reads the time from a file, and uses the last valid value while it is rewritten."""

    def __init__(self, file: Path) -> None:
        self._file = file
        self._last_time: datetime | None = None

    def now(self) -> datetime:
        with suppress(OSError, ValueError):
            self._last_time = _parse_utc(self._file.read_text(encoding="utf-8").strip())
        if self._last_time is None:
            raise SettingsError(
                "TEST_CLOCK_FILE: no such file, or no time in it; "
                "allowed: a file with an instant such as 2026-03-02T10:00:00+07:00"
            )
        return self._last_time


def _parse_utc(text: str) -> datetime:
    parsed = datetime.fromisoformat(text)
    return parsed.astimezone(UTC) if parsed.tzinfo else parsed.replace(tzinfo=UTC)
