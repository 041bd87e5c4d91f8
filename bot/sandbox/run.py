"""Runs the bot, the fake Telegram and the chat page in one process."""

from __future__ import annotations

import asyncio
import math
import os
import secrets
import sys
import time
from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import datetime, timedelta
from email.utils import parseaddr
from itertools import count
from pathlib import Path

import structlog
from pydantic import SecretStr
from starlette.applications import Starlette
from starlette.routing import BaseRoute

from bot.app.admin import startup
from bot.app.admin.backups import BackupWorker
from bot.app.admin.data_check import RefusedDataError
from bot.app.composition import App, build_app, build_email_receiver, build_web_routes
from bot.app.server.health import STARTING, health_routes, list_problems
from bot.channels.email.parser import IncomingEmail
from bot.channels.telegram.client import create_client
from bot.channels.web.sessions import Authenticator, SessionGuard
from bot.config import data_dir
from bot.config.errors import FatalError, program_name
from bot.config.keys import web_signing_key
from bot.config.settings import DEMO_LANGUAGE_FILE, Settings, demo_settings
from bot.framework.i18n import Language
from bot.framework.problems import Problem
from bot.framework.request import Context
from bot.lib.address import telegram_address
from bot.runtime.delivery.rate_limit import RateLimiter
from bot.runtime.http_server import start_http_server
from bot.runtime.metrics import Metrics
from bot.runtime.workers.watchdog import create_stop_event
from bot.sandbox.clock import SandboxClock
from bot.sandbox.control_api import DemoInfo
from bot.sandbox.demo import cluster as demo
from bot.sandbox.demo.content import load_content
from bot.sandbox.demo.driver import ChatDriver, InstantClock
from bot.sandbox.demo.hints import list_hints
from bot.sandbox.event_stream import EventStreams
from bot.sandbox.mailbox import FakeMailboxes
from bot.sandbox.quick_sign_in import QuickSignIn
from bot.sandbox.server import create_sandbox_app
from bot.sandbox.telegram.bot_api import BotApi
from bot.sandbox.telegram.fake import FakeTelegram
from bot.sandbox.telegram.in_process import InProcessRequest
from bot.sandbox.telegram.persistence import TelegramPersistence
from bot.sandbox.web_and_email import HostRouter
from storage.readonly import find_unsupported_schema
from storage.store import Store

log = structlog.get_logger(__name__)

BOT_ID = 4200000000
FAKE_MAILBOX_URL = SecretStr("imap://sandbox")
"""A mailbox that is never contacted. With one set, emails invite replies to the fake inbox."""
READY_FILE = "ready"
"""Written into a demo's folder when seeding has finished; holds "empty" if there is no cluster."""


def run_sandbox(settings: Settings, *, empty: bool, fresh: bool, listen_host: str = "") -> int:
    """Serve the demo in the default language until SIGTERM or SIGINT; return the exit code.

    With `empty`, a new demo gets its Telegram accounts but no cluster data. `fresh` first deletes
    the data of this language. The caller holds the lock of `settings.data_dir`.
    For `listen_host`, see `Sandbox.serve`.
    """
    english_dir = demo_settings(settings, Language.EN).data_dir
    with data_dir.exclusive_lock(english_dir):
        if fresh:
            folder = demo_settings(settings, settings.default_language).data_dir
            data_dir.clear(folder, keep=english_dir)
        return asyncio.run(Sandbox(settings, is_empty=empty).serve(listen_host))


class Sandbox:
    """The running demo. It survives restarts; the page can reset it or switch its language."""

    def __init__(self, settings: Settings, *, is_empty: bool) -> None:
        organisers = tuple(map(telegram_address, demo.ORGANISERS))
        overrides = {"organisers": organisers, "mailbox_url": FAKE_MAILBOX_URL}
        self._base_settings = settings.model_copy(update=overrides)
        self._is_empty = is_empty
        self._clock = SandboxClock()
        self._clock.listeners.append(self._save_clock_offset)
        self._token = f"{BOT_ID}:{secrets.token_urlsafe(26)}"  # random: prevents impersonation
        self._telegram = FakeTelegram(now=self._clock.now, token=self._token)
        self._metrics = Metrics()
        self._app: App | None = None
        self._shutdown = asyncio.Event()
        self._stop = asyncio.Event()
        self._bot_task: asyncio.Task[None] | None = None
        self._mailboxes = FakeMailboxes(self._local_now)
        self._web_routes: Sequence[BaseRoute] = ()
        self._demo = DemoInfo(is_ready=False)
        self._restart_lock = asyncio.Lock()
        self._select_demo(Language(settings.default_language))

    def _local_now(self) -> datetime:
        return self._clock.now().astimezone(self._settings.time_zone)

    def _select_demo(self, language: Language) -> None:
        """Use the settings, data folder and clock of this language. The bot must be stopped."""
        content = load_content(language)
        base = self._base_settings
        overrides = {}
        for name, value in content.settings.items():
            is_left_at_default = getattr(base, name) == Settings.model_fields[name].default
            if is_left_at_default:
                overrides[name] = value
        self._settings = demo_settings(base, language).model_copy(update=overrides)
        self._data_dir = self._settings.data_dir
        self._persistence = TelegramPersistence(self._data_dir / "telegram.db", self._telegram)
        self._clock.offset = self._load_clock_offset()
        self._telegram.bot_name = content.bot_name
        self._mailboxes.language = language
        _name, sender_address = parseaddr(self._settings.mail_from)
        self._mailboxes.sender = f"{self._settings.cluster_name} <{sender_address}>"
        self._demo.language = language
        self._demo.notes = demo.account_descriptions(language)
        (base.data_dir / DEMO_LANGUAGE_FILE).write_text(language, encoding="utf-8")

    async def serve(self, listen_host: str = "") -> int:
        """Start the server, load or seed the demo, and run until SIGTERM or SIGINT.

        Args:
            listen_host: Where to listen in a container whose port is published on the host's
                loopback. Links and the accepted Host headers remain those of loopback.
        """
        self._shutdown = create_stop_event()
        streams = EventStreams(self._telegram)
        bot_api = BotApi(self._telegram)
        router = HostRouter(
            self._build_chat_app(streams, bot_api),
            self._mailboxes,
            get_routes=lambda: self._web_routes,
            public_url=self._settings.public_url,
            chat_url=self._settings.own_url,
            on_email=self._receive_email,
        )
        host = listen_host or self._settings.http_host
        server = await start_http_server(router, host, self._settings.http_port)
        try:
            _print_address(self._settings)
            async with self._restart_lock:
                await self._start_bot()
            if self._demo.is_ready:
                _print_banner(self._settings, self._token)
            await self._shutdown.wait()
            async with self._restart_lock:
                await self._stop_bot()
        finally:
            streams.close()
            bot_api.close()
            await server.stop()
        return 0

    def _build_chat_app(self, streams: EventStreams, bot_api: BotApi) -> Starlette:
        health = health_routes(find_problems=self._list_problems, metrics=self._metrics.registry)
        return create_sandbox_app(
            self._telegram,
            self._clock,
            restart=self._restart,
            api=bot_api,
            streams=streams,
            demo=self._demo,
            zone=self._settings.time_zone.key,
            extra_routes=health,
        )

    async def _receive_email(self, email: IncomingEmail) -> None:
        if self._app:
            await build_email_receiver(self._app, self._mailboxes, self._clock.now).receive(email)

    def _list_problems(self) -> list[Problem]:
        if self._app and self._bot_task:
            return list_problems(self._app)
        return [STARTING]

    def _has_demo_to_keep(self) -> bool:
        """Return whether seeding was finished, and not with the schema of a development version."""
        is_seeded = (self._data_dir / READY_FILE).exists()
        return is_seeded and find_unsupported_schema(self._settings.database_path) is None

    async def _start_bot(self) -> None:
        if not (self._has_demo_to_keep() and self._persistence.load()):
            await self._seed_database()
        if self._shutdown.is_set():
            return
        self._app = await self._build_app()
        now = self._clock.now()
        await self._app.database.transaction(lambda store: demo.add_mailbox_addresses(store, now))
        self._stop = asyncio.Event()
        await self._app.telegram_startup.run_once()
        self._web_routes = self._build_web_routes(self._app)
        self._bot_task = asyncio.create_task(self._run_bot(self._app))
        self._autosave_task = asyncio.create_task(self._persistence.autosave())
        is_empty = (self._data_dir / READY_FILE).read_bytes() == b"empty"
        self._demo.guide = list_hints(is_empty=is_empty)
        self._demo.database = self._app.database
        self._demo.scheduler = self._app.scheduler
        self._demo.is_ready = True
        self._telegram.notify_change("people")

    def _build_web_routes(self, app: App) -> list[BaseRoute]:
        secret = web_signing_key(self._settings, "")
        sessions = SessionGuard(
            app.database, Authenticator(secret, is_secure=False), self._clock.now
        )
        website = build_web_routes(
            app,
            secret=secret,
            public_url=self._settings.public_url,
            mailer=self._mailboxes,
            now=self._clock.now,
            clock=self._clock.monotonic,
        )
        return [QuickSignIn(sessions, app.context, self._telegram).route, *website]

    async def _run_bot(self, app: App) -> None:
        backups = BackupWorker(app.settings, app.database, app.file_store, now=self._clock.now)
        app.context.availability.list_problems = self._list_problems
        await app.serve(self._stop, use_polling=True, extra_workers=[backups])

    async def _stop_bot(self) -> None:
        if self._app and self._bot_task:
            self._demo.is_ready = False
            self._web_routes = ()
            self._show_progress(0)
            self._stop.set()
            await self._bot_task
            self._bot_task = None
            await self._app.close()
            self._autosave_task.cancel()
            await asyncio.wait([self._autosave_task])

    async def _restart(self, language: Language | None) -> None:
        """Switch to the demo in `language`, or start the current one over if it is None."""
        async with self._restart_lock:
            await self._stop_bot()
            if language:
                self._select_demo(language)
            else:
                (self._data_dir / READY_FILE).unlink(missing_ok=True)
            self._mailboxes.clear()
            self._demo.failure = ""
            try:
                await self._start_bot()
            except FatalError as error:
                self._demo.failure = str(error)
                sys.stderr.write(f"{error}\n")

    async def _seed_database(self) -> None:
        """Recreate the database by scripting the bot, without waiting for rate limits.

        Raises:
            FatalError: If the script fails. The folder is then not marked as ready.
        """
        for name in (READY_FILE, "veche.db", "veche.db-wal", "veche.db-shm", "telegram.db"):
            (self._data_dir / name).unlink(missing_ok=True)
        self._telegram.clear()
        self._clock.offset = timedelta()
        instant = InstantClock(self._clock.now)
        # Scripted users would hit the flood limit, so its clock gains a minute at every reading.
        throttle_seconds = count(step=60)
        app = await self._build_app(
            rate_limiter=RateLimiter(1000, clock=instant.clock, sleep=instant.sleep),
            throttle_clock=lambda: next(throttle_seconds),
        )
        app.telegram_sender.charts.paused_until = math.inf  # drawing would slow the first start
        await app.database.disable_fsync()
        driver = ChatDriver(app, self._telegram, self._demo.language)
        await app.telegram_startup.run_once()
        demo.create_accounts(driver)
        try:
            if not self._is_empty:
                await self._seed_cluster_until_shutdown(driver)
            if self._shutdown.is_set():
                return  # the next start seeds it anew
            await app.database.transaction(self._save_cluster_settings)
        except Exception as error:
            log.debug("the demo could not be filled", exc_info=error)
            reason = " ".join(str(error).split())
            raise FatalError(
                f"The demo could not be filled ({reason}), but you can open an empty cluster with"
                f" `{program_name()} sandbox --empty`."
            ) from error
        finally:
            await app.close()
        _fsync(self._data_dir / "veche.db")
        self._persistence.save()
        marker = b"empty" if self._is_empty else b""
        (self._data_dir / READY_FILE).write_bytes(marker)

    async def _seed_cluster_until_shutdown(self, driver: ChatDriver) -> None:
        seeding = asyncio.create_task(demo.seed_cluster(driver, self._clock, self._show_progress))
        shutdown = asyncio.create_task(self._shutdown.wait())
        await asyncio.wait([seeding, shutdown], return_when=asyncio.FIRST_COMPLETED)
        shutdown.cancel()
        seeding.cancel()
        with suppress(asyncio.CancelledError):
            await seeding

    def _show_progress(self, percent: int) -> None:
        self._demo.percent_filled = percent
        self._telegram.notify_change("people")

    def _save_cluster_settings(self, store: Store) -> None:
        """Save the demo's settings, and let everybody sign in.

        A real cluster is closed until an organiser has signed in. Even the empty demo is open, so
        that the page's hints work in any order.
        """
        settings = replace(
            store.cluster_settings.get(),
            requires_identifiers=load_content(self._demo.language).requires_identifiers,
            has_had_organiser=True,
        )
        store.cluster_settings.save(settings)

    async def _build_app(
        self,
        rate_limiter: RateLimiter | None = None,
        throttle_clock: Callable[[], float] = time.monotonic,
    ) -> App:
        request = InProcessRequest(self._telegram)
        client = create_client(self._token, api_url="http://sandbox", request=request)
        try:
            database = await startup.open_configured_database(self._settings)
        except RefusedDataError as error:
            raise FatalError(f"{error}, or start the demo anew with `sandbox --fresh`") from None
        is_seeding = rate_limiter is not None
        metrics = None if is_seeding else self._metrics
        app = build_app(
            self._settings,
            client,
            database,
            now=self._clock.now,
            rate_limiter=rate_limiter,
            throttle_clock=throttle_clock,
            press_clock=lambda: self._clock.monotonic() + self._telegram.seconds_looked,
            metrics=metrics,
            mailer=self._mailboxes,
        )
        now = self._clock.now()

        def add_organisers(store: Store) -> None:
            startup.ensure_organisers(Context(now, store, app.context), self._settings.organisers)

        await database.transaction(add_organisers)
        return app

    def _load_clock_offset(self) -> timedelta:
        with suppress(OSError, ValueError):
            seconds = float((self._data_dir / "clock").read_text(encoding="utf-8"))
            return timedelta(seconds=seconds)
        return timedelta()

    def _save_clock_offset(self) -> None:
        seconds = self._clock.offset.total_seconds()
        (self._data_dir / "clock").write_text(str(seconds), encoding="utf-8")


def _fsync(path: Path) -> None:
    with path.open("r+b") as file:  # fsync may need the right to write
        os.fsync(file.fileno())


def _print_address(settings: Settings) -> None:
    sys.stdout.write(f"Preparing the demo. Open {settings.own_url} in a browser now.\n")
    sys.stdout.flush()


def _print_banner(settings: Settings, token: str) -> None:
    address = settings.own_url
    sys.stdout.write(
        f"The sandbox is open: {address}\n"
        f"What you do is kept in {settings.data_dir}; to start over, add --fresh.\n"
        f"For programs of yours, the Bot API of this start: {address}/bot{token}/\n"
    )
    sys.stdout.flush()
