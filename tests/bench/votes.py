"""Benchmark: votes end to end, from the polled callback to the commit and the reply."""

from __future__ import annotations

import asyncio
import itertools
import secrets
import sqlite3
import statistics
import sys
import tempfile
from collections.abc import AsyncIterator, Awaitable, Callable, Sequence
from contextlib import AsyncExitStack, asynccontextmanager, closing
from pathlib import Path

import psycopg
import uvloop

from bot.ballots.callbacks import AskToCastVote, CastVote
from bot.ballots.overview.rules import Procedure
from bot.ui.callbacks import Callback, CallbackCodec
from tests.bench.cluster import account_of, create_cluster
from tests.bench.startup import BOT_COMMAND, PTB_COMMAND, bot_environment, run_process
from tests.bench.stub_api import StubApi, Update, callback_update, serve_stub_api
from tests.support.postgres_server import run_postgres

VOTES = 2000
VOTES_PER_BURST = 250
SMALL_CLUSTER_SIZE, LARGE_CLUSTER_SIZE = 100, 100_000

TIMEOUT_SECONDS = 120
AIOGRAM_COMMAND = [sys.executable, "-m", "tests.bench.baseline_aiogram"]
CODEC = CallbackCodec([AskToCastVote, CastVote])


def measure_throughput(votes: int = VOTES) -> tuple[float, float, float]:
    """Return callbacks per second for (our bot, aiogram, python-telegram-bot).

    All get the same updates; the baselines only echo them. Only the confirmation of each vote is
    timed, not the choice before it. The bots take turns, a burst at a time, so that a change in
    the machine's speed affects them alike.
    """
    return uvloop.run(_measure_throughput(votes))


async def _measure_throughput(votes: int) -> tuple[float, float, float]:
    with tempfile.TemporaryDirectory() as folder:
        work_dir = Path(folder)
        (work_dir / "data").mkdir(mode=0o700)
        [ballot_id] = await create_cluster(
            work_dir / "data" / "veche.db", organisations=votes, ballots=1
        )
        choices = callback_updates(votes, lambda voter: AskToCastVote(ballot_id, voter, "for"))
        confirmations = callback_updates(
            votes, lambda voter: CastVote(ballot_id, voter, 0, "for"), after=votes
        )
        async with AsyncExitStack() as stack:
            stubs = []
            for command in (BOT_COMMAND, AIOGRAM_COMMAND, PTB_COMMAND):
                stub, api_url = await stack.enter_async_context(serve_stub_api())
                stack.enter_context(run_process(command, work_dir, bot_environment(api_url)))
                await _time_burst(stub, choices)
                stubs.append(stub)
            seconds = dict.fromkeys(stubs, 0.0)
            for start, stub in itertools.product(range(0, votes, VOTES_PER_BURST), stubs):
                burst = confirmations[start : start + VOTES_PER_BURST]
                seconds[stub] += await _time_burst(stub, burst)
        _check_votes_saved(work_dir / "data" / "veche.db", votes)
    ours, aiogram, ptb = (votes / total for total in seconds.values())
    return ours, aiogram, ptb


async def _time_burst(stub: StubApi, updates: Sequence[Update]) -> float:
    async with asyncio.timeout(TIMEOUT_SECONDS):
        await stub.wait_for_poll()
        return await stub.time_callbacks(updates)


def measure_scaling(
    small_size: int = SMALL_CLUSTER_SIZE, large_size: int = LARGE_CLUSTER_SIZE
) -> tuple[float, float]:
    """Return the median seconds per vote: (large cluster, small cluster).

    Sizes are numbers of organisations. Two bot processes get the votes alternately.
    """
    return uvloop.run(_measure_scaling(small_size, large_size))


async def _measure_scaling(small_size: int, large_size: int) -> tuple[float, float]:
    async with _run_cluster(large_size) as vote_in_large, _run_cluster(small_size) as vote_in_small:
        pairs = []
        for voter in range(1, small_size + 1):
            large_latency = await vote_in_large(voter * (large_size // small_size))
            pairs.append((large_latency, await vote_in_small(voter)))
    large_latencies, small_latencies = zip(*pairs, strict=True)
    return statistics.median(large_latencies), statistics.median(small_latencies)


def measure_secret_votes(organisations: int = 300) -> tuple[float, float]:
    """Return the median seconds per vote: (secret, open). Two processes get them alternately."""
    return uvloop.run(_measure_secret_votes(organisations))


async def _measure_secret_votes(size: int) -> tuple[float, float]:
    async with _run_cluster(size, Procedure.SECRET) as in_secret, _run_cluster(size) as openly:
        pairs = [(await in_secret(voter), await openly(voter)) for voter in range(1, size + 1)]
    secret_latencies, open_latencies = zip(*pairs, strict=True)
    return statistics.median(secret_latencies), statistics.median(open_latencies)


def measure_postgres_votes(organisations: int = 300) -> tuple[float, float]:
    """Return the median seconds per vote: (PostgreSQL, SQLite), both flushing each commit."""
    with run_postgres() as server:
        return uvloop.run(_measure_postgres_votes(organisations, server.url))


async def _measure_postgres_votes(size: int, url: str) -> tuple[float, float]:
    async with _run_cluster(size, postgres_url=url) as postgres, _run_cluster(size) as sqlite:
        pairs = [(await postgres(voter), await sqlite(voter)) for voter in range(1, size + 1)]
    postgres_latencies, sqlite_latencies = zip(*pairs, strict=True)
    return statistics.median(postgres_latencies), statistics.median(sqlite_latencies)


@asynccontextmanager
async def _run_cluster(
    organisations: int, procedure: Procedure = Procedure.OPEN, *, postgres_url: str = ""
) -> AsyncIterator[Callable[[int], Awaitable[float]]]:
    """Yield a function that casts an organisation's vote and returns the seconds taken."""
    with tempfile.TemporaryDirectory() as folder:
        work_dir = Path(folder)
        (work_dir / "data").mkdir(mode=0o700)
        database_path = work_dir / "data" / "veche.db"
        [ballot_id] = await create_cluster(
            database_path, organisations=organisations, ballots=1, procedure=procedure
        )
        async with serve_stub_api() as (stub, api_url), asyncio.timeout(TIMEOUT_SECONDS):
            environment = bot_environment(api_url)
            if postgres_url:
                environment |= {"DATABASE_URL": postgres_url, "SECRET_KEY": secrets.token_hex(32)}
                restore = [*BOT_COMMAND[:-1], "restore", str(database_path)]
                with run_process(restore, work_dir, environment) as process:
                    assert process.wait() == 0
            with run_process(BOT_COMMAND, work_dir, environment):
                update_ids = itertools.count(1)

                async def vote(organisation_id: int) -> float:
                    for callback in (
                        AskToCastVote(ballot_id, organisation_id, "for"),
                        CastVote(ballot_id, organisation_id, 0, "for"),
                    ):
                        await stub.wait_for_poll()
                        update = callback_update(
                            next(update_ids), account_of(organisation_id), CODEC.encode(callback)
                        )
                        seconds = await stub.time_callbacks([update])
                    return seconds

                yield vote
        votes = next(update_ids) // 2
        if postgres_url:
            with psycopg.connect(postgres_url) as connection:
                saved = connection.execute("SELECT COUNT(*) FROM veche_default.votes").fetchone()
                assert saved == (votes,)
        else:
            _check_votes_saved(database_path, votes)


async def time_choice(stub: StubApi, ballot_id: int, organisation_id: int, update_id: int) -> float:
    """Return the seconds that the bot takes to answer the choice of a ballot option."""
    data = CODEC.encode(AskToCastVote(ballot_id, organisation_id, "for"))
    update = callback_update(update_id, account_of(organisation_id), data)
    await stub.wait_for_poll()
    return await stub.time_callbacks([update])


def p99(latencies: Sequence[float]) -> float:
    return sorted(latencies)[len(latencies) * 99 // 100]


def p99_of_pairs(pairs: Sequence[tuple[float, float]]) -> tuple[float, float]:
    first, second = zip(*pairs, strict=True)
    return p99(first), p99(second)


def callback_updates(
    count: int, make_callback: Callable[[int], Callback], *, after: int = 0
) -> list[Update]:
    """Return an update for each organisation 1 to `count`, with ids from `after + 1`."""
    return [
        callback_update(
            after + organisation_id,
            account_of(organisation_id),
            CODEC.encode(make_callback(organisation_id)),
        )
        for organisation_id in range(1, count + 1)
    ]


def _check_votes_saved(database: Path, votes: int) -> None:
    with closing(sqlite3.connect(database)) as connection:
        [saved] = connection.execute("SELECT COUNT(*) FROM votes").fetchone()
        [entries] = connection.execute("SELECT COUNT(*) FROM journal").fetchone()
    if (saved, entries) != (votes, votes + 1):  # one entry is the opening
        raise LookupError(f"{saved} votes and {entries} journal entries were saved")
