"""Limits on the rate and size of page requests, and the pages that explain an error."""

from __future__ import annotations

import asyncio
import re
from collections.abc import Awaitable, Callable, Hashable
from contextlib import suppress
from functools import partial

from cachetools import FIFOCache
from python_multipart.multipart import parse_options_header
from starlette.exceptions import HTTPException
from starlette.middleware.errors import ServerErrorMiddleware
from starlette.middleware.exceptions import ExceptionMiddleware
from starlette.requests import ClientDisconnect, Request
from starlette.responses import HTMLResponse, Response
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from bot.channels.web.rendering import PageRenderer
from bot.channels.web.security_headers import SECURITY_HEADERS
from bot.channels.web.sessions import (
    MAX_FIELD_CHARS,
    MAX_FORM_BYTES,
    MAX_FORM_FIELDS,
    MAX_FORM_FILES,
    MAX_URL_ENCODED_BYTES,
    is_multipart,
)
from bot.channels.web.unavailable import RETRY_SOON
from bot.framework.screen import Text
from bot.lib.parsing.text import MAX_MESSAGE_UTF16_UNITS
from bot.lib.rate_limit import RateLimit
from bot.runtime.file_store import MAX_FILE_BYTES
from bot.runtime.http_server import client_network
from storage.database import DatabaseUnavailableError

MAX_UPLOAD_BYTES = 3 * MAX_FILE_BYTES
MAX_OPEN_REQUESTS = 16
"""The limit for one session, which bounds the memory and temporary files that it can hold."""

SESSION_BURST = 120
ANONYMOUS_BURST = 600
"""The requests that one network may make at once: enough for a hall of sixty to sign in."""

_MAX_KEPT_ERROR_PAGES = 20
_MANY_PART_OPTIONS = re.compile(rb"\r\n(?i:content-disposition):(?:[^\r;]*+;){20}")


class RequestLimits:
    """ASGI middleware that answers too frequent or too large requests with an explanation.

    Each session has its own allowance; anonymous visitors share that of their network. Anonymous
    requests count once answered, so unfinished ones cannot stop a neighbour from signing in.
    """

    def __init__(self, app: ASGIApp, pages: PageRenderer, clock: Callable[[], float]) -> None:
        handlers = {
            400: self._refuse_body,
            404: self._report_missing,
            405: self._report_missing,
            413: self._refuse_body,
            507: self._report_no_space,
            DatabaseUnavailableError: self._report_busy,
        }
        self._app = ServerErrorMiddleware(ExceptionMiddleware(app, handlers), self._report_failure)
        self._pages = pages
        self._sessions = RateLimit(clock, burst=SESSION_BURST, interval_seconds=0.2)
        self._networks = RateLimit(clock, burst=ANONYMOUS_BURST, interval_seconds=0.05)
        self._open_requests: list[str] = []
        self._error_pages: FIFOCache[Hashable, bytes] = FIFOCache(_MAX_KEPT_ERROR_PAGES)
        """By status, language and the cluster's settings, which give the name and the logo."""

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        request = Request(scope, receive)
        visitor = self._pages.auth.read_session_cookie(request)
        network = client_network(request.client)
        with suppress(ClientDisconnect):
            if visitor and self._admits(visitor.session_key):
                await self._serve_session(visitor.session_key, request, send)
            elif not visitor and self._networks.allows(network):
                await self._app(scope, _limit_body(request, MAX_FORM_BYTES), send)
                self._networks.charge(network)
            else:
                response = self._error_page(
                    request, 429, Text("page-too-often"), Text("flood-warning")
                )
                response.headers["Retry-After"] = "60"
                response.headers["Connection"] = "close"  # drops any pipelined requests
                await response(scope, receive, send)

    def _admits(self, session_key: str) -> bool:
        open_count = self._open_requests.count(session_key)
        return open_count < MAX_OPEN_REQUESTS and self._sessions.allows(session_key)

    async def _serve_session(self, session_key: str, request: Request, send: Send) -> None:
        max_bytes = MAX_URL_ENCODED_BYTES
        if is_multipart(request):
            is_upload = request.scope["path"].startswith("/forms/")
            max_bytes = MAX_UPLOAD_BYTES if is_upload else MAX_FORM_BYTES
        receive = _limit_body(request, max_bytes)
        self._sessions.charge(session_key)
        self._open_requests.append(session_key)
        try:
            await self._app(request.scope, receive, partial(_send_and_drain, send))
        finally:
            self._open_requests.remove(session_key)

    async def _refuse_body(self, request: Request, _error: Exception) -> Response:
        message = Text.of(
            "page-too-large",
            characters=MAX_MESSAGE_UTF16_UNITS,
            pasted=MAX_FIELD_CHARS,
            files=MAX_FORM_FILES,
        )
        return self._error_page(request, 413, Text("page-refused"), message)

    async def _report_no_space(self, request: Request, _error: Exception) -> Response:
        return self._error_page(request, 507, Text("page-refused"), Text("page-no-space"))

    async def _report_missing(self, request: Request, error: Exception) -> Response:
        status = error.status_code if isinstance(error, HTTPException) else 404
        return self._error_page(request, status, Text("page-missing"), Text("page-missing-hint"))

    async def _report_busy(self, request: Request, _error: Exception) -> Response:
        response = self._error_page(request, 503, Text("page-down"), Text("page-down-hint"))
        response.headers.update(RETRY_SOON)
        return response

    async def _report_failure(self, request: Request, error: Exception) -> Response:
        """Apologise for a bug. The middleware then raises it again, for the server's log."""
        if isinstance(error, ClientDisconnect):
            raise error
        return self._error_page(request, 500, Text("page-failed"), Text("page-failed-hint"))

    def _error_page(self, request: Request, status: int, title: Text, message: Text) -> Response:
        """Return the page, which is rendered only once, so that refusing a flood costs little."""
        language = self._pages.browser_language(request)
        key = (status, language, self._pages.app_context.cluster.get())
        if key not in self._error_pages:
            page = self._pages.render_template(
                "error.html", language, heading=title, message=message
            )
            self._error_pages[key] = bytes(page.body)
        return HTMLResponse(self._error_pages[key], status, headers=SECURITY_HEADERS)


class QueuedResponse(Response):
    """A large response that is built only in its turn, and keeps the turn until it is read."""

    def __init__(self, turns: asyncio.Semaphore, build: Callable[[], Awaitable[Response]]) -> None:
        super().__init__()
        self._turns = turns
        self._build = build

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        async with self._turns:
            response = await self._build()
            await response(scope, receive, partial(_send_and_drain, send))


async def _send_and_drain(send: Send, message: Message) -> None:
    """Keep the request open until the client has read the response."""
    if message.get("body") and not message.get("more_body"):
        await send({**message, "more_body": True})
        message = {**message, "body": b""}
    await send(message)


def _limit_body(request: Request, max_bytes: int) -> Receive:
    """Wrap `receive` to raise HTTPException 413 for a body that is too large or slow to parse.

    Starlette's size limit forces a plain-text answer, and its field limits miss what the parser
    reads byte by byte: separators that start no field, padding after a boundary, part options.
    """
    content_type = request.headers.get("content-type", "")
    has_extra_options = content_type.count(";") > 1  # such as the slow charset "punycode"
    separator = b"&"
    if content_type.lower().startswith("multipart/") and not has_extra_options:
        _, options = parse_options_header(content_type)
        if boundary := options.get(b"boundary"):
            separator = b"--" + boundary
    size = 0
    separator_count = 0
    tail = b""  # the end of the previous chunk, in which a separator may have begun

    async def receive() -> Message:
        nonlocal size, separator_count, tail
        if has_extra_options or int(request.headers.get("content-length", 0)) > max_bytes:
            raise HTTPException(413)
        message = await request.receive()
        data = tail + message.get("body", b"")
        size += len(data) - len(tail)
        separator_count += data.count(separator) - tail.count(separator)
        tail = data[-len(separator) - len(b"--") :]
        is_padded = any(separator + end in data for end in (b" ", b"\t", b"-- ", b"--\t"))
        is_slow = is_padded or _MANY_PART_OPTIONS.search(data)
        if size > max_bytes or separator_count > MAX_FORM_FIELDS + MAX_FORM_FILES or is_slow:
            raise HTTPException(413)
        return message

    return receive
