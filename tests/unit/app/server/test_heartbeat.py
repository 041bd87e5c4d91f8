"""HEARTBEAT_URL is fetched from a real server while the bot is ready, and stays a secret."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from dataclasses import dataclass, field

import pytest
from pydantic import SecretStr
from structlog.testing import capture_logs

from bot.app.server import heartbeat
from bot.app.server.health import STARTING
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
            elif path.startswith("/moved-"):
                writer.write(b"HTTP/1.1 302 Found\r\nLocation: /other\r\nContent-Length: 0\r\n\r\n")
            else:
                writer.write(b"HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nOK")
        except (asyncio.IncompleteReadError, ConnectionError):
            pass  # the bot was stopped in the middle of a request
        finally:
            writer.close()


@pytest.fixture
async def monitor(monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[Monitor]:
    monkeypatch.setattr("bot.runtime.workers.base.POLL_INTERVAL_SECONDS", 0.01)
    monkeypatch.setattr(heartbeat, "INTERVAL_SECONDS", 0.0)
    monitor = Monitor()
    async with await asyncio.start_server(monitor.answer, "127.0.0.1") as server:
        monitor.url = f"http://127.0.0.1:{server.sockets[0].getsockname()[1]}"
        yield monitor


def settings_with(url: str) -> Settings:
    return Settings.from_values({"heartbeat_url": url})


async def test_it_is_fetched_once_in_an_interval_and_only_while_ready(
    monitor: Monitor, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(heartbeat, "INTERVAL_SECONDS", 1e6)
    problems = [STARTING]
    worker = heartbeat.Heartbeat(f"{monitor.url}/key?status=up", lambda: problems)
    await worker._run_once()
    assert monitor.paths == []

    problems[:] = [Problem(Text("problem-backup-missing"))]  # /readyz still answers 200
    await worker._run_once()
    await worker._run_once()
    assert monitor.paths == ["/key?status=up"]


@pytest.mark.parametrize(
    ("url", "timeout_seconds", "reason"),
    [
        ("{}/broken-hunter2", HANG_TIMEOUT_SECONDS, "status 500"),
        ("{}/moved-hunter2", HANG_TIMEOUT_SECONDS, "status 302"),
        ("{}/silent-hunter2", 0.2, "no answer in time"),
        ("http://127.0.0.1:9/hunter2", HANG_TIMEOUT_SECONDS, "ClientConnectorError"),
    ],
)
async def test_failure_is_logged_once_without_the_address(
    monitor: Monitor, monkeypatch: pytest.MonkeyPatch, url: str, timeout_seconds: float, reason: str
) -> None:
    monkeypatch.setattr(heartbeat, "TIMEOUT_SECONDS", timeout_seconds)
    worker = heartbeat.Heartbeat(url.format(monitor.url), list)
    with capture_logs() as lines:
        await worker._run_once()
        await worker._run_once()
    assert [line["reason"] for line in lines] == [reason]
    assert "hunter2" not in str(lines)


async def test_hanging_request_does_not_delay_the_shutdown(
    monitor: Monitor, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(heartbeat, "TIMEOUT_SECONDS", 1e6)
    stop = asyncio.Event()
    task = asyncio.create_task(heartbeat.Heartbeat(f"{monitor.url}/silent-key", list).run(stop))
    await wait_until(lambda: monitor.paths)
    stop.set()
    await asyncio.wait_for(task, HANG_TIMEOUT_SECONDS)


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


def test_address_is_redacted_and_does_not_reach_the_sandbox() -> None:
    url = "https://monitor.example/hunter2"
    settings = settings_with(url)
    assert url in list_secret_values(settings)
    assert "hunter2" not in repr(settings)
    assert sandbox_settings(settings).heartbeat_url == SecretStr("")
