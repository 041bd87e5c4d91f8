"""The worker that runs scheduled jobs."""

from __future__ import annotations

from contextlib import nullcontext
from datetime import timedelta
from typing import TYPE_CHECKING

import structlog

from bot.core.worker import Worker
from bot.ui.request import JobContext
from storage.database import Busy

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping
    from datetime import datetime

    from bot.core.failpoints import FailPoints
    from bot.ui.app_context import AppContext
    from bot.ui.feature import JobHandler
    from storage.database import Database
    from storage.jobs import Work
    from storage.store import Store

AT_ONCE = 100
SECONDS_BEFORE_ANOTHER_TRY = timedelta(seconds=30)
TRIES = 3

log = structlog.get_logger("veche.clockwork")


class Scheduler(Worker):
    """Runs each due job once, with the handler registered for its kind.

    A job is claimed and run in one transaction, so a crash leaves it either done or waiting. A
    clock jump makes jobs early or late; their handlers must cope with that. A job that was due
    before a backup was restored may already have run: it runs again, but its messages are held
    until an organiser releases them.
    """

    name = "clockwork"

    def __init__(
        self,
        database: Database,
        app_context: AppContext,
        serves: Mapping[str, JobHandler],
        *,
        now: Callable[[], datetime],
        failpoints: FailPoints,
        committed: Callable[[], None],
    ) -> None:
        """`handlers` are keyed by job kind. `on_commit` wakes the outbox after each batch."""
        super().__init__()
        self._database = database
        self._house = app_context
        self._serves = serves
        self._now = now
        self._failpoints = failpoints
        self._committed = committed

    async def _turn(self) -> None:
        await self.serve_due()

    async def serve_due(self) -> None:
        """Run jobs until none is due, committing after each batch.

        A job that raises is rolled back and retried after RETRY_DELAY. After MAX_ATTEMPTS it is
        marked as failed.
        """
        while await self._database.transaction(self._serve_some):
            self._failpoints.reach("due-committed")
            self._committed()

    def _serve_some(self, store: Store) -> int:
        now = self._now()
        due = store.jobs.list_due(now, many=AT_ONCE)
        restored_at = store.restoration.find_moment() if due else None
        for work in due:
            was_before = restored_at is not None and work.due_at <= restored_at
            with store.restoration.holding() if was_before else nullcontext():
                self._serve(store, work, now)
        if due:
            self._failpoints.reach("due-before-commit")
        return len(due)

    def _serve(self, store: Store, work: Work, now: datetime) -> None:
        try:
            with store.undoable():
                if store.jobs.take(work, now):
                    context = JobContext(now, store, self._house, work.about, work.due_at)
                    self._serves[work.kind](context)
        except Busy:
            raise
        except Exception as bug:
            log.exception("due work failed", kind=work.kind, about=work.about, exc_info=bug)
            self._put_off(store, work, now)

    def _put_off(self, store: Store, work: Work, now: datetime) -> None:
        if work.tries + 1 >= TRIES:
            store.jobs.give_up(work, now)
            return
        store.jobs.put_off(work, now + SECONDS_BEFORE_ANOTHER_TRY)
