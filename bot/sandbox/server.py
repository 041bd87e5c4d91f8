"""The sandbox's ASGI application."""

from __future__ import annotations

from collections.abc import AsyncIterator, Awaitable, Callable, Sequence
from contextlib import asynccontextmanager
from pathlib import Path

from starlette.applications import Starlette
from starlette.middleware import Middleware
from starlette.requests import Request
from starlette.responses import FileResponse
from starlette.routing import BaseRoute, Mount, Route
from starlette.staticfiles import StaticFiles

from bot.sandbox.clock import SandboxClock
from bot.sandbox.control_api import ControlApi, PageHelp
from bot.sandbox.event_stream import EventStreams
from bot.sandbox.origin_check import OriginCheckMiddleware
from bot.sandbox.telegram.bot_api import BotApi
from bot.sandbox.telegram.fake import FakeTelegram

PAGE_DIR = Path(__file__).parent / "page"


def create_sandbox_app(
    telegram: FakeTelegram,
    clock: SandboxClock,
    *,
    reset: Callable[[], Awaitable[None]],
    api: BotApi | None = None,
    streams: EventStreams | None = None,
    page_help: PageHelp | None = None,
    zone: str = "UTC",
    extra_routes: Sequence[BaseRoute] = (),
) -> Starlette:
    """Combine the chat page, the control API and the fake Bot API in one ASGI app.

    `reset` must clear and repopulate the same `telegram`. `zone` is the IANA time zone of the page.
    `extra_routes` take precedence. Close `api` and `streams` before stopping the server, or it
    waits for their open requests.
    """
    bot_api = api or BotApi(telegram)
    control = ControlApi(
        telegram, clock, streams or EventStreams(telegram), reset, page_help or PageHelp(), zone
    )

    @asynccontextmanager
    async def lifespan(_app: Starlette) -> AsyncIterator[None]:
        async with bot_api.open():
            yield

    return Starlette(
        routes=[
            *extra_routes,
            *bot_api.routes,
            Route("/", _serve_index),
            Mount("/sandbox/page", StaticFiles(directory=PAGE_DIR)),
            Mount("/sandbox", control.build_app()),
        ],
        middleware=[Middleware(OriginCheckMiddleware)],
        lifespan=lifespan,
    )


async def _serve_index(_request: Request) -> FileResponse:
    return FileResponse(PAGE_DIR / "index.html")
