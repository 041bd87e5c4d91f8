"""Benchmark of start-up time and memory, and helpers that run bot processes."""

from __future__ import annotations

import asyncio
import os
import socket
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime
from pathlib import Path

from starlette.applications import Starlette

from bot.sandbox.telegram.bot_api import BotApi
from bot.sandbox.telegram.fake import FakeTelegram
from tests.support.http_server import serve_asgi
from tests.support.paths import ROOT

BOT_COMMAND = [sys.executable, "-m", "bot", "run"]
PTB_COMMAND = [sys.executable, "-m", "tests.bench.baseline_ptb"]
TOKEN = "4200000000:AAtest-token-of-the-fake-api-opens-nothing"
TIMEOUT_SECONDS = 30


def measure_startup() -> tuple[tuple[float, float], tuple[float, float]]:
    """Return (seconds until the first poll, resident MB) for our bot and the baseline."""
    return asyncio.run(_measure_startup())


async def _measure_startup() -> tuple[tuple[float, float], tuple[float, float]]:
    telegram = FakeTelegram(now=lambda: datetime.now(UTC), token=TOKEN)
    bot_api = BotApi(telegram)
    async with bot_api.open(), serve_asgi(Starlette(routes=bot_api.routes)) as api_url:
        ours = await _measure_process(telegram, BOT_COMMAND, bot_environment(api_url))
        baseline = await _measure_process(telegram, PTB_COMMAND, bot_environment(api_url))
        bot_api.close()
    return ours, baseline


async def _measure_process(
    telegram: FakeTelegram, command: list[str], extra_env: dict[str, str]
) -> tuple[float, float]:
    polls = telegram.poll_count
    with tempfile.TemporaryDirectory() as folder:
        started_at = time.perf_counter()
        with run_process(command, Path(folder), extra_env) as process:
            async with asyncio.timeout(TIMEOUT_SECONDS):
                while telegram.poll_count == polls:
                    await asyncio.sleep(0.01)
            seconds = time.perf_counter() - started_at
            await asyncio.sleep(2)
            return seconds, resident_megabytes(process.pid)


def bot_environment(api_url: str) -> dict[str, str]:
    return {
        "BOT_TOKEN": TOKEN,
        "TELEGRAM_API_URL": api_url,
        "OPERATOR_NAME": "Bench",
        "OPERATOR_ADDRESS": "Bench",
        "HTTP_PORT": str(free_port()),
    }


def free_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as listener:
        return int(listener.getsockname()[1])


@contextmanager
def run_process(
    command: list[str], folder: Path, extra_env: dict[str, str]
) -> Iterator[subprocess.Popen[bytes]]:
    """Run a command in `folder`, discarding its output, and terminate it on exit."""
    environment = os.environ | {"PYTHONPATH": str(ROOT)} | extra_env
    devnull = subprocess.DEVNULL
    process = subprocess.Popen(command, cwd=folder, env=environment, stdout=devnull, stderr=devnull)
    try:
        yield process
    finally:
        process.terminate()
        process.wait(TIMEOUT_SECONDS)


def resident_megabytes(pid: int) -> float:
    status = Path(f"/proc/{pid}/status").read_text(encoding="ascii")
    kilobytes = next(line.split()[1] for line in status.splitlines() if line.startswith("VmRSS"))
    return int(kilobytes) / 1024
