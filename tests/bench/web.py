"""Benchmark: vote latency on the web and in Telegram, and the size of the page."""

from __future__ import annotations

import itertools
import re
import tempfile
import time
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from datetime import UTC, datetime
from functools import partial
from pathlib import Path

import httpx
import uvloop

from bot.address import telegram_address
from bot.ballots.callbacks import AskToCastVote, CastVote
from bot.channels.web.sessions import SESSION_TTL, Authenticator, Visitor
from storage.sqlite import open_database
from storage.store import Store
from tests.bench.cluster import account_of, create_cluster
from tests.bench.startup import BOT_COMMAND, bot_environment, run_process
from tests.bench.stub_api import callback_update, serve_stub_api
from tests.bench.votes import CODEC, p99_of_pairs

VOTES = 300
SECRET = "a fixed benchmark secret that is long enough to be accepted"
Measurement = Callable[[int], Awaitable[float]]


def measure_web_votes() -> tuple[float, float, float]:
    """Return (p99 seconds on the web, p99 seconds in Telegram, page bytes with CSS and JS).

    One bot process gets both kinds of vote alternately, from different organisations.
    """
    return uvloop.run(_measure_web_votes())


async def _measure_web_votes() -> tuple[float, float, float]:
    async with _run_cluster() as (vote_on_web, vote_in_telegram, measure_page_size):
        pairs = [
            (await vote_on_web(organisation_id), await vote_in_telegram(organisation_id + VOTES))
            for organisation_id in range(1, VOTES + 1)
        ]
        return *p99_of_pairs(pairs), await measure_page_size(1)


@asynccontextmanager
async def _run_cluster() -> AsyncIterator[tuple[Measurement, Measurement, Measurement]]:
    """Yield functions of an organisation id: web latency, Telegram latency, page size."""
    with tempfile.TemporaryDirectory() as folder:
        auth = Authenticator(SECRET, is_secure=True)
        ballot_id, visitors = await create_web_cluster(Path(folder), auth)
        async with serve_stub_api() as (stub, api_url):
            environment = bot_environment(api_url) | {"PUBLIC_URL": "https://cluster.example"}
            url, update_ids = f"http://127.0.0.1:{environment['HTTP_PORT']}", itertools.count(1)
            with run_process(BOT_COMMAND, Path(folder), environment):
                async with httpx.AsyncClient(base_url=url) as client:
                    await stub.wait_for_poll()

                    async def vote_on_web(organisation_id: int) -> float:
                        visitor = visitors[organisation_id]
                        client.cookies.set(auth.cookie_name, auth.cookie_value(visitor))
                        for callback in (
                            AskToCastVote(ballot_id, organisation_id, "for"),
                            CastVote(ballot_id, organisation_id, 0, "for"),
                        ):
                            page, data = auth.create_csrf_token(visitor), CODEC.encode(callback)
                            started_at = time.perf_counter()
                            response = await client.post(
                                "/press", data={"page": page, "data": data}, follow_redirects=True
                            )
                            seconds = time.perf_counter() - started_at
                        _check_page_contains(response, "Голос принят")
                        return seconds

                    async def vote_in_telegram(organisation_id: int) -> float:
                        for callback in (
                            AskToCastVote(ballot_id, organisation_id, "for"),
                            CastVote(ballot_id, organisation_id, 0, "for"),
                        ):
                            await stub.wait_for_poll()
                            update = callback_update(
                                next(update_ids),
                                account_of(organisation_id),
                                CODEC.encode(callback),
                            )
                            seconds = await stub.time_callbacks([update])
                        return seconds

                    async def measure_page_size(organisation_id: int) -> float:
                        visitor = visitors[organisation_id]
                        client.cookies.set(auth.cookie_name, auth.cookie_value(visitor))
                        page = await client.get(f"/ballots/{ballot_id}")
                        _check_page_contains(page, "Голосование")
                        assets = re.findall(
                            r'(?:href|src)="(/static/[^"]+\.(?:css|js))"', page.text
                        )
                        asset_sizes = [len((await client.get(asset)).content) for asset in assets]
                        return len(page.content) + sum(asset_sizes)

                    yield vote_on_web, vote_in_telegram, measure_page_size


async def create_web_cluster(folder: Path, auth: Authenticator) -> tuple[int, dict[int, Visitor]]:
    """Create a data folder; return (id of an open ballot, sessions by organisation id)."""
    data = folder / "data"
    data.mkdir(mode=0o700)
    secret = data / "page_secret"
    secret.touch(mode=0o600)
    secret.write_text(SECRET, encoding="utf-8")
    [ballot_id] = await create_cluster(data / "veche.db", organisations=2 * VOTES, ballots=1)
    return ballot_id, await _open_sessions(data / "veche.db", auth)


def _check_page_contains(page: httpx.Response, text: str) -> None:
    if text not in page.text:
        raise LookupError(page.url, page.history, page.text)


async def _open_sessions(path: Path, auth: Authenticator) -> dict[int, Visitor]:
    now = datetime.now(UTC)
    visitors = {
        organisation_id: auth.create_visitor(telegram_address(account_of(organisation_id)))
        for organisation_id in range(1, VOTES + 1)
    }
    database = await open_database(path)
    try:
        for visitor in visitors.values():
            await database.transaction(partial(_open_session, visitor=visitor, now=now))
    finally:
        await database.close()
    return visitors


def _open_session(store: Store, *, visitor: Visitor, now: datetime) -> None:
    store.sessions.add(visitor.address, visitor.session_key, now, SESSION_TTL)
