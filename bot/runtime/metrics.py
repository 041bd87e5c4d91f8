"""The Prometheus metrics. A scrape never uses a database, which may be idle or stuck."""

from __future__ import annotations

import math
import time
from collections.abc import Callable, Iterable
from contextlib import ExitStack, suppress
from datetime import datetime
from functools import partial
from pathlib import Path

from prometheus_client import (
    CollectorRegistry,
    Counter,
    Gauge,
    Histogram,
    Info,
    ProcessCollector,
    disable_created_metrics,
)

from bot.lib.version import VERSION
from storage.database import Database
from storage.outbox import OutboxBacklog

BUCKETS_SECONDS = (0.01, 0.05, 0.25, 1.0, 5.0)


class Metrics:
    """The metrics of one process, which all its clusters share. `registry` holds them."""

    def __init__(self) -> None:
        disable_created_metrics()  # type: ignore[no-untyped-call]
        self.registry = CollectorRegistry()
        ProcessCollector(registry=self.registry)
        Info("veche_build", "The running release", registry=self.registry).info(
            {"version": VERSION}
        )
        counter = partial(Counter, registry=self.registry)
        histogram = partial(Histogram, registry=self.registry, buckets=BUCKETS_SECONDS)
        gauge = partial(Gauge, labelnames=["cluster"], registry=self.registry)
        by_channel = ["cluster", "channel"]
        self.updates = counter("veche_updates", "Updates that were committed", by_channel)
        self.update_errors = counter(
            "veche_update_errors", "Updates that met a bug or an unavailable database", by_channel
        )
        self.update_duration = histogram(
            "veche_update_duration_seconds", "Time to handle and commit an update", by_channel
        )
        self.delivery_failures = counter(
            "veche_delivery_failures",
            "Failed attempts to send a queued message",
            [*by_channel, "outcome"],
        )
        self.writer_wait = histogram(
            "veche_writer_wait_seconds", "Time until a transaction began", ["cluster"]
        )
        self.transaction_age = gauge(
            "veche_transaction_oldest_age_seconds", "Age of the oldest waiting or open transaction"
        )
        self.outbox_depth = gauge("veche_outbox_messages", "Messages that are due and not yet sent")
        self.outbox_age = gauge(
            "veche_outbox_oldest_age_seconds", "How long the oldest unsent message has been due"
        )
        self.job_lateness = gauge(
            "veche_job_lateness_seconds", "How long the oldest waiting job has been due"
        )
        self.backup_age = gauge(
            "veche_backup_age_seconds", "Age of the newest backup archive; +Inf if there is none"
        )


class UpdateMetrics:
    """The counters and the latency histogram of one channel of one cluster."""

    def __init__(self, metrics: Metrics, cluster: str, channel: str) -> None:
        self.committed = metrics.updates.labels(cluster, channel)
        self.errors = metrics.update_errors.labels(cluster, channel)
        self.duration = metrics.update_duration.labels(cluster, channel)


class ClusterMetrics:
    """The metrics of one cluster, whose gauges are exported until `close`.

    `Monitor` sets `outbox` and `next_job_at`. Ages are computed from them at each scrape,
    so they keep growing while a worker or the database is stuck.
    """

    def __init__(
        self,
        metrics: Metrics,
        cluster: str,
        database: Database,
        *,
        backups_dir: Path,
        now: Callable[[], datetime],
    ) -> None:
        self._metrics = metrics
        self._cluster = cluster
        self._now = now
        self.outbox = OutboxBacklog()
        self.next_job_at: datetime | None = None
        database.on_writer_wait = metrics.writer_wait.labels(cluster).observe
        gauges: dict[Gauge, Callable[[], float]] = {
            metrics.transaction_age: database.oldest_transaction_seconds,
            metrics.outbox_depth: lambda: self.outbox.due_count,
            metrics.outbox_age: lambda: self._seconds_since(self.outbox.first_due_at),
            metrics.job_lateness: lambda: self._seconds_since(self.next_job_at),
            metrics.backup_age: partial(_newest_archive_age_seconds, backups_dir),
        }
        self._exported = ExitStack()
        for gauge, read_value in gauges.items():
            gauge.labels(cluster).set_function(read_value)
            self._exported.callback(gauge.remove, cluster)

    def for_updates(self, channel: str) -> UpdateMetrics:
        """Return the metrics of the updates that arrive through a channel."""
        return UpdateMetrics(self._metrics, self._cluster, channel)

    def failure_counters(self, channel: str, outcomes: Iterable[str]) -> dict[str, Counter]:
        """Return a counter per outcome. They start at 0, or `increase` would miss a first one."""
        failures = self._metrics.delivery_failures
        return {outcome: failures.labels(self._cluster, channel, outcome) for outcome in outcomes}

    def close(self) -> None:
        """Remove the gauges. Counters stay, and continue if the cluster is opened again."""
        self._exported.close()

    def _seconds_since(self, due_at: datetime | None) -> float:
        if due_at is None:
            return 0.0
        return max(0.0, (self._now() - due_at).total_seconds())


def _newest_archive_age_seconds(folder: Path) -> float:
    """Return the age of the newest backup, or infinity if there is none.

    Archives from the future, which a wrong clock has left, are ignored.
    """
    ages = []
    for path in folder.glob("veche-*.zip"):
        with suppress(OSError):  # an old archive may be deleted at this moment
            ages.append(time.time() - path.stat().st_mtime)
    return min((age for age in ages if age >= 0), default=math.inf)
