"""Run work on threads and in tasks so that no failure or hang goes unnoticed."""

from __future__ import annotations

import asyncio
import time
from collections.abc import Awaitable, Callable, Collection, Iterator
from contextlib import contextmanager, suppress
from functools import partial
from typing import ParamSpec, TypeVar

P = ParamSpec("P")
T = TypeVar("T")


def call_for_future(function: Callable[[], T]) -> T:
    """Call a function whose result or exception will be put into an asyncio future.

    Raises RuntimeError in place of the exceptions that would affect more than this call.
    StopIteration leaves a future pending in Python 3.11, SystemExit stops the event loop, and
    CancelledError ends the waiting task silently.
    """
    try:
        return function()
    except BaseException as error:
        if isinstance(error, Exception) and not isinstance(error, StopIteration):
            raise
        raise RuntimeError(f"a function raised {type(error).__name__}") from error


async def await_for_future(function: Callable[[], Awaitable[T]]) -> T:
    """Await the body of a task, with the exceptions of `call_for_future`. It can be cancelled."""
    task = asyncio.current_task()
    try:
        return await function()
    except BaseException as error:
        if isinstance(error, Exception | GeneratorExit) or (task and task.cancelling()):
            raise
        raise RuntimeError(f"a task raised {type(error).__name__}") from error


async def run_in_thread(function: Callable[P, T], *args: P.args, **kwargs: P.kwargs) -> T:
    """Run a function as `asyncio.to_thread` does, with the exceptions of `call_for_future`."""
    return await asyncio.to_thread(call_for_future, partial(function, *args, **kwargs))  # noqa: TID251


async def wait_for_event(event: asyncio.Event, timeout_seconds: float) -> None:
    """Return when the event is set or the timeout passes; a timeout does not raise."""
    with suppress(TimeoutError):
        async with asyncio.timeout(timeout_seconds):
            await event.wait()


async def wait_for_first(*awaitables: Awaitable[object]) -> None:
    """Wait until one of them ends, cancel the others, and raise its exception if it has one."""
    tasks = [asyncio.ensure_future(awaitable) for awaitable in awaitables]
    try:
        done, _ = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
    finally:
        for task in tasks:
            task.cancel()
    for task in done:
        task.result()


async def finish_or_cancel(tasks: Collection[asyncio.Task[None]], timeout_seconds: float) -> None:
    """Wait for the tasks, cancel those still running after the time-out, and wait for them too."""
    if tasks:
        _, unfinished = await asyncio.wait(tasks, timeout=timeout_seconds)
        for task in unfinished:
            task.cancel()
        await asyncio.gather(*unfinished, return_exceptions=True)


class StallDetector:
    """Reports work that has been running for longer than a limit. Thread-safe."""

    def __init__(self, name: str, limit_seconds: float) -> None:
        self._name = name
        self.limit_seconds = limit_seconds
        self._started_at: list[float] = []
        self._progress_at = 0.0

    def record_progress(self) -> None:
        """Restart the limit, between the items of a long batch."""
        self._progress_at = time.monotonic()

    @contextmanager
    def watch(self) -> Iterator[None]:
        """Time the block. Blocks may overlap."""
        started_at = time.monotonic()
        self._started_at.append(started_at)
        try:
            yield
        finally:
            self._started_at.remove(started_at)

    def problems(self) -> list[str]:
        """Return a message for `/readyz` while a block is over the limit, else []."""
        now = time.monotonic()
        since = max(self._progress_at, min(self._started_at, default=now))
        if now - since > self.limit_seconds:
            return [f"the {self._name} is stuck"]
        return []
