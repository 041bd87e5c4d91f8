"""Start-up and shutdown of the production process: HTTP server, workers and signals."""

from __future__ import annotations

import asyncio
import secrets
import signal
import sys
from contextlib import suppress
from typing import TYPE_CHECKING

import uvloop
from prometheus_client import CollectorRegistry
from starlette.applications import Starlette

from bot.address import TELEGRAM
from bot.admin import commands, startup
from bot.admin.backup_worker import Keeper
from bot.admin.errors import check_is_whole
from bot.admin.organisers import way_of
from bot.app import App, build, correspondence
from bot.channels.telegram.client import connect
from bot.channels.telegram.webhook import Update, webhook_route
from bot.config.data_dir import kept_secret
from bot.core.clock import clock
from bot.core.http_server import health_routes, serve
from bot.threads import run_in_thread
from bot.web_app import page_routes
from storage.database import Busy

if TYPE_CHECKING:
    from collections.abc import Sequence
    from datetime import datetime

    from starlette.routing import BaseRoute

    from bot.config.settings import Settings
    from bot.core.worker import Worker


NO_BOT = "0:none"
"""Used to build the client when Telegram is not configured; never sent anywhere."""


def run(settings: Settings) -> int:
    """Run the bot and its HTTP server until SIGTERM or SIGINT, then return exit code 0."""
    return uvloop.run(_run(settings))


async def _run(settings: Settings) -> int:
    stop, metrics = stop_signal(), CollectorRegistry()
    now = clock(settings.test_clock_file)
    app = await _opened(settings, metrics)
    try:
        server = await serve(_site(app, metrics, stop), settings.http_host, settings.http_port)
        try:
            async with commands.served(app, now):
                await _announce(app, now())
                mailbox = correspondence(app, now)
                beside = [Keeper(settings, app.database, now=now), *([mailbox] if mailbox else [])]
                await _introduced_and_served(app, stop, *beside)
        finally:
            await server.stop()
    finally:
        await app.close()
    return 0


async def _opened(settings: Settings, metrics: CollectorRegistry) -> App:
    token = settings.bot_token.get_secret_value()
    proxy = settings.proxy_url.get_secret_value()
    client = connect(token or NO_BOT, api_url=settings.telegram_api_url, proxy_url=proxy)
    await run_in_thread(check_is_whole, settings)
    database = await startup.opened(settings)
    now = clock(settings.test_clock_file)
    try:
        app = build(settings, client, database, now=now, metrics=metrics)
        app.alarms.extend(await startup.alarms(database))
    except BaseException:
        await database.close()  # its threads would keep the process alive
        raise
    return app


def stop_signal() -> asyncio.Event:
    """Install handlers for SIGTERM and SIGINT and return the event that they set."""
    stop = asyncio.Event()
    for number in (signal.SIGTERM, signal.SIGINT):
        asyncio.get_running_loop().add_signal_handler(number, stop.set)
    return stop


def _site(app: App, metrics: CollectorRegistry, stop: asyncio.Event) -> Starlette:
    settings, routes = app.settings, health_routes(reasons=app.reasons, metrics=metrics)
    if settings.webhook_url:
        secret = settings.webhook_secret.get_secret_value()
        routes.append(
            webhook_route(
                settings.webhook_path,
                secret=secret,
                accept=lambda update: _accept(app, update, stop),
            )
        )
    pages = _pages(app) if settings.public_url else ()
    return Starlette(routes=[*routes, *pages])


def _pages(app: App) -> Sequence[BaseRoute]:
    settings = app.settings
    path = settings.data_dir / "page_secret"
    secret = kept_secret(path, make=lambda: secrets.token_urlsafe(32))
    now, send = clock(settings.test_clock_file), app.office.send if app.office else None
    token = settings.bot_token.get_secret_value()
    return page_routes(
        app, secret=secret, address=settings.public_url, send=send, now=now, token=token
    )


async def _accept(app: App, update: Update, stop: asyncio.Event) -> None:
    """Process an update; during shutdown, reject it so that Telegram sends it again."""
    if stop.is_set():
        raise Busy
    await app.intake.accept_json(update)


async def _introduced_and_served(app: App, stop: asyncio.Event, *beside: Worker) -> None:
    if TELEGRAM not in app.context.channels:
        await app.serve(stop, polls=False, beside=beside)
        return
    introducing = asyncio.create_task(_introduced_or_ended(app, stop))
    try:
        await app.serve(stop, polls=not app.settings.webhook_url, beside=beside)
    finally:
        introducing.cancel()  # a hanging call must not delay shutdown
    with suppress(asyncio.CancelledError):
        await introducing


async def _introduced_or_ended(app: App, stop: asyncio.Event) -> None:
    try:
        await _introduced(app, stop)
    except BaseException:
        stop.set()
        raise


async def _introduced(app: App, stop: asyncio.Event) -> None:
    await app.introduction.keep_trying(stop)
    if stop.is_set():
        return
    _say(f"The bot answers: {app.context.identity.link}")
    await app.introduction.keep_describing(stop)


async def _announce(app: App, now: datetime) -> None:
    """Print URLs, warnings and, if there is no organiser yet, a sign-up code."""
    settings = app.settings
    ready = f"http://{settings.http_host}:{settings.http_port}/readyz"
    _say(f"Veche serves {settings.cluster_name}; {ready} tells whether it is ready.")
    for alarm in app.alarms:
        _say(f"ALARM: {alarm}. Compare a copy; `check` says it again.")
    if not (settings.operator_name and settings.operator_address):
        _say("OPERATOR_NAME and OPERATOR_ADDRESS: nobody can register until both are set.")
    if app.context.public_url:
        _say(f"The members' pages: {app.context.public_url}")
    code = await startup.seated(app.database, settings, now)
    if code:
        way = way_of(app.context, code)
        _say(f"No organiser yet. This code makes one, for 30 minutes and once: {code} ({way})")
    if waiting := await app.database.read(lambda store: store.organisers.list_appointments()):
        _say(f"Organisers who have not come yet: {', '.join(who.value for who in waiting)}")


def _say(line: str) -> None:
    sys.stdout.write(f"{line}\n")
    sys.stdout.flush()
