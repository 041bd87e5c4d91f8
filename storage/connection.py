"""Runs work on a database connection's thread and returns the results to the event loop."""

from __future__ import annotations

import asyncio
from abc import ABC, abstractmethod
from collections.abc import Callable
from typing import TypeVar

from storage.sql import RawConnection

T = TypeVar("T")


class Connection(ABC):
    """A connection with a thread of its own, which runs calls in order."""

    raw: RawConnection
    """The synchronous connection, for use only on its thread."""

    @abstractmethod
    def call(self, work: Callable[[], T]) -> asyncio.Future[T]:
        """Queue `work` for the thread and return its future; see `call_for_future`.

        Cancelling the future skips work that has not started.
        """

    @abstractmethod
    async def close(self) -> None:
        """Wait for the queued work, then close the connection."""
