"""The shipped Caddy and nginx files, run by the real programs on loopback without TLS."""

from __future__ import annotations

import asyncio
import os
import re
from collections.abc import AsyncIterator, Mapping
from contextlib import closing, suppress
from pathlib import Path

import pytest
from starlette.responses import PlainTextResponse
from starlette.types import Receive, Scope, Send

from bot.runtime.http_server import start_http_server
from tests.support.bot_process import free_port
from tests.support.paths import ROOT
from tests.support.programs import require_program

NGINX_MAIN_CONFIG = """
daemon off;
master_process off;
pid nginx.pid;
events {}
http {
    access_log off;
    client_body_temp_path temp;
    proxy_temp_path temp;
    fastcgi_temp_path temp;
    uwsgi_temp_path temp;
    scgi_temp_path temp;
    include nginx.conf;
}
"""


def copy_shipped_file(name: str, folder: Path, replacements: Mapping[str, str]) -> None:
    text = (ROOT / "deploy" / name).read_text(encoding="utf-8")
    for pattern, replacement in replacements.items():
        text, count = re.subn(pattern, replacement, text)
        assert count, f"deploy/{name} has no {pattern}"
    (folder / name).write_text(text, encoding="utf-8")


def prepare_caddy(folder: Path, port: int, bot_port: int) -> list[str]:
    replacements = {
        "servers {": "admin off\nservers {",
        "read_header 15s": "read_header 3s",
        r"https:// \{\s+tls \{[^}]+\}": f"http://:{port} {{\nbind 127.0.0.1",
        "127.0.0.1:8080": f"127.0.0.1:{bot_port}",
    }
    copy_shipped_file("Caddyfile", folder, replacements)
    return [require_program("caddy"), "run"]


def prepare_nginx(folder: Path, port: int, bot_port: int) -> list[str]:
    replacements = {
        "listen 80": f"listen 127.0.0.1:{free_port()}",
        "listen 443 ssl": f"listen 127.0.0.1:{port}",
        "ssl_certificate.*": "",
        "client_header_timeout 15s": "client_header_timeout 3s",
        "127.0.0.1:8080": f"127.0.0.1:{bot_port}",
    }
    copy_shipped_file("nginx.conf", folder, replacements)
    (folder / "main.conf").write_text(NGINX_MAIN_CONFIG, encoding="utf-8")
    return [require_program("nginx"), "-p", str(folder), "-c", "main.conf", "-e", "stderr"]


async def show_path(scope: Scope, receive: Receive, send: Send) -> None:
    """Stand in for the bot: answer anything with 200 and the path as its router would see it."""
    if scope["type"] == "http":
        await PlainTextResponse(f"bot got {scope['path']}\n")(scope, receive, send)


async def exchange(port: int, request: str) -> str:
    """Send a raw request and return all that arrives until the proxy hangs up."""
    reader, writer = await asyncio.open_connection("127.0.0.1", port)
    with closing(writer), suppress(ConnectionResetError):
        writer.write(request.encode())
        return (await reader.read()).decode()
    return ""


async def get(port: int, target: str, header: str = "Accept: */*") -> str:
    return await exchange(port, f"GET {target} HTTP/1.0\r\nHost: x\r\n{header}\r\n\r\n")


@pytest.fixture(params=[prepare_caddy, prepare_nginx], ids=["caddy", "nginx"])
async def port(request: pytest.FixtureRequest, tmp_path: Path) -> AsyncIterator[int]:
    """The port of a proxy that is passing requests on."""
    bot, port = await start_http_server(show_path, "127.0.0.1", 0), free_port()
    command = request.param(tmp_path, port, bot.port)
    environment = {"PATH": os.defpath, "HOME": str(tmp_path)}
    proxy = await asyncio.create_subprocess_exec(*command, cwd=tmp_path, env=environment)
    try:
        response = ""
        while "bot got" not in response:
            assert proxy.returncode is None, "the proxy has stopped"
            with suppress(ConnectionRefusedError):
                response = await get(port, "/")
        yield port
    finally:
        with suppress(ProcessLookupError):
            proxy.kill()
        await proxy.wait()
        await bot.stop()


async def test_large_head_does_not_reach_the_bot(port: int) -> None:
    assert "bot got" in await get(port, "/", f"Cookie: {'a' * 7000}")
    assert "bot got" not in await get(port, f"/?{'a' * 25_000}")
    assert "bot got" not in await get(port, "/", "\r\n".join([f"A: {'b' * 5000}"] * 5))


async def test_client_that_never_ends_its_head_is_dropped(port: int) -> None:
    assert "bot got" not in await exchange(port, "GET / HTTP/1.1\r\nHost: x\r\n")


async def test_internal_paths_are_not_reachable_under_any_spelling(port: int) -> None:
    for name in ("metrics", "readyz", "healthz"):
        for spelling in ("/{}", "/{}#", "/{}?a", "http://x/{}", "//{}", "/x/../{}", "/{}%0A"):
            assert f"bot got /{name}\n" not in await get(port, spelling.format(name)), spelling
