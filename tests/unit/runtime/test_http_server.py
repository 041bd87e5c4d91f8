"""What the HTTP server checks by itself; tests/system/test_reverse_proxies.py has the limits."""

from __future__ import annotations

import asyncio
import signal

import pytest
from prometheus_client import CollectorRegistry
from starlette.applications import Starlette
from starlette.requests import Request
from starlette.responses import Response
from starlette.routing import Route

from bot.app.server.health import health_routes
from bot.runtime import http_server


async def show_client(request: Request) -> Response:
    return Response(http_server.client_network(request.client))


@pytest.fixture
async def server():
    routes = health_routes(find_problems=list, metrics=CollectorRegistry())
    routes.append(Route("/client", show_client, methods=["POST"]))
    server = await http_server.start_http_server(Starlette(routes=routes), "127.0.0.1", 0)
    yield server
    await server.stop()


@pytest.fixture
async def send(server):
    """Send bytes on a new connection from the address `source`; return (reader, writer)."""
    writers = []

    async def send(data: bytes, source: str = "127.0.0.1"):
        reader, writer = await asyncio.open_connection(
            "127.0.0.1", server.port, local_addr=(source, 0)
        )
        writers.append(writer)
        writer.write(data)
        return reader, writer

    yield send
    for writer in writers:
        writer.transport.abort()


async def test_internal_paths_have_one_spelling(send) -> None:
    spellings = ["/{}%0A", "/{}%0a", "/{}%0D", "/{}%00", "/{}%20", "/{};", "//{}", "/./{}"]
    spellings += ["/x/../{}", "/%2e/{}", "%2F{}", "/%6detrics", "/ready%7A"]
    for name in ("metrics", "readyz", "healthz"):
        for spelling in spellings:
            reader, _ = await send(f"GET {spelling.format(name)} HTTP/1.0\r\n\r\n".encode())
            assert (await reader.readline()).split()[1] in {b"400", b"404"}, spelling


@pytest.mark.parametrize(
    ("peer", "forwarded_for", "network"),
    [
        ("127.0.0.2", "192.0.2.1", "127.0.0.2"),
        ("127.0.0.1", "198.51.100.7, 192.0.2.1", "192.0.2.1"),
        ("127.0.0.1", "2001:db8::1:2:3:4", "2001:db8::/64"),
        ("127.0.0.1", "::ffff:192.0.2.1", "192.0.2.1"),
    ],
)
async def test_client_cannot_choose_its_network(send, peer, forwarded_for, network) -> None:
    request = f"POST /client HTTP/1.0\r\nX-Forwarded-For: {forwarded_for}\r\n\r\n"
    reader, _ = await send(request.encode(), peer)
    assert (await reader.read()).decode().splitlines()[-1] == network


@pytest.mark.parametrize(
    ("header", "status"),
    [(b"TRANSFER-Encoding: chunked", b"411"), (b"A: a\x01b", b"400"), (b"A: b", b"200")],
)
async def test_request_that_cannot_be_forwarded_is_refused(send, header, status) -> None:
    reader, _ = await send(b"POST /client HTTP/1.1\r\nHost: x\r\n%b\r\n\r\n" % header)
    assert status in await reader.readline()


async def test_signals_stay_with_the_application() -> None:
    handler = signal.getsignal(signal.SIGTERM)
    server = await http_server.start_http_server(Starlette(), "127.0.0.1", 0)
    assert signal.getsignal(signal.SIGTERM) == handler
    await server.stop()
