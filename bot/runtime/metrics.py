"""The Prometheus metrics. A scrape never uses a database, which may be idle or stuck."""

from __future__ import annotations

import math
import time
from collections.abc import Callable, Iterable
from contextlib import suppress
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
from prometheus_client.core import Metric
from prometheus_client.registry import Collector

from bot.lib.version import VERSION
from storage.database import Database
from storage.outbox import OutboxBacklog

BUCKETS_SECONDS = (0.01, 0.05, 0.25, 1.0, 5.0)


class Metrics(Collector):
    """The metrics of the process, which outlive a lost database. `registry` holds them."""

    def __init__(self) -> None:
        disable_created_metrics()  # type: ignore[no-untyped-call]
        self.registry = CollectorRegistry()
        ProcessCollector(registry=self.registry)
        Info("veche_build", "The running release", registry=self.registry).info(
            {"version": VERSION}
        )
        counter = partial(Counter, registry=self.registry)
        histogram = partial(Histogram, registry=self.registry, buckets=BUCKETS_SECONDS)
        by_channel = ["channel"]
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
        self.writer_wait = histogram("veche_writer_wait_seconds", "Time until a transaction began")
        self.gauges: list[Gauge] = []
        """Those of the open database; empty while there is none, as in a standby."""
        self.registry.register(self)

    def collect(self) -> Iterable[Metric]:
        for gauge in self.gauges:
            yield from gauge.collect()


class UpdateMetrics:
    """The counters and the latency histogram of one channel."""

    def __init__(self, metrics: Metrics, channel: str) -> None:
        self.committed = metrics.updates.labels(channel)
        self.errors = metrics.update_errors.labels(channel)
        self.duration = metrics.update_duration.labels(channel)


class ClusterMetrics:
    """The metrics of the open cluster, whose gauges are exported until `close`.

    `Monitor` sets `outbox` and `next_job_at`. Ages are computed from them at each scrape,
    so they keep growing while a worker or the database is stuck.
    """

    def __init__(
        self,
        metrics: Metrics,
        database: Database,
        *,
        backups_dir: Path,
        now: Callable[[], datetime],
    ) -> None:
        self._metrics = metrics
        self._now = now
        self.outbox = OutboxBacklog()
        self.next_job_at: datetime | None = None
        database.on_writer_wait = metrics.writer_wait.observe
        self._gauges = [
            _gauge(
                "veche_transaction_oldest_age_seconds",
                "Age of the oldest waiting or open transaction",
                database.oldest_transaction_seconds,
            ),
            _gauge(
                "veche_outbox_messages",
                "Messages that are due and not yet sent",
                lambda: self.outbox.due_count,
            ),
            _gauge(
                "veche_outbox_oldest_age_seconds",
                "How long the oldest unsent message has been due",
                lambda: self._seconds_since(self.outbox.first_due_at),
            ),
            _gauge(
                "veche_job_lateness_seconds",
                "How long the oldest waiting job has been due",
                lambda: self._seconds_since(self.next_job_at),
            ),
            _gauge(
                "veche_backup_age_seconds",
                "Age of the newest backup archive; +Inf if there is none",
                partial(_newest_archive_age_seconds, backups_dir),
            ),
        ]
        metrics.gauges = self._gauges

    def for_updates(self, channel: str) -> UpdateMetrics:
        """Return the metrics of the updates that arrive through a channel."""
        return UpdateMetrics(self._metrics, channel)

    def failure_counters(self, channel: str, outcomes: Iterable[str]) -> dict[str, Counter]:
        """Return a counter per outcome. They start at 0, or `increase` would miss a first one."""
        failures = self._metrics.delivery_failures
        return {outcome: failures.labels(channel, outcome) for outcome in outcomes}

    def close(self) -> None:
        """Remove the gauges. Counters stay, and continue if the cluster is opened again."""
        self._gauges.clear()

    def _seconds_since(self, due_at: datetime | None) -> float:
        if due_at is None:
            return 0.0
        return max(0.0, (self._now() - due_at).total_seconds())


def _gauge(name: str, description: str, read_value: Callable[[], float]) -> Gauge:
    gauge = Gauge(name, description, registry=None)
    gauge.set_function(read_value)
    return gauge


def _newest_archive_age_seconds(folder: Path) -> float:
    """Return the age of the newest backup, or infinity if there is none.

    Archives from the future, which a wrong clock has left, are ignored.
    """
    ages = []
    for path in folder.glob("veche-*.zip"):
        with suppress(OSError):  # an old archive may be deleted at this moment
            ages.append(time.time() - path.stat().st_mtime)
    return min((age for age in ages if age >= 0), default=math.inf)
