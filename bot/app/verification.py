"""The worker that compares results with the journal, and stores what any such check has found."""

from __future__ import annotations

import os
from collections.abc import Callable
from contextlib import suppress
from datetime import datetime, timedelta
from functools import partial
from heapq import nlargest
from pathlib import Path

from bot.features.assembly.operations import ballots, integrity
from bot.framework.app_context import AppContext
from bot.framework.request import Context
from bot.runtime.workers.base import SleepingWorker
from storage.database import Database
from storage.sql import EPOCH
from storage.store import Store

CHECK_INTERVAL = timedelta(hours=1)
REQUEST_FILE = "verify-ballots"
MAX_BALLOTS_PER_RUN = 10
"""After an upgrade there may be hundreds, and a request to stop must not wait for all of them."""


def request_verification(data_dir: Path) -> None:
    """Make the bot check every ballot. It is for console commands, which only read the database."""
    with suppress(OSError):
        (data_dir / REQUEST_FILE).touch(mode=0o600)


class VerificationWorker(SleepingWorker):
    """Checks unsigned and altered results at the start and then hourly, each in a read of its own.

    Final ones are checked at the start and daily, by `IntegrityWorker`. So a finding that a crash
    kept from being stored is made again.
    """

    name = "ballot verification"

    def __init__(
        self,
        database: Database,
        app_context: AppContext,
        data_dir: Path,
        *,
        now: Callable[[], datetime],
    ) -> None:
        super().__init__(database, now=now)
        self._app = app_context
        self._request_file = data_dir / REQUEST_FILE
        self._listed_at = EPOCH
        self._due_ids: set[int] = set()

    def _has_work(self) -> bool:
        return bool(self._due_ids or self._app.unsaved_ballot_checks) or self._is_requested()

    def _is_requested(self) -> bool:
        return os.path.exists(self._request_file)  # noqa: PTH110 - never raises

    async def _run_once(self) -> datetime:
        read = self._database.read
        if abs(self._now() - self._listed_at) >= CHECK_INTERVAL:
            self._due_ids.update(await read(lambda store: store.ballots.list_ids_to_verify()))
            self._listed_at = self._now()
        if self._is_requested():
            self._due_ids.update(await read(lambda store: store.ballots.list_opened_ids()))
            self._request_file.unlink()
        for ballot_id in nlargest(MAX_BALLOTS_PER_RUN, self._due_ids):
            self._due_ids.remove(ballot_id)
            await read(partial(self._verify, ballot_id))
        await self.save_findings()
        return self._listed_at + CHECK_INTERVAL

    async def save_findings(self) -> None:
        """Repeat and store the checks that found something new. The data may have changed since."""
        unsaved_ids = self._app.unsaved_ballot_checks
        for ballot_id in nlargest(MAX_BALLOTS_PER_RUN, unsaved_ids.copy()):  # other threads add
            await self._database.transaction(partial(self._save_check, ballot_id))
            unsaved_ids.discard(ballot_id)

    def _verify(self, ballot_id: int, store: Store) -> None:
        integrity.verify(Context(self._now(), store, self._app), ballot_id)

    def _save_check(self, ballot_id: int, store: Store) -> None:
        ballots.save_check(Context(self._now(), store, self._app), ballot_id)
