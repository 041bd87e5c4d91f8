"""Benchmark of the time for which a cluster is not served after its worker dies or freezes."""

from __future__ import annotations

import asyncio
import tempfile
import time
from pathlib import Path

from tests.support.bot_process import process_harness, wait_until
from tests.support.postgres_server import run_postgres
from tests.support.workers import Workers, run_workers
from tests.support.world import World, make_settings


def measure_failover(rounds: int) -> tuple[list[float], list[float]]:
    """Return the seconds from each SIGKILL, and from each SIGSTOP, to the answer to a message."""
    with run_postgres() as server, tempfile.TemporaryDirectory() as folder:
        return asyncio.run(_measure(server.url, Path(folder), rounds))


async def _measure(database_url: str, folder: Path, rounds: int) -> tuple[list[float], list[float]]:
    world = await World.open(make_settings(folder))
    await world.close()
    world.settings = make_settings(folder / "data")
    kills, freezes = [], []
    async with process_harness(world) as harness, run_workers(harness, database_url) as workers:
        workers.settings["WEBHOOK_URL"] = f"{workers.url}/hook"
        for _ in range(rounds):
            while len(workers.processes) < 3:
                await workers.add()
            await _time_answer(workers)
            async with workers.frozen(await workers.wait_for_owner()):
                freezes.append(await _time_answer(workers))
            await _time_answer(workers)
            workers.kill(await workers.wait_for_owner())
            kills.append(await _time_answer(workers))
    return kills, freezes


async def _time_answer(workers: Workers) -> float:
    started_at, telegram = time.perf_counter(), workers.harness.telegram
    visitor = telegram.add_person("Гость").id
    telegram.start(visitor)
    await wait_until(lambda: workers.harness.texts(visitor))
    return time.perf_counter() - started_at
