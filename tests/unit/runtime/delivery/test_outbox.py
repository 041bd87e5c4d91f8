"""The outbox worker with a real database and the fake Telegram."""

from __future__ import annotations

import asyncio
from datetime import timedelta
from itertools import pairwise
from typing import Any

import pytest

from bot.runtime.failpoints import FailPoints
from bot.sandbox.telegram.faults import Fault
from bot.sandbox.telegram.in_process import InProcessRequest
from tests.support.outbox import START_TIME, OutboxHarness

ANN, BORIS = 101, 102


@pytest.fixture
async def ann(outbox: OutboxHarness) -> int:
    return await outbox.add_person(ANN)


@pytest.fixture
async def boris(outbox: OutboxHarness) -> int:
    return await outbox.add_person(BORIS, language="en")


async def deliver_after(outbox: OutboxHarness, seconds: float) -> None:
    outbox.clock.seconds += seconds
    await outbox.worker.deliver_due()


async def test_due_message_is_delivered_and_marked_sent(outbox: OutboxHarness, ann: int) -> None:
    await outbox.enqueue(ann, "Заявка принята")
    await outbox.worker.deliver_due()
    assert outbox.delivered_texts(ANN) == ["Заявка принята"]
    [(state, message_id)] = await outbox.rows("SELECT state, message_id FROM outbox")
    assert (state, message_id) == ("sent", outbox.telegram.accepted_messages[0].message_id)


async def test_one_person_gets_one_message_a_second_in_order(
    outbox: OutboxHarness, ann: int, boris: int
) -> None:
    for text in ("первое", "второе", "третье"):
        await outbox.enqueue(ann, text)
    await outbox.enqueue(boris, "other")
    await outbox.worker.deliver_due()
    assert outbox.delivered_texts(ANN) == ["первое", "второе", "третье"]
    times = [a.time for a in outbox.telegram.accepted_messages if a.chat_id == ANN]
    assert all((b - a).total_seconds() >= 0.999 for a, b in pairwise(times))
    assert outbox.telegram.accepted_messages[1].chat_id == BORIS


@pytest.mark.parametrize("kind", ["lost", "drop"])
async def test_unconfirmed_message_is_resent_and_marked_as_a_repeat(
    kind: Any, outbox: OutboxHarness, boris: int
) -> None:
    outbox.telegram.faults.add(Fault(kind, method="sendMessage"))
    await outbox.enqueue(boris, "Accepted")
    await outbox.worker.deliver_due()
    assert await outbox.states() == ["ready"]
    await deliver_after(outbox, 2)
    assert outbox.delivered_texts(BORIS)[-1].startswith("Repeat:")
    assert outbox.delivered_texts(BORIS)[-1].endswith("Accepted")
    assert await outbox.rows("SELECT state, uncertain_attempts FROM outbox") == [("sent", 1)]


async def test_429_pause_survives_a_restart_and_is_not_counted_as_a_try(
    outbox: OutboxHarness, ann: int, boris: int
) -> None:
    outbox.telegram.faults.add(Fault("429", chat_id=ANN, retry_after=30))
    await outbox.enqueue(ann, "первое")
    await outbox.enqueue(ann, "второе")
    await outbox.enqueue(boris, "other")
    await outbox.worker.deliver_due()
    assert (outbox.delivered_texts(ANN), outbox.delivered_texts(BORIS)) == ([], ["other"])
    outbox.new_worker()
    await deliver_after(outbox, 20)
    assert outbox.delivered_texts(ANN) == []
    await deliver_after(outbox, 10)
    assert outbox.delivered_texts(ANN) == ["первое", "второе"]
    assert outbox.telegram.accepted_messages[1].time >= START_TIME + timedelta(seconds=30)
    assert await outbox.rows(
        "SELECT failed_attempts, uncertain_attempts FROM outbox WHERE id = 1"
    ) == [(0, 0)]


async def test_server_errors_are_retried_with_backoff(outbox: OutboxHarness, ann: int) -> None:
    outbox.telegram.faults.add(Fault("500", method="sendMessage", times=3))
    await outbox.enqueue(ann, "важно")
    for pause in (0, 2, 4):
        await deliver_after(outbox, pause)
        assert outbox.delivered_texts(ANN) == []
    await deliver_after(outbox, 8)
    assert len(outbox.delivered_texts(ANN)) == 1


async def test_no_further_calls_are_made_after_the_bot_is_blocked(
    outbox: OutboxHarness, ann: int
) -> None:
    for text in ("первое", "второе", "третье"):
        await outbox.enqueue(ann, text)
    outbox.telegram.block(ANN)
    await outbox.worker.deliver_due()
    assert await outbox.states() == ["failed", "failed", "failed"]
    assert [call.method for call in outbox.telegram.log] == ["sendMessage"]
    [(since,)] = await outbox.rows("SELECT unreachable_since FROM identities")
    assert since is not None


async def test_invalid_markup_is_delivered_as_plain_text(outbox: OutboxHarness, ann: int) -> None:
    await outbox.enqueue(ann, "<b>2 &lt; 3</i>")
    await outbox.worker.deliver_due()
    assert outbox.delivered_texts(ANN) == ["2 < 3"]


async def test_rejected_message_fails_without_blocking_the_next(
    outbox: OutboxHarness, ann: int
) -> None:
    await outbox.enqueue(ann, " ")
    await outbox.enqueue(ann, "следующее")
    await outbox.worker.deliver_due()
    assert outbox.delivered_texts(ANN) == ["следующее"]
    assert await outbox.rows("SELECT state, reason FROM outbox WHERE id = 1") == [
        ("failed", "payload")
    ]


async def test_invalid_token_pauses_delivery_and_is_reported(
    outbox: OutboxHarness, ann: int, boris: int
) -> None:
    await outbox.enqueue(ann, "важно")
    await outbox.enqueue(boris, "other")
    outbox.telegram.token, token = "1:other", outbox.telegram.token
    await outbox.worker.deliver_due()
    await outbox.worker.deliver_due()
    assert outbox.worker.readiness_problems() == ["Telegram refuses the bot token"]
    assert set(await outbox.states()) == {"ready"}
    outbox.telegram.token = token
    await deliver_after(outbox, 61)
    assert outbox.worker.readiness_problems() == []
    assert await outbox.states() == ["sent", "sent"]
    assert await outbox.rows("SELECT max(failed_attempts) FROM outbox") == [(0,)]


class RaisingFailPoints(FailPoints):
    """Raises at the chosen fail point instead of killing the test process."""

    def reach(self, name: str) -> None:
        if name == self._armed_name:
            raise KilledError


class KilledError(BaseException):
    """A process crash; derives from BaseException so that error handlers miss it."""


async def crash_and_restart(outbox: OutboxHarness, point: str) -> None:
    worker = outbox.new_worker(failpoints=RaisingFailPoints(point))
    await worker.deliver_due()
    outbox.new_worker()


@pytest.mark.parametrize("point", ["attempt-recorded", "sent-not-recorded"])
async def test_crash_during_a_send_loses_nothing_and_marks_the_repeat(
    point: str, outbox: OutboxHarness, ann: int
) -> None:
    await outbox.enqueue(ann, "важно")
    await crash_and_restart(outbox, point)
    await outbox.worker.deliver_due()
    await deliver_after(outbox, 2)
    assert outbox.delivered_texts(ANN)[-1].startswith("Повтор:")
    assert await outbox.states() == ["sent"]


async def test_message_is_quarantined_after_three_crashes(outbox: OutboxHarness, ann: int) -> None:
    await outbox.enqueue(ann, "яд")
    outbox.new_worker(failpoints=RaisingFailPoints("attempt-recorded"))
    for _ in ("dies", "is found", "dies", "is found", "dies", "is found"):
        await deliver_after(outbox, 600)
    outbox.new_worker()
    await deliver_after(outbox, 600)
    assert await outbox.states() == ["quarantined"]
    assert outbox.delivered_texts(ANN) == []


async def test_clock_jump_does_not_resend_a_message_in_flight(
    outbox: OutboxHarness, ann: int
) -> None:
    started, released = asyncio.Event(), asyncio.Event()

    class SlowTransport(InProcessRequest):
        async def do_request(self, *args: Any, **kwargs: Any) -> tuple[int, bytes]:
            started.set()
            await released.wait()
            return await super().do_request(*args, **kwargs)

    outbox.new_worker(transport=SlowTransport(outbox.telegram))
    await outbox.enqueue(ann, "важно")
    sending = asyncio.create_task(outbox.worker.deliver_due())
    await started.wait()
    outbox.clock.seconds += 86_400
    second_pass = asyncio.create_task(outbox.worker.deliver_due())
    released.set()
    await asyncio.gather(sending, second_pass)
    assert outbox.delivered_texts(ANN) == ["важно"]
    assert await outbox.rows("SELECT state, uncertain_attempts FROM outbox") == [("sent", 0)]


async def test_running_worker_wakes_and_stops_cleanly(outbox: OutboxHarness, ann: int) -> None:
    stop = asyncio.Event()
    arrived = asyncio.Event()
    outbox.telegram.change_listeners.append(lambda change: arrived.set())
    running = asyncio.create_task(outbox.worker.run(stop))
    await outbox.enqueue(ann, "важно")
    outbox.worker.wake()
    await arrived.wait()
    stop.set()
    outbox.worker.wake()
    await running
    assert await outbox.states() == ["sent"]


async def test_cancelled_call_is_recorded_as_maybe_sent(
    outbox: OutboxHarness, ann: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("bot.runtime.delivery.outbox.SHUTDOWN_TIMEOUT_SECONDS", 0)
    called = asyncio.Event()

    class HangingTransport(InProcessRequest):
        async def do_request(self, *args: Any, **kwargs: Any) -> tuple[int, bytes]:
            called.set()
            await asyncio.Event().wait()
            return 200, b""

    outbox.new_worker(transport=HangingTransport(outbox.telegram))
    await outbox.enqueue(ann, "важно")
    running = asyncio.create_task(outbox.worker.run(asyncio.Event()))
    await called.wait()
    running.cancel()
    await asyncio.wait([running])
    assert await outbox.rows("SELECT state, uncertain_attempts FROM outbox") == [("ready", 1)]
    assert await outbox.rows("SELECT outcome, detail FROM outbox_attempts") == [
        ("maybe_sent", "cancelled")
    ]


async def test_worker_reports_a_database_error_and_recovers(
    outbox: OutboxHarness, ann: int
) -> None:
    await outbox.rows("ALTER TABLE outbox_attempts RENAME TO hidden")
    await outbox.enqueue(ann, "важно")
    stop = asyncio.Event()
    running = asyncio.create_task(outbox.worker.run(stop))
    while not outbox.worker.list_problems():
        await asyncio.sleep(0)
    await outbox.rows("ALTER TABLE hidden RENAME TO outbox_attempts")
    while outbox.worker.list_problems():
        outbox.worker.wake()
        await asyncio.sleep(0)
    stop.set()
    await running
    assert await outbox.states() == ["sent"]


async def test_with_nothing_left_to_send_it_does_not_wait_for_the_rate_limit(
    outbox: OutboxHarness, ann: int
) -> None:
    for text in ("Первое", "Второе", "Третье"):
        await outbox.enqueue(ann, text)
    await deliver_after(outbox, 1)
    last_sent_at = outbox.telegram.accepted_messages[-1].time
    assert outbox.clock.now() == last_sent_at
