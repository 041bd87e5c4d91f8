"""Runs the product on the stand-in: page, Bot API and bot in one process; restarts lose nothing."""

from __future__ import annotations

import asyncio
import os
import secrets
import sys
from collections.abc import Sequence
from contextlib import suppress
from datetime import timedelta
from pathlib import Path

from prometheus_client import CollectorRegistry
from pydantic import SecretStr
from starlette.applications import Starlette
from starlette.routing import BaseRoute

from bot.address import telegram_address
from bot.admin import commands, startup
from bot.app import App, build_app, build_email_receiver
from bot.channels.email.parser import IncomingEmail
from bot.channels.telegram.client import create_client
from bot.config.settings import Settings
from bot.core.delivery.rate_limit import RateLimiter
from bot.core.http_server import health_routes, start_http_server
from bot.sandbox.clock import SandboxClock
from bot.sandbox.control_api import Legend
from bot.sandbox.demo import cluster as demo
from bot.sandbox.demo.driver import QuickTime, Stage
from bot.sandbox.demo.hints import guide
from bot.sandbox.event_stream import Streams
from bot.sandbox.server import site
from bot.sandbox.telegram.bot_api import BotApi
from bot.sandbox.telegram.fake import Telegram
from bot.sandbox.telegram.in_process import WithoutSockets
from bot.sandbox.telegram.persistence import Kept
from bot.sandbox.web_and_email import ByHost, Mailboxes
from bot.serve import create_stop_event
from bot.web_app import build_web_routes

BOT_ID = 4200000000
ANSWERED = SecretStr("imap://sandbox")
"""Lets letters say that they can be answered: here people do that on the page of their mailbox."""

OPERATOR = {
    "operator_name": "АО «Обской медтехнопарк» (демо)",
    "operator_address": "630000, г. Новосибирск, ул. Примерная, д. 1",
    "cluster_name": "Медико-технологический кластер (демо)",
}


def run(settings: Settings, *, empty: bool) -> int:
    """Serve the sandbox until SIGTERM or SIGINT."""
    return asyncio.run(Sandbox(settings, is_empty=empty).serve())


class Sandbox:
    """One demo; it can start again from the beginning while the page stays open."""

    def __init__(self, settings: Settings, *, is_empty: bool) -> None:
        organisers = settings.organisers or tuple(map(telegram_address, demo.ORGANISERS))
        known = {"organisers": organisers, "mailbox_url": ANSWERED}
        self._settings = settings.model_copy(update=_named(settings) | known)
        self._folder = settings.data_dir
        self._is_empty = is_empty
        self._clock = SandboxClock(offset=self._kept_offset())
        self._clock.listeners.append(self._keep_offset)
        self._token = f"{BOT_ID}:{secrets.token_urlsafe(26)}"  # nobody else may speak as the bot
        self._telegram = Telegram(now=self._clock.now, token=self._token)
        self._kept = Kept(self._folder / "telegram.db", self._telegram)
        self._metrics = CollectorRegistry()
        self._app: App | None = None
        self._stop = asyncio.Event()
        self._serving: asyncio.Task[None] | None = None
        self._mailboxes = Mailboxes()
        self._pages: Sequence[BaseRoute] = ()

    async def serve(self) -> int:
        """Open the page, prepare the demo, and run the bot until the process is told to stop."""
        stop = create_stop_event()
        streams, bot_api = Streams(self._telegram), BotApi(self._telegram)
        doors = ByHost(
            self._site(streams, bot_api),
            self._mailboxes,
            routes=lambda: self._pages,
            emails=demo.emails(),
            pages=self._settings.public_url,
            take=self._take_letter,
        )
        server = await start_http_server(doors, self._settings.http_host, self._settings.http_port)
        try:
            await self._open()
            saving = asyncio.create_task(self._kept.keep_saving())
            _say(self._settings, self._token)
            await stop.wait()
            await self._close()
            saving.cancel()
            await asyncio.wait([saving])
        finally:
            streams.close()
            bot_api.close()
            await server.stop()
        return 0

    def _site(self, streams: Streams, bot_api: BotApi) -> Starlette:
        notes = demo.notes()
        health = health_routes(readiness_check=self._reasons, metrics=self._metrics)
        return site(
            self._telegram,
            self._clock,
            reset=self._reset,
            api=bot_api,
            streams=streams,
            legend=Legend(lambda person: notes.get(person, ""), guide(is_empty=self._is_empty)),
            zone=self._settings.time_zone.key,
            more_routes=health,
        )

    async def _take_letter(self, letter: IncomingEmail) -> None:
        if self._app:
            await build_email_receiver(self._app, self._mailboxes, self._clock.now).receive(letter)
            self._app.wake_outboxes()

    def _reasons(self) -> list[str]:
        return (
            self._app.readiness_problems()
            if self._app and self._serving
            else ["the scene is being set"]
        )

    async def _open(self) -> None:
        if not (self._folder / "ready").exists() or not self._kept.load():
            await self._set_scene()
        self._app = await self._built()
        self._stop = asyncio.Event()
        await self._app.telegram_startup.run_once()
        port = self._settings.http_port
        self._pages = build_web_routes(
            self._app,
            secret=self._token,
            public_url=self._settings.public_url,
            send_email=self._mailboxes.send,
            now=self._clock.now,
            bot_token=self._token,
            frame_ancestors=f"http://localhost:{port} http://127.0.0.1:{port}",
        )
        self._serving = asyncio.create_task(self._served(self._app))

    async def _served(self, app: App) -> None:
        async with commands.serve_console_commands(app, self._clock.now):
            await app.serve(self._stop, use_polling=True)

    async def _close(self) -> None:
        if self._app and self._serving:
            self._stop.set()
            await self._serving
            self._serving = None
            self._metrics.unregister(self._app.update_counter)
            await self._app.close()

    async def _reset(self) -> None:
        await self._close()
        (self._folder / "ready").unlink(missing_ok=True)
        self._clock.offset = timedelta()
        self._mailboxes.clear()
        await self._open()

    async def _set_scene(self) -> None:
        """Play the demo cluster through the product itself, without waiting for rate limits."""
        for name in ("veche.db", "veche.db-wal", "veche.db-shm"):
            (self._folder / name).unlink(missing_ok=True)
        self._telegram.clear()
        quick = QuickTime()
        app = await self._built(pacing=RateLimiter(1000, clock=quick.clock, sleep=quick.sleep))
        await app.database.disable_fsync()
        stage = Stage(app, self._telegram)
        await app.telegram_startup.run_once()
        demo.set_people(stage)
        if not self._is_empty:
            await demo.play(stage, self._clock)
        await app.close()
        _bring_to_disk(self._folder / "veche.db")
        self._kept.save()
        (self._folder / "ready").touch()

    async def _built(self, pacing: RateLimiter | None = None) -> App:
        request = WithoutSockets(self._telegram)
        client = create_client(self._token, api_url="http://sandbox", request=request)
        database = await startup.open_configured_database(self._settings)
        metrics = None if pacing else self._metrics
        app = build_app(
            self._settings,
            client,
            database,
            now=self._clock.now,
            rate_limiter=pacing,
            metrics=metrics,
            mailer=self._mailboxes,
        )
        now = self._clock.now()
        await database.transaction(
            lambda store: startup.appoint_first_organisers(store, self._settings.organisers, now)
        )
        return app

    def _kept_offset(self) -> timedelta:
        with suppress(OSError, ValueError):
            return timedelta(seconds=float((self._folder / "clock").read_text(encoding="utf-8")))
        return timedelta()

    def _keep_offset(self) -> None:
        (self._folder / "clock").write_text(
            str(self._clock.offset.total_seconds()), encoding="utf-8"
        )


def _bring_to_disk(path: Path) -> None:
    with path.open("rb") as file:
        os.fsync(file.fileno())


def _named(settings: Settings) -> dict[str, str]:
    """Return names of the operator and the cluster, invented where the settings have none."""
    is_default = settings.cluster_name == type(settings).model_fields["cluster_name"].default
    names = {"operator_name": settings.operator_name, "operator_address": settings.operator_address}
    given = {name: value for name, value in names.items() if value}
    return OPERATOR | given | ({} if is_default else {"cluster_name": settings.cluster_name})


def _say(settings: Settings, token: str) -> None:
    address = f"http://{settings.http_host}:{settings.http_port}"
    sys.stdout.write(
        f"The sandbox is open: {address}\n"
        "Press a person at the left: Нина Новичкова has not met the bot yet (press Start), "
        "Ольга Секретарёва is the organiser.\n"
        f"For programs of yours, the Bot API of this start: {address}/bot{token}/\n"
    )
    sys.stdout.flush()
