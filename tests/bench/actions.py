"""What members and the organiser do in the chat during a benchmark."""

from __future__ import annotations

import asyncio
import itertools
import time
from collections.abc import Sequence

from bot.features.assembly.callbacks import CastVote, ShowBallot
from bot.framework.callbacks import CallbackCodec, make_stamp
from tests.bench.cluster import BALLOT_ID, BALLOT_WORDING, ORGANISATIONS, ORGANISER, account_of
from tests.bench.results import Pair, p99
from tests.bench.stub_api import StubApi
from tests.support.labels import ru

CODEC = CallbackCodec([CastVote, ShowBallot])
WARM_UP_PRESSES = 20
BROADCAST_MARK = "BENCHMARK"
"""Is in ASCII, so that it can be found in a request without decoding it."""
ANNOUNCEMENT = f"Собрание переносится на 5 июля, 10:00. {BROADCAST_MARK}"


async def start_broadcast(api: StubApi) -> float:
    """Send an announcement to everybody as the organiser; return when it begins to arrive.

    Returns:
        When "Send" was pressed, by `time.perf_counter`.
    """
    api.say(ORGANISER, "/announce")
    api.say(ORGANISER, ANNOUNCEMENT)
    await api.press_label(ORGANISER, ru("form-send-announcement"))
    pressed_at = time.perf_counter()
    await api.wait_until(lambda: broadcast_arrivals(api))
    return pressed_at


def broadcast_arrivals(api: StubApi) -> list[float]:
    """Return when the announcement reached each member, by `time.perf_counter`."""
    mark = BROADCAST_MARK.encode()
    return [at for at, chat, body in api.sent if chat != ORGANISER and mark in body]


async def wait_for_arrivals(api: StubApi, count: int) -> float:
    """Wait until so many members have the announcement; return when the last of them got it."""
    while len(broadcast_arrivals(api)) < count:
        await asyncio.sleep(0.5)  # counting after every call would slow the stub down
    return broadcast_arrivals(api)[count - 1]


async def check_still_broadcasting(api: StubApi) -> None:
    """Check that the broadcast has outlasted a measurement, by waiting for its next message.

    It may have paused: on a slow machine, the presses can leave it no processor time.

    Raises:
        RuntimeError: If every member of the large cluster has the announcement already.
    """
    arrived = len(broadcast_arrivals(api))
    if arrived >= ORGANISATIONS - 1:  # the organiser represents one of them
        raise RuntimeError("the broadcast ended before the measurement")
    await wait_for_arrivals(api, arrived + 1)


async def open_ballot(api: StubApi, organisation_id: int) -> float:
    """Open the ballot's card; return the milliseconds until it is shown."""
    return await api.press(account_of(organisation_id), CODEC.encode(ShowBallot(BALLOT_ID)))


async def cast_vote(api: StubApi, organisation_id: int) -> float:
    """Press "For"; return the milliseconds until the receipt, which follows the commit."""
    data = CODEC.encode(CastVote(BALLOT_ID, organisation_id, version=0, choice="for"))
    return await api.press(account_of(organisation_id), data + make_stamp([BALLOT_WORDING]))


async def vote_in_turns(
    apis: Sequence[StubApi], voters: range, per_second: float
) -> dict[StubApi, list[float]]:
    """Cast each vote in every bot; return the latencies of each bot's votes in milliseconds.

    A bot gets `per_second` votes a second, whether or not it has answered the earlier ones.
    """
    votes = {api: [] for api in apis}
    started_at = time.perf_counter()
    for number, (voter, api) in enumerate(itertools.product(voters, apis)):
        due_at = started_at + number / (per_second * len(apis))
        await asyncio.sleep(due_at - time.perf_counter())
        votes[api].append(asyncio.create_task(cast_vote(api, voter)))
    return {api: await asyncio.gather(*votes[api]) for api in apis}


async def compare_reply_latency(busy: StubApi, idle: StubApi, seconds: float) -> Pair:
    """Open the ballot in two bots alternately; return their p99 latencies in milliseconds."""
    voters = itertools.cycle(range(1, ORGANISATIONS + 1))

    async def sample() -> Pair:
        voter, latencies = next(voters), []
        for api in (busy, idle):
            await api.wait_for_poll()
            latencies.append(await open_ballot(api, voter))
        return latencies[0], latencies[1]

    for _ in range(WARM_UP_PRESSES):
        await sample()
    samples, ends_at = [], time.monotonic() + seconds
    while time.monotonic() < ends_at:
        samples.append(await sample())
    busy_latencies, idle_latencies = zip(*samples, strict=True)
    return p99(busy_latencies), p99(idle_latencies)
