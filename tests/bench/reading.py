"""What it costs to read an organiser's own text into a form, and what members notice of it."""

from __future__ import annotations

import asyncio
import itertools
import sys
import time
from dataclasses import replace
from pathlib import Path

from tests.bench.actions import WARM_UP_PRESSES, cast_vote, vote_in_turns
from tests.bench.cluster import ORGANISER, check_votes_saved, create_cluster
from tests.bench.effort import Effort
from tests.bench.processes import run_bot
from tests.bench.results import Pair, Result, compare, p99
from tests.bench.stub_api import StubApi
from tests.support import typed_texts
from tests.support.labels import ru

REPEATS = 3
VOTES = 1200
"""Twelve of them lie above the 99th percentile."""
VOTES_PER_SECOND = 10
PASTE_INTERVAL_SECONDS = 3.0025
"""Pasting any faster would meet the flood limit.

It is no multiple of the time between two votes: a round's 40 pastes fall evenly between them. With
exactly three seconds, either all would meet a vote or none would.
"""
MAX_MESSAGE_CHARS = 4096


async def measure(effort: Effort) -> list[Result]:
    [worst] = await replace(effort, rounds=1).repeat(_time_slowest_text)
    rounds = await effort.repeat(_vote_during_pastes)
    return [
        Result("read.message", worst, "ms"),
        compare("read.message.vote", rounds, "ms", against="at rest", goal=2),
    ]


def _load_all_cases() -> list[typed_texts.Case]:
    paths = sorted(typed_texts.FIXTURES.iterdir())
    return [case for path in paths for case in typed_texts.load_cases(path)]


async def _time_slowest_text(folder: Path, effort: Effort) -> float:
    """Return the most milliseconds of processor time from a text to its filled form."""
    cases = _load_all_cases()
    costs = {}
    world = await typed_texts.open_cluster(folder)
    try:
        for case in cases[: effort.scale(len(cases))]:
            times = []
            for _ in range(effort.scale(REPEATS)):
                await world.reset()
                started_at = time.process_time()
                await typed_texts.send_to_job(world, case)
                times.append(1000 * (time.process_time() - started_at))
            costs[case["text"]] = min(times)
    finally:
        await world.close()
    slowest = max(costs, key=costs.__getitem__)
    print(f"read.message: the worst of {len(costs)} is {slowest[:60]!r}", file=sys.stderr)
    return costs[slowest]


async def _vote_during_pastes(folder: Path, effort: Effort) -> Pair:
    """Return the votes' p99 latencies while the organiser pastes, and in a bot at rest."""
    first_voter = 2 + WARM_UP_PRESSES  # the organiser represents the first organisation
    voters = range(first_voter, first_voter + effort.scale(VOTES))
    for name in ("busy", "idle"):
        await create_cluster(folder / name, voters.stop)
    letter = _longest_letter()
    async with run_bot(folder / "busy") as busy, run_bot(folder / "idle") as idle:
        for voter in range(2, first_voter):
            await cast_vote(busy.api, voter)
            await cast_vote(idle.api, voter)
        await _paste(busy.api, letter)

        async with asyncio.TaskGroup() as tasks:
            pasting = tasks.create_task(_keep_pasting(busy.api, letter))
            latencies = await vote_in_turns([busy.api, idle.api], voters, VOTES_PER_SECOND)
            pasting.cancel()
    for name in ("busy", "idle"):
        check_votes_saved(folder / name, WARM_UP_PRESSES + len(voters))
    return p99(latencies[busy.api]), p99(latencies[idle.api])


def _longest_letter() -> str:
    """Join the longest labelled invitations into one message of the greatest length."""
    texts = [case["text"] for case in _load_all_cases() if case["job"] == "meeting"]
    return "\n\n".join(sorted(texts, key=len, reverse=True))[:MAX_MESSAGE_CHARS]


async def _keep_pasting(api: StubApi, text: str) -> None:
    started_at = time.perf_counter()
    for number in itertools.count():
        due_at = started_at + number * PASTE_INTERVAL_SECONDS
        await asyncio.sleep(due_at - time.perf_counter())
        await _paste(api, text)


async def _paste(api: StubApi, text: str) -> None:
    """Send a text, have it read into a meeting's form, and cancel that."""
    api.say(ORGANISER, text)
    await api.press_label(ORGANISER, ru("shortcut-meeting"))
    await api.press_label(ORGANISER, ru("form-cancel"))
