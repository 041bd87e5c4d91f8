"""Crowds: three hundred people press Start at once, or vote while a campaign goes out."""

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
from storage.outbox import Lane
from tests.bench.broadcast import enqueue, hold
from tests.bench.cluster import FIRST_ACCOUNT, account_of, prepare
from tests.bench.rate_limited_api import Limited
from tests.bench.startup import OURS, running, settings
from tests.bench.stub import CHAT, Line, found, listening, press, start
from tests.bench.votes import CODEC

CROWD = 300
RECIPIENTS = 1_000
VOTING_SECONDS = 10
RATE, AT_ONCE = 30, 45
"""New messages that Telegram takes a second, and at once after a rest."""

PATIENCE = 60


def starts() -> tuple[float, int, int]:
    """Return the seconds until the last of a crowd is greeted, the ungreeted, and the refusals."""
    return uvloop.run(_starts())


async def _starts() -> tuple[float, int, int]:
    with tempfile.TemporaryDirectory() as folder:
        stub = Limited(RATE, at_once=AT_ONCE, people=CROWD)
        async with listening(stub) as (_, api):
            with running(OURS, Path(folder), settings(api)):
                await stub.is_asked()
                began = time.perf_counter()
                stub.bring([start(n, FIRST_ACCOUNT + n) for n in range(1, CROWD + 1)])
                with suppress(TimeoutError):
                    await asyncio.wait_for(stub.is_through.wait(), PATIENCE)
        return stub.taken[-1] - began, CROWD - len(stub.reached), stub.refused


def votes() -> tuple[float, float]:
    """Return the 99th of a hundred waits for the card of a vote, with a campaign and without."""
    return uvloop.run(_votes())


class Voters(Limited):
    """Notes how long each voter waits from the press to the edited card."""

    def __init__(self) -> None:
        super().__init__(RATE, at_once=AT_ONCE, people=RECIPIENTS)
        self.waits: list[float] = []
        self.are_served = asyncio.Event()
        self._pressed: dict[bytes, float] = {}

    def votes(self, ballot: int, of: int) -> None:
        account = account_of(of)
        self._pressed[str(account).encode()] = time.perf_counter()
        self.bring([press(of, account, CODEC.encode(CastVote(ballot, of, 0, "for")))])

    def reply(self, line: Line, method: bytes, body: bytes) -> None:
        super().reply(line, method, body)
        if method.lower() == b"editmessagetext":
            self.waits.append(time.perf_counter() - self._pressed[found(CHAT, body)])
        if len(self.waits) == CROWD:
            self.are_served.set()


async def _votes() -> tuple[float, float]:
    """Let two processes of the bot get the same votes in turn; one of them sends a campaign."""
    with tempfile.TemporaryDirectory() as folder:
        sending, resting = Path(folder) / "sending", Path(folder) / "resting"
        (sending / "data").mkdir(mode=0o700, parents=True)
        file = sending / "data" / "veche.db"
        [ballot] = await prepare(file, organisations=RECIPIENTS, ballots=1)
        await enqueue(file, RECIPIENTS)
        hold(file, lane=Lane.HELD)
        shutil.copytree(sending, resting)
        async with _bot(sending) as busy, _bot(resting) as idle, asyncio.timeout(PATIENCE):
            hold(file, lane=Lane.BROADCAST)
            await busy.has_sent(RATE)
            for voter in range(1, CROWD + 1):
                for voters in (busy, idle):
                    voters.votes(ballot, voter)
                    await asyncio.sleep(VOTING_SECONDS / CROWD / 2)
            await asyncio.gather(busy.are_served.wait(), idle.are_served.wait())
            if busy.is_through.is_set() or busy.refused:
                raise LookupError(f"campaign through or refused {busy.refused} times")
        for home in (sending, resting):
            _check_kept(home / "data" / "veche.db")
        return _slow(busy.waits), _slow(idle.waits)


@asynccontextmanager
async def _bot(home: Path) -> AsyncIterator[Voters]:
    voters = Voters()
    async with listening(voters) as (_, api):
        with running(OURS, home, settings(api)):
            await voters.is_asked()
            yield voters


def _check_kept(database: Path) -> None:
    with closing(sqlite3.connect(database)) as connection:
        [kept] = connection.execute("SELECT COUNT(*) FROM votes").fetchone()
    if kept != CROWD:
        raise LookupError(f"{kept} votes are kept")


def _slow(waits: list[float]) -> float:
    return sorted(waits)[len(waits) * 99 // 100]
