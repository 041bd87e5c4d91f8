"""The product as a process of its own, beside a stand-in served on loopback, to be killed."""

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
from bot.sandbox.telegram.fake import Telegram
from tests.support import fork_server
from tests.support.http_server import serving
from tests.support.timeouts import HANG_TIMEOUT_SECONDS
from tests.support.world import TOKEN, Clock, World, settings_for


class Prepared:
    """A cluster that was played once, to be copied for each test."""

    def __init__(self, world: World) -> None:
        """Take a world whose app is closed."""
        self._world = world
        self._database = world.settings.database_path.read_bytes()

    def copy_to(self, folder: Path) -> World:
        """Put it into a folder as it was."""
        clock = Clock(self._world.clock.moment)
        telegram = Telegram(now=clock.now, token=TOKEN)
        telegram.world = deepcopy(self._world.telegram.world)
        world = World(self._world.app, telegram)
        world.clock, world.settings = clock, settings_for(folder)
        folder.mkdir(mode=0o700)
        world.settings.database_path.write_bytes(self._database)
        return world


class Outside:
    """A prepared cluster that no process serves: its Telegram, its clock, its folder."""

    def __init__(self, world: World, api: str) -> None:
        """Take a world whose app is closed; `api` is the address of its stand-in."""
        self.world = world
        self.telegram: Telegram = world.telegram
        self.folder = world.settings.data_dir
        self.output = self.folder.parent / "output.txt"
        self.output.touch()
        self.clock_file = self.folder.parent / "clock.txt"
        self.port = free_port()
        self._api = api
        self._running: list[ForkServerProcess] = []
        self.tick(seconds=0)

    def tick(self, **delta: float) -> None:
        """Move the clock of Telegram and of the process."""
        self.world.clock.tick(**delta)
        unfinished = self.clock_file.with_suffix(".new")
        unfinished.write_text(self.world.clock.now().isoformat())
        unfinished.replace(self.clock_file)

    def start(
        self, work: Callable[..., object] = fork_server.veche, **settings: str
    ) -> ForkServerProcess:
        """Start `run`; everything that it writes goes to one file, at the level DEBUG."""
        known = {
            "VECHE_ENV": "test",
            "TEST_CLOCK_FILE": str(self.clock_file),
            "BOT_TOKEN": TOKEN,
            "TELEGRAM_API_URL": self._api,
            "DATA_DIR": str(self.folder),
            "OPERATOR_NAME": "Оператор",
            "ORGANISERS": "101,102",
            "HTTP_PORT": str(self.port),
            "LOG_LEVEL": "DEBUG",
        }
        place = {"folder": self.folder.parent, "output": self.output}
        process = fork_server.start(work, "run", environment=known | settings, **place)
        self._running.append(process)
        return process

    def rows(self, sql: str) -> list[tuple[object, ...]]:
        """Look into the file of the database from outside."""
        connection = sqlite3.connect(f"file:{self.world.settings.database_path}?mode=ro", uri=True)
        try:
            return connection.execute(sql).fetchall()
        finally:
            connection.close()

    def texts(self, person: int) -> list[str]:
        return [m["text"] for m in self.world.messages(person)]

    def written(self) -> str:
        return self.output.read_text(encoding="utf-8")

    async def end(self) -> None:
        """Kill what still runs."""
        for process in self._running:
            await killed(process)


async def until(holds: Callable[[], object]) -> None:
    """Wait until something holds, and not for ever."""
    async with asyncio.timeout(HANG_TIMEOUT_SECONDS):
        while not holds():
            await asyncio.sleep(0.02)


async def ended(process: ForkServerProcess) -> int:
    """Wait for the end and return the exit code."""
    async with asyncio.timeout(HANG_TIMEOUT_SECONDS):
        while process.exitcode is None:
            await asyncio.sleep(0.005)
    return process.exitcode


async def killed(process: ForkServerProcess) -> None:
    """Kill it as `kill -9` does, and wait until it is gone."""
    process.kill()
    await ended(process)


@asynccontextmanager
async def outside(world: World) -> AsyncIterator[Outside]:
    """Serve the Telegram of a world whose app is closed to processes."""
    door = BotApi(world.telegram)
    async with door.open(), serving(Starlette(routes=door.routes)) as api:
        place = Outside(world, api)
        try:
            yield place
        finally:
            await place.end()
            door.close()


def free_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as listening:
        return int(listening.getsockname()[1])
