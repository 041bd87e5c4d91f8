"""Runs the bot and its standby on a PostgreSQL server, behind a real proxy."""

from __future__ import annotations

import asyncio
import os
import signal
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from multiprocessing.context import ForkServerProcess
from pathlib import Path
from tempfile import TemporaryDirectory

import psycopg
from pydantic import SecretStr

from bot.app.admin.postgres import PostgresEngine
from bot.config.settings import POSTGRES_SCHEMA
from storage.postgresql.adapter import Adapter, Location
from storage.postgresql.ownership import find_owner
from tests.support import fork_server
from tests.support.bot_process import (
    ProcessHarness,
    free_port,
    kill_and_wait,
    wait_for_exit,
    wait_until,
)
from tests.support.proxies import run_proxy
from tests.support.world import make_settings

SECRET_KEY = "the-key-that-both-processes-of-this-test-share"


def copy_to_postgres(database_path: Path, url: str) -> None:
    """Load an SQLite database without stored files. Unlike a restore, it cancels no ballot."""
    with TemporaryDirectory() as folder:
        engine = PostgresEngine(make_settings(Path(folder), database_url=SecretStr(url)))
        with engine.lock():
            engine.replace(database_path, Path(folder))


class Bots:
    """Two bot processes, by port, with separate data folders and otherwise the same `settings`."""

    def __init__(self, harness: ProcessHarness, database_url: str) -> None:
        self.harness = harness
        self.settings = {"DATABASE_URL": database_url, "SECRET_KEY": SECRET_KEY}
        self.processes: dict[int, ForkServerProcess] = {}
        self.url = ""
        """The address of the proxy."""
        self.ports = (harness.port, free_port())

    async def run(self, *arguments: str, **settings: str) -> int:
        """Run a console command and return its exit code."""
        command = self.harness.start(fork_server.run_cli, *arguments, **self.settings | settings)
        return await wait_for_exit(command)

    async def add(self, target: Callable[..., int] = fork_server.run_cli) -> int:
        """Start a bot, wait until it listens and return its port."""
        port = next(port for port in self.ports if port not in self.processes)
        own = {"HTTP_PORT": str(port), "DATA_DIR": str(self.harness.folder.parent / str(port))}
        process = self.harness.start(target, **self.settings | own)
        while not await _is_listening(port):
            assert process.is_alive(), self.harness.read_output()
            await asyncio.sleep(0.02)
        self.processes[port] = process
        return port

    def find_owner(self) -> int | None:
        """Return the port of the bot that holds the cluster's lock."""
        connection = Adapter(Location(self.settings["DATABASE_URL"], POSTGRES_SCHEMA))
        connection.connect()
        try:
            owner = find_owner(connection)
        finally:
            connection.close()
        return int(owner.split()[2]) if owner else None

    async def wait_for_owner(self, *, other_than: int | None = None) -> int:
        await wait_until(lambda: self.find_owner() not in {None, other_than})
        return self.find_owner() or await self.wait_for_owner(other_than=other_than)

    async def kill(self, port: int) -> None:
        await kill_and_wait(self.processes.pop(port))

    @asynccontextmanager
    async def frozen(self, port: int) -> AsyncIterator[None]:
        """Keep a bot stopped by SIGSTOP during the block."""
        process = self.processes[port]
        os.kill(process.pid, signal.SIGSTOP)
        try:
            yield
        finally:
            os.kill(process.pid, signal.SIGCONT)

    def rows(self, sql: str) -> list[tuple[object, ...]]:
        url = self.settings["DATABASE_URL"]
        options = {
            "options": f"-c search_path={POSTGRES_SCHEMA}",
            "target_session_attrs": "read-write",
        }
        with psycopg.connect(url, **options) as connection:
            return connection.execute(sql).fetchall()


@asynccontextmanager
async def run_bots(
    harness: ProcessHarness, database_url: str, proxy: str = "nginx"
) -> AsyncIterator[Bots]:
    """Start the proxy, but no bot yet; kill the bots on exit."""
    bots = Bots(harness, database_url)
    async with run_proxy(proxy, harness.folder.parent, *bots.ports) as port:
        bots.url = f"http://127.0.0.1:{port}"
        try:
            yield bots
        finally:
            await harness.kill_all()


async def _is_listening(port: int) -> bool:
    try:
        _, writer = await asyncio.open_connection("127.0.0.1", port)
    except OSError:
        return False
    writer.close()
    return True
