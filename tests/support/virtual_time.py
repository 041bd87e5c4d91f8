"""Virtual time that jumps to the next wake-up whenever all tasks are waiting."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable
from heapq import heappop, heappush
from itertools import count
from typing import Any, TypeVar

IDLE_LOOP_ITERATIONS = 60
"""Enough event loop iterations for any in-process fake Telegram call to finish."""

T = TypeVar("T")


class VirtualTime:
    """Provides `sleep` on a manual clock, given functions that read and advance it."""

    def __init__(self, clock: Callable[[], float], tick: Callable[[float], object]) -> None:
        self._clock = clock
        self._tick = tick
        self._sequence = count()
        self._sleepers: list[tuple[float, int, asyncio.Event]] = []
        self._active_calls = 0

    def freeze_during(self, function: Callable[..., Awaitable[T]]) -> Callable[..., Awaitable[T]]:
        """Wrap a coroutine function so that time does not advance while it runs."""

        async def wrapper(*args: Any, **kwargs: Any) -> T:
            self._active_calls += 1
            try:
                return await function(*args, **kwargs)
            finally:
                self._active_calls -= 1

        return wrapper

    async def sleep(self, seconds: float) -> None:
        wake_up = asyncio.Event()
        heappush(self._sleepers, (self._clock() + seconds, next(self._sequence), wake_up))
        await wake_up.wait()

    async def run_until_complete(self, awaitable: Awaitable[T]) -> T:
        """Wake sleepers in order until the awaitable finishes, and return its result."""
        task = asyncio.ensure_future(awaitable)
        while not task.done():
            await self._wait_until_idle()
            if self._sleepers and not task.done():
                self._wake_next()
        return await task

    async def _wait_until_idle(self) -> None:
        idle_iterations = 0
        while idle_iterations < IDLE_LOOP_ITERATIONS:
            await asyncio.sleep(0)
            idle_iterations = 0 if self._active_calls else idle_iterations + 1

    def _wake_next(self) -> None:
        wake_at, _, wake_up = heappop(self._sleepers)
        self._tick(max(0.0, wake_at - self._clock()))
        wake_up.set()
