"""The same vote by a page and in Telegram, until its person sees the answer; what a page weighs."""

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
from bot.channels.web.auth import Authenticator, Visitor
from storage.database import open_database
from storage.store import Store
from tests.bench.cluster import account_of, prepare
from tests.bench.startup import OURS, running, settings
from tests.bench.stub import listening, press
from tests.bench.votes import CODEC

VOTES = 300
SECRET = "a secret of this benchmark, as long as those that are made"
Vote = Callable[[int], Awaitable[float]]


def votes() -> tuple[float, float, float]:
    """Return the 99th of a hundred waits by a page and in Telegram, and the bytes of that page.

    One process gets both in turn, each from another organisation.
    """
    return uvloop.run(_votes())


async def _votes() -> tuple[float, float, float]:
    async with _cluster() as (by_page, by_chat, weigh):
        pairs = [(await by_page(of), await by_chat(of + VOTES)) for of in range(1, VOTES + 1)]
        of_page, of_chat = (sorted(side) for side in zip(*pairs, strict=True))
        slow = VOTES * 99 // 100
        return of_page[slow], of_chat[slow], await weigh(1)


@asynccontextmanager
async def _cluster() -> AsyncIterator[tuple[Vote, Vote, Vote]]:
    """Yield how an organisation votes by a page, how in Telegram, and what its page weighs."""
    with tempfile.TemporaryDirectory() as folder:
        data = Path(folder) / "data"
        data.mkdir(mode=0o700)
        secret = data / "page_secret"
        secret.touch(mode=0o600)
        secret.write_text(SECRET, encoding="utf-8")
        [ballot] = await prepare(data / "veche.db", organisations=2 * VOTES, ballots=1)
        door = Authenticator(SECRET, is_secure=True)
        visitors = await _logged_in(data / "veche.db", door)
        async with listening() as (stub, api):
            given = settings(api) | {"PUBLIC_URL": "https://cluster.example"}
            address, numbers = f"http://127.0.0.1:{given['HTTP_PORT']}", itertools.count(1)
            with running(OURS, Path(folder), given):
                async with httpx.AsyncClient(base_url=address) as browser:
                    await stub.is_asked()

                    async def by_page(of: int) -> float:
                        visitor = visitors[of]
                        browser.headers["cookie"] = (
                            f"{door.cookie_name}={door.cookie_value(visitor)}"
                        )
                        for wanted in (
                            AskToCastVote(ballot, of, "for"),
                            CastVote(ballot, of, 0, "for"),
                        ):
                            page, data = door.create_csrf_token(visitor), CODEC.encode(wanted)
                            began = time.perf_counter()
                            await browser.post("/press", data={"page": page, "data": data})
                            seen = await browser.get("/now")
                            seconds = time.perf_counter() - began
                        _check(seen, "Голос принят")
                        return seconds

                    async def by_chat(of: int) -> float:
                        for wanted in (
                            AskToCastVote(ballot, of, "for"),
                            CastVote(ballot, of, 0, "for"),
                        ):
                            await stub.is_asked()
                            pressed = press(next(numbers), account_of(of), CODEC.encode(wanted))
                            seconds = await stub.hand_out([pressed])
                        return seconds

                    async def weigh(of: int) -> float:
                        cookie = f"{door.cookie_name}={door.cookie_value(visitors[of])}"
                        browser.headers["cookie"] = cookie
                        page = await browser.get("/now")
                        _check(page, "Голос принят")
                        parts = re.findall(r'(?:href|src)="(/static/[^"]+\.(?:css|js))"', page.text)
                        rest = [len((await browser.get(part)).content) for part in parts]
                        return len(page.content) + sum(rest)

                    yield by_page, by_chat, weigh


def _check(page: httpx.Response, words: str) -> None:
    if words not in page.text:
        raise LookupError(page.url, page.history, page.text)


async def _logged_in(path: Path, door: Authenticator) -> dict[int, Visitor]:
    """Log the representatives in who vote by a page."""
    now = datetime.now(UTC)
    visitors = {
        of: door.create_visitor(telegram_address(account_of(of))) for of in range(1, VOTES + 1)
    }
    database = await open_database(path)
    try:
        for one in visitors.values():
            await database.transaction(partial(_log_in, visitor=one, now=now))
    finally:
        await database.close()
    return visitors


def _log_in(store: Store, *, visitor: Visitor, now: datetime) -> None:
    store.sessions.add(visitor.address, visitor.session_key, now)
