"""Two clusters run side by side behind Caddy, which is set up as the guide says."""

from __future__ import annotations

import os
import re
import signal
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack
from datetime import UTC, datetime
from functools import partial
from multiprocessing.context import ForkServerProcess
from pathlib import Path

import httpx
import pytest

from bot.sandbox.telegram.bot_api import create_bot_api_app
from bot.sandbox.telegram.fake import FakeTelegram
from tests.support import fork_server
from tests.support.bot_process import free_port, kill_and_wait, wait_until
from tests.support.http_server import serve_asgi
from tests.support.paths import ROOT
from tests.support.proxies import run_proxy
from tests.support.timeouts import HANG_TIMEOUT_SECONDS
from tests.support.website_link import ask_for_website_link

ORGANISER = 101
SHARED_SETTINGS = f"SECRET_KEY={'k' * 32}\nOPERATOR_NAME=Centre\nOPERATOR_ADDRESS=Tomsk\n"


def list_code_blocks(language: str) -> list[str]:
    guide = (ROOT / "docs" / f"scaling.{language}.md").read_text(encoding="utf-8")
    return re.findall(r"```\w+\n(.*?)```", guide, re.DOTALL)


def find_code_block(fragment: str) -> str:
    [block] = [block for block in list_code_blocks("en") if fragment in block]
    assert block in list_code_blocks("ru")
    return block


class Cluster:
    """A cluster with a bot of its own."""

    def __init__(self, name: str, root: Path, resources: AsyncExitStack) -> None:
        self.name = name
        self.folder = root / name
        self.folder.mkdir()
        self.output = self.folder / "output.txt"
        self.port = free_port()
        self.cookie = ""
        self._resources = resources

    def start(self, *arguments: str, **settings: str) -> ForkServerProcess:
        self.output.write_text("")
        process = fork_server.start(
            fork_server.run_cli,
            *arguments,
            folder=self.folder,
            environment=settings,
            output=self.output,
        )
        self._resources.push_async_callback(kill_and_wait, process)
        return process

    async def serve(self, **settings: str) -> ForkServerProcess:
        process = self.start("run", **settings)
        await wait_until(lambda: "is online" in self.output.read_text() or not process.is_alive())
        assert process.is_alive(), self.output.read_text()
        return process

    async def create(self, client: httpx.AsyncClient) -> None:
        """Write the settings, start the bot and sign an organiser in."""
        token = f"{self.port}:AAtest-token-of-{self.name}"
        telegram = FakeTelegram(now=partial(datetime.now, UTC), token=token)
        telegram.add_person("Ольга", person_id=ORGANISER)
        api_url = await self._resources.enter_async_context(
            serve_asgi(create_bot_api_app(telegram))
        )
        own_settings = (
            f"BOT_TOKEN={token}\nTELEGRAM_API_URL={api_url}\nORGANISERS={ORGANISER}\n"
            f"PUBLIC_URL=https://{self.name}.example.org\nCLUSTER_NAME=Cluster {self.name}\n"
        )
        env_file = self.folder / ".env"
        env_file.touch(mode=0o600)
        env_file.write_text(SHARED_SETTINGS + own_settings)
        process = await self.serve(HTTP_PORT=str(self.port), SECRET_KEY_SALT=self.name)
        os.kill(process.pid, signal.SIGHUP)  # what "systemctl reload" sends with an old unit
        path = await ask_for_website_link(telegram, ORGANISER)
        response = await client.post(f"http://127.0.0.1:{self.port}{path}", data={"confirm": "1"})
        self.cookie = response.headers["set-cookie"].partition(";")[0]


@pytest.fixture
async def clusters(tmp_path: Path) -> AsyncIterator[list[Cluster]]:
    async with AsyncExitStack() as resources:
        yield [Cluster(name, tmp_path, resources) for name in ("north", "south-east")]


@pytest.fixture
async def client() -> AsyncIterator[httpx.AsyncClient]:
    transport = httpx.AsyncHTTPTransport(retries=5)  # Caddy opens its ports one after another
    async with httpx.AsyncClient(transport=transport, timeout=HANG_TIMEOUT_SECONDS) as client:
        yield client


async def test_clusters_run_side_by_side_and_keep_their_own_sessions(
    clusters: list[Cluster], client: httpx.AsyncClient, tmp_path: Path
) -> None:
    port = free_port()
    for cluster in clusters:
        await cluster.create(client)
        site = find_code_block("import website").replace("8081", str(cluster.port))
        address = f"http://{cluster.name}.example.org:{port} {{\nbind 127.0.0.1"
        (tmp_path / f"{cluster.name}.caddy").write_text(
            site.replace("north.example.org {", address)
        )

    async with run_proxy("caddy", tmp_path, free_port()):
        for cluster in clusters:
            for issuer in clusters:
                headers = {"Host": f"{cluster.name}.example.org", "Cookie": issuer.cookie}
                page = await client.get(f"http://127.0.0.1:{port}/tasks", headers=headers)
                if issuer is cluster:
                    assert f"Cluster {cluster.name}" in page.text
                else:
                    assert "/login" in page.headers["location"]
            direct = await client.get(f"http://127.0.0.1:{cluster.port}/metrics", headers=headers)
            assert direct.status_code == 404
