"""Reads the lists that organisers send: after the commit, so that nobody waits for a file."""

from __future__ import annotations

from typing import TYPE_CHECKING

import structlog

from bot.core.delivery.channel import NotDelivered, Outcome
from bot.core.worker import LOOKS_EVERY, Worker, pause
from bot.core.workers.spreadsheet_process import read_apart
from bot.people.spreadsheets.rules import Listing
from bot.people.spreadsheets.services import take_in
from bot.reports.spreadsheet_reader import Fault
from bot.ui.request import Context
from storage.database import Busy

if TYPE_CHECKING:
    from collections.abc import Awaitable, Callable
    from datetime import datetime

    from bot.people.spreadsheets.rules import Upload
    from bot.ui.app_context import AppContext
    from storage.database import Database
    from storage.store import Store

AFTER_TROUBLE = 15.0
_LOST = Listing(fault="lost")
_FINAL = (Outcome.PAYLOAD_BAD, Outcome.RECIPIENT_GONE)

log = structlog.get_logger("veche.lists")


class ListReader(Worker):
    """Reads what waits in `uploads`, one file after another; a file is read again after a kill."""

    name = "reader of lists"

    def __init__(
        self,
        database: Database,
        app_context: AppContext,
        fetch: Callable[[str], Awaitable[bytes]],
        *,
        now: Callable[[], datetime],
        committed: Callable[[], None],
    ) -> None:
        """`fetch` returns a file of the channel, or raises NotDelivered."""
        super().__init__()
        self._database = database
        self._house = app_context
        self._fetch = fetch
        self._now = now
        self._committed = committed
        self._pause = LOOKS_EVERY

    async def read_waiting(self) -> None:
        """Read everything that waits, and tell its senders what was found."""
        for upload in await self._database.read(lambda store: store.uploads.list_to_read()):
            listing = await self._listing(upload)
            if listing is not None:
                await self._take_in(upload, listing)

    async def _turn(self) -> None:
        self._pause = LOOKS_EVERY
        await self.read_waiting()

    async def _rest(self) -> None:
        await pause(self._awake, self._pause)

    async def _listing(self, upload: Upload) -> Listing | None:
        """Return what a file says; None while the network is out of reach."""
        try:
            content = await self._fetch(upload.file)
        except NotDelivered as trouble:
            log.warning("a list was not fetched", why=trouble.failure.detail)
            self._pause = AFTER_TROUBLE
            return _LOST if trouble.failure.outcome in _FINAL else None
        return await read_apart(content)

    async def _take_in(self, upload: Upload, listing: Listing) -> None:
        """Show what was found; a list that we stumble over is called unreadable, and goes."""
        try:
            await self._database.transaction(lambda store: self._shown(store, upload, listing))
        except Busy:
            raise
        except Exception as bug:
            log.exception("a list is given up", upload=upload.id, exc_info=bug)
            broken = Listing(fault=Fault.BROKEN)
            await self._database.transaction(lambda store: self._shown(store, upload, broken))
        self._committed()

    def _shown(self, store: Store, upload: Upload, listing: Listing) -> None:
        take_in(Context(self._now(), store, self._house), upload, listing)
