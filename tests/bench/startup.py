"""Start-up time and memory, beside the baseline bots."""

from __future__ import annotations

import statistics
import sys
import time
from collections.abc import Sequence
from pathlib import Path

from tests.bench.actions import open_ballot
from tests.bench.cluster import create_cluster
from tests.bench.effort import Effort
from tests.bench.processes import BASELINES, VECHE, resident_megabytes, run_bot, run_process
from tests.bench.results import Result, compare

ORGANISATIONS = 100
OURS = "Veche"
LIBRARY_IMPORT = "importing python-telegram-bot"
COMPARISONS = (
    # The figure, its unit, and the other side.
    ("start.version", "s", LIBRARY_IMPORT),
    ("start.help", "s", LIBRARY_IMPORT),
    *(("start.ready", "s", bot) for bot in BASELINES),
    *(("start.memory", "MB", bot) for bot in BASELINES),
)
UNITS_OF_OTHER_FIGURES = {"start.no_plugins": "s", "start.first_press": "ms"}

Figures = dict[str, float]


async def measure(effort: Effort) -> list[Result]:
    rounds = await effort.repeat(_measure_each_side)
    results = []
    for name, unit, other in COMPARISONS:
        pairs = [(sides[OURS][name], sides[other][name]) for sides in rounds]
        results.append(compare(name, pairs, unit, against=other))
    for name, unit in UNITS_OF_OTHER_FIGURES.items():
        median = statistics.median(sides[OURS][name] for sides in rounds)
        results.append(Result(name, median, unit))
    return results


async def _measure_each_side(folder: Path, _effort: Effort) -> dict[str, Figures]:
    sides = {OURS: await _measure_ours(folder)}
    seconds = await _run_to_end(folder, [sys.executable, "-c", "import telegram"])
    sides[LIBRARY_IMPORT] = {"start.version": seconds, "start.help": seconds}
    for name, command in BASELINES.items():
        sides[name] = await _start(folder, command)
    return sides


async def _measure_ours(folder: Path) -> Figures:
    await create_cluster(folder / "whole", ORGANISATIONS)
    await create_cluster(folder / "core", ORGANISATIONS)
    figures = await _start(folder / "whole", VECHE)
    core = await _start(folder / "core", VECHE, PLUGINS="none")
    figures["start.no_plugins"] = core["start.ready"]
    figures["start.version"] = await _run_to_end(folder, [*VECHE, "--version"])
    figures["start.help"] = await _run_to_end(folder, [*VECHE, "--help"])
    return figures


async def _start(folder: Path, command: Sequence[str], **settings: str) -> Figures:
    started_at = time.perf_counter()
    async with run_bot(folder, command, api=None, **settings) as bot:
        seconds = time.perf_counter() - started_at
        latencies = [await open_ballot(bot.api, voter) for voter in range(1, ORGANISATIONS + 1)]
        return {
            "start.ready": seconds,
            "start.first_press": latencies[0],
            "start.memory": resident_megabytes(bot.pid),
        }


async def _run_to_end(folder: Path, command: Sequence[str]) -> float:
    """Run a command that must succeed; return the seconds that it took."""
    started_at = time.perf_counter()
    async with run_process(command, folder, {}) as process:
        assert await process.wait() == 0
        return time.perf_counter() - started_at
