"""The link that appoints or restores an organiser, as the console prints it."""

from __future__ import annotations

import asyncio

from bot.app.admin.checks import load_app_context, probe_telegram, read_database
from bot.config.settings import Settings
from bot.features.people.staff import links
from bot.framework.app_context import AppContext
from bot.framework.request import Context
from bot.lib.address import TELEGRAM
from bot.runtime.clock import make_clock


def make_organiser_link(settings: Settings) -> dict[str, object]:
    """Return a new link's "code", "valid_until" and "instructions". Only reads the database.

    Raises:
        FatalError: If the bot has never been started, or the database cannot be read.
    """
    settings.check_secret_key()
    app = load_app_context(settings)
    now = make_clock(settings.test_clock_file)()
    code = read_database(
        settings, lambda store: links.make_code(Context(now, store, app), links.CONSOLE)
    )
    if settings.has_bot_token:
        asyncio.run(probe_telegram(settings, app.identity))  # learns the bot's name, if it can
    return {
        "code": code,
        "valid_until": (now + links.LIFETIME).astimezone(app.zone),
        "instructions": describe_use(app, code),
    }


def describe_use(app: AppContext, code: str) -> str:
    """Return an English phrase on how to use a code in each configured channel."""
    ways = [f"open {url}" for url in links.list_urls(app, code)]
    if TELEGRAM in app.channels and not app.identity.link:
        ways.insert(0, f'send the bot "/start {code}"')
    return " or ".join(ways)
