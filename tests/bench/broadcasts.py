"""Many messages with and without Telegram's rate limit, and the replies that compete with them."""

from __future__ import annotations

import statistics
import time
from dataclasses import replace
from pathlib import Path

from tests.bench.actions import (
    ANNOUNCEMENT,
    WARM_UP_PRESSES,
    broadcast_arrivals,
    cast_vote,
    check_still_broadcasting,
    compare_reply_latency,
    start_broadcast,
    vote_in_turns,
    wait_for_arrivals,
)
from tests.bench.cluster import (
    ORGANISATIONS,
    ORGANISER,
    account_of,
    check_votes_saved,
    create_cluster,
)
from tests.bench.effort import Effort
from tests.bench.processes import BARE_BROADCAST, run_bot
from tests.bench.results import Pair, Result, compare, p99
from tests.bench.stub_api import RateLimitedApi

LIMIT_PER_SECOND = 30
"""Telegram's limit for a bot that does not pay for its broadcasts."""
BURST = 45
HIGHEST_RATE_SETTING = "10000"
"""The most that MESSAGES_PER_SECOND accepts; one process cannot reach it."""
LATENCY_SECONDS = 30
CROWD_SIZE = 300
VOTES_PER_SECOND = 30
CROWD_VOTE_ROUNDS = 15
"""One round's figure is its third slowest vote, and varies by about a fifth.

Longer rounds would steady it too, but would hide a pause that comes once in a broadcast.
"""


async def measure_at_limit(effort: Effort) -> list[Result]:
    rounds = await effort.repeat(_duration_and_minimum)
    return [compare("broadcast.at_limit", rounds, "s", against="the minimum", goal=1.03)]


async def _duration_and_minimum(folder: Path, effort: Effort) -> Pair:
    """Return the seconds from "Send" to the last message, and those that the limit demands."""
    organisations = effort.scale(ORGANISATIONS)
    recipients = organisations - 1  # the organiser represents one of them
    await create_cluster(folder, organisations)
    api = RateLimitedApi(LIMIT_PER_SECOND, burst=BURST)
    async with run_bot(folder, api=api, MESSAGES_PER_SECOND=str(LIMIT_PER_SECOND)):
        started_at = await start_broadcast(api)
        finished_at = await wait_for_arrivals(api, recipients)
    return finished_at - started_at, recipients / LIMIT_PER_SECOND


async def measure_unlimited(effort: Effort) -> list[Result]:
    rounds = await effort.repeat(_rate_and_bare_rate)
    return [
        compare("broadcast.unlimited", rounds, "a second", against="a python-telegram-bot loop")
    ]


async def _rate_and_bare_rate(folder: Path, effort: Effort) -> Pair:
    """Return the messages a second of Veche and of the bare loop, each running alone.

    Both are timed from the update that starts the broadcast to its last message.
    """
    organisations = effort.scale(ORGANISATIONS)
    recipients = organisations - 1  # the organiser represents the first one
    await create_cluster(folder, organisations)
    async with run_bot(folder, MESSAGES_PER_SECOND=HIGHEST_RATE_SETTING) as veche:
        started_at = await start_broadcast(veche.api)
        seconds = await wait_for_arrivals(veche.api, recipients) - started_at

    chats = {"FIRST_CHAT": str(account_of(2)), "LAST_CHAT": str(account_of(organisations))}
    async with run_bot(folder, BARE_BROADCAST, **chats) as bare:
        started_at = time.perf_counter()
        bare.api.say(ORGANISER, ANNOUNCEMENT)
        bare_seconds = await wait_for_arrivals(bare.api, recipients) - started_at
    return recipients / seconds, recipients / bare_seconds


async def measure_reply_latency(effort: Effort) -> list[Result]:
    rounds = await effort.repeat(_reply_latency)
    return [compare("broadcast.interactive_p99", rounds, "ms", against="at rest", goal=2)]


async def _reply_latency(folder: Path, effort: Effort) -> Pair:
    for name in ("busy", "idle"):
        await create_cluster(folder / name, ORGANISATIONS)
    async with run_bot(folder / "busy") as busy, run_bot(folder / "idle") as idle:
        await start_broadcast(busy.api)
        latencies = await compare_reply_latency(busy.api, idle.api, effort.scale(LATENCY_SECONDS))
        await check_still_broadcasting(busy.api)
    return latencies


async def measure_crowd_start(effort: Effort) -> list[Result]:
    rounds = await effort.repeat(_greeting_time_over_minimum)
    return [Result("crowd.start", statistics.median(rounds), goal=1.1)]


async def _greeting_time_over_minimum(folder: Path, effort: Effort) -> float:
    newcomers = {account_of(ORGANISATIONS + n) for n in range(effort.scale(CROWD_SIZE))}
    api = RateLimitedApi(LIMIT_PER_SECOND, burst=BURST)
    async with run_bot(folder, api=api):
        started_at = time.perf_counter()
        for account in newcomers:
            api.say(account, "/start")
        await api.wait_until(lambda: newcomers <= {chat for _, chat, _ in api.sent})
        seconds = time.perf_counter() - started_at
    return seconds / (len(newcomers) / LIMIT_PER_SECOND)


async def measure_crowd_vote(effort: Effort) -> list[Result]:
    rounds = await replace(effort, rounds=effort.scale(CROWD_VOTE_ROUNDS)).repeat(_vote_in_crowd)
    latencies, rates = zip(*rounds, strict=True)
    return [
        compare("crowd.vote", latencies, "ms", against="without a broadcast", goal=2),
        Result("crowd.broadcast", statistics.median(rates), "a second"),
    ]


async def _vote_in_crowd(folder: Path, effort: Effort) -> tuple[Pair, float]:
    """Return the votes' p99 latencies with and without a broadcast, and the rate that it kept."""
    voters = range(ORGANISATIONS - effort.scale(CROWD_SIZE), ORGANISATIONS)
    busy = RateLimitedApi(LIMIT_PER_SECOND, burst=BURST)
    idle = RateLimitedApi(LIMIT_PER_SECOND, burst=BURST)
    for name in ("busy", "idle"):
        await create_cluster(folder / name, ORGANISATIONS)
    async with run_bot(folder / "busy", api=busy), run_bot(folder / "idle", api=idle):
        # Otherwise the slowest votes on both sides are the first ones after the start.
        for voter in range(voters.start - WARM_UP_PRESSES, voters.start):
            await cast_vote(busy, voter)
            await cast_vote(idle, voter)
        await start_broadcast(busy)
        arrived_before = len(broadcast_arrivals(busy))
        started_at = time.perf_counter()
        latencies = await vote_in_turns([busy, idle], voters, VOTES_PER_SECOND)
        arrived = len(broadcast_arrivals(busy)) - arrived_before
        broadcast_rate = arrived / (time.perf_counter() - started_at)
        await check_still_broadcasting(busy)
    for name in ("busy", "idle"):
        check_votes_saved(folder / name, WARM_UP_PRESSES + len(voters))
    return (p99(latencies[busy]), p99(latencies[idle])), broadcast_rate
