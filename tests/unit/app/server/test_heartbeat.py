"""HEARTBEAT_URL is fetched from a real server while the bot is ready, and stays a secret."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import pytest
from pydantic import SecretStr
from structlog.testing import capture_logs

from bot.app.server import heartbeat
from bot.app.server.health import STARTING
from bot.config.clusters import ClusterConfig, read_clusters
from bot.config.errors import SettingsError
from bot.config.logs import list_secret_values
from bot.config.settings import Settings, sandbox_settings
from bot.framework.problems import Problem
from bot.framework.screen import Text
from tests.support.bot_process import wait_until
from tests.support.timeouts import HANG_TIMEOUT_SECONDS


@dataclass
class Monitor:
    """An HTTP server that fails a request for /broken-…, and never answers one for /silent-…."""

    url: str = ""
    paths: list[str] = field(default_factory=list)

    async def answer(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        try:
            request = await reader.readuntil(b"\r\n\r\n")
            path = request.split()[1].decode()
            self.paths.append(path)
            if path.startswith("/silent-"):
                await reader.read()
            elif path.startswith("/broken-"):
                writer.write(b"HTTP/1.1 500 Error\r\nContent-Length: 0\r\n\r\n")
            elif path == "/moved":
                writer.write(b"HTTP/1.1 302 Found\r\nLocation: /other\r\nContent-Length: 0\r\n\r\n")
            else:
                writer.write(b"HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nOK")
        except (asyncio.IncompleteReadError, ConnectionError):
            pass  # the bot was stopped in the middle of a request
        finally:
            writer.close()

    async def wait_for(self, path: str, times: int) -> None:
        expected = self.paths.count(path) + times
        await wait_until(lambda: self.paths.count(path) >= expected)


@dataclass
class Cluster:
    """Stands in for a Supervisor."""

    config: ClusterConfig
    found: list[Problem] = field(default_factory=list)
    other_owner: str | None = None

    def problems(self) -> list[Problem]:
        return self.found

    def find_other_owner(self) -> str | None:
        return self.other_owner


@pytest.fixture
async def monitor(monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[Monitor]:
    monkeypatch.setattr("bot.runtime.workers.base.POLL_INTERVAL_SECONDS", 0.01)
    monkeypatch.setattr(heartbeat, "INTERVAL_SECONDS", 0.0)
    monitor = Monitor()
    async with await asyncio.start_server(monitor.answer, "127.0.0.1") as server:
        monitor.url = f"http://127.0.0.1:{server.sockets[0].getsockname()[1]}"
        yield monitor


def settings_with(url: str, **values: object) -> Settings:
    return Settings.for_cluster("default", {"heartbeat_url": url, **values})


def cluster_with(name: str, url: str) -> Cluster:
    return Cluster(ClusterConfig(name, settings_with(url)))


@asynccontextmanager
async def running(process: Settings, *clusters: Any) -> AsyncIterator[None]:
    stop = asyncio.Event()
    worker = heartbeat.Heartbeat(lambda: heartbeat.list_targets(process, clusters))
    task = asyncio.create_task(worker.run(stop))
    try:
        yield
    finally:
        stop.set()
        async with asyncio.timeout(HANG_TIMEOUT_SECONDS):
            await task


async def test_it_is_fetched_once_in_an_interval_and_only_while_ready(
    monitor: Monitor, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(heartbeat, "INTERVAL_SECONDS", 1e6)
    process = settings_with(f"{monitor.url}/key?status=up")
    cluster: Any = Cluster(ClusterConfig("default", process), [STARTING])
    worker = heartbeat.Heartbeat(lambda: heartbeat.list_targets(process, [cluster]))
    await worker._run_once()
    assert monitor.paths == []

    cluster.found = [Problem(Text("problem-backup-missing"))]  # /readyz still answers 200
    await worker._run_once()
    await worker._run_once()
    assert monitor.paths == ["/key?status=up"]


async def test_each_cluster_has_its_own_heartbeat_beside_that_of_the_process(
    monitor: Monitor,
) -> None:
    process = settings_with(f"{monitor.url}/process", clusters_dir="clusters")
    north = cluster_with("north", f"{monitor.url}/north")
    south = cluster_with("south", f"{monitor.url}/south")
    south.found = [STARTING]
    east = cluster_with("east", f"{monitor.url}/east")
    east.other_owner = "http://10.0.0.2:8080"
    invalid = Cluster(ClusterConfig("invalid", None), [STARTING])
    async with running(process, north, south, east, invalid, cluster_with("west", "")):
        await monitor.wait_for("/north", 2)
        assert set(monitor.paths) == {"/process", "/north"}

        north.found = [STARTING]
        south.found = []
        await monitor.wait_for("/south", 1)
        monitor.paths.clear()
        await monitor.wait_for("/south", 2)
        assert set(monitor.paths) == {"/process", "/south"}


async def test_failures_stop_nothing_and_are_logged_once_without_the_address(
    monitor: Monitor, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(heartbeat, "TIMEOUT_SECONDS", 0.5)
    clusters = [
        cluster_with("broken", f"{monitor.url}/broken-hunter2"),
        cluster_with("silent", f"{monitor.url}/silent-hunter2"),
        cluster_with("refused", "http://127.0.0.1:9/hunter2"),
        cluster_with("well", f"{monitor.url}/well"),
    ]
    with capture_logs() as lines:
        async with running(settings_with("", clusters_dir="clusters"), *clusters):
            await monitor.wait_for("/well", 3)
    reasons = [(line["cluster"], line.get("reason")) for line in lines]
    assert reasons.count(("silent", "no answer in time")) == 1
    assert ("broken", "status 500") in reasons
    assert ("refused", "ConnectError") in reasons
    assert "hunter2" not in str(lines)


async def test_hanging_request_does_not_delay_the_shutdown(
    monitor: Monitor, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(heartbeat, "TIMEOUT_SECONDS", 1e6)
    async with running(settings_with(f"{monitor.url}/silent-key"), cluster_with("default", "")):
        await monitor.wait_for("/silent-key", 1)


@pytest.mark.parametrize(
    "url",
    [
        "monitor.example/hunter2",
        "ftp://monitor.example/hunter2",
        "https:///hunter2",
        "https://monitor.example:hunter2/",
        "curl https://monitor.example/hunter2",
    ],
)
def test_wrong_address_is_explained_but_not_quoted(url: str) -> None:
    with pytest.raises(SettingsError, match=r"HEARTBEAT_URL: .*allowed: the https://") as raised:
        settings_with(url)
    assert "hunter2" not in str(raised.value)


def test_address_is_redacted_and_reaches_neither_the_sandbox_nor_a_cluster(tmp_path: Path) -> None:
    url = "https://monitor.example/hunter2"
    settings = settings_with(url, clusters_dir=tmp_path)
    assert url in list_secret_values(settings)
    assert "hunter2" not in repr(settings)
    assert sandbox_settings(settings).heartbeat_url == SecretStr("")

    path = tmp_path / "north.env"
    path.write_text("BOT_TOKEN=1:a\n")
    path.chmod(0o600)
    [north] = read_clusters(settings)
    assert north.settings
    assert north.settings.heartbeat_url == SecretStr("")


async def test_redirect_is_logged_and_not_followed(monitor: Monitor) -> None:
    process = settings_with(f"{monitor.url}/moved")
    with capture_logs() as logs:
        async with running(process, Cluster(ClusterConfig("default", process))):
            await monitor.wait_for("/moved", 2)
    assert set(monitor.paths) == {"/moved"}
    assert [entry["reason"] for entry in logs] == ["status 302"]
