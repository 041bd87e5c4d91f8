"""The sandbox as one web application: the chat page, its control and the Bot API side by side."""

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
from bot.sandbox.control_api import Control, Legend
from bot.sandbox.event_stream import Streams
from bot.sandbox.origin_check import Gate
from bot.sandbox.telegram.bot_api import BotApi
from bot.sandbox.telegram.fake import Telegram

PAGE = Path(__file__).parent / "page"


def site(
    telegram: Telegram,
    clock: SandboxClock,
    *,
    reset: Callable[[], Awaitable[None]],
    api: BotApi | None = None,
    streams: Streams | None = None,
    legend: Legend | None = None,
    zone: str = "UTC",
    more_routes: Sequence[BaseRoute] = (),
) -> Starlette:
    """Put the page, its control and the Bot API together; `more_routes` come first.

    `reset` empties the same `telegram` and fills it again. `zone` is the zone of all times on
    the page. Keep `api` and `streams` and close both before the server is told to stop: it waits
    for them.
    """
    door = api or BotApi(telegram)
    control = Control(
        telegram, clock, streams or Streams(telegram), reset, legend or Legend(), zone
    )

    @asynccontextmanager
    async def lifespan(_site: Starlette) -> AsyncIterator[None]:
        async with door.open():
            yield

    return Starlette(
        routes=[
            *more_routes,
            *door.routes,
            Route("/", _page),
            Mount("/sandbox/page", StaticFiles(directory=PAGE)),
            Mount("/sandbox", control.routes()),
        ],
        middleware=[Middleware(Gate)],
        lifespan=lifespan,
    )


async def _page(_request: Request) -> FileResponse:
    return FileResponse(PAGE / "index.html")
