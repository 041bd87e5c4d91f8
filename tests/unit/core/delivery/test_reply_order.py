"""Who is answered when: one line for everybody, and pauses that concern only whom they must."""

from __future__ import annotations

import asyncio

import pytest

from bot.core.delivery.rate_limit import RateLimiter
from tests.support.virtual_time import Hours

ANN, BORIS, VERA, GLEB = 1, 2, 3, 4
PACE = 28


class Answers:
    """A pacing, its time, and who got a message when."""

    def __init__(self) -> None:
        self.seconds = 1000.0
        self.hours = Hours(lambda: self.seconds, self.tick)
        self.pacing = RateLimiter(PACE, clock=lambda: self.seconds, sleep=self.hours.sleep)
        self.went: list[tuple[int, float]] = []

    def tick(self, seconds: float) -> None:
        self.seconds += seconds

    async def answer(self, chat: int, *, since: float | None = None) -> None:
        await self.pacing.acquire_reply_slot(chat, since=since)
        self.went.append((chat, self.seconds))
        self.pacing.messages.record_success(chat, started_at=self.seconds)

    async def all_at_once(self, *chats: int) -> list[float]:
        """Answer chats that all begin to wait now; return the moments, counted from now."""
        began, before = self.seconds, len(self.went)
        await self.hours.pass_until(asyncio.gather(*map(self.answer, chats)))
        return [moment - began for _, moment in self.went[before:]]


@pytest.fixture
def answers() -> Answers:
    return Answers()


async def test_a_crowd_is_answered_at_the_pace_and_in_order(answers: Answers) -> None:
    crowd = range(100, 400)
    moments = await answers.all_at_once(*crowd)
    assert [chat for chat, _ in answers.went] == list(crowd)
    assert moments[-1] < 11
    assert max(sum(a <= b < a + 0.999 for b in moments) for a in moments) <= PACE


async def test_whoever_waits_longest_goes_first(answers: Answers) -> None:
    since = {BORIS: 990.0, ANN: 995.0, VERA: 980.0}
    for chat in range(100, 100 + PACE):
        answers.pacing.reserve(chat)
    waiting = [answers.answer(chat, since=began) for chat, began in since.items()]
    await answers.hours.pass_until(asyncio.gather(*waiting))
    assert [chat for chat, _ in answers.went] == [VERA, BORIS, ANN]


async def test_the_outbox_sends_what_the_line_leaves(answers: Answers) -> None:
    waiting = asyncio.gather(*map(answers.answer, range(100, 300)))
    sent = []
    while not waiting.done():
        sent.append(answers.pacing.outbox_capacity())
        await answers.hours.pass_until(answers.hours.sleep(0.05))
    assert set(sent[1:-2]) == {0}
    answers.seconds += 1
    assert answers.pacing.outbox_capacity() > 0


async def test_a_person_gets_three_messages_at_once_and_then_one_a_second(
    answers: Answers,
) -> None:
    moments = await answers.all_at_once(*[ANN] * 9)
    assert [round(moment) for moment in moments] == [0, 0, 0, 3, 3, 3, 6, 6, 6]


async def test_a_refusal_pauses_that_chat_alone_however_many_there_are_between_arrivals(
    answers: Answers,
) -> None:
    answers.pacing.messages.pause(ANN, 40)
    answers.pacing.messages.pause(BORIS, 40)
    moments = await answers.all_at_once(ANN, BORIS, VERA)
    assert [chat for chat, _ in answers.went] == [VERA, ANN, BORIS]
    assert [round(moment) for moment in moments] == [0, 40, 40]


async def test_a_shorter_refusal_does_not_lift_a_longer_one(answers: Answers) -> None:
    answers.pacing.messages.pause(ANN, 30)
    answers.pacing.messages.pause(ANN, 1)
    assert await answers.all_at_once(ANN) == [pytest.approx(30, abs=0.1)]


async def test_when_everything_is_refused_one_answer_after_another_tries_again(
    answers: Answers,
) -> None:
    pacing, began = answers.pacing, answers.seconds
    for chat in (ANN, BORIS, VERA):
        pacing.messages.pause(chat, 60)
    tried = []
    for chat in (101, 102, 103):
        await answers.hours.pass_until(pacing.acquire_reply_slot(chat))
        tried.append(answers.seconds - began)
        pacing.messages.pause(chat, 60)
    assert tried == [pytest.approx(1), pytest.approx(3), pytest.approx(7)]
    assert pacing.outbox_delay() == pytest.approx(60)


async def test_one_answer_that_gets_through_opens_the_way_for_all(answers: Answers) -> None:
    for chat in (ANN, BORIS, VERA):
        answers.pacing.messages.pause(chat, 60)
    moments = await answers.all_at_once(101, 102, 103)
    assert moments[-1] < 3
    assert answers.pacing.remaining_pause(GLEB) == 0
    assert answers.pacing.remaining_pause(ANN) > 50


async def test_edits_have_a_pace_of_their_own(answers: Answers) -> None:
    for chat in range(100, 100 + PACE):
        answers.pacing.reserve(chat)
    edits = asyncio.gather(*(answers.pacing.acquire_edit_slot(ANN) for _ in range(5)))
    await answers.hours.pass_until(edits)
    assert answers.seconds == 1000
    await answers.hours.pass_until(answers.pacing.acquire_edit_slot(ANN))
    assert answers.seconds == pytest.approx(1001, abs=0.2)


async def test_whoever_gives_up_waiting_leaves_the_line(answers: Answers) -> None:
    for chat in range(100, 100 + PACE):
        answers.pacing.reserve(chat)
    waiting = asyncio.create_task(answers.answer(ANN))
    await asyncio.sleep(0)
    waiting.cancel()
    await asyncio.gather(waiting, return_exceptions=True)
    answers.seconds += 2
    assert answers.pacing.outbox_capacity() > 0
