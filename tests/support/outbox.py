"""A postman, a database and the stand-in for Telegram on one clock, for the tests of the outbox."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import aiosqlite

from bot.address import telegram_address
from bot.channels.telegram.channel import TelegramChannel
from bot.channels.telegram.client import create_client
from bot.channels.telegram.sender import TelegramSender
from bot.core.delivery.outbox import OutboxWorker
from bot.core.delivery.rate_limit import RateLimiter
from bot.core.failpoints import FailPoints
from bot.registry import build_app_context
from bot.sandbox.telegram.fake import Telegram
from bot.sandbox.telegram.in_process import WithoutSockets
from bot.ui.rendering import RenderedScreen
from storage.database import Database
from storage.store import Store
from tests.support.world import settings_for

TOKEN = "123456:AbCdEfGhIjKlMnOpQrStUvWxYz0123456789"
BEGINNING = datetime(2026, 11, 25, 9, 0, tzinfo=UTC)
HOUSE = build_app_context(settings_for(Path()))


class Clock:
    """One clock for both ways of looking at it; it moves by sleeping or by hand."""

    def __init__(self) -> None:
        self.seconds = 0.0

    def monotonic(self) -> float:
        return self.seconds

    def now(self) -> datetime:
        return BEGINNING + timedelta(seconds=self.seconds)

    async def sleep(self, seconds: float) -> None:
        self.seconds += seconds


class Post:
    """Everything around a postman; `hire` gives a new one over the same file."""

    def __init__(self, database: Database, path: Path) -> None:
        self.database = database
        self.path = path
        self.clock = Clock()
        self.telegram = Telegram(now=self.clock.now, token=TOKEN)
        self.postman = self.hire()

    def hire(
        self,
        *,
        wire: WithoutSockets | None = None,
        pacing: RateLimiter | None = None,
        **instead: Any,
    ) -> OutboxWorker:
        """Hire a postman who speaks through a wire, at a pace of his own."""
        self.pacing = pacing or RateLimiter(28, clock=self.clock.monotonic, sleep=self.clock.sleep)
        request = wire or WithoutSockets(self.telegram)
        client = create_client(TOKEN, api_url="http://sandbox", request=request)
        self.speaker = TelegramSender(client, self.pacing)
        given = {"database": self.database} | instead
        self.postman = OutboxWorker(
            given["database"],
            TelegramChannel(self.speaker),
            self.pacing,
            app_context=given.get("house", HOUSE),
            now=self.clock.now,
            jitter=lambda: 0.5,
            failpoints=given.get("failpoints", FailPoints()),
            outages=given.get("outages"),
        )
        return self.postman

    async def know(self, telegram_id: int, *, language: str = "ru") -> int:
        """Let a person start the bot and agree; return their row."""
        self.telegram.add_person(f"P{telegram_id}", person_id=telegram_id)
        self.telegram.start(telegram_id)

        def unit(store: Store) -> int:
            entered = store.people.add_with_identity(
                telegram_address(telegram_id),
                ref=f"r{telegram_id}",
                name="",
                language=language,
                now=BEGINNING,
            )
            assert entered
            return entered.id

        return await self.database.transaction(unit)

    async def plan(self, person: int, text: str, **more: Any) -> int:
        wanted = {
            "kind": "news",
            "key": text,
        } | more
        wanted |= {"body": RenderedScreen(text).to_json(), "now": self.clock.now()}
        planned = await self.database.transaction(lambda s: s.deliveries.enqueue(person, **wanted))
        assert planned is not None
        return planned

    async def rows(self, query: str) -> list[tuple[Any, ...]]:
        async with aiosqlite.connect(self.path) as connection:
            return [tuple(row) for row in await connection.execute_fetchall(query)]

    async def states(self) -> list[str]:
        return [row[0] for row in await self.rows("SELECT state FROM deliveries ORDER BY id")]

    def got(self, telegram_id: int) -> list[str]:
        """Return what Telegram took for this person, oldest first."""
        return [a.text for a in self.telegram.acceptances if a.chat_id == telegram_id]
