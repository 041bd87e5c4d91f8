"""Runs work on a database connection's thread and returns the results to the event loop."""

from __future__ import annotations

import asyncio
from abc import ABC, abstractmethod
from collections.abc import Callable
from concurrent.futures import Future
from typing import TypeVar

from bot.lib.threads import call_for_future
from storage.sql import RawConnection

T = TypeVar("T")


class Connection(ABC):
    """A connection with a thread of its own, which runs calls in order."""

    raw: RawConnection
    """The synchronous connection, for use only on its thread."""

    def call(self, work: Callable[[], T]) -> asyncio.Future[T]:
        """Queue `work` for the thread and return its future; see `call_for_future`.

        Cancelling the future skips work that has not started.
        """
        future: Future[T] = Future()

        def run() -> None:
            if future.set_running_or_notify_cancel():
                try:
                    future.set_result(call_for_future(work))
                except Exception as error:  # noqa: BLE001 - the caller gets it
                    future.set_exception(error)

        self._submit(run)
        return asyncio.wrap_future(future)

    @abstractmethod
    def _submit(self, job: Callable[[], None]) -> None:
        """Queue a job for the thread without waiting for it. Raises if the connection is closed."""

    @abstractmethod
    async def close(self) -> None:
        """Wait for the queued work, then close the connection."""
