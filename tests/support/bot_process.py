"""Runs the bot as a subprocess against a fake Telegram, for kill and restart tests."""

from __future__ import annotations

import asyncio
import socket
import sqlite3
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from copy import deepcopy
from multiprocessing.context import ForkServerProcess
from pathlib import Path

from starlette.applications import Starlette

from bot.sandbox.telegram.bot_api import BotApi
from tests.support import fork_server
from tests.support.extended_telegram import ExtendedTelegram
from tests.support.http_server import serve_asgi
from tests.support.timeouts import HANG_TIMEOUT_SECONDS
from tests.support.world import TOKEN, Clock, World, make_settings


class WorldTemplate:
    """A closed world that can be copied for each test."""

    def __init__(self, world: World) -> None:
        self._world = world
        self._database = world.settings.database_path.read_bytes()

    def copy_to(self, folder: Path) -> World:
        """Copy the database into a new folder; return a closed world with copied chats."""
        clock = Clock(self._world.clock.current_time)
        telegram = ExtendedTelegram(now=clock.now, token=TOKEN)
        telegram.data = deepcopy(self._world.telegram.data)
        world = World(self._world.app, telegram)
        world.clock, world.settings = clock, make_settings(folder)
        folder.mkdir(mode=0o700)
        world.settings.database_path.write_bytes(self._database)
        return world


class ProcessHarness:
    """Starts bot processes on the data of a closed world and inspects the results."""

    def __init__(self, world: World, api_url: str) -> None:
        self.world = world
        self.telegram: ExtendedTelegram = world.telegram
        self.folder = world.settings.data_dir
        self.output = self.folder.parent / "output.txt"
        self.output.touch()
        self.clock_file = self.folder.parent / "clock.txt"
        self.port = free_port()
        self._api_url = api_url
        self._processes: list[ForkServerProcess] = []
        self.tick(seconds=0)

    def tick(self, **delta: float) -> None:
        """Advance the clock shared by the fake Telegram and the bot processes."""
        self.world.clock.tick(**delta)
        temporary_file = self.clock_file.with_suffix(".new")
        temporary_file.write_text(self.world.clock.now().isoformat())
        temporary_file.replace(self.clock_file)

    def start(
        self, target: Callable[..., object] = fork_server.run_cli, *command: str, **settings: str
    ) -> ForkServerProcess:
        """Start a command, by default `run`, with `settings` as extra environment variables.

        Its stdout and stderr, including debug logs, are appended to `self.output`.
        """
        defaults = {
            "VECHE_ENV": "test",
            "TEST_CLOCK_FILE": str(self.clock_file),
            "BOT_TOKEN": TOKEN,
            "TELEGRAM_API_URL": self._api_url,
            "DATA_DIR": str(self.folder),
            "OPERATOR_NAME": "Оператор",
            "ORGANISERS": "101,102",
            "HTTP_PORT": str(self.port),
            "LOG_LEVEL": "DEBUG",
        }
        paths = {"folder": self.folder.parent, "output": self.output}
        command = command or ("run",)
        process = fork_server.start(target, *command, environment=defaults | settings, **paths)
        self._processes.append(process)
        return process

    def rows(self, sql: str) -> list[tuple[object, ...]]:
        """Run a query on a separate read-only connection and return all rows."""
        connection = sqlite3.connect(
            f"file:{self.world.settings.database_path}?mode=ro",
            uri=True,
            timeout=HANG_TIMEOUT_SECONDS,
        )
        try:
            return connection.execute(sql).fetchall()
        finally:
            connection.close()

    def texts(self, person: int) -> list[str]:
        """Return the texts of the bot's messages to a Telegram account, oldest first."""
        return [m["text"] for m in self.world.messages(person)]

    def read_output(self) -> str:
        return self.output.read_text(encoding="utf-8")

    async def kill_all(self) -> None:
        for process in self._processes:
            await kill_and_wait(process)


async def wait_until(condition: Callable[[], object]) -> None:
    """Poll until the condition is true. Raises TimeoutError after the hang time-out."""
    async with asyncio.timeout(HANG_TIMEOUT_SECONDS):
        while not condition():
            await asyncio.sleep(0.02)


async def wait_for_exit(process: ForkServerProcess) -> int:
    """Wait for the process to exit and return its exit code."""
    async with asyncio.timeout(HANG_TIMEOUT_SECONDS):
        while process.exitcode is None:
            await asyncio.sleep(0.005)
    return process.exitcode


async def kill_and_wait(process: ForkServerProcess) -> None:
    """Send SIGKILL and wait for the process to exit."""
    process.kill()
    await wait_for_exit(process)


@asynccontextmanager
async def process_harness(world: World) -> AsyncIterator[ProcessHarness]:
    """Serve a closed world's fake Telegram over HTTP; kill all bot processes on exit."""
    bot_api = BotApi(world.telegram)
    async with bot_api.open(), serve_asgi(Starlette(routes=bot_api.routes)) as api_url:
        harness = ProcessHarness(world, api_url)
        try:
            yield harness
        finally:
            await harness.kill_all()
            bot_api.close()


def free_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as listener:
        return int(listener.getsockname()[1])
