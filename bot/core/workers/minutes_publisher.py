"""The worker that renders, saves and distributes approved minutes."""

from __future__ import annotations

from hashlib import sha256
from typing import TYPE_CHECKING

import structlog

from bot.core.delivery.channel import NotDelivered
from bot.core.inbound.reply import drawn
from bot.core.worker import Worker
from bot.meetings.minutes_approval.services import corrected_by_hand, draw, publish
from bot.ui.request import Context
from storage.database import Busy

if TYPE_CHECKING:
    from collections.abc import Callable
    from datetime import datetime

    from bot.core.file_store import FileStore
    from bot.ui.app_context import AppContext
    from storage.database import Database
    from storage.store import Store

log = structlog.get_logger("veche.printing")


class Printing(Worker):
    """Publishes minutes after their approval commits; a crash only makes it start over."""

    name = "printing"

    def __init__(
        self,
        database: Database,
        app_context: AppContext,
        file_store: FileStore,
        *,
        now: Callable[[], datetime],
        committed: Callable[[], None],
    ) -> None:
        """`on_commit` is called after messages were queued, to wake the outbox workers."""
        super().__init__()
        self._database = database
        self._house = app_context
        self._shelf = file_store
        self._now = now
        self._committed = committed

    async def print_waiting(self) -> None:
        """Render and save all approved but unpublished minutes, and queue their notices.

        Minutes that fail to render are published without the generated file.
        """
        for meeting_id in await self._database.read(lambda s: s.minutes.list_to_publish()):
            await self._print(meeting_id)

    async def _print(self, meeting_id: int) -> None:
        reference, number = await self._drawn(meeting_id)
        corrected = await self._corrected(meeting_id)

        def send(store: Store) -> None:
            publish(self._at(store), meeting_id, reference, number, corrected=corrected)

        await self._database.transaction(send)
        self._committed()

    async def _turn(self) -> None:
        await self.print_waiting()

    def _at(self, store: Store) -> Context:
        return Context(self._now(), store, self._house)

    async def _corrected(self, meeting_id: int) -> str:
        """Save a manually corrected file under its final name; return its reference or ""."""
        found = await self._database.read(lambda s: corrected_by_hand(self._at(s), meeting_id))
        if found is None:
            return ""
        reference, name = found
        try:
            return await self._shelf.put(name, await self._shelf.bring(reference))
        except NotDelivered as failure:
            log.warning("minutes keep the name of their file", meeting=meeting_id, exc_info=failure)
            return reference

    async def _drawn(self, meeting_id: int) -> tuple[str, str]:
        """Return the file's (reference, SHA-256), or ("", "") if rendering fails."""
        try:
            paper = await self._database.read(lambda store: draw(self._at(store), meeting_id))
            content = await drawn(paper)
        except Busy:
            raise
        except Exception as bug:
            log.exception("minutes go out without a file", meeting=meeting_id, exc_info=bug)
            return "", ""
        return await self._shelf.put(paper.name, content), sha256(content).hexdigest()
