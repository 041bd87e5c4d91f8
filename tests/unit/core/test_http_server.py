"""Idle and slow connections cannot exhaust the HTTP server."""

from __future__ import annotations

import asyncio
import socket
from contextlib import suppress

import httpx
import pytest
from prometheus_client import CollectorRegistry
from starlette.applications import Starlette

from bot.core import http_server
from bot.health import health_routes
from tests.support.timeouts import HANG_TIMEOUT_SECONDS


@pytest.fixture
async def server():
    routes = health_routes(readiness_check=list, metrics=CollectorRegistry())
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


async def test_server_responds_despite_hundreds_of_idle_connections(server) -> None:
    connections = []
    for number in range(3 * http_server.MAX_IDLE_CONNECTIONS):
        reader, writer = await asyncio.open_connection("127.0.0.1", server.port)
        writer.write(b"GET /readyz HTTP/1.1\r\n" if number % 2 else b"")
        connections.append((reader, writer))
    assert await is_ready(server)
    await wait_until_closed(connections[0][0])
    assert len(server.server_state.connections) <= http_server.MAX_IDLE_CONNECTIONS + 1
    for _, writer in connections:
        writer.transport.abort()


async def test_incomplete_headers_time_out(server, monkeypatch) -> None:
    monkeypatch.setattr(http_server, "HEADERS_TIMEOUT_SECONDS", 0.05)
    # Sent without yielding to the server, so that the first request cannot miss the short limit.
    connection = socket.create_connection(("127.0.0.1", server.port))
    connection.sendall(b"GET /readyz HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n")
    reader, writer = await asyncio.open_connection(sock=connection)
    assert (await reader.readline()).startswith(b"HTTP/1.1 200")
    writer.write(b"GET /readyz HTTP/1.1\r\n")
    await wait_until_closed(reader)
    writer.transport.abort()
