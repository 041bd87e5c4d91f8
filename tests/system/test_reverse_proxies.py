"""The shipped Caddy and nginx files, run by the real programs on loopback without TLS."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from contextlib import closing, suppress
from pathlib import Path

import pytest
from starlette.requests import Request
from starlette.responses import PlainTextResponse
from starlette.types import Receive, Scope, Send

from bot.channels.web.sessions import MAX_URL_ENCODED_BYTES
from bot.runtime.http_server import start_http_server
from tests.support.proxies import PROXIES, run_proxy


async def show_path(scope: Scope, receive: Receive, send: Send) -> None:
    """Stand in for the bot: answer anything with 200 and the path as its router would see it."""
    if scope["type"] == "http":
        body = await Request(scope, receive).body()
        answer = f"bot got {scope['path']}\n{len(body)} bytes"
        await PlainTextResponse(answer)(scope, receive, send)


async def exchange(port: int, request: str) -> str:
    """Send a raw request and return all that arrives until the proxy hangs up."""
    reader, writer = await asyncio.open_connection("127.0.0.1", port)
    with closing(writer), suppress(ConnectionResetError):
        writer.write(request.encode())
        return (await reader.read()).decode()
    return ""


async def get(port: int, target: str, header: str = "Accept: */*") -> str:
    return await exchange(port, f"GET {target} HTTP/1.0\r\nHost: x\r\n{header}\r\n\r\n")


@pytest.fixture(params=list(PROXIES))
async def port(request: pytest.FixtureRequest, tmp_path: Path) -> AsyncIterator[int]:
    """The port of a proxy that is passing requests on."""
    bot = await start_http_server(show_path, "127.0.0.1", 0)
    try:
        async with run_proxy(request.param, tmp_path, bot.port) as proxy_port:
            yield proxy_port
    finally:
        await bot.stop()


async def test_large_head_does_not_reach_the_bot(port: int) -> None:
    assert "bot got" in await get(port, "/", f"Cookie: {'a' * 7000}")
    assert "bot got" not in await get(port, f"/?{'a' * 25_000}")
    assert "bot got" not in await get(port, "/", "\r\n".join([f"A: {'b' * 5000}"] * 5))


async def test_the_longest_text_reaches_the_bot(port: int) -> None:
    head = f"POST /forms/import HTTP/1.0\r\nHost: x\r\nContent-Length: {MAX_URL_ENCODED_BYTES}"
    response = await exchange(port, f"{head}\r\n\r\n{'a' * MAX_URL_ENCODED_BYTES}")
    assert f"{MAX_URL_ENCODED_BYTES} bytes" in response


async def test_client_that_never_ends_its_head_is_dropped(port: int) -> None:
    assert "bot got" not in await exchange(port, "GET / HTTP/1.1\r\nHost: x\r\n")


async def test_internal_paths_are_not_reachable_under_any_spelling(port: int) -> None:
    for name in ("metrics", "readyz", "healthz"):
        for spelling in ("/{}", "/{}#", "/{}?a", "http://x/{}", "//{}", "/x/../{}", "/{}%0A"):
            assert f"bot got /{name}\n" not in await get(port, spelling.format(name)), spelling
