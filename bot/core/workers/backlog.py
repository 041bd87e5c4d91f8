"""The worker that measures queued messages and jobs for the metrics."""

from __future__ import annotations

from collections.abc import Callable
from datetime import datetime

from bot.core.workers.base import SleepingWorker
from bot.metrics import ClusterMetrics
from storage.database import Database


class BacklogMonitor(SleepingWorker):
    """Reads the queues itself, because the workers that empty them may be stuck."""

    name = "backlog monitor"

    def __init__(
        self, database: Database, metrics: ClusterMetrics, *, now: Callable[[], datetime]
    ) -> None:
        super().__init__(database, now=now)
        self._metrics = metrics

    async def _run_once(self) -> datetime | None:
        now = self._now()
        self._metrics.outbox, self._metrics.next_job_at = await self._database.read(
            lambda store: (store.outbox.measure_backlog(now), store.jobs.find_next_run_time())
        )
        return self._metrics.outbox.next_due_at
