"""Runs Uvicorn beside the workers. Time-outs and header limits are the reverse proxy's job."""

from __future__ import annotations

import asyncio
import errno
import re
import signal
import socket
from dataclasses import dataclass
from ipaddress import IPv6Address, IPv6Network

import uvicorn
from starlette.datastructures import Headers
from starlette.responses import PlainTextResponse
from starlette.types import ASGIApp, Receive, Scope, Send

from bot.config.errors import FatalError, program_name
from bot.lib.platform_support import allow_rebinding

SHUTDOWN_TIMEOUT_SECONDS = 1
START_POLL_SECONDS = 0.01
MAX_PORT = 65535

_NON_CANONICAL_PATH = re.compile(
    rb"""
    ^[^/] | // | /\.\.?(/|$) | \\                   # relative, empty and dot segments
    | %([01]. | 7F | 2F | 5C)                       # escaped control characters and slashes
    | %(2[DE] | 3\d | [46][1-9A-F] | [57][\dA])     # needless escapes: RFC 3986, section 2.3
    """,
    re.IGNORECASE | re.VERBOSE,
)


def client_network(client: tuple[str, int] | None, *, ipv6_prefix_bits: int = 64) -> str:
    """Return the IPv4 address of a (host, port), or its IPv6 network, by default one link's.

    Uvicorn takes the host from X-Forwarded-For only if the peer is in FORWARDED_ALLOW_IPS
    (loopback by default), and then only the entry that this proxy added.
    """
    host = client[0] if client else ""
    try:
        address = IPv6Address(host)
    except ValueError:
        return host
    return str(address.ipv4_mapped or IPv6Network((int(address), ipv6_prefix_bits), strict=False))


def _refuse_ambiguous_requests(app: ASGIApp) -> ASGIApp:
    """Refuse a body of undeclared length, and a path that a proxy's rules could read otherwise."""

    async def check_request(scope: Scope, receive: Receive, send: Send) -> None:
        respond = app
        if _NON_CANONICAL_PATH.search(scope.get("raw_path", b"")):
            respond = PlainTextResponse("Not Found", 404)
        elif scope["type"] == "http" and "transfer-encoding" in Headers(scope=scope):
            respond = PlainTextResponse("Length Required", 411, headers={"Connection": "close"})
        await respond(scope, receive, send)

    return check_request


@dataclass(frozen=True)
class RunningServer:
    """A Uvicorn server that serves in a background task."""

    port: int
    _server: uvicorn.Server
    _task: asyncio.Task[None]

    async def stop(self) -> None:
        """Stop accepting requests and give running ones SHUTDOWN_TIMEOUT_SECONDS to finish."""
        self._server.should_exit = True
        await self._task


async def start_http_server(app: ASGIApp, host: str, port: int) -> RunningServer:
    """Serve `app` in the background and return once the server accepts requests.

    Uvicorn takes over SIGINT and SIGTERM as it starts. The caller's handlers are put back, because
    the application decides in which order its parts stop.

    Raises:
        FatalError: If the port cannot be bound or the server fails to start.
    """
    listener = bind_socket(host, port)
    bound_port = listener.getsockname()[1]
    config = uvicorn.Config(
        _refuse_ambiguous_requests(app),
        log_config=None,
        log_level="warning",
        access_log=False,
        http="httptools",  # h11 takes quadratic time on some padded headers
        ws="none",
        server_header=False,
        timeout_graceful_shutdown=SHUTDOWN_TIMEOUT_SECONDS,
    )
    handlers = {number: signal.getsignal(number) for number in (signal.SIGINT, signal.SIGTERM)}
    server = uvicorn.Server(config)
    task = asyncio.create_task(server.serve(sockets=[listener]))
    while not (server.started or task.done()):  # noqa: ASYNC110 - Uvicorn has no event for this
        await asyncio.sleep(START_POLL_SECONDS)
    for number, handler in handlers.items():
        signal.signal(number, handler)
    if not server.started:
        raise FatalError("the web server could not start: the log says why")
    return RunningServer(bound_port, server, task)


def bind_socket(host: str, port: int) -> socket.socket:
    """Return a listening TCP socket, or raise FatalError with advice for the operator."""
    family = socket.AF_INET6 if ":" in host else socket.AF_INET
    # asyncio disables Nagle's algorithm only if the protocol is named.
    listener = socket.socket(family, socket.SOCK_STREAM, socket.IPPROTO_TCP)
    try:
        allow_rebinding(listener)
        listener.bind((host.strip("[]"), port))
        listener.listen(1024)
    except OSError as error:
        listener.close()
        raise FatalError(_bind_error_message(error, host=host, port=port)) from None
    return listener


def _bind_error_message(error: OSError, *, host: str, port: int) -> str:
    if error.errno == errno.EADDRINUSE:
        next_port = port % MAX_PORT + 1
        return (
            f'port {port} is taken: for the demo, run "{program_name()} sandbox --port '
            f'{next_port}"; for the real bot, put HTTP_PORT={next_port} into .env'
        )
    return f"HTTP_HOST or HTTP_PORT: {host} port {port} cannot be listened on ({error.strerror})"
