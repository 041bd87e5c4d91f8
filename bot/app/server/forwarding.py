"""Passes an HTTP request on to the worker that owns its cluster."""

from __future__ import annotations

from collections.abc import Awaitable, Iterable
from contextlib import AsyncExitStack, aclosing, suppress
from functools import cached_property

import httpx
import structlog
from starlette.requests import ClientDisconnect, Request
from starlette.types import Send

from bot.channels.web.unavailable import unavailable_page
from bot.config.keys import sign_request, verify_request
from bot.config.settings import Settings
from bot.lib.threads import wait_for_first

FORWARDED_HEADER = "Veche-Forwarded"
CONNECT_TIMEOUT_SECONDS = 3.0
READ_TIMEOUT_SECONDS = 120.0
KEEPALIVE_SECONDS = 2.0
"""How long an idle connection is kept.

This is less than Uvicorn's five seconds, so that the owner never closes one as we begin to use it.
"""
_UNFORWARDED_HEADERS = frozenset(
    {b"connection", b"keep-alive", b"transfer-encoding", b"te", b"upgrade", b"expect", b"date"}
)
"""Headers that describe one connection (RFC 9110, section 7.6.1), or that our own server adds."""

log = structlog.get_logger("veche.forwarding")


class Forwarder:
    """Streams requests and responses, so that the owner's limits on bodies apply unchanged."""

    def __init__(self) -> None:
        self._resources = AsyncExitStack()

    @cached_property
    def _transport(self) -> httpx.AsyncHTTPTransport:
        """The connections. Preparing them is slow, and most processes never forward a request."""
        # A client would add headers of its own, and keep one visitor's cookies for the next.
        transport = httpx.AsyncHTTPTransport(
            limits=httpx.Limits(max_connections=None, keepalive_expiry=KEEPALIVE_SECONDS)
        )
        self._resources.push_async_callback(transport.aclose)
        return transport

    async def forward(
        self,
        request: Request,
        send: Send,
        settings: Settings,
        owner: str,
        replaced: Awaitable[None],
    ) -> None:
        """Relay the answer of the worker at the URL `owner`, or answer 503 if it gives none.

        `replaced` completes when that worker loses the cluster: a frozen one would never answer.
        """
        has_started = False

        async def relay() -> None:
            nonlocal has_started
            async with aclosing(await self._send_request(request, settings, owner)) as response:
                has_started = True
                headers = _end_to_end_headers(response.headers.raw)
                start = {"status": response.status_code, "headers": headers}
                await send({"type": "http.response.start", **start})
                async for chunk in response.aiter_raw():
                    await send({"type": "http.response.body", "body": chunk, "more_body": True})
                await send({"type": "http.response.body"})

        with suppress(httpx.HTTPError, ClientDisconnect):
            await wait_for_first(relay(), replaced)
        if not has_started:
            log.warning("the owner did not answer a forwarded request", owner=owner)
            await unavailable_page()(request.scope, request.receive, send)

    async def close(self) -> None:
        await self._resources.aclose()

    async def _send_request(
        self, request: Request, settings: Settings, owner: str
    ) -> httpx.Response:
        client_host = request.client.host if request.client else ""
        origin = [client_host, request.scope["scheme"]]
        signature = sign_request(settings, _signature_purpose(request), origin)
        headers = _end_to_end_headers(request.headers.raw)
        headers.append((FORWARDED_HEADER.encode(), signature.encode()))
        has_body = int(request.headers.get("content-length", 0)) > 0
        content = request.stream() if has_body else None
        timeout = httpx.Timeout(READ_TIMEOUT_SECONDS, connect=CONNECT_TIMEOUT_SECONDS)
        forwarded = httpx.Request(
            request.method,
            owner,
            headers=headers,
            content=content,
            extensions={"target": _target(request).encode("latin-1"), "timeout": timeout.as_dict()},
        )
        return await self._transport.handle_async_request(forwarded)


def restore_client(request: Request, settings: Settings) -> bool:
    """Give a forwarded request its original client and scheme; False if the signature is wrong."""
    origin = verify_request(
        settings, _signature_purpose(request), request.headers[FORWARDED_HEADER]
    )
    if not origin:
        return False
    address, scheme = origin
    request.scope.update(client=(address, 0), scheme=scheme)
    return True


def _signature_purpose(request: Request) -> str:
    return f"forward {request.method} {_target(request)}"


def _target(request: Request) -> str:
    """Return the path and query exactly as the client sent them."""
    target: bytes = request.scope["raw_path"]
    if query := request.scope["query_string"]:
        target += b"?" + query
    return target.decode("latin-1")


def _end_to_end_headers(headers: Iterable[tuple[bytes, bytes]]) -> list[tuple[bytes, bytes]]:
    return [(name, value) for name, value in headers if name.lower() not in _UNFORWARDED_HEADERS]
