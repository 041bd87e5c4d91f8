"""The worker that saves local copies of files sent through Telegram."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from datetime import datetime, timedelta
from functools import partial

import structlog

from bot.framework.app_context import AppContext
from bot.framework.request import Context
from bot.lib.threads import finish_or_cancel
from bot.runtime.delivery.channel import DeliveryError, SendFailure, SendOutcome
from bot.runtime.file_notices import report_not_received, report_waiting_for_space
from bot.runtime.file_store import FileNotSavedError, FileStore, WrongContentError
from bot.runtime.workers.base import SleepingWorker, earliest
from bot.runtime.workers.cleanup import PURGE_INTERVAL
from storage.database import Database
from storage.files import FileRecord, FileState
from storage.sql import EPOCH
from storage.store import Store

MAX_CONCURRENT_DOWNLOADS = 8
MIN_RETRY_DELAY = timedelta(seconds=2)
MAX_RETRY_DELAY = timedelta(minutes=5)
MAX_REFUSALS = 30
"""How often Telegram may say that a file is temporarily unavailable: for about two hours."""

log = structlog.get_logger("veche.files")


class FileDownloadWorker(SleepingWorker):
    """Downloads and checks files that users sent through Telegram; deletes unreferenced contents.

    Downloads run side by side, and one that a restart has interrupted begins again. An outage is
    retried without a limit. The sender is told of a file that is given up.
    """

    name = "file download"

    def __init__(
        self,
        file_store: FileStore,
        database: Database,
        app_context: AppContext,
        *,
        now: Callable[[], datetime],
        has_telegram: bool = True,
    ) -> None:
        super().__init__(database, now=now)
        self._file_store = file_store
        self._app = app_context
        self._has_telegram = has_telegram
        self._purged_at = EPOCH
        self._downloads: dict[int, asyncio.Task[None]] = {}

    async def download_pending(self) -> None:
        """Try once to download each file that is due, and wait for the results."""
        await self._start_downloads()
        while self._downloads:
            await asyncio.wait(self._downloads.values())
            await self._start_downloads()

    async def _run_once(self) -> datetime | None:
        retry_at = None
        if self._has_telegram:
            await self._start_downloads()
            retry_at = await self._database.read(
                lambda store: store.files.find_next_download_time()
            )
        if abs(self._now() - self._purged_at) >= PURGE_INTERVAL:
            self._purged_at = self._now()
            await self._file_store.delete_unreferenced()
        return earliest(retry_at, self._purged_at + PURGE_INTERVAL)

    async def _shut_down(self) -> None:
        await finish_or_cancel(self._downloads.values(), 0)

    async def _start_downloads(self) -> None:
        """Fill the free places. An unexpected error of a finished download is raised."""
        for file_id, task in list(self._downloads.items()):
            if task.done():
                self._downloads.pop(file_id).result()
        now = self._now()
        due = await self._database.read(
            lambda store: store.files.list_pending_downloads(now, limit=MAX_CONCURRENT_DOWNLOADS)
        )
        for file in due:
            if file.id not in self._downloads and len(self._downloads) < MAX_CONCURRENT_DOWNLOADS:
                self._downloads[file.id] = asyncio.create_task(self._download(file))

    async def _download(self, file: FileRecord) -> None:
        try:
            await self._file_store.fetch(file)
        except WrongContentError as error:
            message_key = error.message_key
            await self._database.transaction(
                lambda store: self._give_up(store, file, FileState.REJECTED, message_key)
            )
        except FileNotSavedError:
            await self._database.transaction(partial(self._wait_for_space, file))
        except DeliveryError as error:
            log.warning("file download failed", reason=error.failure.detail)
            await self._database.transaction(partial(self._record_failure, file, error.failure))

    def _wait_for_space(self, file: FileRecord, store: Store) -> None:
        """Try again later, for as long as it takes: Telegram keeps the file."""
        store.files.postpone_download(file, self._now() + MAX_RETRY_DELAY, refusals=file.refusals)
        report_waiting_for_space(Context(self._now(), store, self._app), file)

    def _record_failure(self, file: FileRecord, failure: SendFailure, store: Store) -> None:
        """Postpone a failed download, or give it up if Telegram will never supply the file."""
        is_refusal = failure.outcome is SendOutcome.REJECTED
        refusals = file.refusals
        if is_refusal:
            refusals += 1
        if is_refusal and "too big" in failure.detail.lower():
            self._give_up(store, file, FileState.LOST, "file-too-large-to-keep")
        elif refusals >= MAX_REFUSALS:
            self._give_up(store, file, FileState.LOST, "file-not-received")
        else:
            # Waiting for as long as the file has already waited doubles the delay each time.
            delay = min(max(self._now() - file.at, MIN_RETRY_DELAY), MAX_RETRY_DELAY)
            if failure.retry_after is not None:
                delay = max(delay, timedelta(seconds=failure.retry_after))
            store.files.postpone_download(file, self._now() + delay, refusals=refusals)

    def _give_up(self, store: Store, file: FileRecord, state: FileState, message_key: str) -> None:
        if given_up := store.files.give_up_download(file, state):
            report_not_received(Context(self._now(), store, self._app), given_up, message_key)
