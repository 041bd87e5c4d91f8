"""The worker that downloads and parses uploaded spreadsheets outside any transaction."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from datetime import datetime

import structlog

from bot.core.delivery.channel import DeliveryError, SendOutcome
from bot.core.workers.base import POLL_INTERVAL_SECONDS, Worker, wait_for_event
from bot.core.workers.spreadsheet_process import parse_in_subprocess
from bot.people.spreadsheets.rules import ParsedSheet, Upload
from bot.people.spreadsheets.services import save_parse_result
from bot.reports.spreadsheet_reader import UnreadableReason
from bot.ui.app_context import AppContext
from bot.ui.request import Context
from storage.database import Database, DatabaseUnavailableError
from storage.store import Store

RETRY_DELAY_SECONDS = 15.0
_FILE_LOST = ParsedSheet(fault="lost")
_PERMANENT_FAILURES = (SendOutcome.PAYLOAD_BAD, SendOutcome.RECIPIENT_GONE)

log = structlog.get_logger("veche.spreadsheets")


class SpreadsheetImportWorker(Worker):
    """Parses pending uploads one at a time; one interrupted by a crash is parsed again."""

    name = "spreadsheet import"

    def __init__(
        self,
        database: Database,
        app_context: AppContext,
        read_file: Callable[[str], Awaitable[bytes]],
        *,
        now: Callable[[], datetime],
        on_commit: Callable[[], None],
    ) -> None:
        """`read_file` returns the bytes for a file reference, or raises DeliveryError."""
        super().__init__()
        self._database = database
        self._app = app_context
        self._read_file = read_file
        self._now = now
        self._on_commit = on_commit
        self._wait_seconds = POLL_INTERVAL_SECONDS

    async def parse_pending(self) -> None:
        """Parse all pending uploads and notify each uploader of the result.

        An upload whose download fails temporarily stays pending.
        """
        for upload in await self._database.read(lambda store: store.uploads.list_queued()):
            self._stalls.record_progress()
            sheet = await self._download_and_parse(upload)
            if sheet is not None:
                await self._commit_result(upload, sheet)

    async def _run_once(self) -> None:
        self._wait_seconds = POLL_INTERVAL_SECONDS
        await self.parse_pending()

    async def _wait_for_work(self) -> None:
        await wait_for_event(self._wakeup, self._wait_seconds)

    async def _download_and_parse(self, upload: Upload) -> ParsedSheet | None:
        """Return the parsed spreadsheet, or None if the download should be retried."""
        try:
            content = await self._read_file(upload.file)
        except DeliveryError as error:
            log.warning("spreadsheet download failed", reason=error.failure.detail)
            self._wait_seconds = RETRY_DELAY_SECONDS
            return _FILE_LOST if error.failure.outcome in _PERMANENT_FAILURES else None
        settings = await self._database.read(lambda store: store.cluster_settings.get())
        return await parse_in_subprocess(content, upload.layout, phone_region=settings.phone_region)

    async def _commit_result(self, upload: Upload, sheet: ParsedSheet) -> None:
        """Record the result; if that raises, report the file as broken to avoid retries."""
        try:
            await self._database.transaction(
                lambda store: self._record_result(store, upload, sheet)
            )
        except DatabaseUnavailableError:
            raise
        except Exception as error:
            log.exception("spreadsheet import failed", upload=upload.id, exc_info=error)
            broken = ParsedSheet(fault=UnreadableReason.BROKEN)
            await self._database.transaction(
                lambda store: self._record_result(store, upload, broken)
            )
        self._on_commit()

    def _record_result(self, store: Store, upload: Upload, sheet: ParsedSheet) -> None:
        save_parse_result(Context(self._now(), store, self._app), upload, sheet)
