"""aiohttp transport for the Bot API, with keep-alive and HTTP or SOCKS proxies."""

from __future__ import annotations

import json
from http import HTTPStatus
from typing import TYPE_CHECKING, Any

import aiohttp
from aiohttp_socks import ProxyConnectionError, ProxyConnector, ProxyError
from telegram.error import NetworkError, TimedOut
from telegram.request import BaseRequest, RequestData

from bot.channels.telegram.failures import clamped

if TYPE_CHECKING:
    import ssl

    from aiohttp.connector import Connection
    from aiohttp.tracing import Trace

CONNECT_SECONDS = 10.0
READ_SECONDS = 30.0
UPLOAD_SECONDS = 120.0
KEPT_OPEN_SECONDS = 30.0
FORM = "application/x-www-form-urlencoded"


class Network(BaseRequest):
    """A connection pool that opens on the first request.

    Replaces the library's httpx transport, which takes three times as long per call.
    """

    def __init__(self, *, calls: int, trust: ssl.SSLContext, proxy_url: str = "") -> None:
        self._calls = calls
        self._trust = trust
        self._proxy_url = proxy_url
        self._session: aiohttp.ClientSession | None = None

    @property
    def read_timeout(self) -> float:
        """The default time-out for a response, in seconds."""
        return READ_SECONDS

    async def initialize(self) -> None:
        """Do nothing: the first request opens the pool."""

    async def shutdown(self) -> None:
        """Close all connections."""
        if self._session is not None:
            await self._session.close()

    async def do_request(
        self,
        url: str,
        method: str,
        request_data: RequestData | None = None,
        read_timeout: object = BaseRequest.DEFAULT_NONE,
        *_: Any,  # noqa: ANN401 - the library's other time-outs are ignored
        **__: Any,  # noqa: ANN401
    ) -> tuple[int, bytes]:
        """Make an HTTP request and return (status, body); raises TimedOut or NetworkError.

        The body of a 429 is replaced by valid JSON with a `retry_after` of 1 to 900 seconds.
        """
        body, patience = _body(request_data)
        if isinstance(read_timeout, int | float):
            patience = read_timeout
        try:
            async with self._opened().request(
                method,
                url,
                data=body,
                headers={"Content-Type": FORM} if isinstance(body, bytes) else None,
                timeout=aiohttp.ClientTimeout(
                    total=CONNECT_SECONDS + patience,
                    connect=CONNECT_SECONDS,
                    sock_connect=CONNECT_SECONDS,
                ),
                allow_redirects=False,
                proxy=None if self._proxy_url.startswith("socks") else self._proxy_url or None,
            ) as answer:
                content = await answer.read()
        except TimeoutError as late:
            raise TimedOut from late
        except (aiohttp.ClientError, ProxyError, ProxyConnectionError, OSError) as broken:
            raise NetworkError(f"{type(broken).__name__}: {broken}") from broken
        is_too_many = answer.status == HTTPStatus.TOO_MANY_REQUESTS
        return answer.status, _legible(content) if is_too_many else content

    def _opened(self) -> aiohttp.ClientSession:
        if self._session is None:
            self._session = aiohttp.ClientSession(
                connector=self._connector(), cookie_jar=aiohttp.DummyCookieJar()
            )
        return self._session

    def _connector(self) -> aiohttp.BaseConnector:
        """Let a SOCKS proxy resolve host names, since local DNS may be unable to."""
        if self._proxy_url.startswith("socks"):
            url = self._proxy_url.replace("socks5h:", "socks5:", 1)
            connector: aiohttp.BaseConnector = _BySocks.from_url(
                url,
                rdns=True,
                ssl=self._trust,
                limit=self._calls,
                keepalive_timeout=KEPT_OPEN_SECONDS,
            )
            return connector
        return _Way(ssl=self._trust, limit=self._calls, keepalive_timeout=KEPT_OPEN_SECONDS)


class _Way(aiohttp.TCPConnector):
    """Distinguishes a proxy failure while connecting from a connection lost mid-request.

    aiohttp raises the same exceptions for both, but only the first guarantees that nothing was
    sent.
    """

    async def connect(
        self,
        req: aiohttp.ClientRequest,
        traces: list[Trace],
        timeout: aiohttp.ClientTimeout,  # noqa: ASYNC109 - inherited signature
    ) -> Connection:
        try:
            return await super().connect(req, traces, timeout)
        except (aiohttp.ClientConnectorError, TimeoutError):
            raise
        except (aiohttp.ClientError, EOFError, OSError) as broken:
            raise ProxyConnectionError(f"{type(broken).__name__}: {broken}") from broken


class _BySocks(_Way, ProxyConnector):
    """A SOCKS connector with the error handling of `_Connector`."""


def _body(request_data: RequestData | None) -> tuple[bytes | aiohttp.FormData | None, float]:
    """Return (request body, response time-out in seconds)."""
    if request_data is None:
        return None, READ_SECONDS
    if not request_data.contains_files:
        return request_data.url_encoded_parameters().encode(), READ_SECONDS
    form = aiohttp.FormData(quote_fields=False)
    for name, value in request_data.json_parameters.items():
        form.add_field(name, value)
    for name, (file_name, content, kind) in request_data.multipart_data.items():
        form.add_field(name, content, filename=file_name, content_type=kind)
    return form, UPLOAD_SECONDS


def _legible(body: bytes) -> bytes:
    """Rebuild a 429 body, which may be HTML or have a missing or invalid `retry_after`."""
    try:
        seconds = json.loads(body)["parameters"]["retry_after"]
    except (ValueError, LookupError, TypeError):
        seconds = None
    answer = {"ok": False, "error_code": HTTPStatus.TOO_MANY_REQUESTS.value}
    return json.dumps(answer | {"parameters": {"retry_after": clamped(seconds)}}).encode()
