"""The sandbox's ASGI application."""

from __future__ import annotations

import re
from collections.abc import Awaitable, Callable, Sequence
from pathlib import Path

from starlette.applications import Starlette
from starlette.datastructures import Headers, MutableHeaders
from starlette.middleware import Middleware
from starlette.responses import FileResponse, JSONResponse
from starlette.routing import BaseRoute, Mount, Route
from starlette.staticfiles import StaticFiles
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from bot.channels.web.static_files import CachedStaticFiles
from bot.framework.i18n import Language
from bot.sandbox.clock import SandboxClock
from bot.sandbox.control_api import ControlApi, DemoInfo
from bot.sandbox.event_stream import EventStreams
from bot.sandbox.telegram.bot_api import BotApi
from bot.sandbox.telegram.fake import FakeTelegram

PAGE_DIR = Path(__file__).parent / "page"

CONTROL_API_PREFIX = "/sandbox/"
BOT_API_PREFIXES = ("/bot", "/file/bot")

_LOOPBACK_HOST = re.compile(
    r"(127\.0\.0\.1|localhost|\[::1\])(:\d{1,5})?", re.ASCII | re.IGNORECASE
)
_SECURITY_HEADERS = {
    "Content-Security-Policy": (
        "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; "
        "font-src 'self'; connect-src 'self'; "
        "form-action 'none'; base-uri 'none'; frame-ancestors 'none'"
    ),
    "X-Content-Type-Options": "nosniff",
    "X-Frame-Options": "DENY",
    "Referrer-Policy": "no-referrer",
    "Cross-Origin-Resource-Policy": "same-origin",
    "Cache-Control": "no-cache",
}


def create_sandbox_app(
    telegram: FakeTelegram,
    clock: SandboxClock,
    *,
    restart: Callable[[Language | None], Awaitable[None]],
    api: BotApi,
    streams: EventStreams,
    demo: DemoInfo,
    zone: str = "UTC",
    extra_routes: Sequence[BaseRoute] = (),
) -> Starlette:
    """Combine the chat page, the control API and the fake Bot API in one ASGI app.

    `restart` must repopulate the same `telegram`: with the demo in the given language, or with the
    initial data of the current one for None. `zone` is the IANA time zone of the page.
    `extra_routes` take precedence. Close `api` and `streams` before stopping the server, or it
    waits for their open requests.
    """
    control = ControlApi(telegram, clock, streams, restart, demo, zone)
    return Starlette(
        routes=[
            *extra_routes,
            *api.routes,
            Route("/", lambda _request: FileResponse(PAGE_DIR / "index.html")),
            Mount("/sandbox/site", CachedStaticFiles()),  # for the website's fonts and logo
            Mount("/sandbox/page", StaticFiles(directory=PAGE_DIR)),
            Mount("/sandbox", control.build_app()),
        ],
        middleware=[Middleware(OriginCheckMiddleware)],
        lifespan=api.open,
    )


class OriginCheckMiddleware:
    """Rejects foreign hosts and origins before the body is read; adds security headers."""

    def __init__(self, app: ASGIApp) -> None:
        self.app = app

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "http":
            await self.app(scope, receive, send)
            return
        error = _request_error(scope)
        if error is None:
            await self.app(scope, receive, _with_security_headers(send))
            return
        status, message = error
        response = JSONResponse({"error": message}, status_code=status)
        await response(scope, receive, _with_security_headers(send))


def _with_security_headers(send: Send) -> Send:
    async def send_with_headers(message: Message) -> None:
        if message["type"] == "http.response.start":
            headers = MutableHeaders(scope=message)
            for name, value in _SECURITY_HEADERS.items():
                headers.setdefault(name, value)
        await send(message)

    return send_with_headers


def _request_error(scope: Scope) -> tuple[int, str] | None:
    """Return (status, message) if the request must be rejected."""
    headers = Headers(scope=scope)
    hosts = headers.getlist("host")
    if len(hosts) != 1 or not _LOOPBACK_HOST.fullmatch(hosts[0]):
        return 421, "the sandbox answers on the loopback address only"
    is_post = scope["method"] not in {"GET", "HEAD"}
    is_control = is_post and scope["path"].startswith(CONTROL_API_PREFIX)
    is_bot_api = scope["path"].startswith(BOT_API_PREFIXES)  # its methods act even on GET
    if not (is_control or is_bot_api):
        return None
    # Clients other than browsers send neither header.
    origin = headers.get("origin")
    fetch_site = headers.get("sec-fetch-site", "same-origin")
    if origin not in {f"http://{hosts[0]}", None} or fetch_site not in {"same-origin", "none"}:
        return 403, "only the sandbox's own page may do this"
    content_type = headers.get("content-type", "").partition(";")[0].strip().lower()
    if is_control and content_type not in {"application/json", "multipart/form-data"}:
        return 415, "the body must be JSON, or a form with a file"
    return None
