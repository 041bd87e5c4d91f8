"""A server before the installation: its operator, and the fake Telegram that it can reach."""

from __future__ import annotations

from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager
from dataclasses import dataclass
from datetime import UTC, datetime
from functools import partial

from starlette.applications import Starlette

from bot.sandbox.telegram.bot_api import BotApi
from bot.sandbox.telegram.fake import FakeTelegram
from tests.deploy.installations import Installation
from tests.deploy.machine import Operator, as_root, create_operator
from tests.support.fake_telegram import TOKEN
from tests.support.http_server import serve_asgi

TELEGRAM_ADDRESS = "192.0.2.1"
"""Added to the loopback interface, since a container cannot reach 127.0.0.1. See RFC 5737."""


@dataclass
class Server:
    operator: Operator
    telegram: FakeTelegram
    settings: dict[str, str]
    """What the operator puts into `.env`."""
    installation: Installation


@asynccontextmanager
async def open_server(kind: type[Installation]) -> AsyncIterator[Server]:
    """Prepare the machine for an installation of this kind, and undo everything on leaving."""
    telegram = FakeTelegram(now=partial(datetime.now, UTC), token=TOKEN)
    contact = telegram.add_person("Оператор").id
    telegram.open_chat(contact)
    api = BotApi(telegram)
    async with AsyncExitStack() as stack:
        as_root(f"ip address add {TELEGRAM_ADDRESS}/32 dev lo")
        stack.callback(as_root, f"ip address delete {TELEGRAM_ADDRESS}/32 dev lo")
        application = Starlette(routes=api.routes)
        url = await stack.enter_async_context(serve_asgi(application, TELEGRAM_ADDRESS))
        stack.callback(api.close)
        operator = stack.enter_context(create_operator())
        installation = kind(operator)
        stack.push_async_callback(installation.remove)
        settings = {"BOT_TOKEN": TOKEN, "OPERATOR_CONTACT": str(contact), "TELEGRAM_API_URL": url}
        yield Server(operator, telegram, settings, installation)
