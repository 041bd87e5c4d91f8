"""Benchmark: directory search latency in a large and a small cluster."""

from __future__ import annotations

import sqlite3
import tempfile
import time
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, closing
from pathlib import Path

import uvloop

from bot.sandbox.demo.cluster import load_participants
from storage.sqlite import open_database
from tests.bench.cluster import account_of, create_cluster
from tests.bench.startup import BOT_COMMAND, bot_environment, run_process
from tests.bench.stub_api import StubApi, command_update, serve_stub_api
from tests.bench.votes import p99_of_pairs

SMALL_CLUSTER_SIZE, LARGE_CLUSTER_SIZE = 100, 5_000
SEARCHES = 500
ROUNDS = 3
SYLLABLES = ("ба", "ве", "го", "ди", "жу", "зо", "ки", "лу", "ме", "но")
QUERIES = (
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


def measure_search_latency() -> list[tuple[float, float]]:
    """Return each round's p99 latency in seconds: (large cluster, small cluster).

    Two bot processes get the queries alternately.
    """
    return uvloop.run(_measure_search_latency())


async def _measure_search_latency() -> list[tuple[float, float]]:
    async with _run_cluster(LARGE_CLUSTER_SIZE) as large, _run_cluster(SMALL_CLUSTER_SIZE) as small:
        rounds = []
        for offset in range(0, ROUNDS * SEARCHES, SEARCHES):
            update_ids = range(offset + 1, offset + SEARCHES + 1)
            pairs = [
                (await _time_search(large, number), await _time_search(small, number))
                for number in update_ids
            ]
            rounds.append(p99_of_pairs(pairs))
        return rounds


async def _time_search(stub: StubApi, number: int) -> float:
    await stub.wait_for_poll()
    text = f"/participants {QUERIES[number % len(QUERIES)]}"
    started_at = time.perf_counter()
    stub.push_updates([command_update(number, account_of(number % SMALL_CLUSTER_SIZE + 1), text)])
    await stub.wait_for_messages(1)
    return time.perf_counter() - started_at


@asynccontextmanager
async def _run_cluster(organisations: int) -> AsyncIterator[StubApi]:
    with tempfile.TemporaryDirectory() as folder:
        work_dir = Path(folder)
        (work_dir / "data").mkdir(mode=0o700)
        database_path = work_dir / "data" / "veche.db"
        await create_cluster(database_path, organisations=organisations, ballots=0)
        await _fill_directory(database_path, organisations)
        async with serve_stub_api() as (stub, api_url):
            with run_process(
                BOT_COMMAND, work_dir, bot_environment(api_url) | {"MESSAGES_PER_SECOND": "10000"}
            ):
                await stub.wait_for_poll()
                yield stub


async def _fill_directory(database_path: Path, organisations: int) -> None:
    """Give each organisation a unique name and a demo profile, and index them."""
    cards = [(p.specialisation, p.offers, p.needs, p.address) for p in load_participants()]
    rows = [(_organisation_name(i), *cards[i % len(cards)], i) for i in range(1, organisations + 1)]
    with closing(sqlite3.connect(database_path)) as connection, connection:
        connection.executemany(
            "UPDATE organisations SET short_name = ?, specialisation = ?, offers = ?, needs = ?,"
            " address = ? WHERE id = ?",
            rows,
        )
    database = await open_database(database_path)
    try:
        while await database.transaction(lambda store: store.directory.reindex_changed()):
            pass
    finally:
        await database.close()


def _organisation_name(number: int) -> str:
    return "ООО «" + "".join(SYLLABLES[int(digit)] for digit in f"{number:04}").capitalize() + "»"
