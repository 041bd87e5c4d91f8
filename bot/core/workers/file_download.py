"""The worker that saves local copies of files sent through Telegram."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from datetime import datetime, timedelta
from functools import partial

import structlog

from bot.core.delivery.channel import DeliveryError, SendOutcome
from bot.core.file_store import FileStore
from bot.core.workers.base import SleepingWorker, earliest
from bot.core.workers.cleanup import PURGE_INTERVAL
from storage.database import Database
from storage.files import FileRecord, NewFile
from storage.sql import EPOCH
from storage.store import Store

MAX_CONCURRENT_DOWNLOADS = 4
DOWNLOAD_RETRY_DELAY = timedelta(minutes=5)

log = structlog.get_logger("veche.files")


class FileDownloadWorker(SleepingWorker):
    """Downloads files that users sent through Telegram and deletes unreferenced contents."""

    name = "file download"

    def __init__(
        self,
        file_store: FileStore,
        database: Database,
        *,
        now: Callable[[], datetime],
        has_telegram: bool = True,
    ) -> None:
        super().__init__(database, now=now)
        self._file_store = file_store
        self._has_telegram = has_telegram
        self._purged_at = EPOCH

    async def download_pending(self) -> None:
        """Download and save up to MAX_CONCURRENT_DOWNLOADS pending files concurrently.

        A failed download is retried later. A file that Telegram refuses, for example as too large,
        is marked as lost and remains available only in Telegram.
        """
        now = self._now()
        pending = await self._database.read(
            lambda store: store.files.list_pending_downloads(now, limit=MAX_CONCURRENT_DOWNLOADS)
        )
        await asyncio.gather(*map(self._download, pending))

    async def _run_once(self) -> datetime | None:
        retry_at = None
        if self._has_telegram:
            await self.download_pending()
            retry_at = await self._database.read(
                lambda store: store.files.find_next_download_time()
            )
        if abs(self._now() - self._purged_at) >= PURGE_INTERVAL:
            self._purged_at = self._now()
            await self._file_store.delete_unreferenced()
        return earliest(retry_at, self._purged_at + PURGE_INTERVAL)

    async def _download(self, file: FileRecord) -> None:
        try:
            content = await self._file_store.read_or_download(file.reference)
        except DeliveryError as error:
            log.warning("file download failed", reason=error.failure.detail)
            is_final = error.failure.outcome is SendOutcome.PAYLOAD_BAD
            await self._database.transaction(partial(self._record_failure, file, is_final=is_final))
        else:
            new_file = NewFile(
                file.reference,
                file.name,
                len(content),
                file.at,
                is_from_outsider=file.is_from_outsider,
            )
            await self._file_store.save(new_file, content)

    def _record_failure(self, file: FileRecord, store: Store, *, is_final: bool) -> None:
        if is_final:
            store.files.mark_lost(file)
        else:
            store.files.postpone_download(file, self._now() + DOWNLOAD_RETRY_DELAY)
