"""HTTP connections to the Bot API over aiohttp, which know whether a failed request was sent.

aiohttp quotes the address, and so the token, in many of its errors. None of them leaves here.
"""

from __future__ import annotations

import asyncio
import base64
import io
import re
import ssl
from dataclasses import dataclass
from types import SimpleNamespace
from typing import Any
from urllib.parse import unquote, unquote_to_bytes, urlencode, urlsplit

import aiohttp
import aiohttp_socks
from telegram.error import NetworkError
from telegram.request import BaseRequest, RequestData

from bot.channels.telegram.dropped_connections import (
    DirectConnector,
    ProbingConnector,
    RenewableConnector,
)
from bot.channels.telegram.failures import NotSentError, PollDroppedError
from bot.lib.http_client import load_certificates

KEEPALIVE_SECONDS = 20.0
"""How long an idle connection may be reused. Some routers silently forget one after 30 seconds.

A call on a forgotten connection hangs until its time-out. That is longer than this, so all the
connections that died with it have expired by then, and the next attempt gets a sound one.
"""
_SOCKS_SCHEMES = ("socks5", "socks5h")
_SOCKS_ERRORS = (aiohttp_socks.ProxyError, aiohttp_socks.ProxyConnectionError)
_UNSAFE_IN_FILE_NAME = re.compile(r'["%\x00-\x1f\x7f]')
"""Includes the percent sign, because the Bot API server percent-decodes the name of an upload."""


class _ConnectionFailedError(Exception):
    """A connection could not be made or has ended. The text is safe to log."""


class _SocketFailedError(_ConnectionFailedError):
    """The system has reported an error, as opposed to the server closing the connection."""


class _SocksCredential(str):
    """A name or password with one character for each byte of its UTF-8 form.

    python-socks would encode it as ASCII, and so refuse a Cyrillic one that the proxy accepts.
    """

    __slots__ = ()

    def encode(self, encoding: str = "", errors: str = "") -> bytes:  # noqa: ARG002
        return super().encode("latin-1")


@dataclass(frozen=True)
class Timeouts:
    """The time limits of one request, in seconds."""

    connect: float
    """For getting a free connection, and for the handshakes with the proxy and the server."""
    write: float
    """For sending each part of the request, so that an upload may take long while it goes on."""
    read: float
    """For each wait for a part of the response."""


@dataclass
class _Progress:
    """How far one request has come."""

    timeouts: Timeouts
    deadline: asyncio.Timeout
    """The limit for connecting, and then for sending, for which aiohttp has none."""
    is_sent: bool = False
    """Whether the server may have received any of the request."""


class ConnectionPool:
    """Connections that are direct, or go through an HTTP, HTTPS or SOCKS5 proxy."""

    def __init__(
        self, max_connections: int, proxy_url: str, direct_connector: DirectConnector
    ) -> None:
        """Prepare the pool. `proxy_url` is "" for none; proxies in the environment are ignored."""
        self._direct_connector = direct_connector
        self._max_connections = max_connections
        self._proxy = urlsplit(proxy_url)
        self._ssl_context = load_certificates()
        self._session: aiohttp.ClientSession | None = None
        """Created by the first request, because it needs a running event loop."""
        self.is_closed = False

    async def fetch(
        self, method: str, url: str, data: RequestData | None, timeouts: Timeouts
    ) -> tuple[int, bytes]:
        """Make a request once, without following redirects, and return (status, body).

        Raises:
            NotSentError: If it failed before anything was sent to the server.
            PollDroppedError: If a connection that was being probed broke later.
            NetworkError: If it failed later in another way.
        """
        if self.is_closed:
            raise NotSentError("cannot connect (the client is closed)")
        progress = _Progress(timeouts, asyncio.timeout(timeouts.connect))
        try:
            async with progress.deadline:
                return await self._exchange(method, url, data, progress)
        except Exception as error:  # noqa: BLE001 - only the progress decides the outcome
            reason = _describe(error)
            is_broken = isinstance(error, _SocketFailedError | aiohttp.ClientPayloadError)
        if not progress.is_sent:
            raise NotSentError(f"cannot connect ({reason})")
        if is_broken and self._is_probing():
            raise PollDroppedError(f"no answer ({reason})")
        raise NetworkError(f"no answer ({reason})")

    def retire_connections(self) -> None:
        """Make further calls on new connections."""
        if self._session and isinstance(self._session.connector, RenewableConnector):
            self._session.connector.retire_connections()

    def _is_probing(self) -> bool:
        connector = self._session.connector if self._session else None
        return isinstance(connector, ProbingConnector) and connector.is_probing

    async def close(self) -> None:
        self.is_closed = True
        session = self._session
        self._session = None
        if session:
            await session.close()

    async def _exchange(
        self, method: str, url: str, data: RequestData | None, progress: _Progress
    ) -> tuple[int, bytes]:
        if self._session is None:
            self._session = self._create_session()
        async with self._session.request(
            method,
            url,
            data=_encode_body(data),
            allow_redirects=False,
            timeout=aiohttp.ClientTimeout(sock_read=progress.timeouts.read),
            trace_request_ctx={"progress": progress},
            **self._http_proxy_options(url),
        ) as response:
            progress.deadline.reschedule(None)  # a download may take long while it goes on
            return response.status, await response.read()

    def _create_session(self) -> aiohttp.ClientSession:
        tracing = aiohttp.TraceConfig()
        tracing.on_request_headers_sent.append(_mark_sent)
        tracing.on_request_chunk_sent.append(_mark_sent)
        return aiohttp.ClientSession(
            connector=self._create_connector(),
            headers={"User-Agent": BaseRequest.USER_AGENT},
            cookie_jar=aiohttp.DummyCookieJar(),
            trace_configs=[tracing],
            middlewares=[_forbid_resending],
        )

    def _create_connector(self) -> aiohttp.TCPConnector:
        options: dict[str, Any] = {
            "limit": self._max_connections,
            "keepalive_timeout": KEEPALIVE_SECONDS,
            "ssl": self._ssl_context,
        }
        if not self._proxy.scheme:
            return self._direct_connector(**options)
        if self._proxy.scheme not in _SOCKS_SCHEMES:
            return aiohttp.TCPConnector(**options)
        return aiohttp_socks.ProxyConnector(
            host=self._proxy.hostname or "",
            port=self._proxy.port or 0,
            username=_to_socks_credential(self._proxy.username),
            password=_to_socks_credential(self._proxy.password),
            rdns=True,  # where Telegram is blocked, its name may not resolve either
            **options,
        )

    def _http_proxy_options(self, url: str) -> dict[str, Any]:
        """Return the arguments that send a request through the HTTP or HTTPS proxy, if any.

        The password goes into a header, because from an address aiohttp takes only Latin-1.
        """
        if not self._proxy.scheme or self._proxy.scheme in _SOCKS_SCHEMES:
            return {}
        host_and_port = self._proxy.netloc.rpartition("@")[2]
        options: dict[str, Any] = {"proxy": f"{self._proxy.scheme}://{host_and_port}"}
        if self._proxy.username or self._proxy.password:
            credentials = unquote(f"{self._proxy.username}:{self._proxy.password or ''}")
            encoded = base64.b64encode(credentials.encode()).decode()
            headers = {"Proxy-Authorization": f"Basic {encoded}"}
            if urlsplit(url).scheme == "https":
                options["proxy_headers"] = headers  # for CONNECT, so Telegram does not see them
            else:
                options["headers"] = headers
        return options


def _to_socks_credential(url_part: str | None) -> str:
    return _SocksCredential(unquote_to_bytes(url_part or "").decode("latin-1"))


async def _mark_sent(
    _session: aiohttp.ClientSession, context: SimpleNamespace, _details: object
) -> None:
    """Note that part of a request leaves. aiohttp does not call this for a proxy's CONNECT."""
    progress: _Progress = context.trace_request_ctx["progress"]
    progress.is_sent = True
    seconds = progress.timeouts.write + progress.timeouts.read
    progress.deadline.reschedule(asyncio.get_running_loop().time() + seconds)


async def _forbid_resending(
    request: aiohttp.ClientRequest, send: aiohttp.ClientHandlerType
) -> aiohttp.ClientResponse:
    """Hide from aiohttp the errors after which it would silently repeat a GET request."""
    try:
        return await send(request)
    except aiohttp.ClientOSError as error:
        raise _SocketFailedError(_describe(error)) from None
    except aiohttp.ServerDisconnectedError as error:
        raise _ConnectionFailedError(_describe(error)) from None


def _encode_body(data: RequestData | None) -> aiohttp.Payload | aiohttp.FormData | None:
    if data is None:
        return None
    if not data.contains_files:
        content = urlencode(data.json_parameters).encode()
        return aiohttp.BytesPayload(content, content_type="application/x-www-form-urlencoded")
    form = aiohttp.FormData(data.json_parameters, quote_fields=False)  # keeps Cyrillic file names
    for field, (name, file, content_type) in data.multipart_data.items():
        # Source: HTML Standard, "multipart/form-data encoding algorithm".
        safe_name = _UNSAFE_IN_FILE_NAME.sub(lambda match: f"%{ord(match[0]):02X}", name)
        stream = io.BytesIO(file) if isinstance(file, bytes) else file  # sent piece by piece
        form.add_field(field, stream, filename=safe_name, content_type=content_type)
    return form


def _describe(error: Exception) -> str:
    """Return the cause of a failure, without the address or a password."""
    if isinstance(error, TimeoutError):
        return "timed out"
    if isinstance(error, aiohttp.ClientHttpProxyError):
        return f"HTTP {error.status} from the proxy"
    if isinstance(error.__cause__, ssl.SSLError):
        return str(error.__cause__)
    if isinstance(error, aiohttp.ClientConnectorError):
        return str(error.os_error) or type(error.os_error).__name__
    if isinstance(error, (_ConnectionFailedError, *_SOCKS_ERRORS)):
        return str(error)
    return type(error).__name__
