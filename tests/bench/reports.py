"""Benchmark: the cost of DOCX minutes, and reply latency while they or charts are rendered."""

from __future__ import annotations

import asyncio
import json
import shutil
import subprocess
import sys
import tempfile
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Any

import uvloop

from tests.bench.cluster import create_cluster
from tests.bench.docx_load import TRIGGER_FILE, WARM_FILE
from tests.bench.startup import bot_environment, run_process
from tests.bench.stub_api import StubApi, serve_stub_api
from tests.bench.votes import p99_of_pairs, time_choice
from tests.support.paths import ROOT
from tests.support.timeouts import HANG_TIMEOUT_SECONDS

ORGANISATIONS = 1_000
PRESSES = 300
WARM_UP_PRESSES = 20

LOADED_BOT_COMMAND = [sys.executable, "-m", "tests.bench.docx_load"]
WRITER_COMMAND = [sys.executable, "-m", "tests.bench.docx_writer"]
BASELINE_COMMAND = [sys.executable, "-m", "tests.bench.baseline_docx"]


def measure_docx_cost() -> tuple[tuple[float, float], tuple[float, float]]:
    """Return (milliseconds per file, MB) for our writer and for plain python-docx."""
    seconds, megabytes, parts = _run_for_json(WRITER_COMMAND)
    baseline_seconds, baseline_megabytes = _run_for_json(BASELINE_COMMAND, json.dumps(parts))
    return (seconds * 1000, megabytes), (baseline_seconds * 1000, baseline_megabytes)


def _run_for_json(command: list[str], stdin: str = "") -> Any:
    process = subprocess.run(
        command, cwd=ROOT, check=True, input=stdin, stdout=subprocess.PIPE, text=True
    )
    return json.loads(process.stdout)


def measure_latency_under_load(load: str) -> tuple[float, float]:
    """Return the p99 reply latency in seconds: (while rendering, while idle).

    Two bot processes get callbacks alternately. `load` is "minutes" or "charts".
    """
    return uvloop.run(_measure_latency_under_load(load))


async def _measure_latency_under_load(load: str) -> tuple[float, float]:
    with tempfile.TemporaryDirectory() as folder:
        busy, idle = Path(folder) / "busy", Path(folder) / "idle"
        (busy / "data").mkdir(mode=0o700, parents=True)
        database_path = busy / "data" / "veche.db"
        [ballot_id] = await create_cluster(database_path, organisations=ORGANISATIONS, ballots=1)
        shutil.copytree(busy, idle)
        pairs = []
        async with _run_bot(busy, load) as busy_api, _run_bot(idle, load) as idle_api:
            if load == "charts":
                await _start_drawing(busy)
            for number in range(1, WARM_UP_PRESSES + PRESSES + 1):
                if number > WARM_UP_PRESSES:
                    (busy / TRIGGER_FILE).touch()
                latency = await time_choice(busy_api, ballot_id, number, number)
                pairs.append((latency, await time_choice(idle_api, ballot_id, number, number)))
    return p99_of_pairs(pairs[WARM_UP_PRESSES:])


async def _start_drawing(work_dir: Path) -> None:
    """Wait for the first chart, or the presses could end while matplotlib is still loading."""
    (work_dir / TRIGGER_FILE).touch()
    async with asyncio.timeout(HANG_TIMEOUT_SECONDS):
        while not (work_dir / WARM_FILE).exists():
            await asyncio.sleep(0.01)


@asynccontextmanager
async def _run_bot(work_dir: Path, load: str) -> AsyncIterator[StubApi]:
    async with serve_stub_api() as (stub, api_url):
        with run_process([*LOADED_BOT_COMMAND, load], work_dir, bot_environment(api_url)):
            await stub.wait_for_poll()
            yield stub
