"""The worker that reads uploaded files, once downloaded, outside any transaction."""

from __future__ import annotations

from collections.abc import Callable
from datetime import datetime
from typing import Any

import structlog

from bot.framework.app_context import AppContext
from bot.framework.request import Context
from bot.framework.uploads import ReadFile, Result, Upload, UploadKind
from bot.lib.threads import run_in_thread
from bot.runtime.delivery.channel import PERMANENT_OUTCOMES, DeliveryError
from bot.runtime.workers.base import SleepingWorker
from storage.database import Database, DatabaseUnavailableError
from storage.store import Store

log = structlog.get_logger("veche.uploads")


class UploadReadingWorker(SleepingWorker):
    """Reads pending uploads one at a time; one interrupted by a crash is read again."""

    name = "upload reading"

    def __init__(
        self,
        database: Database,
        app_context: AppContext,
        read_file: ReadFile,
        *,
        now: Callable[[], datetime],
    ) -> None:
        super().__init__(database, now=now)
        self._app = app_context
        self._read_file = read_file

    async def read_pending(self) -> None:
        """Read all pending uploads and save the results.

        An upload stays pending while its file waits for the download, whose commit wakes us.
        """
        pending = await self._database.read(self._list_pending)
        for kind, upload in pending:
            self._stalls.record_progress()
            result = await self._read(kind, upload)
            if result is not None:
                await self._commit_result(kind, upload, result)

    def _list_pending(self, store: Store) -> list[tuple[UploadKind[Any, Any], Any]]:
        """Return every queued upload, together with its kind."""
        pending = []
        for kind in self._app.features.uploads:
            for upload in kind.list_queued(store):
                pending.append((kind, upload))
        return pending

    async def _run_once(self) -> None:
        await self.read_pending()

    async def _read(self, kind: UploadKind[Upload, Result], upload: Upload) -> Result | None:
        """Return the result, or None if a file is not there yet."""
        try:
            return await kind.read(self._database, self._read_file, upload)
        except DeliveryError as error:
            if error.failure.outcome in PERMANENT_OUTCOMES:
                return kind.lost
            return None

    async def _prepare(
        self, kind: UploadKind[Upload, Result], upload: Upload, result: Result
    ) -> None:
        if prepare := kind.prepare:
            work = await self._database.read(
                lambda store: prepare(Context(self._now(), store, self._app), upload, result)
            )
            await run_in_thread(work)

    async def _commit_result(
        self, kind: UploadKind[Upload, Result], upload: Upload, result: Result
    ) -> None:
        """Save the result; if that raises, report the file as broken to avoid retries."""

        async def commit(value: Result) -> None:
            await self._database.transaction(
                lambda store: kind.save(Context(self._now(), store, self._app), upload, value)
            )

        try:
            await self._prepare(kind, upload, result)
            await commit(result)
        except DatabaseUnavailableError:
            raise
        except Exception as error:
            log.exception("saving an upload failed", exc_info=error)
            await commit(kind.broken)
