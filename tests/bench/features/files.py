"""The memory that the largest files take, and the time until an oversized one is refused.

A plug-in's `tests/plugins/NAME/bench.py` may define `LARGE_FILES` and `OVERSIZED_FILES`. Each is
a list of scripts that send one.
"""

from __future__ import annotations

import sys
from collections.abc import Sequence
from pathlib import Path
from tempfile import TemporaryDirectory

from bot.features.announcements.callbacks import NewAnnouncement
from tests.bench.actions import open_ballot
from tests.bench.cluster import create_cluster
from tests.bench.effort import Effort
from tests.bench.features.clusters import Size, open_cluster
from tests.bench.features.letters import LARGEST_LETTER, make_largest_file
from tests.bench.features.runs import USUAL, Run, play_all
from tests.bench.features.scripts import CHAT, EMAIL, Script, Upload
from tests.bench.processes import resident_megabytes, run_bot
from tests.bench.results import Result
from tests.support.crawl.roles import Role
from tests.support.plugins import collect_items

MEMORY_GOAL_MEGABYTES, REFUSAL_GOAL_SECONDS = 300, 2


LARGE_FILES = [
    Script(
        "the largest attachment",
        Role.ORGANISER,
        [Upload("scan.pdf", lambda _size: make_largest_file())],
        setup=[(Role.ORGANISER, NewAnnouncement())],
        interfaces=[CHAT],
    ),
    Script("the largest letter", Role.EMAIL_MEMBER, [LARGEST_LETTER], interfaces=[EMAIL]),
    *collect_items("bench", "LARGE_FILES"),
]


async def measure(effort: Effort) -> list[Result]:
    size = Size(USUAL.organisations, effort.scale(100))
    large = await _play(LARGE_FILES, size)
    oversized = await _play(collect_items("bench", "OVERSIZED_FILES"), size)
    idle = await _measure_idle_megabytes()
    memories = []
    for action, cost in (large.costs | oversized.costs).items():
        print(f"{cost.waited_seconds:.1f} s, {cost.megabytes:.0f} MB: {action}", file=sys.stderr)
        memories.append(idle + cost.megabytes)
    seconds = max((cost.waited_seconds for cost in oversized.costs.values()), default=0)
    return [
        Result("files.memory", max(memories), "MB", MEMORY_GOAL_MEGABYTES),
        Result("files.refusal", seconds, "s", REFUSAL_GOAL_SECONDS),
    ]


async def _play(scripts: Sequence[Script], size: Size) -> Run:
    """Play the scripts in the usual cluster. `size` is that of their files."""
    run = Run(size, press_seconds=0)
    async with open_cluster(USUAL) as cluster:
        await play_all(cluster, scripts, run)
    assert not run.failures, run.failures
    return run


async def _measure_idle_megabytes() -> float:
    """Start a real bot, since this process also holds the fake Telegram and the tests' code."""
    with TemporaryDirectory() as folder:
        await create_cluster(Path(folder), USUAL.organisations)
        async with run_bot(Path(folder)) as bot:
            await open_ballot(bot.api, 1)
            return resident_megabytes(bot.pid)
