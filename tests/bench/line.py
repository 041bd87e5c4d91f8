"""Replies after a quiet spell, over TLS on a line with a long round trip, beside the echo bot."""

from __future__ import annotations

import asyncio
import itertools
import random
import ssl
import time
from collections.abc import AsyncIterator, Awaitable, Callable, Sequence
from contextlib import AsyncExitStack, asynccontextmanager, closing
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory

from tests.bench.actions import cast_vote
from tests.bench.cluster import account_of, check_votes_saved, create_cluster
from tests.bench.effort import Effort
from tests.bench.processes import BASELINES, VECHE, run_bot
from tests.bench.results import Pair, Result, compare
from tests.bench.stub_api import StubApi
from tests.support.certificate import CERTIFICATE_AND_KEY
from tests.support.slow_line import serve_line

ECHO = "python-telegram-bot"
ROUND_TRIP_MS = 200
ORGANISATIONS = 100
FIRST_MEMBER = 2
"""The organiser represents the first organisation."""
QUIET_SECONDS = (10, 60)
CROWD_SIZE = 30
CROWD_SECONDS = 3
QUIET_SECONDS_BEFORE_CROWD = 30

Bots = Sequence[tuple[StubApi, StubApi]]
"""The stubs of Veche and of the echo bot, for each round."""


async def measure_reply(effort: Effort) -> list[Result]:
    cases = itertools.product(QUIET_SECONDS, [("press", cast_vote), ("text", ask_question)])
    results = []
    async with _run_bots(effort, expected_votes=len(QUIET_SECONDS)) as bots:
        for member, (seconds, (kind, act)) in enumerate(cases, FIRST_MEMBER):
            await _keep_quiet(seconds, effort)
            rounds = await _take_turns(bots, partial(act, organisation_id=member))
            name = f"line.reply.{kind}_{seconds}"
            results.append(compare(name, rounds, "ms", against=ECHO, goal=0.5))
    slowest = max(result.value for result in results)
    return [Result("line.reply", slowest / ROUND_TRIP_MS, "round trips", goal=1.4), *results]


async def measure_crowd(effort: Effort) -> list[Result]:
    size = effort.scale(CROWD_SIZE)
    rounds = []
    async with _run_bots(effort, expected_votes=size) as bots:
        await _keep_quiet(QUIET_SECONDS_BEFORE_CROWD, effort)
        for seed, pair in enumerate(bots):
            chance = random.Random(seed)
            delays = [chance.uniform(0, CROWD_SECONDS * effort.share) for _ in range(size)]
            rounds += await _take_turns([pair], partial(_vote_in_crowd, delays=delays))
    return [compare("line.crowd", rounds, "ms", against=ECHO, goal=1)]


async def _keep_quiet(seconds: int, effort: Effort) -> None:
    await asyncio.sleep(seconds * effort.share**2)  # even a tenth is long for a quick run


async def _take_turns(bots: Bots, act: Callable[[StubApi], Awaitable[float]]) -> list[Pair]:
    async def measure(api: StubApi) -> float:
        await api.wait_for_poll()
        return await act(api)

    return [(await measure(ours), await measure(echo)) for ours, echo in bots]


async def ask_question(api: StubApi, organisation_id: int) -> float:
    """Type a text; return the milliseconds until the next message in that chat."""
    account = account_of(organisation_id)
    started_at = time.perf_counter()

    def list_arrivals() -> list[float]:
        return [at for at, chat, _ in api.sent if chat == account and at > started_at]

    api.say(account, "Когда собрание?")
    await api.wait_until(list_arrivals)
    return 1000 * (list_arrivals()[0] - started_at)


async def _vote_in_crowd(api: StubApi, delays: Sequence[float]) -> float:
    """Vote once after each of these seconds; return the milliseconds of the slowest answer."""

    async def vote(member: int, delay: float) -> float:
        await asyncio.sleep(delay)
        return await cast_vote(api, member)

    return max(await asyncio.gather(*itertools.starmap(vote, enumerate(delays, FIRST_MEMBER))))


@asynccontextmanager
async def _run_bots(effort: Effort, *, expected_votes: int) -> AsyncIterator[Bots]:
    """Run the bots of all rounds at once, so that they share the quiet seconds."""
    async with AsyncExitStack() as stack:
        folders = [Path(stack.enter_context(TemporaryDirectory())) for _ in range(effort.rounds)]
        bots = []
        for folder in folders:
            await create_cluster(folder, ORGANISATIONS)
            ours = await stack.enter_async_context(_run_behind_line(folder, VECHE))
            echo = await stack.enter_async_context(_run_behind_line(folder, BASELINES[ECHO]))
            bots.append((ours, echo))
        for warm_up in (cast_vote, ask_question):  # `start.first_press` measures a first use
            await _take_turns(bots, partial(warm_up, organisation_id=ORGANISATIONS))
        yield bots
        for folder in folders:
            check_votes_saved(folder, 1 + expected_votes)


@asynccontextmanager
async def _run_behind_line(folder: Path, command: Sequence[str]) -> AsyncIterator[StubApi]:
    certificate = folder / "localhost.pem"
    certificate.write_text(CERTIFICATE_AND_KEY)
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(certificate)
    api = StubApi()
    loop = asyncio.get_running_loop()
    server = await loop.create_server(api.create_connection, "127.0.0.1", 0, ssl=tls)
    with closing(server):
        async with serve_line(server.sockets[0].getsockname()[1], ROUND_TRIP_MS / 1000) as line:
            settings = {
                "TELEGRAM_API_URL": f"https://localhost:{line.port}",
                "SSL_CERT_FILE": str(certificate),
                "CONCURRENT_UPDATES": "on",
            }
            async with run_bot(folder, command, api, **settings):
                yield api
