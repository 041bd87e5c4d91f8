"""The worker that downloads and parses uploaded spreadsheets outside any transaction."""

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
    """Parses pending uploads one at a time; one interrupted by a crash is parsed again."""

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
        """`read_file` returns the bytes for a file reference, or raises DeliveryError."""
        super().__init__()
        self._database = database
        self._house = app_context
        self._fetch = fetch
        self._now = now
        self._committed = committed
        self._pause = LOOKS_EVERY

    async def read_waiting(self) -> None:
        """Parse all pending uploads and notify each uploader of the result.

        An upload whose download fails temporarily stays pending.
        """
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
        """Return the parsed spreadsheet, or None if the download should be retried."""
        try:
            content = await self._fetch(upload.file)
        except NotDelivered as trouble:
            log.warning("a list was not fetched", why=trouble.failure.detail)
            self._pause = AFTER_TROUBLE
            return _LOST if trouble.failure.outcome in _FINAL else None
        return await read_apart(content)

    async def _take_in(self, upload: Upload, listing: Listing) -> None:
        """Record the result; if that raises, report the file as broken to avoid retries."""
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
