"""Counts in memory how often somebody does something."""

from __future__ import annotations

from collections.abc import Callable, Hashable
from threading import Lock

from cachetools import LRUCache

MAX_KEYS = 10_000


class RateLimit:
    """Allows each key `burst` events at once, and then one every `interval_seconds`.

    Remembers the MAX_KEYS most recent keys. Thread-safe.

    Source: the generic cell rate algorithm, ITU-T I.371.
    """

    def __init__(self, clock: Callable[[], float], *, burst: int, interval_seconds: float) -> None:
        self._clock = clock
        self._burst = burst
        self._interval_seconds = interval_seconds
        self._lock = Lock()
        self._refilled_at: LRUCache[Hashable, float] = LRUCache(MAX_KEYS)
        """By key: the time at which its whole allowance is available again."""

    def count_left(self, key: Hashable) -> float:
        """Return how many events the key may have now; negative if it was charged for more."""
        with self._lock:
            backlog_seconds = max(self._refilled_at.get(key, 0) - self._clock(), 0)
        # Without rounding, a sum of intervals such as 0.2 could leave 0.999… of the last event.
        return round(self._burst - backlog_seconds / self._interval_seconds, 6)

    def allows(self, key: Hashable) -> bool:
        return self.count_left(key) >= 1

    def charge(self, key: Hashable, events: float = 1) -> None:
        """Count events against the key's allowance; a negative number gives them back."""
        with self._lock:
            start = max(self._refilled_at.get(key, 0), self._clock())
            self._refilled_at[key] = start + events * self._interval_seconds

    def clear(self) -> None:
        """Give every key its whole allowance."""
        with self._lock:
            self._refilled_at.clear()
