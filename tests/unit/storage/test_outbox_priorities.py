"""Outbox priorities, held messages and the cost of claiming a batch."""

from __future__ import annotations

import json
import sqlite3
from collections.abc import AsyncIterator
from contextlib import closing
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import pytest

from bot.lib.address import TELEGRAM
from storage.database import Database, load_queries
from storage.migrate import migrate
from storage.outbox import AttemptResult, Delivery, DeliveryState, Priority
from storage.sql import to_micros
from tests.support import engines
from tests.support.engines import open_test_database

NOW = datetime(2026, 11, 25, 9, 0, tzinfo=UTC)
ANN, BORIS = 1, 2
SEQUENCE_CTE = (
    "WITH RECURSIVE n (id) AS (SELECT 0 UNION ALL SELECT id + 1 FROM n WHERE id < :limit - 1)"
)


class OutboxDriver:
    """Runs each outbox operation in its own transaction."""

    def __init__(self, database: Database) -> None:
        self.database = database

    async def enqueue(self, person: int, key: str, priority: Priority = Priority.DIRECT) -> int:
        values: dict[str, Any] = {"kind": "news", "body": "{}", "now": NOW}
        delivery_id = await self.database.transaction(
            lambda s: s.outbox.enqueue(person, key=key, priority=priority, **values)
        )
        assert delivery_id is not None
        return delivery_id

    async def claim(self, limit: int) -> list[Delivery]:
        lease = timedelta(seconds=20)
        return await self.database.transaction(
            lambda s: s.outbox.claim(NOW, lease=lease, skip_chats=(), limit=limit)
        )

    async def finish(self, delivery: Delivery, outcome: AttemptResult) -> None:
        await self.database.transaction(lambda s: s.outbox_attempts.finish(delivery, outcome, NOW))


@pytest.fixture
async def outbox(tmp_path: Path) -> AsyncIterator[OutboxDriver]:
    path = tmp_path / "veche.db"
    database = await open_test_database(path)
    with engines.current.connect(path) as connection:
        connection.execute(INSERT_PEOPLE, {"limit": 100})
        connection.execute(INSERT_ACCOUNTS)
    yield OutboxDriver(database)
    await database.close()


async def test_priority_message_overtakes_a_broadcast(outbox: OutboxDriver) -> None:
    broadcast_ids = [
        await outbox.enqueue(person, "1", Priority.BROADCAST) for person in range(1, 50)
    ]
    receipt_id = await outbox.enqueue(77, "receipt")
    claimed = await outbox.claim(3)
    assert [delivery.id for delivery in claimed] == [receipt_id, *broadcast_ids[:2]]


async def test_reminder_overtakes_a_broadcast_to_the_same_person(
    outbox: OutboxDriver,
) -> None:
    await outbox.enqueue(ANN, "1", Priority.BROADCAST)
    reminder = await outbox.enqueue(ANN, "reminder")
    [claimed] = await outbox.claim(10)
    assert claimed.id == reminder


async def test_order_per_person_is_preserved_within_a_priority(outbox: OutboxDriver) -> None:
    first, second = [await outbox.enqueue(ANN, key, Priority.BROADCAST) for key in "12"]
    [claimed] = await outbox.claim(10)
    assert claimed.id == first
    await outbox.finish(claimed, AttemptResult(DeliveryState.SENT, "done"))
    [claimed] = await outbox.claim(10)
    assert claimed.id == second


async def test_held_message_is_not_claimed_and_does_not_block_others(outbox: OutboxDriver) -> None:
    await outbox.enqueue(ANN, "1", Priority.HELD)
    later = await outbox.enqueue(ANN, "2", Priority.BROADCAST)
    [claimed] = await outbox.claim(10)
    assert claimed.id == later
    await outbox.finish(claimed, AttemptResult(DeliveryState.SENT, "done"))
    assert await outbox.claim(10) == []
    assert not await outbox.database.read(lambda s: s.outbox.is_any_due(NOW))


async def test_batch_has_one_message_and_one_attempt_per_person(
    outbox: OutboxDriver,
) -> None:
    for person in (ANN, BORIS):
        for key in "123":
            await outbox.enqueue(person, key, Priority.BROADCAST)
    claimed = await outbox.claim(10)
    assert [delivery.person_id for delivery in claimed] == [ANN, BORIS]
    assert len({delivery.attempt_id for delivery in claimed}) == 2


async def test_unreachable_people_do_not_use_up_the_batch_limit(outbox: OutboxDriver) -> None:
    for person in range(1, 6):
        await outbox.enqueue(person, "1", Priority.BROADCAST)
    for unreachable_id in (1, 2, 4):
        await outbox.database.transaction(
            lambda s, person_id=unreachable_id: s.people.mark_unreachable(person_id, NOW)
        )
    assert [delivery.person_id for delivery in await outbox.claim(2)] == [3, 5]


async def test_messages_behind_a_retry_are_postponed_with_it(
    outbox: OutboxDriver,
) -> None:
    """Otherwise every claim would have to scan them."""
    later = NOW + timedelta(minutes=5)
    for key in "12":
        await outbox.enqueue(ANN, key, Priority.BROADCAST)
    [first] = await outbox.claim(1)
    await outbox.finish(
        first,
        AttemptResult(
            DeliveryState.READY, "maybe_sent", not_before=later, added_uncertain_attempts=1
        ),
    )
    assert not await outbox.database.read(lambda s: s.outbox.is_any_due(NOW))
    reminder = await outbox.enqueue(ANN, "reminder")
    assert [delivery.id for delivery in await outbox.claim(9)] == [reminder]


INSERT_PEOPLE = f"""INSERT INTO people (ref, language, created_at)
{SEQUENCE_CTE} SELECT 'r' || id, 'ru', 0 FROM n"""
INSERT_ACCOUNTS = """INSERT INTO identities (person_id, channel, address, verified_at)
SELECT id, 'telegram', CAST(1000 + id AS TEXT), 0 FROM people"""
INSERT_BROADCAST = f"""INSERT INTO outbox
    (person_id, kind, key, body, state, created_at, due_at, not_before, priority)
{SEQUENCE_CTE} SELECT 1 + id % :people, 'news', '' || id, '', 'ready', 0, 0, 0, 1 FROM n"""


def count_claim_instructions(path: Path, *, rows: int, skipped_chats: int) -> int:
    """Count the SQLite instructions needed to select a batch from `rows` messages."""
    migrate(path)
    with closing(sqlite3.connect(path)) as connection:
        people = {"limit": 10_000}
        connection.execute(INSERT_PEOPLE, people)
        connection.execute(INSERT_ACCOUNTS)
        connection.execute(INSERT_BROADCAST, {"limit": rows, "people": 10_000})
        instructions = 0

        def count() -> int:
            nonlocal instructions
            instructions += 1
            return 0

        chats = json.dumps([str(1000 + number) for number in range(skipped_chats)])
        values = {
            "priority": 1,
            "only_type": "",
            "now": to_micros(NOW),
            "skip_chats": chats,
            "limit": 28,
            "min_crashes": 2,
        }
        values |= {"channel": TELEGRAM, "channels": json.dumps([TELEGRAM]), "is_first": True}
        values["down"] = "[]"
        values["uploading"] = "[]"
        connection.set_progress_handler(count, 1)
        batch = connection.execute(load_queries()["list_next_deliveries"], values).fetchall()
        assert len(batch) == 28
        return instructions


@pytest.mark.sqlite_only
def test_claim_cost_does_not_grow_with_the_queue(tmp_path: Path) -> None:
    small_queue_cost = count_claim_instructions(tmp_path / "few.db", rows=10_000, skipped_chats=92)
    large_queue_cost = count_claim_instructions(
        tmp_path / "many.db", rows=100_000, skipped_chats=92
    )
    assert large_queue_cost <= 1.5 * small_queue_cost
    assert large_queue_cost < 18_000
