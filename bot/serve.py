"""Start-up and shutdown of the production process: HTTP server, workers and signals."""

from __future__ import annotations

import asyncio
import gc
import secrets
import signal
import sys
from collections.abc import Callable, Sequence
from contextlib import suppress
from datetime import datetime
from functools import partial

import uvloop
from prometheus_client import CollectorRegistry
from starlette.applications import Starlette
from starlette.routing import BaseRoute

from bot.address import TELEGRAM
from bot.admin import command_runner, startup
from bot.admin.backups import BackupWorker
from bot.admin.database_errors import check_database_integrity
from bot.admin.organisers import organiser_code_instructions
from bot.app import App, build_app, build_mailbox_poller, build_web_routes
from bot.channels.email.smtp import SmtpClient
from bot.channels.telegram.client import create_client
from bot.channels.telegram.webhook import RawUpdate, webhook_route
from bot.config.data_dir import WEB_SECRET_FILE, read_or_create_secret
from bot.config.settings import Settings
from bot.core.clock import SteadyClock, make_clock
from bot.core.http_server import start_http_server
from bot.core.workers.base import Worker
from bot.core.workers.watchdog import ClockMonitor, Watchdog, exit_after
from bot.health import health_routes, readiness_problems
from bot.metrics import Metrics
from bot.threads import run_in_thread
from storage.database import DatabaseUnavailableError

SHUTDOWN_TIMEOUT_SECONDS = 8.0
NO_BOT_PLACEHOLDER = "0:none"
"""Used to build the client when Telegram is not configured; never sent anywhere."""


def run(settings: Settings) -> int:
    """Run the bot and its HTTP server until SIGTERM or SIGINT, then return exit code 0."""
    # A flood of connections causes full garbage collections; they need not scan the imported code.
    gc.freeze()
    return uvloop.run(_run(settings))


async def _run(settings: Settings) -> int:
    stop, metrics = create_stop_event(), Metrics()
    now = make_clock(settings.test_clock_file)
    app = await _open_app(settings, metrics, now)
    try:
        server = await start_http_server(
            _build_http_app(app, metrics.registry, stop, now),
            settings.http_host,
            settings.http_port,
        )
        try:
            async with command_runner.serve_console_commands(app, now):
                await _bootstrap_and_print_status(app, now())
                poller = build_mailbox_poller(app, now)
                workers: list[Worker | None] = [
                    BackupWorker(settings, app.database, app.file_store, now=now),
                    poller,
                    Watchdog(app.database),
                ]
                if isinstance(now, SteadyClock):
                    workers.append(ClockMonitor(now, app.alert_organisers))
                await _serve_app(app, stop, *filter(None, workers))
        finally:
            await server.stop()
    finally:
        await app.close()
    return 0


async def _open_app(settings: Settings, metrics: Metrics, now: Callable[[], datetime]) -> App:
    token = settings.bot_token.get_secret_value()
    proxy = settings.proxy_url.get_secret_value()
    client = create_client(
        token or NO_BOT_PLACEHOLDER, api_url=settings.telegram_api_url, proxy_url=proxy
    )
    await run_in_thread(check_database_integrity, settings)
    database = await startup.open_configured_database(settings)
    try:
        app = build_app(settings, client, database, now=now, metrics=metrics)
        app.alarms.extend(await startup.list_journal_alarms(database))
    except BaseException:
        await database.close()  # its threads would keep the process alive
        raise
    return app


def create_stop_event() -> asyncio.Event:
    """Return an event that SIGTERM and SIGINT set.

    The process is ended SHUTDOWN_TIMEOUT_SECONDS after the signal if it has not exited by then.
    """
    stop, loop = asyncio.Event(), asyncio.get_running_loop()

    def request_stop() -> None:
        stop.set()
        exit_after(SHUTDOWN_TIMEOUT_SECONDS)  # the watchdog may have postponed it meanwhile

    def on_signal(*_: object) -> None:
        if not stop.is_set():
            exit_after(SHUTDOWN_TIMEOUT_SECONDS)
            loop.call_soon_threadsafe(request_stop)

    for signal_number in (signal.SIGTERM, signal.SIGINT):
        signal.signal(signal_number, on_signal)  # runs even while the event loop is blocked
    return stop


def _build_http_app(
    app: App, metrics: CollectorRegistry, stop: asyncio.Event, now: Callable[[], datetime]
) -> Starlette:
    settings = app.settings
    routes = health_routes(readiness_check=partial(readiness_problems, app), metrics=metrics)
    if settings.webhook_url:
        secret = settings.webhook_secret.get_secret_value()
        accept = partial(_accept_webhook_update, app, stop=stop)
        routes.append(webhook_route(settings.webhook_path, secret=secret, accept=accept))
    web_routes = _web_routes(app, now) if settings.public_url else ()
    return Starlette(routes=[*routes, *web_routes])


def _web_routes(app: App, now: Callable[[], datetime]) -> Sequence[BaseRoute]:
    settings = app.settings
    path = settings.data_dir / WEB_SECRET_FILE
    secret = read_or_create_secret(path, generate=lambda: secrets.token_urlsafe(32))
    send = app.mailer.send if app.mailer else None
    token = settings.bot_token.get_secret_value()
    return build_web_routes(
        app,
        secret=secret,
        public_url=settings.public_url,
        send_email=send,
        now=now,
        bot_token=token,
    )


async def _accept_webhook_update(app: App, update: RawUpdate, stop: asyncio.Event) -> None:
    """Process an update; during shutdown, reject it so that Telegram sends it again."""
    if stop.is_set():
        raise DatabaseUnavailableError
    await app.update_receiver.accept_json(update)


async def _serve_app(app: App, stop: asyncio.Event, *extra_workers: Worker) -> None:
    has_telegram = TELEGRAM in app.context.channels
    use_polling = has_telegram and not app.settings.webhook_url
    if not has_telegram and isinstance(app.mailer, SmtpClient):
        channel_task = asyncio.create_task(app.mailer.monitor())
    else:
        channel_task = asyncio.create_task(_start_telegram_or_stop(app, stop))
    try:
        await app.serve(stop, use_polling=use_polling, extra_workers=extra_workers)
    finally:
        channel_task.cancel()  # a hanging call must not delay shutdown
    with suppress(asyncio.CancelledError):
        await channel_task


async def _start_telegram_or_stop(app: App, stop: asyncio.Event) -> None:
    try:
        await app.telegram_startup.connect_with_retries(stop)
        if not stop.is_set():
            _print_line(f"The bot is online: {app.context.identity.link}")
            await app.telegram_startup.publish_profile_with_retries(stop)
    except BaseException:
        stop.set()
        raise


async def _bootstrap_and_print_status(app: App, now: datetime) -> None:
    """Print URLs, warnings and, if there is no organiser yet, a sign-up code."""
    settings = app.settings
    readiness_url = f"http://{settings.http_host}:{settings.http_port}/readyz"
    _print_line(f"Veche serves {settings.cluster_name}; {readiness_url} tells whether it is ready.")
    for alarm in app.alarms:
        _print_line(f"ALARM: {alarm}. Compare with a backup; `check` reports it too.")
    if not (settings.operator_name and settings.operator_address):
        _print_line("OPERATOR_NAME and OPERATOR_ADDRESS: nobody can register until both are set.")
    if app.context.public_url:
        _print_line(f"The members' pages: {app.context.public_url}")
    code = await startup.bootstrap_cluster(app.database, settings, now)
    if code:
        instructions = organiser_code_instructions(app.context, code)
        _print_line(
            f"No organiser yet. One-time code, valid for 30 minutes: {code} ({instructions})"
        )
    if pending := await app.database.read(lambda store: store.organisers.list_appointments()):
        addresses = ", ".join(address.value for address in pending)
        _print_line(f"Organisers who have not signed in yet: {addresses}")


def _print_line(line: str) -> None:
    sys.stdout.write(f"{line}\n")
    sys.stdout.flush()
