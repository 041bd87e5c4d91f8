"""Time that passes only while everybody waits for it, and wakes them in order."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable
from heapq import heappop, heappush
from itertools import count
from typing import Any, TypeVar

TURNS_OF_A_CALL = 60
"""In so many turns of the loop every call to the stand-in in this process comes back."""

T = TypeVar("T")


class Hours:
    """A clock for the pacing and for the limits of the stand-in alike."""

    def __init__(self, clock: Callable[[], float], tick: Callable[[float], object]) -> None:
        self._clock = clock
        self._tick = tick
        self._numbers = count()
        self._asleep: list[tuple[float, int, asyncio.Event]] = []
        self._at_work = 0

    def standing_still(self, work: Callable[..., Awaitable[T]]) -> Callable[..., Awaitable[T]]:
        """Return the same work, during which no time passes."""

        async def timeless(*args: Any, **kwargs: Any) -> T:
            self._at_work += 1
            try:
                return await work(*args, **kwargs)
            finally:
                self._at_work -= 1

        return timeless

    async def sleep(self, seconds: float) -> None:
        awake = asyncio.Event()
        heappush(self._asleep, (self._clock() + seconds, next(self._numbers), awake))
        await awake.wait()

    async def pass_until(self, done: Awaitable[T]) -> T:
        """Let time pass, from one who wakes to the next, until something is done."""
        task = asyncio.ensure_future(done)
        while not task.done():
            await self._let_others_work()
            if self._asleep and not task.done():
                self._wake_next()
        return await task

    async def _let_others_work(self) -> None:
        turns = 0
        while turns < TURNS_OF_A_CALL:
            await asyncio.sleep(0)
            turns = 0 if self._at_work else turns + 1

    def _wake_next(self) -> None:
        until, _, awake = heappop(self._asleep)
        self._tick(max(0.0, until - self._clock()))
        awake.set()
