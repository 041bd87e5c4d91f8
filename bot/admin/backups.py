"""Making backups, on demand and daily, and expiring them. The bot may be running meanwhile."""

from __future__ import annotations

import shutil
from collections.abc import Callable, Collection
from contextlib import suppress
from datetime import date, datetime, timedelta
from pathlib import Path
from typing import ClassVar

import structlog

from bot.admin.archives import Archive, list_backups
from bot.admin.checks import find_backup_problems
from bot.admin.engine import select_engine, select_unchecked_engine
from bot.base.threads import run_in_thread, wait_for_event
from bot.config.data_dir import BACKUPS_DIR
from bot.config.errors import FatalError
from bot.config.settings import Settings
from bot.core.clock import make_clock
from bot.core.file_store import FileStore
from bot.core.workers.base import SleepingWorker, Worker
from bot.ui.problems import Problem
from bot.ui.screen import Text
from storage.database import Database
from storage.sql import EPOCH

DAILY_BACKUPS = 7
WEEKLY_BACKUPS = 3
MAX_BACKUP_AGE = timedelta(days=30)
"""The consent text promises that erased data is gone from all backups after this time."""

BACKUP_STUCK_AFTER_SECONDS = 1800.0
MAX_CONCURRENT_BACKUPS = 2
"""The clusters of a process would otherwise all start theirs at the same time."""
BACKUP_CHECK_INTERVAL = timedelta(hours=1)

log = structlog.get_logger("veche.backups")


def new_backup_path(settings: Settings, now: datetime) -> Path:
    """Return a timestamped path in the backups folder, creating the folder if needed."""
    folder = settings.data_dir / BACKUPS_DIR
    folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    return folder / f"veche-{now.astimezone(settings.time_zone):%Y-%m-%d-%H%M%S}.zip"


def create_backup(settings: Settings, destination: Path | None) -> Archive:
    """Back up the database and stored files.

    `destination` is a new file, an existing folder, or None for the backups folder. Raises
    FatalError if there is no sound database or the backup fails.
    """
    engine, now = select_engine(settings), make_clock(settings.test_clock_file)()
    if not engine.exists():
        raise FatalError(f"nothing to back up: {engine.name} does not exist; see `check`")
    target = destination or new_backup_path(settings, now)
    if target.is_dir():
        target /= new_backup_path(settings, now).name
    return engine.back_up(target, now)


def delete_expired_backups(settings: Settings, now: datetime) -> None:
    """Delete the automatically named backups, except all those of the `days_to_retain`.

    Also deletes databases left by migrations and restores once they exceed MAX_BACKUP_AGE, and
    what interrupted backups and restores left. Needs no database, so a worker that does not own
    the cluster can call it; several may do so at once.
    """
    backups = list_backups(settings)
    today = now.astimezone(settings.time_zone).date()
    retained_days = days_to_retain(backups.values(), today)
    for path, day in backups.items():
        if day not in retained_days:
            path.unlink(missing_ok=True)
    database = settings.database_path
    migrated = database.parent.glob(f"{database.name}.before-*")
    replaced = database.parent.glob(f"{database.name}.replaced-*")
    interrupted = (
        *database.parent.glob(".restoring-*"),
        *database.parent.glob(".copying-*"),
        *(settings.data_dir / BACKUPS_DIR).glob(".copying-*"),
    )
    for leftover in (*migrated, *replaced, *interrupted):
        with suppress(FileNotFoundError):
            if now.timestamp() - leftover.stat().st_mtime <= MAX_BACKUP_AGE.total_seconds():
                continue
            if leftover.is_dir():
                shutil.rmtree(leftover)
            else:
                leftover.unlink()


def days_to_retain(days: Collection[date], today: date) -> set[date]:
    """Select the seven latest backup days and, of the rest, the first of up to three weeks.

    Days older than MAX_BACKUP_AGE are never selected.
    """
    recent = sorted({day for day in days if today - day <= MAX_BACKUP_AGE}, reverse=True)
    first_of_week = {day.isocalendar()[:2]: day for day in recent[DAILY_BACKUPS:]}
    return {*recent[:DAILY_BACKUPS], *list(first_of_week.values())[:WEEKLY_BACKUPS]}


class BackupWorker(SleepingWorker):
    """Makes one backup a day, deletes old ones, and logs erasures as they happen."""

    name = "backup"
    _running: ClassVar[set[BackupWorker]] = set()
    """The workers, of all clusters in this process, that are making their daily backup."""

    def __init__(
        self,
        settings: Settings,
        database: Database,
        files: FileStore,
        *,
        now: Callable[[], datetime],
    ) -> None:
        super().__init__(database, now=now)
        self._stalls.limit_seconds = BACKUP_STUCK_AFTER_SECONDS
        self._settings = settings
        self._engine = select_unchecked_engine(settings)
        self._logged_refs: set[str] = set()
        self._files = files
        self._erasures_logged_until = self._next_backup_check = EPOCH
        self._is_wal_clean = False

    def list_problems(self) -> list[Problem]:
        return [*super().list_problems(), *find_backup_problems(self._settings, self._now())]

    def _has_work(self) -> bool:
        return not self._is_wal_clean or self._can_back_up()

    def _can_back_up(self) -> bool:
        is_due = self._now() >= self._next_backup_check
        return is_due and len(self._running) < MAX_CONCURRENT_BACKUPS

    async def _run_once(self) -> None:
        await self.finish_erasures()
        if self._can_back_up():
            self._next_backup_check = self._now() + BACKUP_CHECK_INTERVAL
            self._running.add(self)
            try:
                await run_in_thread(self._ensure_daily_backup)
            finally:
                self._running.remove(self)

    async def finish_erasures(self) -> None:
        """Log newly erased people, delete their files and truncate the WAL, which has old rows."""
        since, until = self._erasures_logged_until, self._now() - BACKUP_CHECK_INTERVAL
        refs = await self._database.read(lambda store: store.people.list_erased_refs(since))
        is_new = False
        if unlogged := set(refs) - self._logged_refs:
            is_new = await run_in_thread(self._engine.log_erasures, unlogged)
        if is_new:
            self._is_wal_clean = False
            await self._files.delete_unreferenced()
            await run_in_thread(self._engine.discard_old_rows)
        self._logged_refs, self._erasures_logged_until = set(refs), until
        if not self._is_wal_clean:
            self._is_wal_clean = await self._database.truncate_wal()

    def _ensure_daily_backup(self) -> None:
        now = self._now()
        today = now.astimezone(self._settings.time_zone).date()
        if today not in list_backups(self._settings).values():
            self._back_up(now)
        # While backups fail, the old ones are the only way to recover, so they are not deleted.
        if today in list_backups(self._settings).values():
            self._found_problems = []
            delete_expired_backups(self._settings, now)

    def _back_up(self, now: datetime) -> None:
        target = new_backup_path(self._settings, now)
        try:
            archive = self._engine.back_up(target, now)
        except FatalError as error:
            log.error("daily backup failed", reason=str(error))  # noqa: TRY400 - the message needs no traceback
            since = self._found_problems[0].since if self._found_problems else now
            text = Text.of("problem-backup-failed", detail=str(error))
            self._found_problems = [Problem(text, since)]
            return
        log.info("backup created", path=str(archive.path), sha256=archive.sha256)
        if archive.missing_files:
            log.error("stored files are missing or corrupt", count=archive.missing_files)


class BackupExpiryWorker(Worker):
    """Deletes the old backups that this process made before another worker took a cluster over."""

    name = "backup expiry"

    def __init__(
        self, list_clusters: Callable[[], list[Settings]], *, now: Callable[[], datetime]
    ) -> None:
        """`list_clusters` returns the clusters that other workers own."""
        super().__init__()
        self._list_clusters = list_clusters
        self._now = now

    async def _run_once(self) -> None:
        for settings in self._list_clusters():
            await run_in_thread(delete_expired_backups, settings, self._now())

    async def _wait_for_work(self) -> None:
        await wait_for_event(self._wakeup, BACKUP_CHECK_INTERVAL.total_seconds())
