"""Runs Uvicorn: the listening socket, connection limits and shutdown."""

from __future__ import annotations

import asyncio
import contextlib
import errno
import socket
from collections.abc import Iterator
from operator import attrgetter

import h11
import uvicorn
from starlette.types import ASGIApp
from uvicorn.protocols.http.h11_impl import H11Protocol

from bot.config.errors import FatalError

SHUTDOWN_TIMEOUT_SECONDS = 1
HEADERS_TIMEOUT_SECONDS = 10.0
MAX_IDLE_CONNECTIONS = 100
MAX_PORT = 65535


class HeaderTimeoutProtocol(H11Protocol):
    """Drops connections that send no request headers, so they cannot crowd out others.

    Uvicorn itself waits for headers indefinitely.
    """

    def connection_made(self, transport: asyncio.Transport) -> None:  # type: ignore[override]
        super().connection_made(transport)
        self.opened_at = self.loop.time()
        self._schedule_idle_check()
        idle = [
            connection
            for connection in self.connections
            if isinstance(connection, HeaderTimeoutProtocol) and connection.is_awaiting_headers()
        ]
        if len(idle) > MAX_IDLE_CONNECTIONS:
            min(idle, key=attrgetter("opened_at")).transport.abort()

    def connection_lost(self, exc: Exception | None) -> None:
        super().connection_lost(exc)
        self._idle_timer.cancel()

    def is_awaiting_headers(self) -> bool:
        """Return whether headers are outstanding and Uvicorn's keep-alive timer is off."""
        return self.conn.their_state is h11.IDLE and self.timeout_keep_alive_task is None

    def _schedule_idle_check(self) -> None:
        self._idle_timer = self.loop.call_later(HEADERS_TIMEOUT_SECONDS, self._abort_if_idle)

    def _abort_if_idle(self) -> None:
        if self.is_awaiting_headers():
            self.transport.abort()
        else:
            self._schedule_idle_check()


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
        app,
        log_config=None,
        log_level="warning",
        access_log=False,
        http=HeaderTimeoutProtocol,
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
