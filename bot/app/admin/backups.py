"""Making backups (on demand, daily and after final results) and expiring them.

The bot may be running meanwhile.
"""

from __future__ import annotations

import shutil
from collections.abc import Callable, Collection
from contextlib import suppress
from datetime import UTC, date, datetime, timedelta
from pathlib import Path

import structlog

from bot.app.admin.archives import Archive, list_backups, name_archive, read_archive_time
from bot.app.admin.checks import find_backup_problems
from bot.app.admin.engine import Engine, select_engine, select_unchecked_engine
from bot.app.admin.erasure_log import LOST_LOG_MARKER, cluster_entry
from bot.config.errors import FatalError
from bot.config.settings import Settings
from bot.framework.problems import Problem
from bot.framework.screen import Text
from bot.lib.threads import run_in_thread
from bot.runtime.clock import make_clock
from bot.runtime.file_store import FileStore
from bot.runtime.workers.base import SleepingWorker
from storage.database import Database
from storage.sql import EPOCH
from storage.store import Store

DAILY_BACKUPS = 7
WEEKLY_BACKUPS = 3
MAX_BACKUP_AGE = timedelta(days=30)
"""The longest that a backup is kept: the consent text promises that erased data is gone by then."""

BACKUP_STUCK_AFTER_SECONDS = 1800.0
BACKUP_CHECK_INTERVAL = timedelta(hours=1)
MIN_BACKUP_INTERVAL = timedelta(hours=1)
"""How long after any backup a final result can cause the next one."""
RESULT_BACKUP_DELAY = timedelta(minutes=1)
"""How much later than a result an archive must be to have it for certain.

A result's time is taken before its transaction commits.
"""

log = structlog.get_logger("veche.backups")


def create_backup(settings: Settings, destination: Path | None) -> Archive:
    """Back up the database and stored files.

    `destination` is a new file, an existing folder, or None for the backups folder. Raises
    FatalError if there is no sound database or the backup fails.
    """
    engine = select_engine(settings)
    now = make_clock(settings.test_clock_file)()
    if not engine.exists():
        raise FatalError(f"nothing to back up: {engine.name} does not exist; see `check`")
    return _back_up(engine, settings, destination, now)


def _back_up(
    engine: Engine, settings: Settings, destination: Path | None, now: datetime
) -> Archive:
    _update_erasure_log(engine, settings)
    target = destination or settings.backups_dir
    if destination is None or destination.is_dir():
        target /= name_archive(now, engine.find_cluster_uid())
    return engine.back_up(target, now)


def _update_erasure_log(engine: Engine, settings: Settings) -> None:
    """Make sure that the backups folder has the log, marked as this cluster's if it is complete."""
    entries = []
    is_complete = not (settings.data_dir / LOST_LOG_MARKER).exists()
    if is_complete:
        entries.append(cluster_entry(engine.find_cluster_uid()))
    engine.log_erasures(entries)
    settings.backups_dir.mkdir(mode=0o700, exist_ok=True)


def ensure_backup(settings: Settings, now: datetime, final_at: datetime = EPOCH) -> datetime:
    """Make an archive if one is due, delete the expired ones, and return the time of the newest.

    One is due if there is none of today, or for the result that became final at `final_at`.
    Archives expire by whole days, so a further one on the same day displaces no other.

    Raises FatalError if the backup fails. The old ones are then the only way to recover, and stay.
    """
    engine = select_unchecked_engine(settings)
    cluster_uid = engine.find_cluster_uid()
    today = now.astimezone(UTC).date()
    backups = list_backups(settings, cluster_uid)
    times = [read_archive_time(path) for path, day in backups.items() if day == today]
    if times and not _is_due_for_result(final_at, max(times), now):
        backed_up_at = max(times)
        _update_erasure_log(engine, settings)
    else:
        backed_up_at = now
        archive = _back_up(engine, settings, None, now)
        log.info("backup created", path=str(archive.path), sha256=archive.sha256)
        if archive.missing_files:
            log.error("stored files are missing or corrupt", count=archive.missing_files)
    _delete_expired_backups(settings, cluster_uid, now)
    return backed_up_at


def _is_due_for_result(final_at: datetime, backed_up_at: datetime, now: datetime) -> bool:
    """Return whether the newest archive may lack a final result, and the next may be made now."""
    wanted_at = final_at.replace(microsecond=0) + RESULT_BACKUP_DELAY
    return backed_up_at < wanted_at <= now and now - backed_up_at >= MIN_BACKUP_INTERVAL


def _delete_expired_backups(settings: Settings, cluster_uid: str, now: datetime) -> None:
    """Delete the cluster's automatically named archives, except those of the `days_to_retain`.

    Also deletes databases left by migrations and restores once they exceed MAX_BACKUP_AGE, and
    what interrupted backups and restores left.
    """
    backups = list_backups(settings, cluster_uid)
    retained_days = days_to_retain(backups.values(), now.astimezone(UTC).date())
    if retained_days is None:
        return
    for path, day in backups.items():
        if day not in retained_days:
            path.unlink(missing_ok=True)
    _delete_old_leftovers(settings, now)


def _delete_old_leftovers(settings: Settings, now: datetime) -> None:
    database = settings.database_path
    migrated = database.parent.glob(f"{database.name}.before-*")
    replaced = database.parent.glob(f"{database.name}.replaced-*")
    interrupted = (
        *database.parent.glob(".restoring-*"),
        *database.parent.glob(".copying-*"),
        *settings.backups_dir.glob(".copying-*"),
    )
    for leftover in (*migrated, *replaced, *interrupted):
        with suppress(FileNotFoundError):
            if now.timestamp() - leftover.stat().st_mtime <= MAX_BACKUP_AGE.total_seconds():
                continue
            if leftover.is_dir():
                shutil.rmtree(leftover)
            else:
                leftover.unlink()


def days_to_retain(days: Collection[date], today: date) -> set[date] | None:
    """Select the seven latest backup days and, of the rest, the first of up to three weeks.

    Only days within MAX_BACKUP_AGE of today are selected. Those after today are selected in
    addition, since they may be the real ones. Returns None, for "delete nothing", if fewer than
    seven days up to today are that recent: the clock may be wrong.
    """
    near_days = {day for day in days if abs(today - day) <= MAX_BACKUP_AGE}
    future_days = {day for day in near_days if day > today}
    newest_first = sorted(near_days - future_days, reverse=True)
    if len(newest_first) < DAILY_BACKUPS:
        return None
    daily = newest_first[:DAILY_BACKUPS]
    first_day_by_week = {}
    for day in newest_first[DAILY_BACKUPS:]:
        year, week, _ = day.isocalendar()
        first_day_by_week[year, week] = day  # an earlier day of the week replaces a later one
    weekly = list(first_day_by_week.values())[:WEEKLY_BACKUPS]
    return {*daily, *weekly, *future_days}


class BackupWorker(SleepingWorker):
    """Makes backups when due, deletes old ones, and logs erasures and mail stops at once."""

    name = "backup"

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
        self._logged_entries: set[str] = set()
        self._files = files
        self._erasures_logged_until = EPOCH
        self._backup_checked_at = EPOCH
        self._backed_up_at = EPOCH
        self._last_final_at = EPOCH
        self._is_wal_clean = False

    def list_problems(self) -> list[Problem]:
        return [*super().list_problems(), *find_backup_problems(self._settings, self._now())]

    def _has_work(self) -> bool:
        return not self._is_wal_clean or self._is_backup_check_due()

    def _is_backup_check_due(self) -> bool:
        now = self._now()
        is_hourly_check_due = abs(now - self._backup_checked_at) >= BACKUP_CHECK_INTERVAL
        return is_hourly_check_due or _is_due_for_result(
            self._last_final_at, self._backed_up_at, now
        )

    async def _run_once(self) -> None:
        await self.finish_erasures()
        final_at = await self._database.read(lambda store: store.ballots.find_last_final_time())
        self._last_final_at = final_at or EPOCH
        if self._is_backup_check_due():
            self._backup_checked_at = self._now()
            await run_in_thread(self._ensure_backup)

    async def finish_erasures(self) -> None:
        """Log newly erased people, delete their files and truncate the WAL, which has old rows."""
        since = self._erasures_logged_until
        until = self._now() - BACKUP_CHECK_INTERVAL

        def list_entries(store: Store) -> set[str]:
            erased_refs = store.people.list_erased_refs(since)
            mail_stops = store.email_stops.list_log_entries()
            return {*erased_refs, *mail_stops}

        entries = await self._database.read(list_entries)
        unlogged = entries - self._logged_entries
        has_new_entries = False
        if unlogged:
            has_new_entries = await run_in_thread(self._engine.log_erasures, unlogged)
        if has_new_entries:
            self._is_wal_clean = False
            await self._files.delete_unreferenced()
            await run_in_thread(self._engine.discard_old_rows)
        self._logged_entries = entries
        self._erasures_logged_until = until
        if not self._is_wal_clean:
            self._is_wal_clean = await self._database.truncate_wal()

    def _ensure_backup(self) -> None:
        now = self._now()
        self._backed_up_at = now  # after a failure, the hourly check tries again
        try:
            self._backed_up_at = ensure_backup(self._settings, now, self._last_final_at)
        except (FatalError, OSError) as error:
            log.error("backup failed", reason=str(error))  # noqa: TRY400 - the message needs no traceback
            since = self._found_problems[0].since if self._found_problems else now
            text = Text.of("problem-backup-failed", detail=str(error))
            self._found_problems = [Problem(text, since)]
        else:
            self._found_problems = []
