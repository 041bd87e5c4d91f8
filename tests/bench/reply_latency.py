"""Benchmark: reply latency during a broadcast, compared with the baseline bots."""

from __future__ import annotations

import shutil
import sys
import tempfile
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from pathlib import Path

import uvloop

from storage.outbox import Priority
from tests.bench.broadcast import ANNOUNCEMENT_HTML, enqueue_announcement, move_to_priority
from tests.bench.cluster import account_of, create_cluster
from tests.bench.startup import BOT_COMMAND, bot_environment, run_process
from tests.bench.stub_api import StubApi, callback_update, serve_stub_api
from tests.bench.votes import p99_of_pairs, time_choice

ORGANISATIONS = 10_000
PRESSES = 3000
"""The p99 of 300 is only the third slowest press, and the ratio would vary from 0.8 to 1.4."""
BASELINE_PRESSES = 300
"""The baselines are only for reference."""
PTB_COMMAND = [sys.executable, "-m", "tests.bench.baseline_ptb_broadcast"]
AIOGRAM_COMMAND = [sys.executable, "-m", "tests.bench.baseline_aiogram_broadcast"]
StartBroadcast = Callable[[StubApi], Awaitable[None]]


def measure_reply_latency() -> dict[str, tuple[float, float]]:
    """Return bot name -> p99 latency in seconds (while broadcasting, while idle).

    A busy and an idle process of each bot get callbacks alternately. For our bot each callback
    selects a ballot option, which reads and writes the database.
    """
    return uvloop.run(_measure_reply_latency())


async def _measure_reply_latency() -> dict[str, tuple[float, float]]:
    with tempfile.TemporaryDirectory() as folder:
        busy, idle = Path(folder) / "sending", Path(folder) / "resting"
        (busy / "data").mkdir(mode=0o700, parents=True)
        database_path = busy / "data" / "veche.db"
        [ballot_id] = await create_cluster(database_path, organisations=ORGANISATIONS, ballots=1)
        await enqueue_announcement(database_path)
        move_to_priority(database_path, priority=Priority.HELD)
        shutil.copytree(busy, idle)

        async def release_broadcast(stub: StubApi) -> None:
            move_to_priority(database_path, priority=Priority.BROADCAST)
            await time_choice(stub, ballot_id, ORGANISATIONS - 1, 1)

        return {
            name: await _compare_busy_and_idle(command, (busy, idle), ballot_id, start_broadcast)
            for name, command, start_broadcast in (
                ("ours", BOT_COMMAND, release_broadcast),
                ("python-telegram-bot", PTB_COMMAND, _start_baseline_broadcast),
                ("aiogram", AIOGRAM_COMMAND, _start_baseline_broadcast),
            )
        }


async def _start_baseline_broadcast(stub: StubApi) -> None:
    await stub.wait_for_poll()
    await stub.time_callbacks([callback_update(1, account_of(1), "broadcast")])


async def _compare_busy_and_idle(
    command: list[str],
    work_dirs: tuple[Path, Path],
    ballot_id: int,
    start_broadcast: StartBroadcast,
) -> tuple[float, float]:
    pairs, presses = [], PRESSES if command is BOT_COMMAND else BASELINE_PRESSES
    async with _run_bot(command, work_dirs[0]) as busy, _run_bot(command, work_dirs[1]) as idle:
        await start_broadcast(busy)
        await busy.wait_for_messages(30)
        for number in range(2, presses + 2):
            latency = await time_choice(busy, ballot_id, ORGANISATIONS - number, number)
            pairs.append(
                (latency, await time_choice(idle, ballot_id, ORGANISATIONS - number, number))
            )
    return p99_of_pairs(pairs)


@asynccontextmanager
async def _run_bot(command: list[str], work_dir: Path) -> AsyncIterator[StubApi]:
    extra_env = {
        "FIRST_ACCOUNT": f"{account_of(1)}",
        "LAST_ACCOUNT": f"{account_of(ORGANISATIONS)}",
        "BROADCAST_HTML": ANNOUNCEMENT_HTML,
    }
    async with serve_stub_api() as (stub, api_url):
        with run_process(command, work_dir, bot_environment(api_url) | extra_env):
            await stub.wait_for_poll()
            yield stub
