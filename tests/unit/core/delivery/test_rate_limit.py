"""Answers and the outbox under Telegram's limits, on a clock that only the test moves."""

from __future__ import annotations

from random import Random

import pytest

from bot.core.delivery.rate_limit import RateLimiter

ANN, BORIS, VERA = 1, 2, 3


class Clock:
    """Time that passes only by sleeping."""

    def __init__(self) -> None:
        self.time = 1000.0

    def __call__(self) -> float:
        return self.time

    async def sleep(self, seconds: float) -> None:
        self.time += seconds


@pytest.fixture
def clock() -> Clock:
    return Clock()


@pytest.fixture
def pacing(clock: Clock) -> RateLimiter:
    return RateLimiter(10, clock=clock, sleep=clock.sleep)


async def sent_in(seconds: float, pacing: RateLimiter, clock: Clock) -> int:
    """Send to ever new chats as fast as the outbox may and count."""
    end, count = clock.time + seconds, 0
    while clock.time < end:
        if wait := pacing.outbox_delay():
            await clock.sleep(wait)
        else:
            count += 1
            pacing.reserve(1000 + count)
    return count


async def test_the_outbox_keeps_its_pace(pacing: RateLimiter, clock: Clock) -> None:
    assert 9 <= await sent_in(1, pacing, clock) <= 12
    assert 99 <= await sent_in(10, pacing, clock) <= 101


async def test_no_second_holds_more_than_the_pace_though_delays_are_made_up_for(
    clock: Clock,
) -> None:
    pacing, random, sent = RateLimiter(28, clock=clock, sleep=clock.sleep), Random(7), []
    while clock.time < 1100:
        for _ in range(pacing.outbox_capacity()):
            sent.append(clock.time)
            pacing.reserve(len(sent))
        await clock.sleep(random.choice([0.001, 0.01, 0.03, 0.09]))
    assert max(sum(1 for t in sent if a <= t < a + 0.9999) for a in sent) == 28


async def test_a_short_delay_costs_no_pace(clock: Clock) -> None:
    pacing, count = RateLimiter(1000, clock=clock, sleep=clock.sleep), 0
    while clock.time < 1010:
        for _ in range(pacing.outbox_capacity()):
            count += 1
            pacing.reserve(count)
        await clock.sleep(0.025)
    assert 9_950 <= count <= 10_010


def test_answers_take_their_places_in_the_second(pacing: RateLimiter, clock: Clock) -> None:
    for _ in range(10):
        pacing.reserve(ANN)
        clock.time += 0.05
    assert pacing.outbox_capacity() == 0
    assert pacing.outbox_delay() == pytest.approx(0.5)


def test_the_outbox_may_send_as_many_as_there_are_places(pacing: RateLimiter, clock: Clock) -> None:
    assert pacing.outbox_capacity() == 1
    clock.time += 0.1
    assert pacing.outbox_capacity() == 2
    pacing.reserve(ANN)
    pacing.reserve(BORIS)
    assert pacing.outbox_capacity() == 0


async def test_no_place_is_lost_while_places_gather(clock: Clock) -> None:
    pacing, count, turns = RateLimiter(28, clock=clock, sleep=clock.sleep), 0, 0
    while clock.time < 1010:
        for _ in range(pacing.outbox_capacity()):
            count += 1
            pacing.reserve(count)
        await clock.sleep(pacing.batch_delay() + 0.002)
        turns += 1
    assert 278 <= count <= 282
    assert turns < 150


def test_a_message_counts_for_the_second_in_which_it_really_goes(
    pacing: RateLimiter, clock: Clock
) -> None:
    places = [pacing.reserve(chat) for chat in range(10)]
    clock.time += 0.4
    for place in places:
        pacing.mark_sending(place)
    clock.time += 0.9
    assert pacing.outbox_capacity() == 0
    clock.time += 0.1
    assert pacing.outbox_capacity() > 0


def test_a_chat_rests_for_a_second_after_a_message(pacing: RateLimiter, clock: Clock) -> None:
    pacing.reserve(ANN)
    assert pacing.chat_cooldowns() == {ANN: pytest.approx(1, abs=0.1)}
    clock.time += 0.4
    assert pacing.chat_cooldowns() == {ANN: pytest.approx(0.6, abs=0.1)}
    clock.time += 0.7
    assert pacing.chat_cooldowns() == {}


def test_answers_push_the_outbox_back_by_a_second_at_most(pacing: RateLimiter) -> None:
    for _ in range(500):
        pacing.reserve(ANN)
    assert pacing.outbox_delay() == pytest.approx(1)


async def test_a_shut_outbox_leaves_answers_alone(pacing: RateLimiter, clock: Clock) -> None:
    pacing.pause_outbox(60)
    assert pacing.outbox_delay() == pytest.approx(60)
    await pacing.acquire_reply_slot(ANN)
    assert clock.time == 1000


async def test_each_message_of_an_album_counts(pacing: RateLimiter, clock: Clock) -> None:
    pacing.reserve(ANN, messages=5)
    assert pacing.outbox_delay() == pytest.approx(0.5)
    assert pacing.chat_cooldowns() == {ANN: pytest.approx(5, abs=0.2)}
    pacing.reserve(-1, messages=5)
    assert pacing.chat_cooldowns()[-1] == pytest.approx(20)
    await clock.sleep(0.9)
    assert pacing.outbox_capacity() == 0
