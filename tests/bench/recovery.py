"""What a killed process costs: the time until another takes over, and lost messages."""

from __future__ import annotations

import tempfile
import time
from pathlib import Path

from tests.bench.effort import Effort
from tests.bench.fallbacks import check_no_fallback
from tests.bench.results import Result
from tests.support.bot_process import process_harness, wait_until
from tests.support.chaos.checker import InvariantChecker
from tests.support.chaos.runner import ChaosRun, deliver_with_kills, fill_outbox, flaky_servers
from tests.support.postgres_server import run_postgres
from tests.support.standby import Bots, run_bots
from tests.support.world import World, make_settings

KILLS = 75
RECIPIENTS, REMINDERS, NOTICES = 250, 150, 100
"""Each recipient gets two announcements, so there are 750 messages."""
SEED = 14


async def measure_failover(effort: Effort) -> list[Result]:
    return [Result("failover.kill", max(await effort.repeat(_seconds_without_owner)), "s", goal=5)]


async def _seconds_without_owner(folder: Path, _effort: Effort) -> float:
    world = await World.open(make_settings(folder))
    await world.close()
    world.settings = make_settings(folder / "data")
    with run_postgres() as server:
        async with process_harness(world) as harness, run_bots(harness, server.url) as bots:
            bots.settings["WEBHOOK_URL"] = f"{bots.url}/hook"
            for _ in bots.ports:
                await bots.add()
            await _time_answer(bots)
            await bots.kill(await bots.wait_for_owner())
            seconds = await _time_answer(bots)
            check_no_fallback(harness.output.read_text(encoding="utf-8"))
    return seconds


async def _time_answer(bots: Bots) -> float:
    started_at, telegram = time.perf_counter(), bots.harness.telegram
    visitor = telegram.add_person("Гость").id
    telegram.start(visitor)
    await wait_until(lambda: bots.harness.texts(visitor))
    return time.perf_counter() - started_at


async def measure_chaos(effort: Effort) -> list[Result]:
    """Raises AssertionError if any invariant of delivery is violated."""
    with tempfile.TemporaryDirectory() as folder:
        run = ChaosRun(SEED, Path(folder), recipient_count=effort.scale(RECIPIENTS))
        await fill_outbox(run, reminders=effort.scale(REMINDERS), notices=effort.scale(NOTICES))
        with flaky_servers(run) as api_url:
            kills = effort.scale(KILLS)
            deliver_with_kills(
                run, api_url, kills=kills, messages_per_second=60, max_calls_per_process=16
            )
        summary = await InvariantChecker(run).check()
    return [Result("chaos.lost", summary.lost, goal=0)]
