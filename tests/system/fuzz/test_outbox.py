"""Under random failures and crashes the outbox loses nothing and marks every repeat.

The checks use only the database and the messages that the fake Telegram accepted.
"""

from __future__ import annotations

import asyncio
from collections import defaultdict
from collections.abc import Callable
from pathlib import Path
from random import Random
from typing import Any, TypeVar

import pytest

from bot.runtime.failpoints import FailPoints
from bot.sandbox.telegram.faults import Fault
from bot.sandbox.telegram.in_process import InProcessRequest
from storage.database import Database
from storage.store import Store
from tests.support.engines import open_test_database
from tests.support.outbox import OutboxHarness

T = TypeVar("T")

PEOPLE = range(101, 117)
MESSAGE_COUNT = 200
PROCESS_RUNS = 60


class SimulatedCrashError(BaseException):
    """A process crash; derives from BaseException so that error handlers miss it."""


class RandomCrashes(FailPoints):
    """Crashes at a random fail point, and at every fail point after it."""

    def __init__(self, random: Random, crash_probability: float) -> None:
        super().__init__()
        self._random = random
        self._crash_probability = crash_probability
        self._crashed = False

    def reach(self, name: str = "") -> None:
        self._crashed = self._crashed or self._random.random() < self._crash_probability
        if self._crashed:
            raise SimulatedCrashError(name)


class CrashingDatabase:
    """May crash before a transaction, before its commit or after it."""

    def __init__(self, database: Database, crashes: RandomCrashes) -> None:
        self._database = database
        self._crashes = crashes
        self.read = database.read
        self.jobs_lock = database.jobs_lock

    async def transaction(self, unit: Callable[[Store], T], **options: bool) -> T:
        def crashing_unit(store: Store) -> T:
            result = unit(store)
            self._crashes.reach("before the commit")
            return result

        self._crashes.reach("before the transaction")
        result = await self._database.transaction(crashing_unit, **options)
        self._crashes.reach("after the commit")
        return result


class CrashingTransport(InProcessRequest):
    """May crash around a call, injects failures and records calls during a 429 pause."""

    def __init__(self, outbox: OutboxHarness, crashes: RandomCrashes, random: Random) -> None:
        super().__init__(outbox.telegram)
        self._harness = outbox
        self._crashes = crashes
        self._random = random
        self._paused_until: dict[str, float] = {}
        self.pause_violations: list[tuple[str, float]] = []

    async def do_request(
        self, url: str, method: str, request_data: Any = None, **rest: Any
    ) -> tuple[int, bytes]:
        chat = request_data.json_parameters["chat_id"]
        now = self._harness.clock.seconds
        if now < self._paused_until.get(chat, 0) - 0.1:
            self.pause_violations.append((chat, now))
        self._crashes.reach("before the call")
        kind = self._random.choice(["429", "500", "lost", "drop", *[""] * 12])
        if kind:
            self._harness.telegram.faults.add(Fault(kind, chat_id=int(chat), retry_after=3))
        status, body = await super().do_request(url, method, request_data, **rest)
        if status == 429:
            self._paused_until[chat] = now + 3
        self._crashes.reach("after the call")
        return status, body


async def run_worker(outbox: OutboxHarness, random: Random, crash_probability: float) -> None:
    """Run one worker until it crashes, is cancelled or has nothing left to send."""
    crashes = RandomCrashes(random, crash_probability)
    transport = CrashingTransport(outbox, crashes, random)
    worker = outbox.new_worker(
        database=CrashingDatabase(outbox.database, crashes),
        transport=transport,
        failpoints=crashes,
    )
    task = asyncio.create_task(worker.deliver_due())
    if random.random() < 0.3:
        for _ in range(random.randrange(200)):
            await asyncio.sleep(0)
        task.cancel()
    await asyncio.wait([task])
    await asyncio.gather(*worker._in_flight.values(), return_exceptions=True)
    task.cancelled() or task.exception()
    assert transport.pause_violations == []
    outbox.clock.seconds += random.uniform(0, 40)


@pytest.fixture
async def outbox(tmp_path: Path) -> Any:
    database = await open_test_database(tmp_path / "veche.db")
    yield OutboxHarness(database, tmp_path / "veche.db")
    await database.close()


@pytest.mark.parametrize("seed", [1, 2, 3])
async def test_no_message_is_lost_and_every_repeat_is_marked(
    seed: int, outbox: OutboxHarness
) -> None:
    random = Random(seed)
    rows = {await outbox.add_person(telegram_id): telegram_id for telegram_id in PEOPLE}
    for number in range(MESSAGE_COUNT):
        await outbox.enqueue(random.choice(list(rows)), f"№ {number:03}")
    blocked = set(random.sample(PEOPLE, 2))
    for run in range(PROCESS_RUNS):
        if run == PROCESS_RUNS // 4:
            for telegram_id in blocked:
                outbox.telegram.block(telegram_id)
        await run_worker(outbox, random, crash_probability=0.02)
    for _ in range(40):
        await run_worker(outbox, random, crash_probability=0)
    await assert_delivery_guarantees(outbox, blocked)


async def assert_delivery_guarantees(outbox: OutboxHarness, blocked: set[int]) -> None:
    accepted = defaultdict(list)
    for message in outbox.telegram.accepted_messages:
        accepted[message.text[-5:]].append(message)
    deliveries = await outbox.rows(
        "SELECT d.key, d.state, d.uncertain_attempts, d.message_id, CAST(i.address AS BIGINT),"
        " (SELECT count(*) FROM outbox_attempts a"
        "  WHERE a.outbox_id = d.id AND a.outcome = 'crashed')"
        " FROM outbox d JOIN identities i ON i.person_id = d.person_id ORDER BY d.id"
    )
    assert len(deliveries) == MESSAGE_COUNT
    for key, state, unconfirmed, message_id, telegram_id, crash_count in deliveries:
        copies = accepted[key]
        assert state in {"sent", "failed", "quarantined"}
        assert (state == "failed") <= (telegram_id in blocked)
        assert (state == "quarantined") == (crash_count == 3)
        assert len(copies) <= 1 + unconfirmed
        assert all("Повтор" in message.text for message in copies[1:])
        if state == "sent":
            assert message_id in [message.message_id for message in copies]
        if state != "quarantined" and telegram_id not in blocked:
            assert (state, len(copies) >= 1) == ("sent", True)
    for telegram_id in PEOPLE:
        order = [text[-5:] for text in outbox.delivered_texts(telegram_id)]
        assert list(dict.fromkeys(order)) == sorted(set(order))
    assert await outbox.rows("SELECT count(*) FROM outbox_attempts WHERE ended_at IS NULL") == [
        (0,)
    ]
