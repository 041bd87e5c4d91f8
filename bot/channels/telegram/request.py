"""The library's HTTPXRequest, extended through its public methods.

By itself it takes any HTTP status for Telegram's verdict, does not say whether a failed call was
sent, and rejects a whole batch of updates if one of them is malformed.
"""

from __future__ import annotations

import asyncio
import json
import ssl
from collections.abc import Awaitable, Callable
from contextvars import ContextVar
from dataclasses import dataclass
from datetime import timedelta
from functools import cache
from http import HTTPStatus
from typing import Any

import httpx
from telegram.error import NetworkError, RetryAfter
from telegram.request import HTTPXRequest

from bot.channels.telegram.decode import (
    Json,
    is_update,
    load_first_update,
    parse_update,
    reduce_update,
)
from bot.channels.telegram.failures import NotSentError, clamp_retry_after

CONNECT_TIMEOUT_SECONDS = 10.0
"""The time to get a free connection and to shake hands with the proxy and the server."""
READ_TIMEOUT_SECONDS = 30.0
UPLOAD_TIMEOUT_SECONDS = 120.0


@dataclass(eq=False)
class _Call:
    """The progress of one HTTP request."""

    connect_deadline: asyncio.Timeout
    """Our own time limit, because httpx waits for a silent SOCKS proxy for ever."""
    is_sent: bool = False
    """Whether the server may have received any of the request."""
    close_socket: Callable[[], Awaitable[None]] | None = None

    async def trace(self, event: str, info: dict[str, Any]) -> None:
        """Record the progress that httpx reports through its "trace" extension.

        A CONNECT request does not count as sending: it only opens a tunnel through a proxy.
        """
        if event == "http11.send_request_headers.started" and info["request"].method != b"CONNECT":
            self.is_sent = True
            self.connect_deadline.reschedule(None)
        elif event.endswith("connect_tcp.complete"):
            self.close_socket = info["return_value"].aclose


_current_call: ContextVar[_Call] = ContextVar("current_call")


class BotApiRequest(HTTPXRequest):
    """A pool of connections to the Bot API, direct or through an HTTP or SOCKS5 proxy."""

    def __init__(self, max_connections: int, proxy_url: str) -> None:
        """Create the pool. `proxy_url` is "" for none; proxies in the environment are ignored."""
        self._proxy_url = proxy_url or None
        self._calls: set[_Call] = set()
        self._free_connections = asyncio.Semaphore(max_connections)
        """Where calls wait. The pool's own queue is slow: it is scanned after every request."""
        super().__init__(
            connection_pool_size=max_connections,
            proxy=self._proxy_url,
            pool_timeout=None,  # this and the next are covered by `_Call.connect_deadline`
            connect_timeout=None,
            read_timeout=READ_TIMEOUT_SECONDS,
            write_timeout=READ_TIMEOUT_SECONDS,
            media_write_timeout=UPLOAD_TIMEOUT_SECONDS,
            httpx_kwargs={
                "verify": _ssl_context(),
                "trust_env": False,
                "event_hooks": {"request": [_trace_request]},
            },
        )

    async def do_request(self, *args: Any, **kwargs: Any) -> tuple[int, bytes]:  # noqa: ANN401 - passed on
        """Return (status, body) of a success or of Telegram's own refusal.

        Raises:
            NotSentError: If no connection was made, a relay or proxy refused the request, or the
                address is not the Bot API's.
            RetryAfter: If Telegram asks us to wait; the delay is between 1 and 900 seconds.
            NetworkError: On any other failure, after which the call may have been executed.
        """
        call = _Call(asyncio.timeout(CONNECT_TIMEOUT_SECONDS))
        _current_call.set(call)
        self._calls.add(call)
        try:
            async with call.connect_deadline, self._free_connections:
                status, body = await super().do_request(*args, **kwargs)
        except Exception as error:
            if call.is_sent:
                raise
            await self._clean_up_after(call)
            raise NotSentError(f"cannot connect ({str(error) or 'timed out'})") from error
        finally:
            self._calls.remove(call)
        if not httpx.codes.is_success(status):
            _check_refusal(status, body)
        return status, body

    async def _clean_up_after(self, call: _Call) -> None:
        """Free what httpcore 1.0 keeps after a failed handshake through a proxy.

        That is the socket and its place in the pool, so an outage would fill the pool for good.
        """
        if call.close_socket:
            await call.close_socket()
        if self._proxy_url and not any(other.is_sent for other in self._calls):
            await self.shutdown()
            await self.initialize()

    @staticmethod
    def parse_json_payload(payload: bytes) -> Json:
        """Return a response of the Bot API; raise NetworkError for anything else."""
        try:
            response = json.loads(payload.decode(errors="replace"))
        except json.JSONDecodeError:
            response = None
        if not isinstance(response, dict) or not isinstance(response.get("ok"), bool):
            raise NetworkError("the response is not from Telegram")
        return response


class UpdatesRequest(BotApiRequest):
    """The pool for getUpdates. An update that the library cannot parse is reduced.

    It can then be acknowledged with the rest, and the library does not log people's messages.
    """

    @staticmethod
    def parse_json_payload(payload: bytes) -> Json:
        try:
            response = BotApiRequest.parse_json_payload(payload)
        except (ValueError, RecursionError):  # a number too long, or nesting too deep, for Python
            if (first := load_first_update(payload)) is None:
                raise
            response = {"ok": True, "result": [first]}  # the next poll brings the rest
        if response["ok"]:
            updates = []
            for fields in response["result"]:
                if not is_update(fields):
                    continue
                if parse_update(fields):
                    updates.append(fields)
                else:
                    updates.append(reduce_update(fields))
            response["result"] = updates
        return response


def _check_refusal(status: int, body: bytes) -> None:
    """Raise unless the library may choose its exception by this status.

    Telegram's own refusal is JSON with "ok": false, the status as "error_code", and a
    "description". Source: Bot API, "Making requests".
    """
    try:
        response = json.loads(body)
    except (ValueError, RecursionError):
        response = None
    match response:
        case {"ok": False, "error_code": code, "description": str()} if code == status:
            if status == HTTPStatus.NOT_FOUND:  # the library would blame the token, which gives 401
                raise NotSentError("HTTP 404, so the address in TELEGRAM_API_URL is wrong")
            if status == HTTPStatus.TOO_MANY_REQUESTS:
                seconds = (response.get("parameters") or {}).get("retry_after")
                raise RetryAfter(timedelta(seconds=clamp_retry_after(seconds)))
        case _:
            error_type = NotSentError if httpx.codes.is_client_error(status) else NetworkError
            raise error_type(f"HTTP {status} from a relay or proxy, not from Telegram")


async def _trace_request(request: httpx.Request) -> None:
    request.extensions["trace"] = _current_call.get().trace


@cache  # the clusters of a process share it
def _ssl_context() -> ssl.SSLContext:
    return httpx.create_ssl_context()
