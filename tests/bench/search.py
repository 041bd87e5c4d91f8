"""How long somebody waits who looks for a partner, in a cluster that has grown."""

from __future__ import annotations

import sqlite3
import tempfile
import time
from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager, closing
from pathlib import Path

import uvloop

from bot.sandbox.demo.cluster import participants
from storage.database import open_database
from tests.bench.cluster import account_of, prepare
from tests.bench.startup import OURS, running, settings
from tests.bench.stub import Stub, command, listening

FEW, MANY = 100, 5_000
SEARCHES = 500
ROUNDS = 3
SYLLABLES = ("ба", "ве", "го", "ди", "жу", "зо", "ки", "лу", "ме", "но")
SOUGHT = (
    "стерилизация",
    "стерелизация",
    "хирургические лазеры",
    "клинических испытаний",
    "упаковка",
    "Новосибирск",
    "Бердск",
    "медицинская техника Новосибирск",
    "0000000042",
    "Бабавего",
    "нигденет",
)


def searches() -> list[tuple[float, float]]:
    """Return the 99th of a hundred waits among many organisations and among few, in each round.

    Two processes of the bot, one for each cluster, get one message in turn.
    """
    return uvloop.run(_searches())


async def _searches() -> list[tuple[float, float]]:
    async with _cluster(MANY) as many, _cluster(FEW) as few:
        rounds = []
        for begun in range(0, ROUNDS * SEARCHES, SEARCHES):
            numbers = range(begun + 1, begun + SEARCHES + 1)
            pairs = [(await _wait(many, number), await _wait(few, number)) for number in numbers]
            rounds.append(tuple(_slow(side) for side in zip(*pairs, strict=True)))
        return rounds


async def _wait(stub: Stub, number: int) -> float:
    """Let somebody look for something; return the seconds from the message to the answer."""
    await stub.is_asked()
    sought = f"/participants {SOUGHT[number % len(SOUGHT)]}"
    began = time.perf_counter()
    stub.bring([command(number, account_of(number % FEW + 1), sought)])
    await stub.has_sent(1)
    return time.perf_counter() - began


def _slow(waits: Sequence[float]) -> float:
    return sorted(waits)[len(waits) * 99 // 100]


@asynccontextmanager
async def _cluster(organisations: int) -> AsyncIterator[Stub]:
    with tempfile.TemporaryDirectory() as folder:
        home = Path(folder)
        (home / "data").mkdir(mode=0o700)
        file = home / "data" / "veche.db"
        await prepare(file, organisations=organisations, ballots=0)
        await _describe(file, organisations)
        async with listening() as (stub, api):
            with running(OURS, home, settings(api) | {"MESSAGES_PER_SECOND": "10000"}):
                await stub.is_asked()
                yield stub


async def _describe(file: Path, organisations: int) -> None:
    """Give each organisation the card of one of the demo cluster and a name of its own."""
    cards = [(p.specialisation, p.offers, p.needs, p.address) for p in participants()]
    rows = [(_name(i), *cards[i % len(cards)], i) for i in range(1, organisations + 1)]
    with closing(sqlite3.connect(file)) as connection, connection:
        connection.executemany(
            "UPDATE organisations SET short_name = ?, specialisation = ?, offers = ?, needs = ?,"
            " address = ? WHERE id = ?",
            rows,
        )
    database = await open_database(file)
    try:
        while await database.transaction(lambda store: store.directory.reindex_changed()):
            pass
    finally:
        await database.close()


def _name(number: int) -> str:
    return "ООО «" + "".join(SYLLABLES[int(digit)] for digit in f"{number:04}").capitalize() + "»"
