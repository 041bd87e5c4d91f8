"""Benchmark: 300 people start the bot at once, or vote during a broadcast."""

from __future__ import annotations

import asyncio
import shutil
import sqlite3
import tempfile
import time
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, closing, suppress
from pathlib import Path

import uvloop

from bot.ballots.callbacks import CastVote
from storage.outbox import Priority
from tests.bench.broadcast import enqueue_announcement, move_to_priority
from tests.bench.cluster import FIRST_ACCOUNT, account_of, create_cluster
from tests.bench.rate_limited_api import RateLimitedApi
from tests.bench.startup import BOT_COMMAND, bot_environment, run_process
from tests.bench.stub_api import (
    CHAT_ID,
    HttpConnection,
    callback_update,
    extract,
    serve_stub_api,
    start_update,
)
from tests.bench.votes import CODEC, p99

USER_COUNT = 300
RECIPIENTS = 1_000
VOTING_SECONDS = 10
MESSAGES_PER_SECOND, BURST_MESSAGES = 30, 45
"""The simulated Telegram rate limit for new messages."""

TIMEOUT_SECONDS = 60


def measure_start_burst() -> tuple[float, int, int]:
    """Return (seconds until the last greeting, people not greeted, number of 429s)."""
    return uvloop.run(_measure_start_burst())


async def _measure_start_burst() -> tuple[float, int, int]:
    with tempfile.TemporaryDirectory() as folder:
        stub = RateLimitedApi(MESSAGES_PER_SECOND, burst=BURST_MESSAGES, recipients=USER_COUNT)
        async with serve_stub_api(stub) as (_, api_url):
            with run_process(BOT_COMMAND, Path(folder), bot_environment(api_url)):
                await stub.wait_for_poll()
                started_at = time.perf_counter()
                stub.push_updates(
                    [start_update(n, FIRST_ACCOUNT + n) for n in range(1, USER_COUNT + 1)]
                )
                with suppress(TimeoutError):
                    await asyncio.wait_for(stub.all_reached.wait(), TIMEOUT_SECONDS)
        return (
            stub.accepted_at[-1] - started_at,
            USER_COUNT - len(stub.reached_chats),
            stub.rejected_count,
        )


def measure_vote_burst() -> tuple[float, float]:
    """Return the p99 vote latency in seconds: (during a broadcast, without one)."""
    return uvloop.run(_measure_vote_burst())


class VoteLatencyApi(RateLimitedApi):
    """Records the seconds from each vote to the edit of the voter's message."""

    def __init__(self) -> None:
        super().__init__(MESSAGES_PER_SECOND, burst=BURST_MESSAGES, recipients=RECIPIENTS)
        self.latencies: list[float] = []
        self.all_answered = asyncio.Event()
        self._pressed_at: dict[bytes, float] = {}

    def send_vote(self, ballot_id: int, organisation_id: int) -> None:
        account = account_of(organisation_id)
        self._pressed_at[str(account).encode()] = time.perf_counter()
        self.push_updates(
            [
                callback_update(
                    organisation_id + 1,  # update 1 starts the broadcast
                    account,
                    CODEC.encode(CastVote(ballot_id, organisation_id, 0, "for")),
                )
            ]
        )

    def handle_call(self, connection: HttpConnection, method: bytes, body: bytes) -> None:
        super().handle_call(connection, method, body)
        if method.lower() == b"editmessagetext":
            self.latencies.append(time.perf_counter() - self._pressed_at[extract(CHAT_ID, body)])
        if len(self.latencies) == USER_COUNT:
            self.all_answered.set()


async def _measure_vote_burst() -> tuple[float, float]:
    with tempfile.TemporaryDirectory() as folder:
        busy_dir, idle_dir = Path(folder) / "sending", Path(folder) / "resting"
        (busy_dir / "data").mkdir(mode=0o700, parents=True)
        database_path = busy_dir / "data" / "veche.db"
        [ballot_id] = await create_cluster(database_path, organisations=RECIPIENTS, ballots=1)
        await enqueue_announcement(database_path, RECIPIENTS)
        move_to_priority(database_path, priority=Priority.HELD)
        shutil.copytree(busy_dir, idle_dir)
        async with (
            _run_bot(busy_dir) as busy,
            _run_bot(idle_dir) as idle,
            asyncio.timeout(TIMEOUT_SECONDS),
        ):
            move_to_priority(database_path, priority=Priority.BROADCAST)
            busy.push_updates([start_update(1, account_of(RECIPIENTS + 1))])
            await busy.wait_for_messages(MESSAGES_PER_SECOND)
            for voter in range(1, USER_COUNT + 1):
                for stub in (busy, idle):
                    stub.send_vote(ballot_id, voter)
                    await asyncio.sleep(VOTING_SECONDS / USER_COUNT / 2)
            await asyncio.gather(busy.all_answered.wait(), idle.all_answered.wait())
            if busy.all_reached.is_set() or busy.rejected_count:
                raise LookupError(f"broadcast ended early or got 429 {busy.rejected_count} times")
        for work_dir in (busy_dir, idle_dir):
            _check_votes_saved(work_dir / "data" / "veche.db")
        return p99(busy.latencies), p99(idle.latencies)


@asynccontextmanager
async def _run_bot(work_dir: Path) -> AsyncIterator[VoteLatencyApi]:
    stub = VoteLatencyApi()
    async with serve_stub_api(stub) as (_, api_url):
        with run_process(BOT_COMMAND, work_dir, bot_environment(api_url)):
            await stub.wait_for_poll()
            yield stub


def _check_votes_saved(database: Path) -> None:
    with closing(sqlite3.connect(database)) as connection:
        [saved] = connection.execute("SELECT COUNT(*) FROM votes").fetchone()
    if saved != USER_COUNT:
        raise LookupError(f"{saved} votes were saved")
