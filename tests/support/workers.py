"""Runs several workers of one cluster on a PostgreSQL server, behind a load balancer."""

from __future__ import annotations

import asyncio
import os
import signal
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress
from itertools import count
from multiprocessing.context import ForkServerProcess
from pathlib import Path
from tempfile import TemporaryDirectory

import psycopg
from pydantic import SecretStr

from bot.app.admin.postgres import PostgresEngine
from storage.postgresql.adapter import Adapter, Location
from storage.postgresql.ownership import list_owners
from tests.support import fork_server
from tests.support.bot_process import ProcessHarness, free_port, wait_for_exit, wait_until
from tests.support.world import make_settings

SECRET_KEY = "the-key-that-all-workers-of-this-test-share"
SCHEMA = "veche_default"


def copy_to_postgres(database_path: Path, url: str) -> None:
    """Load an SQLite database without stored files. Unlike a restore, it cancels no ballot."""
    with TemporaryDirectory() as folder:
        engine = PostgresEngine(make_settings(Path(folder), database_url=SecretStr(url)))
        with engine.lock():
            engine.replace(database_path, Path(folder))


class Workers:
    """Bot processes, by port, with separate data folders and otherwise the same `settings`."""

    def __init__(self, harness: ProcessHarness, database_url: str) -> None:
        self.harness = harness
        self.settings = {"DATABASE_URL": database_url, "SECRET_KEY": SECRET_KEY}
        self.processes: dict[int, ForkServerProcess] = {}
        self.url = ""
        """The address of the load balancer."""
        self._turns = count()
        self._connections: dict[int, list[asyncio.StreamWriter]] = {}

    async def run(self, *arguments: str, **settings: str) -> int:
        """Run a console command and return its exit code."""
        command = self.harness.start(fork_server.run_cli, *arguments, **self.settings | settings)
        return await wait_for_exit(command)

    async def add(self) -> int:
        """Start a worker, wait until it listens and return its port."""
        port = free_port()
        own = {"HTTP_PORT": str(port), "DATA_DIR": str(self.harness.folder.parent / str(port))}
        process = self.harness.start(**self.settings | own)
        while not await _is_listening(port):
            assert process.is_alive(), self.harness.read_output()
            await asyncio.sleep(0.02)
        self.processes[port] = process
        return port

    def find_owner(self) -> int | None:
        """Return the port of the worker that holds the cluster's lock."""
        connection = Adapter(Location(self.settings["DATABASE_URL"], SCHEMA))
        connection.connect()
        try:
            owner = list_owners(connection).get(SCHEMA)
        finally:
            connection.close()
        return int(owner.rpartition(":")[2]) if owner else None

    async def wait_for_owner(self, *, other_than: int | None = None) -> int:
        await wait_until(lambda: self.find_owner() not in {None, other_than})
        return self.find_owner() or await self.wait_for_owner(other_than=other_than)

    def kill(self, port: int) -> None:
        self.processes.pop(port).kill()

    @asynccontextmanager
    async def frozen(self, port: int) -> AsyncIterator[None]:
        """Keep a worker stopped by SIGSTOP, and out of the load balancer, during the block."""
        process = self.processes.pop(port)
        os.kill(process.pid, signal.SIGSTOP)
        for connection in self._connections.pop(port, ()):
            connection.close()
        try:
            yield
        finally:
            os.kill(process.pid, signal.SIGCONT)
            self.processes[port] = process

    def rows(self, sql: str) -> list[tuple[object, ...]]:
        url = self.settings["DATABASE_URL"]
        options = {"options": f"-c search_path={SCHEMA}", "target_session_attrs": "read-write"}
        with psycopg.connect(url, **options) as connection:
            return connection.execute(sql).fetchall()

    async def balance(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        """Pass a TCP connection to the next worker in turn."""
        with suppress(OSError, ZeroDivisionError):
            port = list(self.processes)[next(self._turns) % len(self.processes)]
            self._connections.setdefault(port, []).append(writer)
            worker_reader, worker_writer = await asyncio.open_connection("127.0.0.1", port)
            await asyncio.gather(_copy(reader, worker_writer), _copy(worker_reader, writer))
        writer.close()


@asynccontextmanager
async def run_workers(harness: ProcessHarness, database_url: str) -> AsyncIterator[Workers]:
    """Start the load balancer, but no worker yet; kill the workers on exit."""
    workers = Workers(harness, database_url)
    async with await asyncio.start_server(workers.balance, "127.0.0.1", 0) as balancer:
        workers.url = f"http://127.0.0.1:{balancer.sockets[0].getsockname()[1]}"
        try:
            yield workers
        finally:
            await harness.kill_all()


async def _copy(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    with suppress(OSError):
        while data := await reader.read(65536):
            writer.write(data)
    writer.close()


async def _is_listening(port: int) -> bool:
    try:
        _, writer = await asyncio.open_connection("127.0.0.1", port)
    except OSError:
        return False
    writer.close()
    return True
