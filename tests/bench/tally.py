"""Benchmark: the job that closes a ballot, counts it and queues the result for everybody."""

from __future__ import annotations

import asyncio
import tempfile
import time
from dataclasses import replace
from datetime import timedelta
from pathlib import Path

from bot.address import telegram_address
from bot.ballots.closing_and_run_offs.services import close_and_count_ballot
from bot.ballots.opening.services import open_published_ballot, publish
from bot.ballots.voting.services import save_vote
from bot.registry import build_app_context
from bot.ui.i18n import Language
from bot.ui.permissions import Actor
from bot.ui.request import Context, JobContext, Request, Sender
from storage.sqlite import open_database
from storage.store import Store
from tests.bench.cluster import BALLOT, OPENS_AT, account_of, create_cluster
from tests.support.world import make_settings

CLOSES_AT = OPENS_AT + timedelta(days=30)
COUNTED_AT = CLOSES_AT + timedelta(minutes=1)


def measure_tally_scaling(small_size: int = 100, large_size: int = 3000) -> tuple[float, float]:
    """Return the job's milliseconds per vote, commit included: (large cluster, small cluster)."""
    _measure(small_size)  # loads the locale messages and fills the caches
    return _measure(large_size), _measure(small_size)


def _measure(size: int) -> float:
    with tempfile.TemporaryDirectory() as folder:
        return asyncio.run(_time_count(Path(folder), size)) * 1000 / size


async def _time_count(folder: Path, size: int) -> float:
    await create_cluster(folder / "veche.db", organisations=size, ballots=0)
    app = build_app_context(make_settings(folder))

    def hold_ballot(store: Store) -> int:
        context = Context(OPENS_AT, store, app)
        ballot_id = store.ballots.add(replace(BALLOT, closes_at=CLOSES_AT), actor_ref="") or 0
        publish(context, store.ballots.get(ballot_id))
        open_published_ballot(context, store.ballots.get(ballot_id))
        ballot = store.ballots.get(ballot_id)
        for voter in range(1, size + 1):
            address = telegram_address(account_of(voter))
            actor = Actor(address, voter, f"{voter:016x}")
            request = Request(OPENS_AT, store, app, actor, Language.RU, Sender(address, ""))
            save_vote(request, ballot, voter, "for" if voter % 4 else "against", seen=None)
        return ballot_id

    def count(store: Store) -> None:
        close_and_count_ballot(JobContext(COUNTED_AT, store, app, str(ballot_id), COUNTED_AT))

    database = await open_database(folder / "veche.db")
    try:
        ballot_id = await database.transaction(hold_ballot)
        started_at = time.perf_counter()
        await database.transaction(count)
        seconds = time.perf_counter() - started_at
        if not await database.read(lambda store: store.decisions.find_for_ballot(ballot_id)):
            raise LookupError("the count did not finish")
    finally:
        await database.close()
    return seconds
