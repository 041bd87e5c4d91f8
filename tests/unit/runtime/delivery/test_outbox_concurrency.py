"""Concurrent deliveries: batching, rate limit pauses and priorities."""

from __future__ import annotations

import asyncio
import sqlite3
from collections.abc import Callable
from contextlib import closing
from typing import Any

from bot.runtime.delivery.rate_limit import RateLimiter
from bot.sandbox.telegram.faults import Fault
from bot.sandbox.telegram.in_process import InProcessRequest
from storage.database import Database
from storage.outbox import Priority
from storage.store import Store
from tests.support.bot_process import wait_until
from tests.support.outbox import OutboxHarness
from tests.support.timeouts import HANG_TIMEOUT_SECONDS

ANN, BORIS, VERA, GLEB = 101, 102, 103, 104
RECIPIENT_COUNT = 40


class BarrierTransport(InProcessRequest):
    """Blocks all calls until `release_at` of them are waiting."""

    def __init__(self, outbox: OutboxHarness, *, release_at: int = 0) -> None:
        super().__init__(outbox.telegram)
        self.waiting = 0
        self.full = asyncio.Event()
        self._release_at = release_at

    async def do_request(self, *args: Any, **kwargs: Any) -> tuple[int, bytes]:
        self.waiting += 1
        if self.waiting == self._release_at:
            self.full.set()
        await self.full.wait()
        return await super().do_request(*args, **kwargs)


async def run_until_drained(outbox: OutboxHarness) -> None:
    """Run the worker in real time until no delivery is queued or in flight."""
    stop = asyncio.Event()
    running = asyncio.create_task(outbox.worker.run(stop))
    while {"ready", "sending"} & set(await outbox.states()):
        await asyncio.sleep(0.01)
    stop.set()
    outbox.worker.wake()
    await running


async def test_slow_calls_are_made_concurrently(outbox: OutboxHarness) -> None:
    """Sending 28 messages a second with one-second calls needs as many in flight."""
    people = [
        await outbox.add_person(telegram_id) for telegram_id in range(ANN, ANN + RECIPIENT_COUNT)
    ]
    for person in people:
        await outbox.enqueue(person, "важно", priority=Priority.BROADCAST)
    transport = BarrierTransport(outbox, release_at=RECIPIENT_COUNT)
    outbox.new_worker(transport=transport, rate_limiter=RateLimiter(1000))
    async with asyncio.timeout(HANG_TIMEOUT_SECONDS):
        await run_until_drained(outbox)
    assert set(await outbox.states()) == {"sent"}


async def test_two_part_message_counts_twice_towards_the_rate_limit(outbox: OutboxHarness) -> None:
    people = [
        await outbox.add_person(telegram_id) for telegram_id in range(ANN, ANN + RECIPIENT_COUNT)
    ]
    for person in people:
        await outbox.enqueue(person, "я" * 5000, priority=Priority.BROADCAST)
    outbox.clock.seconds += 1
    started_at = outbox.clock.seconds
    await outbox.worker.deliver_due()
    assert len(outbox.telegram.accepted_messages) == 2 * RECIPIENT_COUNT
    assert outbox.clock.seconds - started_at >= (2 * RECIPIENT_COUNT - 28) / 28


class CountingDatabase:
    """Counts transactions and calls `after` when each one has committed."""

    def __init__(self, database: Database, after: Callable[[], None] = lambda: None) -> None:
        self._database = database
        self.jobs_lock = database.jobs_lock
        self._after = after
        self.transaction_count = 0

    async def transaction(self, unit: Callable[[Store], Any], **options: bool) -> Any:
        self.transaction_count += 1
        result = await self._database.transaction(unit, **options)
        self._after()
        return result


async def test_batch_of_deliveries_shares_its_transactions(
    outbox: OutboxHarness,
) -> None:
    people = [
        await outbox.add_person(telegram_id) for telegram_id in range(ANN, ANN + RECIPIENT_COUNT)
    ]
    for person in people:
        await outbox.enqueue(person, "важно", priority=Priority.BROADCAST)
    transport, database = (
        BarrierTransport(outbox, release_at=RECIPIENT_COUNT),
        CountingDatabase(outbox.database),
    )
    limiter = RateLimiter(1000, clock=outbox.clock.monotonic, sleep=outbox.clock.sleep)
    outbox.new_worker(transport=transport, database=database, rate_limiter=limiter)
    outbox.clock.seconds += 1
    await outbox.worker.deliver_due()
    assert set(await outbox.states()) == {"sent"}
    assert database.transaction_count <= 4


async def test_pause_that_starts_after_the_claim_is_respected(outbox: OutboxHarness) -> None:
    ann = await outbox.add_person(ANN)
    await outbox.enqueue(ann, "важно")
    database = CountingDatabase(
        outbox.database, lambda: outbox.rate_limiter.messages.pause(ANN, 30)
    )
    outbox.new_worker(database=database)
    await outbox.worker.deliver_due()
    assert not outbox.telegram.log
    [(wait, tries, unconfirmed)] = await outbox.rows(
        "SELECT (not_before - due_at) / 1000000, failed_attempts, uncertain_attempts FROM outbox"
    )
    assert (wait, tries, unconfirmed) == (30, 0, 0)
    assert await outbox.rows("SELECT outcome, detail FROM outbox_attempts") == [
        ("not_sent", "a pause had begun")
    ]
    outbox.new_worker()
    outbox.clock.seconds += 31
    await outbox.worker.deliver_due()
    assert outbox.delivered_texts(ANN) == ["важно"]


async def test_global_pause_is_not_lifted_by_an_earlier_call_succeeding(
    outbox: OutboxHarness,
) -> None:
    """Three chats get a 429 while a call to a fourth is still in flight."""
    refused = (ANN, BORIS, GLEB)
    vera, *others = [await outbox.add_person(telegram_id) for telegram_id in (VERA, *refused)]
    gate = asyncio.Event()

    class VeraIsSlow(InProcessRequest):
        async def do_request(
            self, url: str, method: str, request_data: Any = None, **rest: Any
        ) -> tuple[int, bytes]:
            calls.append((outbox.clock.seconds, request_data.json_parameters["chat_id"]))
            if len(calls) == 1:
                await gate.wait()
            elif len(calls) == 4:
                gate.set()
            return await super().do_request(url, method, request_data, **rest)

    calls: list[tuple[float, str]] = []
    for chat in refused:
        outbox.telegram.faults.add(Fault("429", chat_id=chat, retry_after=20))
    for person in (vera, *others):
        await outbox.enqueue(person, "первое")
        await outbox.enqueue(person, "второе")
    outbox.new_worker(transport=VeraIsSlow(outbox.telegram))
    outbox.clock.seconds += 1
    refused_at = outbox.clock.seconds
    await outbox.worker.deliver_due()
    assert len(calls) == 4
    assert outbox.delivered_texts(VERA) == ["первое"]
    while len(outbox.telegram.accepted_messages) < 8:
        outbox.clock.seconds += 0.5
        await outbox.worker.deliver_due()
    assert min(called_at for called_at, _ in calls[4:]) >= refused_at + 20
    assert await outbox.rows(
        "SELECT max(failed_attempts), max(uncertain_attempts) FROM outbox"
    ) == [(0, 0)]
    assert all(outbox.delivered_texts(chat) == ["первое", "второе"] for chat in (*refused, VERA))


async def test_receipt_has_priority_over_a_broadcast(outbox: OutboxHarness) -> None:
    people = [
        await outbox.add_person(telegram_id) for telegram_id in range(ANN, ANN + RECIPIENT_COUNT)
    ]
    for person in people[1:]:
        await outbox.enqueue(person, "кампания", priority=Priority.BROADCAST)
    await outbox.enqueue(people[0], "расписка")
    await outbox.worker.deliver_due()
    assert outbox.telegram.accepted_messages[0].text == "расписка"
    assert len(outbox.telegram.accepted_messages) == RECIPIENT_COUNT


async def test_message_involved_in_two_crashes_is_sent_alone(outbox: OutboxHarness) -> None:
    """Otherwise harmless messages in the same batch would be quarantined with it."""
    people = [await outbox.add_person(telegram_id) for telegram_id in range(ANN, ANN + 6)]
    for person in people:
        await outbox.enqueue(person, "важно")
    with closing(sqlite3.connect(outbox.path)) as connection, connection:
        connection.execute("UPDATE outbox SET uncertain_attempts = 2 WHERE id IN (2, 5)")
        connection.execute(
            "INSERT INTO outbox_attempts (outbox_id, started_at, ended_at, outcome)"
            " VALUES (2, 0, 0, 'crashed'), (2, 0, 0, 'crashed'),"
            " (5, 0, 0, 'crashed'), (5, 0, 0, 'crashed')"
        )

    class RecordingTransport(InProcessRequest):
        async def do_request(self, *args: Any, **kwargs: Any) -> tuple[int, bytes]:
            in_flight.append(await outbox.rows("SELECT id FROM outbox WHERE state = 'sending'"))
            return await super().do_request(*args, **kwargs)

    in_flight: list[list[tuple[int]]] = []
    outbox.new_worker(transport=RecordingTransport(outbox.telegram))
    outbox.clock.seconds += 1
    await outbox.worker.deliver_due()
    assert set(await outbox.states()) == {"sent"}
    assert [(2,)] in in_flight
    assert [(5,)] in in_flight
    assert all(len(rows) == 1 for rows in in_flight if {(2,), (5,)} & set(rows))


async def test_cancelled_send_does_not_reach_the_person(outbox: OutboxHarness) -> None:
    await outbox.enqueue(await outbox.add_person(ANN), "важно")
    transport = BarrierTransport(outbox)
    outbox.new_worker(transport=transport)
    delivering = asyncio.create_task(outbox.worker.deliver_due())
    await wait_until(lambda: transport.waiting)
    outbox.worker.cancel_sends()
    transport.full.set()
    await delivering
    assert (outbox.delivered_texts(ANN), await outbox.states()) == ([], ["ready"])
