"""Benchmark: queue and deliver an announcement to 10,000 people under a rate limit."""

from __future__ import annotations

import asyncio
import sqlite3
import tempfile
import time
from contextlib import closing
from datetime import UTC, datetime
from pathlib import Path
from typing import Any
from zoneinfo import ZoneInfo

import uvloop

from bot.announcements.composing.rules import AudienceScope, Importance
from bot.announcements.sending.services import start_broadcast
from bot.config.settings import Settings
from bot.registry import build_app_context
from bot.ui.request import Context
from storage.database import Database
from storage.sqlite import open_database
from storage.store import Store
from tests.bench.cluster import create_cluster
from tests.bench.rate_limited_api import RateLimitedApi
from tests.bench.startup import BOT_COMMAND, bot_environment, run_process
from tests.bench.stub_api import serve_stub_api

RECIPIENTS = 10_000
API_LIMIT_PER_SECOND = 300
SENDS_PER_SECOND = 298
"""The bot's configured rate: slightly below the limit, to allow for jitter."""

BURST_SECONDS = 0.5
"""The API tolerates a burst of this many seconds' worth of messages."""

ANNOUNCEMENT_HTML = "<b>Собрание переносится</b>\nНовая дата: 5 июля 2026 г., воскресенье, 10:00."
TIMEOUT_SECONDS = 300


def measure_broadcast() -> tuple[float, float, int]:
    """Return (seconds to enqueue, actual / ideal delivery time, number of 429s)."""
    return uvloop.run(_measure_broadcast())


async def _measure_broadcast() -> tuple[float, float, int]:
    with tempfile.TemporaryDirectory() as folder:
        work_dir = Path(folder)
        (work_dir / "data").mkdir(mode=0o700)
        database_path = work_dir / "data" / "veche.db"
        await create_cluster(database_path, organisations=RECIPIENTS, ballots=0)
        seconds = await enqueue_announcement(database_path)
        stub = RateLimitedApi(
            API_LIMIT_PER_SECOND, burst=API_LIMIT_PER_SECOND * BURST_SECONDS, recipients=RECIPIENTS
        )
        extra_env = {"MESSAGES_PER_SECOND": f"{SENDS_PER_SECOND}"}
        async with serve_stub_api(stub) as (_, api_url), asyncio.timeout(TIMEOUT_SECONDS):
            with run_process(BOT_COMMAND, work_dir, bot_environment(api_url) | extra_env):
                await stub.all_reached.wait()
        duration = stub.accepted_at[-1] - stub.accepted_at[0]
        return (
            seconds,
            duration / (len(stub.accepted_at) / API_LIMIT_PER_SECOND),
            stub.rejected_count,
        )


async def enqueue_announcement(database_path: Path, recipients: int = RECIPIENTS) -> float:
    """Queue an announcement to everyone and return the seconds that the transaction took.

    Raises LookupError unless exactly `recipients` messages are queued.
    """
    database = await open_database(database_path)
    await database.transaction(_compose)
    started_at = time.perf_counter()
    await database.transaction(_start_sending)
    seconds = time.perf_counter() - started_at
    await _check_all_queued(database, recipients)
    await database.close()
    return seconds


def _compose(store: Store) -> None:
    announcement_id = store.announcements.add(
        ANNOUNCEMENT_HTML, file="", actor_id=1, now=datetime.now(UTC)
    )
    store.announcements.set_audience(announcement_id, AudienceScope.EVERYBODY)
    store.announcements.set_options(announcement_id, importance=Importance.URGENT)


def _start_sending(store: Store) -> None:
    announcement = store.announcements.get(1)
    if announcement is None:
        raise LookupError(1)
    start_broadcast(
        Context(datetime.now(UTC), store, build_app_context(_settings())),
        announcement,
        sender_id=1,
    )


async def _check_all_queued(database: Database, recipients: int) -> None:
    progress = await database.read(lambda s: s.announcements.get_progress(1, datetime.now(UTC)))
    if progress.waiting != recipients:
        raise LookupError(progress)


def _settings() -> Settings:
    defaults: dict[str, Any] = {n: field.default for n, field in Settings.model_fields.items()}
    zone = ZoneInfo("Asia/Novosibirsk")
    return Settings.model_construct(**defaults | {"time_zone": zone, "default_language": "ru"})


def move_to_priority(database_path: Path, *, priority: int) -> None:
    """Move all pending deliveries to an outbox priority, to hold or release them.

    A running bot does not see this write until an update wakes its outbox.
    """
    with closing(sqlite3.connect(database_path)) as connection, connection:
        connection.execute("UPDATE outbox SET priority = ? WHERE state = 'ready'", (priority,))
