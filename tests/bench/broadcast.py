"""Ten thousand announcements: put into the outbox, and sent as fast as Telegram takes them."""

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
from storage.database import Database, open_database
from storage.store import Store
from tests.bench.cluster import prepare
from tests.bench.rate_limited_api import Limited
from tests.bench.startup import OURS, running, settings
from tests.bench.stub import listening

RECIPIENTS = 10_000
LIMIT = 300
PACE = 298
"""What the bot is told to keep: a little less than the limit, for calls that are late or early."""

AT_ONCE = 0.5
"""Of a second's worth: what is late and comes all at once does not yet break the limit."""

WORDS = "<b>Собрание переносится</b>\nНовая дата: 5 июля 2026 г., воскресенье, 10:00."
PATIENCE = 300


def broadcast() -> tuple[float, float, int]:
    """Return (seconds to enqueue, wall ÷ (calls ÷ limit), refusals) for all recipients."""
    return uvloop.run(_broadcast())


async def _broadcast() -> tuple[float, float, int]:
    with tempfile.TemporaryDirectory() as folder:
        home = Path(folder)
        (home / "data").mkdir(mode=0o700)
        file = home / "data" / "veche.db"
        await prepare(file, organisations=RECIPIENTS, ballots=0)
        seconds = await enqueue(file)
        stub = Limited(LIMIT, at_once=LIMIT * AT_ONCE, people=RECIPIENTS)
        more = {"MESSAGES_PER_SECOND": f"{PACE}"}
        async with listening(stub) as (_, api), asyncio.timeout(PATIENCE):
            with running(OURS, home, settings(api) | more):
                await stub.is_through.wait()
        wall = stub.taken[-1] - stub.taken[0]
        return seconds, wall / (len(stub.taken) / LIMIT), stub.refused


async def enqueue(file: Path, recipients: int = RECIPIENTS) -> float:
    """Let an organiser's announcement start and return the seconds of that transaction."""
    database = await open_database(file)
    await database.transaction(_compose)
    began = time.perf_counter()
    await database.transaction(_begin)
    seconds = time.perf_counter() - began
    await _check_whole(database, recipients)
    await database.close()
    return seconds


def _compose(store: Store) -> None:
    number = store.announcements.add(WORDS, file="", actor_id=1, now=datetime.now(UTC))
    store.announcements.set_audience(number, AudienceScope.EVERYBODY)
    store.announcements.set_importance(number, Importance.URGENT)


def _begin(store: Store) -> None:
    announcement = store.announcements.get(1)
    if announcement is None:
        raise LookupError(1)
    start_broadcast(
        Context(datetime.now(UTC), store, build_app_context(_settings())),
        announcement,
        sender_id=1,
        sender_ref="",
    )


async def _check_whole(database: Database, recipients: int) -> None:
    progress = await database.read(lambda s: s.announcements.get_progress(1, datetime.now(UTC)))
    if progress.waiting != recipients:
        raise LookupError(progress)


def _settings() -> Settings:
    known: dict[str, Any] = {n: field.default for n, field in Settings.model_fields.items()}
    zone = ZoneInfo("Asia/Novosibirsk")
    return Settings.model_construct(**known | {"time_zone": zone, "default_language": "ru"})


def hold(file: Path, *, lane: int) -> None:
    """Move the campaign to another lane."""
    with closing(sqlite3.connect(file)) as connection, connection:
        connection.execute("UPDATE deliveries SET lane = ? WHERE state = 'ready'", (lane,))
