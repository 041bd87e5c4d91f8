"""The order and timing of replies under the rate limit and after 429 responses."""

from __future__ import annotations

import asyncio

import pytest

from bot.runtime.delivery.rate_limit import RateLimiter
from tests.support.virtual_time import VirtualTime

ANN, BORIS, VERA, GLEB = 1, 2, 3, 4
MESSAGES_PER_SECOND = 28


class ReplySimulation:
    """A rate limiter on virtual time, with a log of (chat id, send time) pairs."""

    def __init__(self) -> None:
        self.seconds = 1000.0
        self.virtual_time = VirtualTime(lambda: self.seconds, self.tick)
        self.limiter = RateLimiter(
            MESSAGES_PER_SECOND, clock=lambda: self.seconds, sleep=self.virtual_time.sleep
        )
        self.sent: list[tuple[int, float]] = []

    def tick(self, seconds: float) -> None:
        self.seconds += seconds

    async def reply(self, chat: int, *, since: float | None = None) -> None:
        await self.limiter.acquire_reply_slot(chat, since=since)
        self.sent.append((chat, self.seconds))
        self.limiter.messages.record_success(chat, started_at=self.seconds)

    async def reply_to_all(self, *chats: int) -> list[float]:
        """Reply to the chats concurrently; return the delays in seconds, in send order."""
        started_at, before = self.seconds, len(self.sent)
        await self.virtual_time.run_until_complete(asyncio.gather(*map(self.reply, chats)))
        return [seconds - started_at for _, seconds in self.sent[before:]]


@pytest.fixture
def simulation() -> ReplySimulation:
    return ReplySimulation()


async def test_many_replies_are_sent_in_order_within_the_limit(simulation: ReplySimulation) -> None:
    crowd = range(100, 400)
    delays = await simulation.reply_to_all(*crowd)
    assert [chat for chat, _ in simulation.sent] == list(crowd)
    assert delays[-1] < 11
    assert max(sum(a <= b < a + 0.999 for b in delays) for a in delays) <= MESSAGES_PER_SECOND


async def test_longest_waiting_reply_goes_first(simulation: ReplySimulation) -> None:
    since = {BORIS: 990.0, ANN: 995.0, VERA: 980.0}
    for chat in range(100, 100 + MESSAGES_PER_SECOND):
        simulation.limiter.reserve(chat)
    waiting = [simulation.reply(chat, since=started_at) for chat, started_at in since.items()]
    await simulation.virtual_time.run_until_complete(asyncio.gather(*waiting))
    assert [chat for chat, _ in simulation.sent] == [VERA, BORIS, ANN]


async def test_replies_have_priority_over_the_outbox(simulation: ReplySimulation) -> None:
    waiting = asyncio.gather(*map(simulation.reply, range(100, 300)))
    sent = []
    while not waiting.done():
        sent.append(simulation.limiter.outbox_capacity())
        await simulation.virtual_time.run_until_complete(simulation.virtual_time.sleep(0.05))
    assert set(sent[1:-2]) == {0}
    simulation.seconds += 1
    assert simulation.limiter.outbox_capacity() > 0


async def test_one_chat_gets_three_messages_every_three_seconds(
    simulation: ReplySimulation,
) -> None:
    delays = await simulation.reply_to_all(*[ANN] * 9)
    assert [round(seconds) for seconds in delays] == [0, 0, 0, 3, 3, 3, 6, 6, 6]


async def test_429_pauses_only_its_own_chat(
    simulation: ReplySimulation,
) -> None:
    simulation.limiter.messages.pause(ANN, 40)
    simulation.limiter.messages.pause(BORIS, 40)
    delays = await simulation.reply_to_all(ANN, BORIS, VERA)
    assert [chat for chat, _ in simulation.sent] == [VERA, ANN, BORIS]
    assert [round(seconds) for seconds in delays] == [0, 40, 40]


async def test_shorter_pause_does_not_replace_a_longer_one(simulation: ReplySimulation) -> None:
    simulation.limiter.messages.pause(ANN, 30)
    simulation.limiter.messages.pause(ANN, 1)
    assert await simulation.reply_to_all(ANN) == [pytest.approx(30, abs=0.1)]


async def test_replies_probe_with_backoff_during_a_global_pause(
    simulation: ReplySimulation,
) -> None:
    limiter, started_at = simulation.limiter, simulation.seconds
    for chat in (ANN, BORIS, VERA):
        limiter.messages.pause(chat, 60)
    attempt_times = []
    for chat in (101, 102, 103):
        await simulation.virtual_time.run_until_complete(limiter.acquire_reply_slot(chat))
        attempt_times.append(simulation.seconds - started_at)
        limiter.messages.pause(chat, 60)
    assert attempt_times == [pytest.approx(1), pytest.approx(3), pytest.approx(7)]
    assert limiter.outbox_delay() == pytest.approx(60)


async def test_successful_reply_lifts_the_global_pause(simulation: ReplySimulation) -> None:
    for chat in (ANN, BORIS, VERA):
        simulation.limiter.messages.pause(chat, 60)
    delays = await simulation.reply_to_all(101, 102, 103)
    assert delays[-1] < 3
    assert simulation.limiter.remaining_pause(GLEB) == 0
    assert simulation.limiter.remaining_pause(ANN) > 50


async def test_edits_have_a_separate_limit(simulation: ReplySimulation) -> None:
    for chat in range(100, 100 + MESSAGES_PER_SECOND):
        simulation.limiter.reserve(chat)
    edits = asyncio.gather(*(simulation.limiter.acquire_edit_slot(ANN) for _ in range(5)))
    await simulation.virtual_time.run_until_complete(edits)
    assert simulation.seconds == 1000
    await simulation.virtual_time.run_until_complete(simulation.limiter.acquire_edit_slot(ANN))
    assert simulation.seconds == pytest.approx(1001, abs=0.2)


async def test_cancelled_reply_leaves_the_queue(simulation: ReplySimulation) -> None:
    for chat in range(100, 100 + MESSAGES_PER_SECOND):
        simulation.limiter.reserve(chat)
    waiting = asyncio.create_task(simulation.reply(ANN))
    await asyncio.sleep(0)
    waiting.cancel()
    await asyncio.gather(waiting, return_exceptions=True)
    simulation.seconds += 2
    assert simulation.limiter.outbox_capacity() > 0
