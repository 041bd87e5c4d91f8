"""Benchmark: the scheduler runs 10,000 jobs that are due at once."""

from __future__ import annotations

import asyncio
import tempfile
import time
from datetime import UTC, datetime
from pathlib import Path
from zoneinfo import ZoneInfo

from bot.config.settings import Settings
from bot.core.failpoints import FailPoints
from bot.core.inbound.quarantine import Quarantine
from bot.core.workers.scheduler import Scheduler
from bot.registry import build_app_context
from bot.ui.request import JobContext
from storage.database import Database
from storage.sqlite import open_database
from storage.store import Store

JOB_COUNT = 10_000
NOW = datetime(2026, 11, 25, 9, 0, tzinfo=UTC)


def measure_jobs() -> float:
    """Return the seconds taken to run all jobs, each of which makes one write."""
    with tempfile.TemporaryDirectory() as folder:
        return asyncio.run(_measure_jobs(Path(folder)))


async def _measure_jobs(folder: Path) -> float:
    database = await open_database(folder / "veche.db")
    await database.transaction(_schedule)
    scheduler = _make_scheduler(database, folder)
    started_at = time.perf_counter()
    await scheduler.run_due_jobs()
    seconds = time.perf_counter() - started_at
    is_unwritten = await database.transaction(
        lambda store: store.handled_updates.mark_handled(0, JOB_COUNT - 1, NOW)
    )
    await database.close()
    assert not is_unwritten, "the jobs failed"
    return seconds


def _schedule(store: Store) -> None:
    for number in range(JOB_COUNT):
        store.jobs.schedule("bench", str(number), NOW)


def _make_scheduler(database: Database, folder: Path) -> Scheduler:
    settings = Settings.model_construct(
        **{name: field.default for name, field in Settings.model_fields.items()}
        | {"time_zone": ZoneInfo("Asia/Novosibirsk"), "default_language": "ru"}
    )

    def run_job(context: JobContext) -> None:
        context.store.handled_updates.mark_handled(0, int(context.key), NOW)

    handlers = {"bench": run_job}
    return Scheduler(
        database,
        build_app_context(settings),
        handlers,
        now=lambda: NOW,
        quarantine=Quarantine(folder / "attempts", database, lambda *_: asyncio.sleep(0)),
        failpoints=FailPoints(),
    )
