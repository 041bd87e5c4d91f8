"""Runs the shipped Caddy and nginx files with the real programs, on loopback without TLS."""

from __future__ import annotations

import asyncio
import os
import re
from collections.abc import AsyncIterator, Callable, Mapping, Sequence
from contextlib import asynccontextmanager, suppress
from pathlib import Path

import httpx

from tests.support.bot_process import free_port
from tests.support.paths import ROOT
from tests.support.programs import require_program
from tests.support.timeouts import HANG_TIMEOUT_SECONDS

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


def prepare_caddy(folder: Path, port: int, bot_ports: Sequence[int]) -> list[str]:
    replacements = {
        "servers {": "admin off\nservers {",
        "read_header 15s": "read_header 3s",
        r"https:// \{\s+tls \{[^}]+\}": f"http://:{port} {{\nbind 127.0.0.1",
        r"(?<=UPSTREAMS:)127.0.0.1:8080": " ".join(f"127.0.0.1:{each}" for each in bot_ports),
    }
    copy_shipped_file("Caddyfile", folder, replacements)
    return [require_program("caddy"), "run"]


def prepare_nginx(folder: Path, port: int, bot_ports: Sequence[int]) -> list[str]:
    replacements = {
        "listen 80": f"listen 127.0.0.1:{free_port()}",
        "listen 443 ssl": f"listen 127.0.0.1:{port}",
        "ssl_certificate.*": "",
        "client_header_timeout 15s": "client_header_timeout 3s",
        "127.0.0.1:8080": f"127.0.0.1:{bot_ports[0]}",
    }
    if len(bot_ports) > 1:
        replacements |= {"# server ": "server ", "127.0.0.1:8081": f"127.0.0.1:{bot_ports[1]}"}
    copy_shipped_file("nginx.conf", folder, replacements)
    (folder / "main.conf").write_text(NGINX_MAIN_CONFIG, encoding="utf-8")
    return [require_program("nginx"), "-p", str(folder), "-c", "main.conf", "-e", "stderr"]


PrepareProxy = Callable[[Path, int, Sequence[int]], list[str]]
"""Writes a proxy's files into a folder, given its port and the bots', and returns its command."""

PROXIES: dict[str, PrepareProxy] = {"caddy": prepare_caddy, "nginx": prepare_nginx}


@asynccontextmanager
async def run_proxy(name: str, folder: Path, *bot_ports: int) -> AsyncIterator[int]:
    """Yield the port of one of PROXIES once it answers. A second port is the standby's."""
    port = free_port()
    command = PROXIES[name](folder, port, bot_ports)
    environment = {"PATH": os.defpath, "HOME": str(folder)}
    proxy = await asyncio.create_subprocess_exec(*command, cwd=folder, env=environment)
    try:
        async with httpx.AsyncClient(trust_env=False, timeout=HANG_TIMEOUT_SECONDS) as client:
            while True:
                assert proxy.returncode is None, "the proxy has stopped"
                with suppress(httpx.ConnectError):
                    await client.get(f"http://127.0.0.1:{port}/metrics")  # which it answers itself
                    break
                await asyncio.sleep(0.02)
        yield port
    finally:
        with suppress(ProcessLookupError):
            proxy.kill()
        await proxy.wait()
