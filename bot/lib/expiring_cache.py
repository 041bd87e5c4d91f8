"""Keeps computed values in memory for a few minutes."""

from __future__ import annotations

from collections.abc import Callable, Hashable
from datetime import datetime
from typing import TypeVar, cast

MAX_AGE_SECONDS = 300

T = TypeVar("T")


class ExpiringCache:
    """Forgets all its values every MAX_AGE_SECONDS, which also limits its size."""

    def __init__(self) -> None:
        self._period = 0.0
        self._values: dict[Hashable, object] = {}

    def get(self, key: Hashable, now: datetime, compute: Callable[[], T]) -> T:
        period = now.timestamp() // MAX_AGE_SECONDS
        if period != self._period:
            self._period = period
            self._values = {}
        values = self._values  # another thread may start the next period meanwhile
        if key not in values:
            values[key] = compute()
        return cast("T", values[key])

    def clear(self) -> None:
        self._values = {}
