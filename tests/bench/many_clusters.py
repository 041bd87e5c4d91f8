"""Benchmarks of one process that serves many clusters: memory, idle CPU and a busy neighbour."""

from __future__ import annotations

import asyncio
import os
import shutil
import sqlite3
import tempfile
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager, closing
from pathlib import Path

import uvloop

from tests.bench.broadcast import enqueue_announcement
from tests.bench.cluster import create_cluster
from tests.bench.startup import BOT_COMMAND, free_port, resident_megabytes, run_process
from tests.bench.stub_api import StubApi, command_update, serve_stub_api
from tests.bench.votes import p99_of_pairs, time_choice

SETTLE_SECONDS = 20
"""For the first backup and whatever else follows a start."""
IDLE_SECONDS = 30
ORGANISATIONS = 3_000
PRESSES = 1_000
WARM_UP_PRESSES = 20
TIMEOUT_SECONDS = 600


def measure_idle_clusters(demo_dir: Path, count: int) -> tuple[float, float]:
    """Return (resident MB, percent of a core) for `count` copies of the demo cluster at rest.

    Each cluster has answered a command first, so that what is loaded on demand is counted.
    """
    return uvloop.run(_measure_idle_clusters(demo_dir, count))


async def _measure_idle_clusters(demo_dir: Path, count: int) -> tuple[float, float]:
    with closing(sqlite3.connect(demo_dir / "veche.db")) as connection:
        query = "SELECT address FROM identities JOIN organisers USING (person_id) WHERE channel = ?"
        [account] = connection.execute(query, ["telegram"]).fetchone()
    async with _run_clusters([demo_dir] * count) as (pid, stubs):
        for stub in stubs:
            stub.push_updates([command_update(10**9, int(account), "/menu")])
            await stub.wait_for_messages(1)
        await asyncio.sleep(SETTLE_SECONDS)
        before = _cpu_seconds(pid)
        await asyncio.sleep(IDLE_SECONDS)
        return resident_megabytes(pid), 100 * (_cpu_seconds(pid) - before) / IDLE_SECONDS


def measure_neighbour_latency() -> tuple[float, float]:
    """Return a cluster's p99 reply latency in seconds: (its neighbour broadcasts, is at rest).

    Two processes with two clusters each get callbacks alternately.
    """
    return uvloop.run(_measure_neighbour_latency())


async def _measure_neighbour_latency() -> tuple[float, float]:
    with tempfile.TemporaryDirectory() as folder:
        quiet, sending = Path(folder, "quiet"), Path(folder, "sending")
        quiet.mkdir()
        [ballot_id] = await create_cluster(
            quiet / "veche.db", organisations=ORGANISATIONS, ballots=1
        )
        shutil.copytree(quiet, sending)
        await enqueue_announcement(sending / "veche.db", ORGANISATIONS)
        async with (
            _run_clusters([quiet, quiet]) as (_, [at_rest, _]),
            _run_clusters([quiet, sending]) as (_, [beside_busy, neighbour]),
        ):
            await neighbour.wait_for_messages(30)
            pairs = []
            for number in range(1, WARM_UP_PRESSES + PRESSES + 1):
                latency = await time_choice(beside_busy, ballot_id, number, number)
                pairs.append((latency, await time_choice(at_rest, ballot_id, number, number)))
            assert neighbour.sent_count < ORGANISATIONS, "the broadcast ended too early"
    return p99_of_pairs(pairs[WARM_UP_PRESSES:])


@asynccontextmanager
async def _run_clusters(data_dirs: list[Path]) -> AsyncIterator[tuple[int, list[StubApi]]]:
    """Serve a copy of each data folder; yield the process id and each cluster's Bot API."""
    async with AsyncExitStack() as stack, asyncio.timeout(TIMEOUT_SECONDS):
        work_dir = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        (work_dir / "clusters").mkdir()
        stubs = []
        for number, data_dir in enumerate(data_dirs):
            stub, api_url = await stack.enter_async_context(serve_stub_api())
            stubs.append(stub)
            shutil.copytree(data_dir, work_dir / "data" / "clusters" / f"c{number}")
            env_file = work_dir / "clusters" / f"c{number}.env"
            env_file.touch(mode=0o600)
            env_file.write_text(
                f"BOT_TOKEN={4200000000 + number}:bench\nTELEGRAM_API_URL={api_url}\n"
                f"PUBLIC_URL=https://c{number}.example.org\n"
                "OPERATOR_NAME=Bench\nOPERATOR_ADDRESS=Bench\n"
            )
        environment = {"CLUSTERS_DIR": "clusters", "HTTP_PORT": str(free_port())}
        process = stack.enter_context(run_process(BOT_COMMAND, work_dir, environment))
        for stub in stubs:
            await stub.wait_for_poll()
        yield process.pid, stubs


def _cpu_seconds(pid: int) -> float:
    """Return the user and system time of a process. Source: proc_pid_stat(5)."""
    fields = Path(f"/proc/{pid}/stat").read_text(encoding="ascii").rpartition(")")[2].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")
