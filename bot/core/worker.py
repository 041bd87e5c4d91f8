"""The base class of background workers."""

from __future__ import annotations

import asyncio
from contextlib import suppress

import structlog

from storage.database import Busy

LOOKS_EVERY = 1.0

log = structlog.get_logger("veche.loop")


class Worker:
    """A background loop that calls `_run_once` until it is stopped.

    An exception is logged and sets `is_failing` until an iteration succeeds; the loop continues.
    """

    name: str
    """Identifies the worker in the log."""

    def __init__(self) -> None:
        self._awake = asyncio.Event()
        self.is_stuck = False

    def wake(self) -> None:
        """End the current wait, so that the worker notices new work or a stop request."""
        self._awake.set()

    async def run(self, stop: asyncio.Event) -> None:
        """Work until `stop` is set, by default once a second and whenever woken."""
        try:
            while not stop.is_set():
                self._awake.clear()
                await self._try_turn()
                await self._rest()
        finally:
            await self._finish()

    async def _try_turn(self) -> None:
        try:
            await self._turn()
        except Busy as busy:
            self.is_stuck = True
            log.warning("put off", loop=self.name, why=str(busy))
        except Exception:
            self.is_stuck = True
            log.exception("the %s stumbled", self.name)
        else:
            self.is_stuck = False

    async def _turn(self) -> None:
        """Do the work that is pending now."""
        raise NotImplementedError

    async def _rest(self) -> None:
        await pause(self._awake, LOOKS_EVERY)

    async def _finish(self) -> None:
        """Finish work in progress after the loop ends. Does nothing by default."""


async def pause(until: asyncio.Event, seconds: float) -> None:
    """Return when the event is set or the timeout passes; a timeout does not raise."""
    with suppress(TimeoutError):
        async with asyncio.timeout(seconds):
            await until.wait()
