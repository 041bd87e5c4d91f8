"""Votes from the polled update to the commit and the receipt."""

from __future__ import annotations

import asyncio
import secrets
import time
from contextlib import AsyncExitStack
from dataclasses import replace
from pathlib import Path

import psycopg

from bot.features.assembly.models import VoteSource
from bot.framework.request import Context
from tests.bench.actions import cast_vote, open_ballot
from tests.bench.cluster import (
    ORGANISATIONS,
    add_email_addresses,
    add_voted_ballot,
    check_votes_saved,
    count_ballot,
    create_cluster,
)
from tests.bench.effort import Effort
from tests.bench.processes import BASELINES, VECHE, processor_seconds, run_bot
from tests.bench.results import Pair, Result, compare, medians
from tests.bench.stub_api import StubApi
from tests.support.postgres_server import run_postgres
from tests.support.smtp_server import SENDER, serve_smtp
from tests.support.standby import copy_to_postgres
from tests.support.steps.people import as_organiser
from tests.support.world import World, make_settings

BURSTS, VOTES_PER_BURST = 4, 250
SETTLE_SECONDS = 1.5
"""For the work that follows a reply, so that it is not counted as that of the next press."""
SMALL_CLUSTER_SIZE = 100
POSTGRES_VOTES = 200
UNSIGNED_RESULTS = 10
UNSIGNED_CLUSTER_SIZE = 240
SPACED_VOTES = 30
WARM_UP_VOTERS = range(2, 7)


async def measure_throughput(effort: Effort) -> list[Result]:
    rate_rounds, cost_rounds = zip(*await effort.repeat(_rates_and_costs), strict=True)
    echo = "python-telegram-bot"
    rates = [(each["Veche"], each[echo]) for each in rate_rounds]
    costs = [(each["Veche"], each[echo]) for each in cost_rounds]
    return [
        compare("vote.throughput", rates, "a second", against=echo),
        compare("vote.cost", costs, "ms", against=echo, goal=3),
    ]


async def _rates_and_costs(
    folder: Path, effort: Effort
) -> tuple[dict[str, float], dict[str, float]]:
    """Return each bot's votes a second, and its milliseconds of processor time for one.

    The bots take turns, so that a change in the machine's speed affects them alike.
    Each voter opens the ballot beforehand. Otherwise the vote would be their first contact with
    the bot, at which it also sets their command menu.
    """
    burst_size = effort.scale(VOTES_PER_BURST)
    votes = BURSTS * burst_size
    await create_cluster(folder, votes)
    add_email_addresses(folder)
    commands = {"Veche": VECHE, **BASELINES}
    seconds = dict.fromkeys(commands, 0.0)
    busy_seconds = dict.fromkeys(commands, 0.0)
    async with serve_smtp() as mail, AsyncExitStack() as stack:
        settings = {"MAIL_URL": mail.url, "MAIL_FROM": SENDER, "PUBLIC_URL": "https://example.org"}
        settings["MAIL_PACE"] = "100000/day"
        bots = {
            name: await stack.enter_async_context(run_bot(folder, command, **settings))
            for name, command in commands.items()
        }
        for first in range(1, votes, burst_size):
            voters = range(first, first + burst_size)
            for name, bot in bots.items():
                await asyncio.gather(*(open_ballot(bot.api, voter) for voter in voters))
                await asyncio.sleep(SETTLE_SECONDS)
                await bot.api.wait_for_poll()
                busy_before = processor_seconds(bot.pid)
                started_at = time.perf_counter()
                await asyncio.gather(*(cast_vote(bot.api, voter) for voter in voters))
                seconds[name] += time.perf_counter() - started_at
                await asyncio.sleep(SETTLE_SECONDS)
                busy_seconds[name] += processor_seconds(bot.pid) - busy_before
    check_votes_saved(folder, votes)
    assert not mail.received, "a message fell back on email"
    rates = {name: votes / total for name, total in seconds.items()}
    costs = {name: 1000 * total / votes for name, total in busy_seconds.items()}
    return rates, costs


async def measure_growth(effort: Effort) -> list[Result]:
    rounds, baseline = await effort.repeat(_large_and_small), f"{SMALL_CLUSTER_SIZE} organisations"
    return [compare("vote.growth", rounds, "ms", against=baseline, goal=1.2)]


async def _large_and_small(folder: Path, effort: Effort) -> Pair:
    votes, step = effort.scale(SMALL_CLUSTER_SIZE), ORGANISATIONS // SMALL_CLUSTER_SIZE
    await create_cluster(folder / "large", ORGANISATIONS)
    await create_cluster(folder / "small", SMALL_CLUSTER_SIZE)
    async with run_bot(folder / "large") as large, run_bot(folder / "small") as small:
        pairs = [
            (await _vote(large.api, voter * step), await _vote(small.api, voter))
            for voter in range(1, votes + 1)
        ]
    for name in ("large", "small"):
        check_votes_saved(folder / name, votes)
    return medians(pairs)


async def measure_unsigned(effort: Effort) -> list[Result]:
    rounds = await replace(effort, rounds=1).repeat(_with_and_without_unsigned)
    return [compare("vote.unsigned", rounds, "ms", against="none unsigned", goal=1.2)]


def _add_unsigned_results(context: Context) -> None:
    for _ in range(UNSIGNED_RESULTS):
        count_ballot(context, add_voted_ballot(context, source=VoteSource.ENTERED))
    unfinished = context.store.ballots.list_unfinished()
    assert sum(ballot.awaits_signature for ballot in unfinished) == UNSIGNED_RESULTS


async def _with_and_without_unsigned(folder: Path, effort: Effort) -> Pair:
    """Return the milliseconds of processor time of a vote that wakes the workers by itself."""
    votes = max(effort.scale(SPACED_VOTES), 5)  # the system counts that time in steps of 10 ms
    await create_cluster(folder / "without", UNSIGNED_CLUSTER_SIZE)
    path = await create_cluster(folder / "with", UNSIGNED_CLUSTER_SIZE)
    world = await World.open(make_settings(path.parent))
    try:
        await as_organiser(world, _add_unsigned_results)
    finally:
        await world.close()

    async with run_bot(folder / "with") as loaded, run_bot(folder / "without") as plain:

        async def vote_in_both(voters: range) -> Pair:
            for voter in voters:
                await _vote(loaded.api, voter)
                await _vote(plain.api, voter)
                await asyncio.sleep(SETTLE_SECONDS)
            return processor_seconds(loaded.pid), processor_seconds(plain.pid)

        before = await vote_in_both(WARM_UP_VOTERS)  # meanwhile the checks of the start end
        after = await vote_in_both(range(WARM_UP_VOTERS.stop, WARM_UP_VOTERS.stop + votes))
    earlier_votes = UNSIGNED_RESULTS * UNSIGNED_CLUSTER_SIZE + len(WARM_UP_VOTERS)
    check_votes_saved(folder / "with", earlier_votes + votes)
    return 1000 * (after[0] - before[0]) / votes, 1000 * (after[1] - before[1]) / votes


async def measure_postgres(effort: Effort) -> list[Result]:
    rounds = await effort.repeat(_postgres_and_sqlite)
    return [compare("postgres.vote", rounds, "ms", against="SQLite", goal=2)]


async def _postgres_and_sqlite(folder: Path, effort: Effort) -> Pair:
    votes, worker_folder = effort.scale(POSTGRES_VOTES), folder / "worker"
    database_path = await create_cluster(folder, votes)
    worker_folder.mkdir()
    with run_postgres() as server:
        settings = {"DATABASE_URL": server.url, "SECRET_KEY": secrets.token_hex(32)}
        await asyncio.to_thread(copy_to_postgres, database_path, server.url)
        async with run_bot(worker_folder, **settings) as postgres, run_bot(folder) as sqlite:
            pairs = [
                (await _vote(postgres.api, voter), await _vote(sqlite.api, voter))
                for voter in range(1, votes + 1)
            ]
        with psycopg.connect(server.url) as connection:
            saved = connection.execute("SELECT COUNT(*) FROM veche_default.votes").fetchone()
    assert saved == (votes,)
    check_votes_saved(folder, votes)
    return medians(pairs)


async def _vote(api: StubApi, organisation_id: int) -> float:
    """Return the milliseconds that a vote takes."""
    await api.wait_for_poll()
    return await cast_vote(api, organisation_id)
