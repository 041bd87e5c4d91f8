"""The sandbox clock, which the user can move forward."""

from __future__ import annotations

import time
from collections.abc import Callable
from datetime import UTC, datetime, timedelta

MAX_OFFSET = timedelta(days=20 * 366)


def real_now() -> datetime:
    return datetime.now(UTC)


class SandboxClock:
    """Real time plus an offset. `listeners` are called whenever the offset is set."""

    def __init__(
        self, *, real: Callable[[], datetime] = real_now, offset: timedelta = timedelta()
    ) -> None:
        self._real = real
        self._offset = offset
        self.listeners: list[Callable[[], None]] = []

    @property
    def offset(self) -> timedelta:
        """How far the demo is ahead of real time."""
        return self._offset

    @offset.setter
    def offset(self, offset: timedelta) -> None:
        self._offset = offset
        for listener in list(self.listeners):
            listener()

    def now(self) -> datetime:
        """Return the sandbox time in UTC."""
        return self._real() + self._offset

    def monotonic(self) -> float:
        """Return seconds for rate limits, so that skipping an hour also ends an hour's wait."""
        return time.monotonic() + self._offset.total_seconds()

    def advance(self, delta: timedelta) -> None:
        """Move the clock forward.

        Raises:
            ValueError: If `delta` is not positive or the offset would exceed MAX_OFFSET.
        """
        if delta <= timedelta() or self._offset + delta > MAX_OFFSET:
            raise ValueError("the clock goes forward only, and twenty years at most")
        self.offset = self._offset + delta
