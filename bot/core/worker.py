"""What runs in the background: a turn of work, a rest, and again until the bot stops."""

from __future__ import annotations

import asyncio
from contextlib import suppress

import structlog

from storage.database import Busy

LOOKS_EVERY = 1.0

log = structlog.get_logger("veche.loop")


class Worker:
    """Takes turns until it is stopped; a busy database or a bug costs one turn, not the loop."""

    name: str

    def __init__(self) -> None:
        """Begin with nothing wrong."""
        self._awake = asyncio.Event()
        self.is_stuck = False

    def wake(self) -> None:
        """Take the next turn now: there is something to do, or it is time to stop."""
        self._awake.set()

    async def run(self, stop: asyncio.Event) -> None:
        """Take turns until `stop`, at least one in a second of real time."""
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
        """Do what there is to do now."""
        raise NotImplementedError

    async def _rest(self) -> None:
        """Wait until there may be more to do."""
        await pause(self._awake, LOOKS_EVERY)

    async def _finish(self) -> None:
        """See to what is under way at the end."""


async def pause(until: asyncio.Event, seconds: float) -> None:
    """Wait for an event, but no longer than so many seconds of real time."""
    with suppress(TimeoutError):
        async with asyncio.timeout(seconds):
            await until.wait()
