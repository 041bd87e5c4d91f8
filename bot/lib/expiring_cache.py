"""Keeps computed values in memory for a few minutes."""

from __future__ import annotations

from collections.abc import Callable, Hashable
from datetime import datetime
from threading import Lock
from typing import TypeVar, cast

from cachetools import LRUCache, cached

MAX_AGE_SECONDS = 300
MAX_VALUES = 1_000

T = TypeVar("T")


class ExpiringCache:
    """Computes a value anew in each period of MAX_AGE_SECONDS. Thread-safe."""

    def __init__(self) -> None:
        @cached(LRUCache(MAX_VALUES), key=lambda key, _compute: key, lock=Lock())
        def look_up(_key: Hashable, compute: Callable[[], object]) -> object:
            return compute()

        self._look_up = look_up

    def get(self, key: Hashable, now: datetime, compute: Callable[[], T]) -> T:
        period = now.timestamp() // MAX_AGE_SECONDS
        return cast("T", self._look_up((key, period), compute))

    def clear(self) -> None:
        self._look_up.cache_clear()
