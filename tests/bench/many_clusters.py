"""One process that serves many clusters: its memory, and the effect of a busy neighbour."""

from __future__ import annotations

import asyncio
import shutil
import sqlite3
import tempfile
from collections.abc import AsyncIterator, Sequence
from contextlib import AsyncExitStack, asynccontextmanager, closing, suppress
from functools import partial
from pathlib import Path

import httpx

from tests.bench.actions import check_still_broadcasting, compare_reply_latency, start_broadcast
from tests.bench.cluster import ORGANISATIONS, create_cluster
from tests.bench.effort import Effort
from tests.bench.processes import VECHE, cluster_settings, resident_megabytes, run_process
from tests.bench.results import Pair, Result, compare
from tests.bench.stub_api import StubApi, serve_stub_api
from tests.support.bot_process import free_port

CLUSTERS = 100
SETTLE_SECONDS = 10
"""For the first backup and whatever else follows a start."""
LATENCY_SECONDS = 15


async def measure_memory(effort: Effort) -> list[Result]:
    with tempfile.TemporaryDirectory() as folder:
        demo_dir = await _create_demo_cluster(Path(folder))
        rounds = await effort.repeat(partial(_many_and_one, demo_dir))
    return [compare("clusters.memory", rounds, "MB", against="one cluster", goal=4)]


async def _create_demo_cluster(folder: Path) -> Path:
    """Run the sandbox until it is ready, and return its data folder."""
    port = str(free_port())
    async with (
        run_process((*VECHE, "sandbox", "--port", port), folder, {}) as sandbox,
        httpx.AsyncClient(trust_env=False) as client,
    ):
        while sandbox.returncode is None:
            with suppress(httpx.TransportError):
                if (await client.get(f"http://127.0.0.1:{port}/readyz")).is_success:
                    return folder / "data" / "sandbox"
            await asyncio.sleep(0.2)
        raise RuntimeError("the sandbox has stopped")


async def _many_and_one(demo_dir: Path, folder: Path, effort: Effort) -> Pair:
    with closing(sqlite3.connect(demo_dir / "veche.db")) as connection:
        query = "SELECT address FROM identities JOIN organisers USING (person_id) WHERE channel = ?"
        [organiser] = connection.execute(query, ["telegram"]).fetchone()
    async with (
        _run_clusters(folder / "many", [demo_dir] * effort.scale(CLUSTERS)) as (many_pid, many),
        _run_clusters(folder / "one", [demo_dir]) as (one_pid, one),
    ):
        for api in (*many, *one):  # so that what is loaded on demand is counted
            api.sent.clear()
            api.say(int(organiser), "/menu")
            await api.wait_until(lambda api=api: api.sent)
        await asyncio.sleep(effort.scale(SETTLE_SECONDS))
        return resident_megabytes(many_pid), resident_megabytes(one_pid)


async def measure_neighbour_latency(effort: Effort) -> list[Result]:
    rounds = await effort.repeat(_neighbour_latency)
    return [compare("clusters.neighbour_p99", rounds, "ms", against="at rest", goal=2)]


async def _neighbour_latency(folder: Path, effort: Effort) -> Pair:
    data_dirs = [(await create_cluster(folder, ORGANISATIONS)).parent] * 2
    async with (
        _run_clusters(folder / "busy", data_dirs) as (_, [beside_busy, neighbour]),
        _run_clusters(folder / "idle", data_dirs) as (_, [beside_idle, _]),
    ):
        await start_broadcast(neighbour)
        seconds = effort.scale(LATENCY_SECONDS)
        latencies = await compare_reply_latency(beside_busy, beside_idle, seconds)
        await check_still_broadcasting(neighbour)
    return latencies


@asynccontextmanager
async def _run_clusters(
    folder: Path, data_dirs: Sequence[Path]
) -> AsyncIterator[tuple[int, list[StubApi]]]:
    """Serve a copy of each data folder; yield the process id and each cluster's Bot API."""
    (folder / "clusters").mkdir(parents=True)
    async with AsyncExitStack() as stack:
        apis = [await stack.enter_async_context(serve_stub_api(StubApi())) for _ in data_dirs]
        for number, (api, data_dir) in enumerate(zip(apis, data_dirs, strict=True)):
            shutil.copytree(data_dir, folder / "data" / "clusters" / f"c{number}")
            settings = cluster_settings(api, number)
            settings["PUBLIC_URL"] = f"https://c{number}.example.org"
            env_file = folder / "clusters" / f"c{number}.env"
            env_file.touch(mode=0o600)
            env_file.write_text("".join(f"{name}={value}\n" for name, value in settings.items()))
        environment = {"CLUSTERS_DIR": "clusters", "HTTP_PORT": str(free_port())}
        process = await stack.enter_async_context(run_process(VECHE, folder, environment))
        for api in apis:
            await api.wait_for_poll()
        yield process.pid, apis
