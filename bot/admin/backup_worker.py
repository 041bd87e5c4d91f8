"""The background worker for daily backups and the erasure log."""

from __future__ import annotations

from collections.abc import Callable
from datetime import datetime, timedelta

import structlog

from bot.admin.backups import FILES, copies_of, delete_old, make_archive, new_copy
from bot.admin.erasure_log import remember_erased
from bot.config.errors import FatalError
from bot.config.settings import Settings
from bot.core.worker import Worker
from bot.threads import run_in_thread
from storage.database import Database
from storage.sql import EPOCH

BETWEEN_LOOKS = timedelta(hours=1)

log = structlog.get_logger("veche.keeper")


class Keeper(Worker):
    """Makes one backup a day, deletes old ones, and logs erasures as they happen."""

    name = "keeper"

    def __init__(
        self, settings: Settings, database: Database, *, now: Callable[[], datetime]
    ) -> None:
        super().__init__()
        self._settings = settings
        self._database = database
        self._now = now
        self._erased_until = self._looks_at = EPOCH
        self._is_log_clean = False

    async def _turn(self) -> None:
        await self._follow_erasures()
        if self._now() >= self._looks_at:
            self._looks_at = self._now() + BETWEEN_LOOKS
            await run_in_thread(self._copy_daily)

    async def _follow_erasures(self) -> None:
        """Log newly erased people, and truncate the WAL, which may still hold their data."""
        since, self._erased_until = self._erased_until, self._now() - BETWEEN_LOOKS
        refs = await self._database.read(lambda store: store.people.list_erased(since))
        if remember_erased(self._settings.data_dir, refs):
            self._is_log_clean = False
        if not self._is_log_clean:
            self._is_log_clean = await self._database.empty_log()

    def _copy_daily(self) -> None:
        now = self._now()
        today = now.astimezone(self._settings.time_zone).date()
        if today in copies_of(self._settings).values():
            return
        try:
            database, files = self._settings.database_path, self._settings.data_dir / FILES
            copy = make_archive(database, files, new_copy(self._settings, now), now)
        except FatalError as halt:
            log.error("there is no copy of today yet", why=str(halt))  # noqa: TRY400 - the message needs no traceback
            return
        delete_old(self._settings, now)
        log.info("a copy was made", path=str(copy.path), sha256=copy.sha256)
