"""The background worker for daily backups and the erasure log."""

from __future__ import annotations

from collections.abc import Callable
from datetime import datetime, timedelta

import structlog

from bot.admin import backups
from bot.admin.erasure_log import append_erased_refs
from bot.config.errors import FatalError
from bot.config.settings import Settings
from bot.core.workers.base import Worker
from bot.threads import run_in_thread
from storage.database import Database
from storage.sql import EPOCH

BACKUP_CHECK_INTERVAL = timedelta(hours=1)

log = structlog.get_logger("veche.backups")


class BackupWorker(Worker):
    """Makes one backup a day, deletes old ones, and logs erasures as they happen."""

    name = "backup worker"

    def __init__(
        self, settings: Settings, database: Database, *, now: Callable[[], datetime]
    ) -> None:
        super().__init__()
        self._settings = settings
        self._database = database
        self._now = now
        self._erasures_logged_until = self._next_backup_check = EPOCH
        self._is_wal_clean = False

    async def _run_once(self) -> None:
        await self._log_erasures()
        if self._now() >= self._next_backup_check:
            self._next_backup_check = self._now() + BACKUP_CHECK_INTERVAL
            await run_in_thread(self._ensure_daily_backup)

    async def _log_erasures(self) -> None:
        """Log newly erased people, and truncate the WAL, which may still hold their data."""
        since = self._erasures_logged_until
        self._erasures_logged_until = self._now() - BACKUP_CHECK_INTERVAL
        refs = await self._database.read(lambda store: store.people.list_erased_refs(since))
        if append_erased_refs(self._settings.data_dir, refs):
            self._is_wal_clean = False
        if not self._is_wal_clean:
            self._is_wal_clean = await self._database.truncate_wal()

    def _ensure_daily_backup(self) -> None:
        now = self._now()
        today = now.astimezone(self._settings.time_zone).date()
        if today not in backups.list_backups(self._settings).values():
            self._back_up(now)
        # While backups fail, the old ones are the only way to recover, so they are not deleted.
        if today in backups.list_backups(self._settings).values():
            backups.delete_expired_backups(self._settings, now)

    def _back_up(self, now: datetime) -> None:
        files_dir = self._settings.data_dir / backups.FILES_DIR
        target = backups.new_backup_path(self._settings, now)
        try:
            archive = backups.write_archive(self._settings.database_path, files_dir, target, now)
        except FatalError as error:
            log.error("daily backup failed", why=str(error))  # noqa: TRY400 - the message needs no traceback
            return
        log.info("backup created", path=str(archive.path), sha256=archive.sha256)
