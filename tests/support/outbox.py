"""A harness for unit tests of the outbox."""

from __future__ import annotations

from collections.abc import Callable
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import pytest

from bot.app.registry import build_app_context
from bot.channels.telegram.channel import TelegramChannel
from bot.channels.telegram.client import create_client
from bot.channels.telegram.sender import TelegramSender
from bot.framework.messages import MessageKind
from bot.framework.permissions import Permission
from bot.framework.rendered import RenderedScreen
from bot.framework.screen import Screen
from bot.lib.address import telegram_address
from bot.runtime.delivery.outbox import OutboxWorker
from bot.runtime.delivery.rate_limit import RateLimiter
from bot.runtime.delivery.retry import OutageTracker
from bot.runtime.failpoints import FailPoints
from bot.runtime.metrics import ClusterMetrics, Metrics
from bot.sandbox.telegram.fake import FakeTelegram
from bot.sandbox.telegram.in_process import InProcessRequest
from storage.database import Database
from storage.store import Store
from tests.support import engines
from tests.support.world import make_settings

TOKEN = "123456:AbCdEfGhIjKlMnOpQrStUvWxYz0123456789"
START_TIME = datetime(2026, 11, 25, 9, 0, tzinfo=UTC)
APP_CONTEXT = build_app_context(make_settings(Path()))


class Clock:
    """A wall and monotonic clock that advances on `sleep` or when `seconds` is changed."""

    def __init__(self) -> None:
        self.seconds = 0.0

    def monotonic(self) -> float:
        return self.seconds

    def now(self) -> datetime:
        return START_TIME + timedelta(seconds=self.seconds)

    async def sleep(self, seconds: float) -> None:
        self.seconds += seconds


class OutboxHarness:
    """An outbox worker, a real database and a fake Telegram that share one clock."""

    def __init__(self, database: Database, path: Path) -> None:
        self.database = database
        self.path = path
        self.clock = Clock()
        self.telegram = FakeTelegram(now=self.clock.now, token=TOKEN)
        self.metrics = ClusterMetrics(
            Metrics(), database, backups_dir=path.parent, now=self.clock.now
        )
        self.worker = self.new_worker()

    def new_worker(
        self,
        *,
        transport: InProcessRequest | None = None,
        rate_limiter: RateLimiter | None = None,
        api_url: str = "",
        **overrides: Any,
    ) -> OutboxWorker:
        """Replace `self.worker` with a new one, as a restart would, and return it.

        With `api_url` it sends over HTTP, and the caller must close `self.sender`.
        `overrides` may set `database`, `app_context`, `failpoints` and `outages`.
        """
        self.rate_limiter = rate_limiter or RateLimiter(
            28, clock=self.clock.monotonic, sleep=self.clock.sleep
        )
        request = None if api_url else transport or InProcessRequest(self.telegram)
        client = create_client(TOKEN, api_url=api_url or "http://sandbox", request=request)
        self.sender = TelegramSender(client, self.rate_limiter)
        options = {"database": self.database} | overrides
        self.worker = OutboxWorker(
            options["database"],
            TelegramChannel(self.sender),
            self.rate_limiter,
            app_context=options.get("app_context", APP_CONTEXT),
            now=self.clock.now,
            jitter=lambda: 0.5,
            failpoints=options.get("failpoints", FailPoints()),
            metrics=self.metrics,
            outages=options.get("outages", OutageTracker()),
        )
        return self.worker

    async def add_person(self, telegram_id: int, *, language: str = "ru") -> int:
        """Add a person who has started the bot and return their person id."""
        self.telegram.add_person(f"P{telegram_id}", person_id=telegram_id)
        self.telegram.start(telegram_id)

        def work(store: Store) -> int:
            person = store.people.add_with_identity(
                telegram_address(telegram_id),
                ref=f"r{telegram_id}",
                name="",
                language=language,
                now=START_TIME,
            )
            assert person
            return person.id

        return await self.database.transaction(work)

    async def enqueue(self, person_id: int, text: str, **overrides: Any) -> int:
        """Queue a message, by default of the kind "news", and return its delivery id."""
        fields = {
            "kind": "news",
            "key": text,
        } | overrides
        fields |= {"body": RenderedScreen(text).to_json(), "now": self.clock.now()}
        delivery_id = await self.database.transaction(
            lambda s: s.outbox.enqueue(person_id, **fields)
        )
        assert delivery_id is not None
        return delivery_id

    async def rows(self, query: str) -> list[tuple[Any, ...]]:
        with engines.current.connect(self.path) as connection:
            return connection.execute(query).fetchall()

    async def states(self) -> list[str]:
        """Return the state of every delivery, oldest first."""
        return [row[0] for row in await self.rows("SELECT state FROM outbox ORDER BY id")]

    def delivered_texts(self, telegram_id: int) -> list[str]:
        """Return the texts that Telegram accepted for this account, oldest first."""
        return [a.text for a in self.telegram.accepted_messages if a.chat_id == telegram_id]


def declare_kind(
    monkeypatch: pytest.MonkeyPatch, name: str, before_send: Callable[..., bool | Screen]
) -> None:
    """Declare a kind of message, or replace one, for the length of a test."""
    others = {key: kind for key, kind in MessageKind.DECLARED.items() if key != name}
    monkeypatch.setattr(MessageKind, "DECLARED", others)
    MessageKind(name, before_send, permission=Permission.PUBLIC)
