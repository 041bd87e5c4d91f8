"""Runs work on a database connection's thread and returns the results to the event loop."""

from __future__ import annotations

import asyncio
from abc import ABC, abstractmethod
from collections import deque
from collections.abc import Callable
from functools import partial
from typing import Any, TypeVar

from bot.threads import call_for_future
from storage.sql import RawConnection

T = TypeVar("T")

BACKLOG_CALLS = 8
BACKLOG_DELAY_SECONDS = 0.05


class Connection(ABC):
    """A connection with a thread of its own, which runs calls in order.

    A result normally wakes the event loop at once. While BACKLOG_CALLS or more are unfinished, the
    loop instead collects the results every BACKLOG_DELAY_SECONDS. Two busy threads pass the
    interpreter lock to each other at every statement, which would cost a third of the throughput.
    """

    raw: RawConnection
    """The synchronous connection, for use only on its thread."""

    def __init__(self) -> None:
        self._unfinished: set[asyncio.Future[Any]] = set()
        self._results: deque[tuple[asyncio.Future[Any], Callable[[], None]]] = deque()
        self._timer: asyncio.TimerHandle | None = None

    def call(self, work: Callable[[], T]) -> asyncio.Future[T]:
        """Queue `work` for the thread and return its future; see `call_for_future`.

        Cancelling the future skips work that has not started.
        """
        loop = asyncio.get_running_loop()
        future: asyncio.Future[T] = loop.create_future()

        def run() -> None:
            try:
                if not future.cancelled():
                    result = call_for_future(work)
                    self._results.append((future, partial(future.set_result, result)))
            except Exception as error:  # noqa: BLE001 - the caller gets it
                self._results.append((future, partial(future.set_exception, error)))
            self._unfinished.remove(future)
            if len(self._unfinished) < BACKLOG_CALLS:
                loop.call_soon_threadsafe(self._collect_results)

        self._unfinished.add(future)
        try:
            self._submit(run)
        except Exception:
            self._unfinished.remove(future)
            raise
        self._watch_backlog()
        return future

    def _collect_results(self) -> None:
        while self._results:
            future, complete = self._results.popleft()
            if not future.cancelled():
                complete()

    def _watch_backlog(self) -> None:
        if self._timer is None and len(self._unfinished) >= BACKLOG_CALLS:
            loop = asyncio.get_running_loop()
            self._timer = loop.call_later(BACKLOG_DELAY_SECONDS, self._on_timer)

    def _on_timer(self) -> None:
        self._timer = None
        self._watch_backlog()
        self._collect_results()

    @abstractmethod
    def _submit(self, job: Callable[[], None]) -> None:
        """Queue a job for the thread without waiting for it. Raises if the connection is closed."""

    @abstractmethod
    async def close(self) -> None:
        """Wait for the queued work, then close the connection."""
