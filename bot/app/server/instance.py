"""One run of a cluster in this process, from opening its database to closing it."""

from __future__ import annotations

import asyncio
import sys
from collections.abc import Callable, Sequence
from contextlib import AsyncExitStack, suppress
from datetime import datetime
from functools import partial

import structlog
from starlette.applications import Starlette
from starlette.routing import BaseRoute
from starlette.types import Receive, Scope, Send

from bot.app.admin import startup
from bot.app.admin.backups import BackupWorker
from bot.app.admin.checks import list_missing_safeguards
from bot.app.admin.engine import select_engine
from bot.app.admin.integrity import IntegrityWorker
from bot.app.admin.organiser_link import describe_use
from bot.app.admin.retired_texts import describe_retired_texts
from bot.app.composition import App, build_app, build_mailbox_poller, build_web_routes
from bot.app.server.health import list_problems
from bot.app.server.start_alerts import report_new_cluster, report_retired_texts
from bot.channels.telegram.client import create_configured_client
from bot.channels.telegram.startup import keep_connections_warm
from bot.channels.telegram.webhook import RawUpdate, webhook_route
from bot.channels.web.unavailable import unavailable_page
from bot.config import data_dir, keys
from bot.config.cluster_marker import write_marker
from bot.config.errors import program_name
from bot.config.logs import Redactor
from bot.config.settings import Settings
from bot.lib.address import TELEGRAM
from bot.lib.threads import run_in_thread
from bot.runtime import http_server
from bot.runtime.metrics import Metrics
from bot.runtime.workers.base import Worker
from storage.database import DatabaseUnavailableError

log = structlog.get_logger("veche.serve")


class Instance:
    """An App with its HTTP routes. It is served once; see `open_instance`."""

    def __init__(
        self, app: App, routes: Sequence[BaseRoute], first_code: str = "", *, is_new: bool = False
    ) -> None:
        """Create the instance. `first_code` is for the first organiser's link, if one is needed."""
        self.app = app
        app.context.availability.list_problems = partial(list_problems, app)
        self._first_code = first_code
        self._is_new = is_new
        self.stop = asyncio.Event()
        """The event that ends `serve`. Also set if the token is refused and there is no website."""
        self.is_online = TELEGRAM not in app.context.channels
        """False until Telegram, if it is used, has accepted the token."""
        self._connected = asyncio.Event()
        self._requests: set[asyncio.Future[None]] = set()
        if app.settings.webhook_url:
            path = app.settings.webhook_path
            secret = app.settings.webhook_secret.get_secret_value()
            routes = [webhook_route(path, secret=secret, accept=self.accept_update), *routes]
        self._http_app = Starlette(
            routes=routes,
            exception_handlers={DatabaseUnavailableError: lambda *_: unavailable_page()},
        )

    async def serve(self) -> None:
        """Run the workers until `stop` is set.

        Raises:
            FatalError: If Telegram refuses the token and there is no website.
        """
        app = self.app
        settings = app.settings
        has_telegram = TELEGRAM in app.context.channels
        workers: list[Worker] = [
            BackupWorker(settings, app.database, app.file_store, now=app.now),
            IntegrityWorker(app),
        ]
        if mailbox_poller := build_mailbox_poller(app, app.now):
            workers.append(mailbox_poller)
        channel_tasks = []
        if has_telegram:
            channel_tasks.append(asyncio.create_task(self._start_telegram_or_stop()))
            warming = keep_connections_warm(app.telegram_sender, self.stop)
            channel_tasks.append(asyncio.create_task(warming))
        if app.smtp_client:
            channel_tasks.append(asyncio.create_task(app.smtp_client.monitor()))
        report = report_new_cluster if self._is_new else report_retired_texts
        for contact in settings.operator_contact:
            channel_tasks.append(asyncio.create_task(report(settings, app.context, contact)))
        use_polling = has_telegram and not settings.webhook_url
        try:
            await app.serve(
                self.stop, use_polling=use_polling, connected=self._connected, extra_workers=workers
            )
        finally:
            for task in channel_tasks:
                task.cancel()  # a hanging call must not delay shutdown
        if self._requests:
            await asyncio.wait(self._requests, timeout=http_server.SHUTDOWN_TIMEOUT_SECONDS)
        for task in channel_tasks:
            with suppress(asyncio.CancelledError):
                await task

    async def discard(self, serving: asyncio.Task[None]) -> None:
        """Stop sending at once, because another process may have taken over; await `serving`."""
        self.app.telegram_outbox.cancel_sends()
        if self.app.email_outbox:
            self.app.email_outbox.cancel_sends()
        await self.app.telegram_sender.close()
        with suppress(DatabaseUnavailableError):
            await serving

    async def answer(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Answer an HTTP request; `serve` waits briefly for it before the database is closed."""
        answered = asyncio.get_running_loop().create_future()
        self._requests.add(answered)
        try:
            await self._http_app(scope, receive, send)
        finally:
            self._requests.remove(answered)
            answered.set_result(None)

    async def accept_update(self, update: RawUpdate) -> None:
        """Process an update; during shutdown, reject it so that Telegram sends it again."""
        if self.stop.is_set():
            raise DatabaseUnavailableError
        await self.app.update_receiver.accept_json(update)

    async def _start_telegram_or_stop(self) -> None:
        try:
            await self.app.telegram_startup.connect_with_retries(self.stop)
            if not self.stop.is_set():
                self.is_online = True
                self._connected.set()
                link = self.app.context.identity.link
                _print_line(f"The bot is online: {link}")
                if self._first_code:  # only now is the bot's name known
                    _print_first_link(self.app, self._first_code)
                await asyncio.gather(
                    self.app.telegram_startup.keep_profile_current(self.stop),
                    self.app.telegram_startup.watch_webhook(self.stop),
                )
        except BaseException:
            self.stop.set()
            raise


async def open_instance(
    settings: Settings,
    resources: AsyncExitStack,
    now: Callable[[], datetime],
    metrics: Metrics,
    redactor: Redactor,
    *,
    owner_name: str,
) -> Instance:
    """Take ownership of a cluster, build it and print its status. `resources` releases it.

    For `owner_name` and the errors, see `open_configured_database`.
    """
    data_dir.ensure_private_dir(settings.data_dir)
    if not settings.uses_postgres:  # a schema is checked under its lock, when it is opened
        await run_in_thread(select_engine, settings)  # refuses a lost or damaged file
    settings = keys.with_webhook_secret(settings)
    redactor.add_secret(settings.webhook_secret.get_secret_value())
    app = await _open_app(settings, now, metrics, owner_name)
    resources.push_async_callback(app.close)
    routes = await _web_routes(app) if settings.public_url else ()
    is_new = await startup.is_new_database(app.database)
    if is_new:
        log.warning("an empty cluster was created: if you had one, stop and restore its backup")
    if not settings.cluster_created:
        write_marker(now().date())
    for note in list_missing_safeguards(settings) + describe_retired_texts(settings):
        log.warning(note)
    first_code = await _bootstrap_and_print_status(app)
    return Instance(app, routes, first_code, is_new=is_new)


async def _open_app(
    settings: Settings, now: Callable[[], datetime], metrics: Metrics, owner_name: str
) -> App:
    client = create_configured_client(settings)
    database = await startup.open_configured_database(settings, owner_name=owner_name)
    try:
        return build_app(settings, client, database, now=now, metrics=metrics)
    except BaseException:
        await database.close()  # its threads would keep the process alive
        raise


async def _web_routes(app: App) -> Sequence[BaseRoute]:
    last_restore = await app.database.read(lambda store: store.journal.find_last_restore_hash())
    return build_web_routes(
        app,
        secret=keys.web_signing_key(app.settings, last_restore or ""),
        public_url=app.settings.public_url,
        mailer=app.mailer,
        now=app.now,
    )


async def _bootstrap_and_print_status(app: App) -> str:
    """Print URLs, warnings and, if there is no organiser, a link; return its code or ""."""
    settings = app.settings
    code = await startup.bootstrap_cluster(app.database, app.context, settings, app.now())
    _print_line(f'Starting the cluster "{app.context.cluster_name}".')
    if await startup.is_sqlite_data_left_behind(app.database, settings):
        _print_line(
            f"WARNING: the data in {settings.database_path} are not served: DATABASE_URL names "
            "PostgreSQL, and nothing was restored there. Stop the bot and either clear "
            "DATABASE_URL or move the data with "
            f'"{program_name()} restore --force {settings.database_path}".'
        )
    if app.context.public_url:
        _print_line(f"The members' pages: {app.context.public_url}")
    if code:
        _print_first_link(app, code)
    return code


def _print_first_link(app: App, code: str) -> None:
    _print_line(f"No organiser yet. To become one, {describe_use(app.context, code)}")


def _print_line(line: str) -> None:
    sys.stdout.write(f"{line}\n")
    sys.stdout.flush()
