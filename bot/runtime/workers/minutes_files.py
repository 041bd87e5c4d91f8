"""The worker that builds and stores the Word files of minutes, outside any transaction."""

from __future__ import annotations

from collections.abc import Callable
from datetime import datetime, timedelta

import structlog

from bot.features.minutes import files
from bot.features.minutes.models import Edition
from bot.framework.app_context import AppContext
from bot.framework.i18n import Language
from bot.framework.problems import Problem
from bot.framework.request import Context
from bot.framework.screen import LazyFile, Text
from bot.runtime.file_store import FileStore
from bot.runtime.inbound.reply import render_file
from bot.runtime.workers.base import SleepingWorker
from storage.database import Database, DatabaseUnavailableError
from storage.store import Store

RETRY_DELAY = timedelta(minutes=10)
MAX_EDITIONS_PER_RUN = 5
"""After an upgrade there may be hundreds, and a request to stop must not wait for all of them."""

log = structlog.get_logger("veche.minutes")


class MinutesFileWorker(SleepingWorker):
    """Stores each edition's file in each language, once. After a crash it does what is left.

    An edition whose file cannot be built is reported and tried again later, and delays no other.
    """

    name = "minutes files"

    def __init__(
        self,
        database: Database,
        app_context: AppContext,
        file_store: FileStore,
        *,
        now: Callable[[], datetime],
    ) -> None:
        super().__init__(database, now=now)
        self._app = app_context
        self._file_store = file_store
        # {(meeting id, edition): when to try again}
        self._retry_times: dict[tuple[int, int], datetime] = {}

    async def store_pending(self) -> None:
        """Store the files of all editions that lack them, apart from those that have failed."""
        for edition in await self._list_due():
            await self._store_edition(edition)

    async def _run_once(self) -> datetime | None:
        editions = await self._list_due()
        for edition in editions[:MAX_EDITIONS_PER_RUN]:
            await self._store_edition(edition)

        self._found_problems = []
        if self._retry_times:
            self._found_problems = [Problem(Text.of("problem-worker-failing", worker=self.name))]
        if len(editions) > MAX_EDITIONS_PER_RUN:
            return self._now()
        return min(self._retry_times.values(), default=None)

    async def _list_due(self) -> list[Edition]:
        editions = await self._database.read(
            lambda store: store.minutes.list_without_files(len(Language))
        )
        now = self._now()
        due = []
        for edition in editions:
            if self._retry_times.get((edition.meeting_id, edition.edition), now) <= now:
                due.append(edition)
        return due

    async def _store_edition(self, edition: Edition) -> None:
        key = (edition.meeting_id, edition.edition)
        try:
            for language in Language:
                self._stalls.record_progress()
                await self._store_file(edition, language)
        except DatabaseUnavailableError:
            raise
        except Exception:
            log.exception("storing minutes failed", meeting=edition.meeting_id)
            self._retry_times[key] = self._now() + RETRY_DELAY
        else:
            self._retry_times.pop(key, None)

    async def _store_file(self, edition: Edition, language: Language) -> None:
        def find_unstored(store: Store) -> LazyFile | None:
            if store.minutes.find_file_digest(edition, language.value):
                return None
            return files.stored_file(Context(self._now(), store, self._app), edition, language)

        def attach(store: Store, reference: str) -> None:
            store.minutes.add_file(edition, language.value, reference)

        file = await self._database.read(find_unstored)
        if file:
            await self._file_store.add_generated(file.name, await render_file(file), attach)
