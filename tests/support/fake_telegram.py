"""The token and the clock used by tests of the fake Telegram."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta

TOKEN = "5000000:AAsandbox-token"


class Clock:
    """A callable clock that moves only on `tick`."""

    def __init__(self) -> None:
        self.current_time = datetime(2026, 11, 25, 9, 0, tzinfo=UTC)

    def __call__(self) -> datetime:
        return self.current_time

    def tick(self, **delta: float) -> None:
        self.current_time += timedelta(**delta)
