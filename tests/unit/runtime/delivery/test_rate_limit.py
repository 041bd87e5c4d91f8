"""The rate limit shared by replies and the outbox, on a fake clock."""

from __future__ import annotations

from random import Random

import pytest

from bot.runtime.delivery.rate_limit import RateLimiter

ANN, BORIS = 1, 2


class ManualClock:
    """A clock whose `sleep` advances the time and returns immediately."""

    def __init__(self) -> None:
        self.time = 1000.0

    def __call__(self) -> float:
        return self.time

    async def sleep(self, seconds: float) -> None:
        self.time += seconds


@pytest.fixture
def clock() -> ManualClock:
    return ManualClock()


@pytest.fixture
def limiter(clock: ManualClock) -> RateLimiter:
    return RateLimiter(10, clock=clock, sleep=clock.sleep)


async def count_sent_in(seconds: float, limiter: RateLimiter, clock: ManualClock) -> int:
    """Send to a new chat whenever the limit allows and return the number of messages."""
    end, count = clock.time + seconds, 0
    while clock.time < end:
        if wait := limiter.outbox_delay():
            await clock.sleep(wait)
        else:
            count += 1
            limiter.reserve(1000 + count)
    return count


async def test_outbox_sends_at_the_configured_rate(
    limiter: RateLimiter, clock: ManualClock
) -> None:
    assert 9 <= await count_sent_in(1, limiter, clock) <= 12
    assert 99 <= await count_sent_in(10, limiter, clock) <= 101


async def test_catching_up_never_exceeds_the_limit_in_any_second(
    clock: ManualClock,
) -> None:
    limiter, random, sent = RateLimiter(28, clock=clock, sleep=clock.sleep), Random(7), []
    while clock.time < 1100:
        for _ in range(limiter.outbox_capacity()):
            sent.append(clock.time)
            limiter.reserve(len(sent))
        await clock.sleep(random.choice([0.001, 0.01, 0.03, 0.09]))
    assert max(sum(1 for t in sent if a <= t < a + 0.9999) for a in sent) == 28


async def test_short_delays_do_not_reduce_throughput(clock: ManualClock) -> None:
    limiter, count = RateLimiter(1000, clock=clock, sleep=clock.sleep), 0
    while clock.time < 1010:
        for _ in range(limiter.outbox_capacity()):
            count += 1
            limiter.reserve(count)
        await clock.sleep(0.025)
    assert 9_950 <= count <= 10_010


def test_replies_count_towards_the_limit(limiter: RateLimiter, clock: ManualClock) -> None:
    for _ in range(10):
        limiter.reserve(ANN)
        clock.time += 0.05
    assert limiter.outbox_capacity() == 0
    assert limiter.outbox_delay() == pytest.approx(0.5)


def test_free_slots_accumulate_and_are_consumed(limiter: RateLimiter, clock: ManualClock) -> None:
    assert limiter.outbox_capacity() == 1
    clock.time += 0.1
    assert limiter.outbox_capacity() == 2
    limiter.reserve(ANN)
    limiter.reserve(BORIS)
    assert limiter.outbox_capacity() == 0


async def test_waiting_for_a_batch_does_not_reduce_throughput(clock: ManualClock) -> None:
    limiter, count, batches = RateLimiter(28, clock=clock, sleep=clock.sleep), 0, 0
    while clock.time < 1010:
        for _ in range(limiter.outbox_capacity()):
            count += 1
            limiter.reserve(count)
        await clock.sleep(limiter.batch_delay() + 0.002)
        batches += 1
    assert 278 <= count <= 282
    assert batches < 150


def test_message_counts_from_its_actual_send_time(limiter: RateLimiter, clock: ManualClock) -> None:
    slots = [limiter.reserve(chat) for chat in range(10)]
    clock.time += 0.4
    for slot in slots:
        limiter.mark_sending(slot)
    clock.time += 0.9
    assert limiter.outbox_capacity() == 0
    clock.time += 0.1
    assert limiter.outbox_capacity() > 0


def test_chat_is_paused_for_a_second_after_a_message(
    limiter: RateLimiter, clock: ManualClock
) -> None:
    limiter.reserve(ANN)
    assert limiter.chat_cooldowns() == {ANN: pytest.approx(1, abs=0.1)}
    clock.time += 0.4
    assert limiter.chat_cooldowns() == {ANN: pytest.approx(0.6, abs=0.1)}
    clock.time += 0.7
    assert limiter.chat_cooldowns() == {}


def test_replies_delay_the_outbox_by_at_most_a_second(limiter: RateLimiter) -> None:
    for _ in range(500):
        limiter.reserve(ANN)
    assert limiter.outbox_delay() == pytest.approx(1)


async def test_paused_outbox_does_not_delay_replies(
    limiter: RateLimiter, clock: ManualClock
) -> None:
    limiter.pause_outbox(60)
    assert limiter.outbox_delay() == pytest.approx(60)
    await limiter.acquire_reply_slot(ANN)
    assert clock.time == 1000


async def test_each_message_of_an_album_counts(limiter: RateLimiter, clock: ManualClock) -> None:
    limiter.reserve(ANN, messages=5)
    assert limiter.outbox_delay() == pytest.approx(0.5)
    assert limiter.chat_cooldowns() == {ANN: pytest.approx(5, abs=0.2)}
    limiter.reserve(-1, messages=5)
    assert limiter.chat_cooldowns()[-1] == pytest.approx(20)
    await clock.sleep(0.9)
    assert limiter.outbox_capacity() == 0


def test_a_batch_that_just_fits_into_the_second_waits_only_for_the_pace(
    limiter: RateLimiter, clock: ManualClock
) -> None:
    limiter.reserve(ANN, messages=8)
    clock.time += 0.9
    assert limiter.batch_delay() == 0


def test_at_one_a_second_the_next_message_waits_for_a_whole_second(clock: ManualClock) -> None:
    limiter = RateLimiter(1, clock=clock, sleep=clock.sleep)
    clock.time += 5  # unused time, which the even pace alone would let the outbox make up for
    limiter.reserve(ANN)
    assert limiter.outbox_delay() == pytest.approx(1)
