"""Runs Uvicorn: the listening socket, limits for all connections and paths, and shutdown."""

from __future__ import annotations

import asyncio
import contextlib
import errno
import re
import resource
import socket
from collections import Counter
from collections.abc import Iterator
from functools import lru_cache
from ipaddress import IPv6Address, IPv6Network

import h11
import uvicorn
from starlette.responses import PlainTextResponse
from starlette.types import ASGIApp, Receive, Scope, Send
from uvicorn.protocols.http.h11_impl import H11Protocol

from bot.config.errors import FatalError

SHUTDOWN_TIMEOUT_SECONDS = 1
CLIENT_TIMEOUT_SECONDS = 15.0
MIN_BYTES_PER_SECOND = 16 * 1024
MAX_REQUEST_BYTES = 128 * 1024 * 1024
"""Above every route's own limit: a browser shows our refusal only after it has sent everything."""
MAX_CONNECTIONS = min(400, resource.getrlimit(resource.RLIMIT_NOFILE)[0] // 2)
MAX_HEAD_BYTES = 16 * 1024
"""For the request line and the headers together."""
MAX_HEAD_LINE_BYTES = 8 * 1024
MAX_HEAD_LINES = 100
MAX_PORT = 65535

_SLOW_TO_PARSE = re.compile(rb"\s{32}|\ntransfer-encoding:", re.IGNORECASE)
"""h11 takes quadratic time on padding in headers and in chunked bodies, which no browser sends."""

_CONTROL_CHARACTER = re.compile(rb"[\x00-\x08\x0b\x0c\x0e-\x1f\x7f]")
"""Invalid in headers (RFC 9110, section 5.5). h11 accepts them, but they cannot be forwarded."""

_NON_CANONICAL_PATH = re.compile(
    rb"""
    ^[^/] | // | /\.\.?(/|$) | \\                   # relative, empty and dot segments
    | %([01]. | 7F | 2F | 5C)                       # escaped control characters and slashes
    | %(2[DE] | 3\d | [46][1-9A-F] | [57][\dA])     # needless escapes: RFC 3986, section 2.3
    """,
    re.IGNORECASE | re.VERBOSE,
)


class _LimitedParser(h11.Connection):
    """Checks a request's head before parsing it; h11 limits only a head that arrives in pieces."""

    def next_event(self) -> h11.Event | type[h11.NEED_DATA | h11.PAUSED]:
        if self.their_state is h11.IDLE:
            head = self.trailing_data[0].partition(b"\r\n\r\n")[0]
            if (
                len(head) > MAX_HEAD_BYTES
                or head.count(b"\n") > MAX_HEAD_LINES
                or max(map(len, head.split(b"\n"))) > MAX_HEAD_LINE_BYTES
                or _SLOW_TO_PARSE.search(head)
                or _CONTROL_CHARACTER.search(head)
            ):
                raise h11.RemoteProtocolError("over the limits")  # Uvicorn answers 400 and closes
        return super().next_event()


class LimitedProtocol(H11Protocol):
    """Limits the number of connections and the wait for each client; Uvicorn waits indefinitely.

    To send a request or read a response, a client has CLIENT_TIMEOUT_SECONDS plus the time that
    its bytes take at MIN_BYTES_PER_SECOND. A connection over MAX_CONNECTIONS replaces older
    ones, because refusing it would let idle connections lock everybody out.
    """

    def connection_made(self, transport: asyncio.Transport) -> None:  # type: ignore[override]
        if len(self.connections) >= MAX_CONNECTIONS:
            self._drop_idle_connections()
        super().connection_made(transport)
        self.conn = _LimitedParser(h11.SERVER)
        self.received_bytes = 0
        self._restart_deadline()
        self._timer = self.loop.call_at(self.deadline, self._check_deadline)

    def connection_lost(self, exc: Exception | None) -> None:
        super().connection_lost(exc)
        self._timer.cancel()

    def data_received(self, data: bytes) -> None:
        self.active_at = self.loop.time()
        self.deadline += len(data) / MIN_BYTES_PER_SECOND
        self.received_bytes += len(data)
        if self.received_bytes > MAX_REQUEST_BYTES:
            self.transport.abort()
        else:
            super().data_received(data)

    def pause_writing(self) -> None:
        super().pause_writing()
        self._restart_deadline()

    def on_response_complete(self) -> None:
        self.received_bytes = 0
        self._restart_deadline()
        super().on_response_complete()

    @property
    def is_answering(self) -> bool:
        """Whether a whole request has arrived and its response is not complete yet."""
        return bool(self.cycle) and not (self.cycle.more_body or self.cycle.response_complete)

    @property
    def network(self) -> str:
        """The client's network; behind a proxy, that of the latest forwarded request."""
        return client_network(self.scope["client"] if self.headers else self.client)

    def _restart_deadline(self) -> None:
        self.active_at = self.loop.time()
        reading_seconds = self.transport.get_write_buffer_size() / MIN_BYTES_PER_SECOND
        self.deadline = self.active_at + CLIENT_TIMEOUT_SECONDS + reading_seconds

    def _check_deadline(self) -> None:
        is_clients_turn = not self.is_answering or self.flow.write_paused
        if is_clients_turn and self.loop.time() >= self.deadline:
            self.transport.abort()
        else:
            self._timer = self.loop.call_later(1, self._check_deadline)

    def _drop_idle_connections(self) -> None:
        """Drop the longest silent 1 % of the connections of the network that has the most.

        A batch saves scanning them all each time; a larger one would delay other requests.
        """
        networks = {c: c.network for c in self.connections if isinstance(c, LimitedProtocol)}
        [(busiest, count)] = Counter(networks.values()).most_common(1)
        candidates = (connection for connection in networks if networks[connection] == busiest)
        idlest_first = sorted(candidates, key=lambda c: (c.is_answering, c.active_at))
        for connection in idlest_first[: 1 + count // 100]:
            self.connections.discard(connection)
            connection.transport.abort()


@lru_cache(maxsize=2 * MAX_CONNECTIONS)
def client_network(client: tuple[str, int] | None) -> str:
    """Return the IPv4 address of a (host, port), or its IPv6 /64, which one subscriber controls.

    Uvicorn takes the host from X-Forwarded-For only if the peer is in FORWARDED_ALLOW_IPS
    (loopback by default), and then only the entry that this proxy added.
    """
    host = client[0] if client else ""
    try:
        address = IPv6Address(host)
    except ValueError:
        return host
    return str(address.ipv4_mapped or IPv6Network((int(address), 64), strict=False))


def _require_canonical_path(app: ASGIApp) -> ASGIApp:
    """Answer 404 to a path that a reverse proxy's rules and our routes could read differently."""

    async def check_path(scope: Scope, receive: Receive, send: Send) -> None:
        is_refused = _NON_CANONICAL_PATH.search(scope.get("raw_path", b""))
        respond = PlainTextResponse("Not Found", 404) if is_refused else app
        await respond(scope, receive, send)

    return check_path


class Server(uvicorn.Server):
    """A Uvicorn server that runs as a task and leaves signal handling to the application."""

    def __init__(self, config: uvicorn.Config) -> None:
        super().__init__(config)
        self._ready = asyncio.Event()

    @contextlib.contextmanager
    def capture_signals(self) -> Iterator[None]:
        yield

    async def startup(self, sockets: list[socket.socket] | None = None) -> None:
        await super().startup(sockets)
        self._ready.set()

    @property
    def port(self) -> int:
        return int(self.servers[0].sockets[0].getsockname()[1])

    async def start(self, listener: socket.socket) -> None:
        """Serve in a background task and return once ready. Raises FatalError on failure."""
        self._serve_task = asyncio.create_task(self.serve(sockets=[listener]))
        ready_task = asyncio.create_task(self._ready.wait())
        await asyncio.wait([self._serve_task, ready_task], return_when=asyncio.FIRST_COMPLETED)
        ready_task.cancel()
        if not self.started:
            raise FatalError("the web server could not start: the log says why")

    async def stop(self) -> None:
        """Stop accepting requests and give running ones SHUTDOWN_TIMEOUT_SECONDS to finish."""
        self.should_exit = True
        await self._serve_task


async def start_http_server(app: ASGIApp, host: str, port: int) -> Server:
    """Serve `app` in the background and return once the server accepts requests.

    Raises:
        FatalError: If the port cannot be bound or the server fails to start.
    """
    listener = bind_socket(host, port)
    config = uvicorn.Config(
        _require_canonical_path(app),
        log_config=None,
        log_level="warning",
        access_log=False,
        http=LimitedProtocol,
        ws="none",
        server_header=False,
        timeout_graceful_shutdown=SHUTDOWN_TIMEOUT_SECONDS,
    )
    server = Server(config)
    await server.start(listener)
    return server


def bind_socket(host: str, port: int) -> socket.socket:
    """Return a listening TCP socket, or raise FatalError with advice for the operator."""
    family = socket.AF_INET6 if ":" in host else socket.AF_INET
    listener = socket.socket(family, socket.SOCK_STREAM)
    try:
        listener.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        listener.bind((host.strip("[]"), port))
        listener.listen(1024)
    except OSError as error:
        listener.close()
        raise FatalError(_bind_error_message(error, host=host, port=port)) from None
    return listener


def _bind_error_message(error: OSError, *, host: str, port: int) -> str:
    if error.errno == errno.EADDRINUSE:
        return f'port {port} is taken: type "make run HTTP_PORT={port % MAX_PORT + 1}"'
    return f"HTTP_HOST or HTTP_PORT: {host} port {port} cannot be listened on ({error.strerror})"
