"""The worker that looks for damaged data while the bot is running."""

from __future__ import annotations

from datetime import timedelta

import structlog

from bot.app.admin.checks import database_problem, find_damage
from bot.app.admin.engine import select_engine
from bot.app.composition import App
from bot.config.errors import FatalError
from bot.lib.threads import run_in_thread
from bot.runtime.workers.base import SleepingWorker
from storage.sql import EPOCH

CHECK_INTERVAL = timedelta(days=1)
RECHECK_INTERVAL = timedelta(hours=1)
"""The interval while there are problems, so that they leave the list soon after a repair."""
FILE_CHECK_INTERVAL = timedelta(minutes=5)
CHECK_STUCK_AFTER_SECONDS = 1800.0

log = structlog.get_logger("veche.integrity")


class IntegrityWorker(SleepingWorker):
    """Runs `find_damage` at the start and then daily, on a connection of its own.

    SQLite's own check of the file is quick, and is repeated every few minutes.
    """

    name = "integrity check"

    def __init__(self, app: App) -> None:
        super().__init__(app.database, now=app.now)
        self._stalls.limit_seconds = CHECK_STUCK_AFTER_SECONDS
        self._app = app
        self._checked_at = EPOCH
        self._file_checked_at = EPOCH
        self._is_unusable = False

    def _has_work(self) -> bool:
        return abs(self._now() - self._file_checked_at) >= FILE_CHECK_INTERVAL

    async def _run_once(self) -> None:
        if not self._has_work():
            return
        app = self._app
        now = self._now()
        self._file_checked_at = now
        interval = RECHECK_INTERVAL if self._found_problems else CHECK_INTERVAL
        is_full_check_due = abs(now - self._checked_at) >= interval or self._is_unusable
        try:
            if not is_full_check_due:
                if not app.settings.uses_postgres:
                    await run_in_thread(select_engine, app.settings)  # refuses a damaged file
                return
            self._checked_at = now
            problems = await run_in_thread(find_damage, app.settings, app.context, now)
            self._is_unusable = False
        except FatalError as error:
            problems = [database_problem(str(error))]
            self._is_unusable = True
        for problem in problems:
            log.error("the integrity check failed", code=problem.code, reason=problem.describe())
        self._found_problems = problems
