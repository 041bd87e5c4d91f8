"""Which worker owns which cluster. Import this module only if PostgreSQL is configured."""

from __future__ import annotations

import asyncio
import time
from collections.abc import Callable

import structlog

from bot.app.admin.postgres import describe_unavailable
from bot.lib.threads import wait_for_event
from storage.database import DatabaseUnavailableError
from storage.postgresql.adapter import Adapter, Location
from storage.postgresql.database import EVICTION_SECONDS, PostgresConnection
from storage.postgresql.ownership import list_owners

REFRESH_SECONDS = 0.5

log = structlog.get_logger("veche.owners")


class Owners:
    """A recent copy of one PostgreSQL server's advisory locks, which show each cluster's owner.

    The copy may be out of date: a worker owns a cluster only while it holds the lock itself.
    """

    def __init__(self, database_url: str) -> None:
        self.problem = "DATABASE_URL: not connected yet"
        """Why the server cannot be asked; "" if it can."""
        self.is_cut_off = False
        """Whether the server has been silent for so long that it may have evicted this worker."""
        self._answered_at = time.monotonic()
        self._connection = PostgresConnection(Adapter(Location(database_url, "pg_catalog")))
        self._owner_by_schema: dict[str, str] = {}
        self._changed = asyncio.Event()

    def find(self, schema: str) -> str | None:
        """Return the owner's WORKER_URL or a console's name; None if no owner is known."""
        return self._owner_by_schema.get(schema)

    async def wait_until(self, condition: Callable[[], bool]) -> None:
        """Return when the condition holds; it is checked whenever a `refresh` changes anything."""
        while not condition():
            await self._changed.wait()

    async def refresh(self) -> None:
        """Ask the server, reconnecting if necessary. A failure sets `problem`."""
        try:
            async with asyncio.timeout(EVICTION_SECONDS):
                owners = await self._connection.call(self._list_owners)
            problem = ""
            self._answered_at = time.monotonic()
        except (DatabaseUnavailableError, TimeoutError) as error:
            reason = "it does not answer" if isinstance(error, TimeoutError) else error
            owners = {}
            problem = f"DATABASE_URL: {describe_unavailable(reason)}"
        is_cut_off = time.monotonic() - self._answered_at >= EVICTION_SECONDS
        if (owners, problem, is_cut_off) != (self._owner_by_schema, self.problem, self.is_cut_off):
            self._owner_by_schema = owners
            self.problem = problem
            self.is_cut_off = is_cut_off
            self._changed.set()
            self._changed = asyncio.Event()

    async def run(self, stop: asyncio.Event) -> None:
        """Refresh twice a second until `stop` is set, logging each new problem."""
        while not stop.is_set():
            previous_problem = self.problem
            await self.refresh()
            if self.problem and self.problem != previous_problem:
                log.error(self.problem)
            await wait_for_event(stop, REFRESH_SECONDS)

    async def close(self) -> None:
        await self._connection.close()

    def _list_owners(self) -> dict[str, str]:
        if not self._connection.raw.is_connected:
            self._connection.raw.connect()
        return list_owners(self._connection.raw)
