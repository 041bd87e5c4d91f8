"""Benchmark: a long chaos run with 1,500 deliveries and 150 kills."""

from __future__ import annotations

import asyncio
import tempfile
from pathlib import Path

from tests.support.chaos.checker import ChaosSummary, InvariantChecker
from tests.support.chaos.runner import ChaosRun, deliver_with_kills, fill_outbox, flaky_servers

RECIPIENTS = 500
REMINDERS, NOTICES = 300, 200
KILLS = 150
SEED = 14


def run_chaos(kills: int = KILLS) -> ChaosSummary:
    """Return the totals of the run. Raises AssertionError if an invariant is violated."""
    return asyncio.run(_run_chaos(kills))


async def _run_chaos(kills: int) -> ChaosSummary:
    with tempfile.TemporaryDirectory() as folder:
        run = ChaosRun(SEED, Path(folder), recipient_count=RECIPIENTS)
        await fill_outbox(run, reminders=REMINDERS, notices=NOTICES)
        with flaky_servers(run) as api_url:
            deliver_with_kills(
                run, api_url, kills=kills, messages_per_second=60, max_calls_per_process=16
            )
        return await InvariantChecker(run).check()
