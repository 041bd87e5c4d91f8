"""aiohttp transport for the Bot API, with keep-alive and HTTP or SOCKS proxies."""

from __future__ import annotations

import asyncio
import json
import re
from http import HTTPStatus
from typing import TYPE_CHECKING, Any

import aiohttp
import structlog
from telegram.error import NetworkError, TelegramError, TimedOut
from telegram.request import BaseRequest, RequestData

from bot.channels.telegram.failures import ConnectError, clamp_retry_after
from bot.core.file_store import MAX_FILE_BYTES

if TYPE_CHECKING:
    import ssl

    from aiohttp.connector import Connection
    from aiohttp.tracing import Trace

CONNECT_TIMEOUT_SECONDS = 10.0
READ_TIMEOUT_SECONDS = 30.0
UPLOAD_TIMEOUT_SECONDS = 120.0
KEEPALIVE_SECONDS = 30.0
JSON_CONTENT_TYPE = "application/json"
_URL_CREDENTIALS = re.compile(r"://[^/\s]+@")
_UPDATE_START = re.compile(r'\{\s*"update_id":\s*(\d{1,18})')

log = structlog.get_logger("veche.updates")


class AiohttpTransport(BaseRequest):
    """A connection pool that opens on the first request.

    Replaces the library's httpx transport, which takes three times as long per call.
    """

    def __init__(self, max_connections: int, ssl_context: ssl.SSLContext, proxy_url: str) -> None:
        self._max_connections = max_connections
        self._ssl_context = ssl_context
        self._proxy_url = proxy_url
        self._session: aiohttp.ClientSession | None = None

    @property
    def read_timeout(self) -> float:
        """The default time-out for a response, in seconds."""
        return READ_TIMEOUT_SECONDS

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
        first_bytes: int | None = None,
        **__: Any,  # noqa: ANN401
    ) -> tuple[int, bytes]:
        """Make an HTTP request and return (status, body); raises a NetworkError on failure.

        The body of a 429 is replaced by valid JSON with a `retry_after` of 1 to 900 seconds.
        With `first_bytes`, the rest of the body is not downloaded.
        """
        body, timeout_seconds = _encode_body(request_data)
        if isinstance(read_timeout, int | float):
            timeout_seconds = read_timeout
        try:
            async with self._get_session().request(
                method,
                url,
                data=body,
                headers={"Content-Type": JSON_CONTENT_TYPE} if isinstance(body, bytes) else None,
                timeout=aiohttp.ClientTimeout(
                    total=CONNECT_TIMEOUT_SECONDS + timeout_seconds,
                    connect=CONNECT_TIMEOUT_SECONDS,
                    sock_connect=CONNECT_TIMEOUT_SECONDS,
                ),
                allow_redirects=False,
                proxy=None if self._proxy_url.startswith("socks") else self._proxy_url or None,
            ) as response:
                if first_bytes:
                    return response.status, await response.content.readexactly(first_bytes)
                content = await _read_limited(response)
        except TimeoutError as error:
            raise TimedOut from error
        except (aiohttp.ClientError, OSError, EOFError) as error:
            raise NetworkError(_describe(error)) from error
        is_rate_limited = response.status == HTTPStatus.TOO_MANY_REQUESTS
        return response.status, _normalise_429_body(content) if is_rate_limited else content

    @staticmethod
    def parse_json_payload(payload: bytes) -> dict[str, Any]:
        """Parse a response; of an unreadable batch of updates, return only the first.

        The others come with the next poll. An update that is itself too large or too deeply nested
        is reduced to its id, so that it can be acknowledged.
        """
        try:
            return BaseRequest.parse_json_payload(payload)
        except (TelegramError, RecursionError):
            text = payload.decode(errors="replace")
            if (start := _UPDATE_START.search(text)) is None:
                raise
        try:
            update, _ = json.JSONDecoder().raw_decode(text, start.start())
        except (ValueError, RecursionError) as error:
            if isinstance(error, json.JSONDecodeError) and len(payload) <= MAX_FILE_BYTES:
                raise  # damaged in transit: the next poll may succeed
            update = {"update_id": int(start[1])}
            log.warning("an update cannot be read", **update, reason=type(error).__name__)
        return {"ok": True, "result": [update]}

    def _get_session(self) -> aiohttp.ClientSession:
        if self._session is None:
            self._session = aiohttp.ClientSession(
                connector=self._create_connector(), cookie_jar=aiohttp.DummyCookieJar()
            )
        return self._session

    def _create_connector(self) -> aiohttp.BaseConnector:
        """Let a SOCKS proxy resolve host names, since local DNS may be unable to."""
        if self._proxy_url.startswith("socks"):
            from aiohttp_socks import ProxyConnector  # noqa: PLC0415 - rarely needed

            class SocksConnector(_Connector, ProxyConnector):
                """A SOCKS connector with the error handling of `_Connector`."""

            url = self._proxy_url.replace("socks5h:", "socks5:", 1)
            connector: aiohttp.BaseConnector = SocksConnector.from_url(
                url,
                rdns=True,
                ssl=self._ssl_context,
                limit=self._max_connections,
                keepalive_timeout=KEEPALIVE_SECONDS,
            )
            return connector
        return _Connector(
            ssl=self._ssl_context, limit=self._max_connections, keepalive_timeout=KEEPALIVE_SECONDS
        )


class _Connector(aiohttp.TCPConnector):
    """Raises ConnectError for any failure to connect, directly or through a proxy.

    aiohttp raises some of the same exceptions for a connection lost mid-request, but only a failure
    to connect guarantees that nothing was sent.
    """

    async def connect(
        self,
        req: aiohttp.ClientRequest,
        traces: list[Trace],
        timeout: aiohttp.ClientTimeout,  # noqa: ASYNC109 - inherited signature
    ) -> Connection:
        try:
            return await super().connect(req, traces, timeout)
        except Exception as error:  # noqa: BLE001 - not chained, as it may quote a password
            raise ConnectError(f"cannot connect to {req.url.host} ({_describe(error)})") from None


def _describe(error: Exception) -> str:
    """Return an error's type and message without the password of a proxy, which it may quote."""
    return _URL_CREDENTIALS.sub("://", f"{type(error).__name__}: {error}".removesuffix(": "))


async def _read_limited(response: aiohttp.ClientResponse) -> bytes:
    """Read a body, stopping one byte beyond MAX_FILE_BYTES."""
    if response.content.is_eof():  # a short response arrives with its headers
        return response.content.read_nowait(MAX_FILE_BYTES + 1)
    try:
        return await response.content.readexactly(MAX_FILE_BYTES + 1)
    except asyncio.IncompleteReadError as end:
        return end.partial


def _encode_body(request_data: RequestData | None) -> tuple[bytes | aiohttp.FormData | None, float]:
    """Return (request body, response time-out in seconds)."""
    if request_data is None:
        return None, READ_TIMEOUT_SECONDS
    if not request_data.contains_files:
        text = json.dumps(request_data.parameters, ensure_ascii=False)
        return text.encode(errors="replace"), READ_TIMEOUT_SECONDS  # replaces lone surrogates
    form = aiohttp.FormData(quote_fields=False)
    for name, value in request_data.json_parameters.items():
        form.add_field(name, value)
    for name, (file_name, content, content_type) in request_data.multipart_data.items():
        form.add_field(name, content, filename=file_name, content_type=content_type)
    return form, UPLOAD_TIMEOUT_SECONDS


def _normalise_429_body(body: bytes) -> bytes:
    """Rebuild a 429 body, which may be HTML or have a missing or invalid `retry_after`."""
    try:
        seconds = json.loads(body)["parameters"]["retry_after"]
    except (ValueError, LookupError, TypeError):
        seconds = None
    parameters = {"retry_after": clamp_retry_after(seconds)}
    return json.dumps({"ok": False, "error_code": 429, "parameters": parameters}).encode()
