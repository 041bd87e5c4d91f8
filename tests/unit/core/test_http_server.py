"""Idle and slow connections cannot exhaust the HTTP server."""

from __future__ import annotations

import asyncio
from contextlib import suppress

import httpx
import pytest
from prometheus_client import CollectorRegistry
from starlette.applications import Starlette
from starlette.requests import ClientDisconnect, Request
from starlette.responses import Response
from starlette.routing import Route

from bot.core import http_server
from bot.health import health_routes
from tests.support.timeouts import HANG_TIMEOUT_SECONDS

UNFINISHED_BODY = b"POST /client HTTP/1.1\r\nHost: x\r\nContent-Length: 9\r\n\r\na"
UNFINISHED_REQUESTS = [b"", b"GET /readyz HTTP/1.1\r\n", UNFINISHED_BODY]


async def show_client(request: Request) -> Response:
    with suppress(ClientDisconnect):
        await request.body()
    return Response(http_server.client_network(request.client))


@pytest.fixture
async def server():
    routes = health_routes(find_problems=list, metrics=CollectorRegistry())
    routes.append(Route("/client", show_client, methods=["POST"]))
    routes.append(Route("/large", lambda _: Response(bytes(20_000_000))))
    server = await http_server.start_http_server(Starlette(routes=routes), "127.0.0.1", 0)
    yield server
    await server.stop()


async def is_ready(server: http_server.Server) -> bool:
    async with httpx.AsyncClient(trust_env=False, timeout=HANG_TIMEOUT_SECONDS) as client:
        response = await client.get(f"http://127.0.0.1:{server.port}/readyz")
    return response.status_code == httpx.codes.OK


async def wait_until_closed(reader: asyncio.StreamReader) -> None:
    with suppress(ConnectionResetError):
        await reader.read()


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


@pytest.mark.parametrize("data", UNFINISHED_REQUESTS)
async def test_unfinished_requests_lock_nobody_out(server, send, monkeypatch, data) -> None:
    monkeypatch.setattr(http_server, "MAX_CONNECTIONS", 20)
    proxied = UNFINISHED_BODY.replace(b"Host", b"X-Forwarded-For: 192.0.2.1\r\nHost")
    slow_reader, slow_writer = await send(proxied)
    for _ in range(60):
        await send(data)
    assert await is_ready(server)
    assert len(server.server_state.connections) <= 20
    slow_writer.write(b"12345678")
    assert b"200" in await slow_reader.readline()


@pytest.mark.parametrize("data", [*UNFINISHED_REQUESTS, UNFINISHED_BODY + b"12345678GET /"])
async def test_unfinished_requests_time_out(send, monkeypatch, data) -> None:
    monkeypatch.setattr(http_server, "CLIENT_TIMEOUT_SECONDS", 0.05)
    reader, _ = await send(data)
    await wait_until_closed(reader)


async def test_client_that_does_not_read_is_dropped(server, send, monkeypatch) -> None:
    monkeypatch.setattr(http_server, "CLIENT_TIMEOUT_SECONDS", 0.2)
    monkeypatch.setattr(http_server, "MIN_BYTES_PER_SECOND", 10**9)
    dropped, connection_lost = asyncio.Event(), http_server.LimitedProtocol.connection_lost
    monkeypatch.setattr(
        http_server.LimitedProtocol,
        "connection_lost",
        lambda *args: (connection_lost(*args), dropped.set()),
    )
    await send(b"GET /large HTTP/1.1\r\nHost: x\r\n\r\n")
    await dropped.wait()
    assert not server.server_state.connections


async def test_internal_paths_have_one_spelling(send) -> None:
    spellings = ["/{}%0A", "/{}%0a", "/{}%0D", "/{}%00", "/{}%20", "/{};", "/{}#", "//{}", "/./{}"]
    spellings += ["/x/../{}", "/%2e/{}", "%2F{}", "http://x/{}", "/%6detrics", "/ready%7A"]
    for name in ("metrics", "readyz", "healthz"):
        for spelling in spellings:
            reader, _ = await send(f"GET {spelling.format(name)} HTTP/1.0\r\n\r\n".encode())
            assert b"404" in await reader.readline(), spelling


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
    ("query", "headers", "status"),
    [
        pytest.param(b"a" * 8000, b"Cookie: " + b"a" * 8000, b"200", id="largest"),
        pytest.param(b"a" * 9000, b"A: b", b"400", id="url"),
        pytest.param(b"", b"\r\n".join([b"A: " + b"b" * 6000] * 3), b"400", id="total"),
        pytest.param(b"", b"\r\n".join([b"A: b"] * 200), b"400", id="count"),
        pytest.param(b"", b"A:" + b" \t" * 50 + b"b", b"400", id="padding"),
        pytest.param(b"", b"TRANSFER-Encoding: chunked", b"400", id="chunked"),
        pytest.param(b"", b"A: a\x01b", b"400", id="control"),
    ],
)
async def test_every_head_on_a_connection_is_limited(send, query, headers, status) -> None:
    request = b"GET /readyz?%b HTTP/1.1\r\nHost: x\r\n%b\r\n\r\n"
    reader, _ = await send(request % (b"", b"A: b") + request % (query, headers))
    for expected in (b"200", status):
        await reader.readuntil(b"HTTP/1.1 ")
        assert await reader.readexactly(3) == expected
