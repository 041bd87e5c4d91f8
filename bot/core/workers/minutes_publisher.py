"""The worker that renders, saves and distributes approved minutes."""

from __future__ import annotations

from collections.abc import Callable
from datetime import datetime, timedelta
from hashlib import sha256

import structlog

from bot.core.delivery.channel import DeliveryError
from bot.core.file_store import FileStore
from bot.core.inbound.reply import render_file
from bot.core.workers.base import SleepingWorker, earliest
from bot.meetings.minutes_approval.services import (
    build_approved_minutes_file,
    find_edited_minutes_file,
    publish_minutes,
)
from bot.ui.app_context import AppContext
from bot.ui.request import Context
from storage.database import Database, DatabaseUnavailableError
from storage.store import Store

log = structlog.get_logger("veche.minutes")

RETRY_DELAY = timedelta(minutes=15)


class MinutesPublisher(SleepingWorker):
    """Publishes minutes after their approval commits; a crash only makes it start over."""

    name = "minutes publisher"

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
        self._retry_at: dict[int, datetime] = {}

    async def publish_pending(self) -> None:
        """Render and save all approved but unpublished minutes, and queue their notices.

        Minutes that fail to render are published without the generated file. Other failures
        postpone only the minutes concerned, by RETRY_DELAY.
        """
        meeting_ids = await self._database.read(lambda store: store.minutes.list_unpublished_ids())
        now = self._now()
        self._retry_at = {key: at for key, at in self._retry_at.items() if now < at}
        for meeting_id in meeting_ids:
            if meeting_id in self._retry_at:
                continue
            try:
                await self._publish(meeting_id)
            except DatabaseUnavailableError:
                raise
            except Exception as error:
                log.exception("cannot publish minutes", meeting=meeting_id, exc_info=error)
                self._retry_at[meeting_id] = now + RETRY_DELAY

    async def _publish(self, meeting_id: int) -> None:
        reference, digest = await self._render_and_save(meeting_id)
        edited_file = await self._copy_edited_file(meeting_id)

        def unit(store: Store) -> None:
            context = self._make_context(store)
            publish_minutes(context, meeting_id, reference, digest, edited_reference=edited_file)

        await self._database.transaction(unit)

    async def _run_once(self) -> datetime | None:
        await self.publish_pending()
        return earliest(*self._retry_at.values())

    def _make_context(self, store: Store) -> Context:
        return Context(self._now(), store, self._app)

    async def _copy_edited_file(self, meeting_id: int) -> str:
        """Save a manually corrected file under its final name; return its reference or ""."""
        edited_file = await self._database.read(
            lambda store: find_edited_minutes_file(self._make_context(store), meeting_id)
        )
        if edited_file is None:
            return ""
        reference, name = edited_file
        try:
            return await self._file_store.add(
                name, await self._file_store.read_or_download(reference)
            )
        except DeliveryError as error:
            log.warning("cannot rename edited minutes", meeting=meeting_id, exc_info=error)
            return reference

    async def _render_and_save(self, meeting_id: int) -> tuple[str, str]:
        """Return the file's (reference, SHA-256), or ("", "") if rendering fails."""
        try:
            file = await self._database.read(
                lambda store: build_approved_minutes_file(self._make_context(store), meeting_id)
            )
            content = await render_file(file)
        except DatabaseUnavailableError:
            raise
        except Exception as error:
            log.exception("cannot render minutes", meeting=meeting_id, exc_info=error)
            return "", ""
        return await self._file_store.add(file.name, content), sha256(content).hexdigest()
