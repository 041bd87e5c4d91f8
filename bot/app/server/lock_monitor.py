"""Who holds the cluster's lock. Import this module only if PostgreSQL is configured."""

from __future__ import annotations

import asyncio
import secrets
import time
from collections.abc import Callable

import structlog

from bot.app.admin.postgres import CONSOLE_NAME, describe_unavailable, locate
from bot.config.errors import FatalError
from bot.config.settings import Settings
from bot.lib.threads import wait_for_event
from storage.database import DatabaseUnavailableError
from storage.postgresql.adapter import Adapter
from storage.postgresql.database import EVICTION_SECONDS, PostgresConnection
from storage.postgresql.ownership import OTHER_ROLE, find_owner

REFRESH_SECONDS = 0.5

log = structlog.get_logger("veche.lock")


class LockMonitor:
    """Watches the lock through a connection of its own, which works while the writer is stuck.

    What it knows may be out of date: a process owns the cluster only by holding the lock itself.
    """

    def __init__(self, settings: Settings) -> None:
        self.own_name = f"veche port {settings.http_port} {secrets.token_hex(4)}"
        """The name under which this process takes the lock, as `pg_stat_activity` shows it."""
        self.owner: str | None = None
        """The name of the lock's holder; None if it is free or there is a `problem`."""
        self.problem = ""
        """Why the server cannot be asked; "" if it can."""
        self._is_cut_off = False
        self._answered_at = time.monotonic()
        self._connection = PostgresConnection(Adapter(locate(settings)))
        self._changed = asyncio.Event()

    def is_free(self) -> bool:
        return not self.problem and self.owner is None

    def is_served_elsewhere(self) -> bool:
        """Return whether another running bot holds the lock, and not a command or a stranger."""
        return self.owner not in {None, self.own_name, CONSOLE_NAME, OTHER_ROLE}

    def is_evicted(self) -> bool:
        """Return whether another process has taken over, or may have while the server was silent.

        A writer that is stuck, or whose connection hangs, does not notice this by itself.
        """
        return self._is_cut_off or self.is_served_elsewhere()

    async def connect(self) -> None:
        """Raise FatalError if the server is unusable."""
        try:
            await self._connection.call(self._connection.raw.connect)
        except DatabaseUnavailableError as error:
            raise FatalError(f"DATABASE_URL: {describe_unavailable(error)}") from None
        await self._refresh()

    async def wait_until(self, condition: Callable[[], bool]) -> None:
        """Return when the condition holds; it is checked after each look at the lock."""
        while not condition():
            await self._changed.wait()

    async def _refresh(self) -> None:
        """Ask the server, reconnecting if necessary. A failure sets `problem`."""
        try:
            async with asyncio.timeout(EVICTION_SECONDS):
                self.owner = await self._connection.call(self._find_owner)
            self.problem = ""
            self._answered_at = time.monotonic()
        except (DatabaseUnavailableError, TimeoutError) as error:
            reason = "it does not answer" if isinstance(error, TimeoutError) else error
            self.owner = None
            self.problem = f"DATABASE_URL: {describe_unavailable(reason)}"
        self._is_cut_off = time.monotonic() - self._answered_at >= EVICTION_SECONDS
        self._changed.set()
        self._changed = asyncio.Event()

    async def run(self, stop: asyncio.Event) -> None:
        """Refresh twice a second until `stop` is set, logging each new problem."""
        while not stop.is_set():
            previous_problem = self.problem
            await self._refresh()
            if self.problem and self.problem != previous_problem:
                log.error(self.problem)
            await wait_for_event(stop, REFRESH_SECONDS)

    async def close(self) -> None:
        await self._connection.close()

    def _find_owner(self) -> str | None:
        if not self._connection.raw.is_connected:
            self._connection.raw.connect()
        return find_owner(self._connection.raw)
