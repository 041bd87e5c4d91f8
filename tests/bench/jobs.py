"""Ten thousand due rows: claimed, decided and committed, beside as many bare commits."""

from __future__ import annotations

import asyncio
import tempfile
import time
from datetime import UTC, datetime
from pathlib import Path
from zoneinfo import ZoneInfo

from bot.config.settings import Settings
from bot.core.failpoints import FailPoints
from bot.core.workers.scheduler import Scheduler
from bot.registry import build_app_context
from bot.ui.request import JobContext
from storage.database import Database, open_database
from storage.store import Store

ROWS = 10_000
NOW = datetime(2026, 11, 25, 9, 0, tzinfo=UTC)


def seconds_for_rows() -> float:
    """Return how long the clockwork takes for all rows, each a decision with one write."""
    with tempfile.TemporaryDirectory() as folder:
        return asyncio.run(_measured(Path(folder)))


async def _measured(folder: Path) -> float:
    database = await open_database(folder / "veche.db")
    await database.transaction(_schedule)
    clockwork = _clockwork(database)
    began = time.perf_counter()
    await clockwork.run_due_jobs()
    seconds = time.perf_counter() - began
    await database.close()
    return seconds


def _schedule(store: Store) -> None:
    for number in range(ROWS):
        store.jobs.schedule("bench", str(number), NOW)


def _clockwork(database: Database) -> Scheduler:
    settings = Settings.model_construct(
        **{name: field.default for name, field in Settings.model_fields.items()}
        | {"time_zone": ZoneInfo("Asia/Novosibirsk"), "default_language": "ru"}
    )

    def serve(due: JobContext) -> None:
        due.store.people.increment_anonymous_visits()

    serves = {"bench": serve}
    return Scheduler(
        database,
        build_app_context(settings),
        serves,
        now=lambda: NOW,
        failpoints=FailPoints(),
        on_commit=lambda: None,
    )
