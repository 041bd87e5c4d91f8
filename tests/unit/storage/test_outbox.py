"""Outbox storage: enqueueing, claim order, delivery attempts and retention."""

from __future__ import annotations

from collections.abc import AsyncIterator, Callable
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import pytest

from bot.framework.messages import ERROR_NOTICE
from bot.framework.records.models import Addressee
from bot.framework.request import Notification
from bot.framework.screen import screen
from bot.lib.address import telegram_address
from storage.database import Database
from storage.outbox import AttemptResult, Delivery, DeliveryState, NewMessage
from storage.store import Store
from tests.support import engines
from tests.support.engines import open_test_database

NOW = datetime(2026, 11, 25, 9, 0, tzinfo=UTC)
MINUTE = timedelta(minutes=1)
SENT = AttemptResult(DeliveryState.SENT, "done", message_id=77)
ANN, BORIS = 1, 2


class OutboxDriver:
    """Runs each outbox operation in its own transaction."""

    def __init__(self, database: Database, path: Path) -> None:
        self.database = database
        self.path = path

    async def transaction(self, operation: Callable[[Store], Any]) -> Any:
        return await self.database.transaction(operation)

    async def enqueue(self, person_id: int, key: str, **kwargs: Any) -> int | None:
        params = {"kind": "news", "body": "{}", "now": NOW} | kwargs
        return await self.transaction(lambda s: s.outbox.enqueue(person_id, key=key, **params))

    async def claim(self, now: datetime = NOW, skip_chats: tuple[int, ...] = ()) -> Delivery | None:
        return next(iter(await self.claim_many(1, now=now, skip_chats=skip_chats)), None)

    async def claim_many(
        self, limit: int, *, now: datetime = NOW, skip_chats: tuple[int, ...] = ()
    ) -> list[Delivery]:
        params = {"lease": timedelta(seconds=60), "skip_chats": skip_chats, "limit": limit}
        return list(await self.transaction(lambda s: s.outbox.claim(now, **params)))

    async def finish(self, delivery: Delivery, outcome: AttemptResult, now: datetime = NOW) -> bool:
        return await self.transaction(lambda s: s.outbox_attempts.finish(delivery, outcome, now))

    async def rows(self, query: str) -> list[tuple[Any, ...]]:
        with engines.current.connect(self.path) as connection:
            return connection.execute(query).fetchall()

    async def states(self) -> list[str]:
        return [row[0] for row in await self.rows("SELECT state FROM outbox ORDER BY id")]


@pytest.fixture
async def outbox(tmp_path: Path) -> AsyncIterator[OutboxDriver]:
    database = await open_test_database(tmp_path / "veche.db")
    driver = OutboxDriver(database, tmp_path / "veche.db")

    def add_people(store: Store) -> None:
        store.people.add_with_identity(
            telegram_address(101), ref="a", name="Анна", language="ru", now=NOW
        )
        store.people.add_with_identity(
            telegram_address(102), ref="b", name="Boris", language="en", now=NOW
        )

    await driver.transaction(add_people)
    yield driver
    await database.close()


async def test_message_is_enqueued_claimed_and_sent(outbox: OutboxDriver) -> None:
    delivery_id = await outbox.enqueue(ANN, "1")
    claimed = await outbox.claim()
    assert claimed
    assert (claimed.id, claimed.chat_id, claimed.language) == (delivery_id, 101, "ru")
    assert await outbox.states() == ["sending"]
    assert await outbox.finish(claimed, SENT)
    assert await outbox.rows("SELECT state, message_id, leased_until FROM outbox") == [
        ("sent", 77, None)
    ]


async def test_duplicate_message_is_not_enqueued(outbox: OutboxDriver) -> None:
    assert await outbox.enqueue(ANN, "1") is not None
    assert await outbox.enqueue(ANN, "1") is None
    assert await outbox.enqueue(BORIS, "1") is not None
    assert len(await outbox.states()) == 2


async def test_claim_records_an_attempt_before_sending(outbox: OutboxDriver) -> None:
    await outbox.enqueue(ANN, "1")
    claimed = await outbox.claim()
    assert claimed
    assert await outbox.rows("SELECT id, outcome, ended_at FROM outbox_attempts") == [
        (claimed.attempt_id, "", None)
    ]


async def test_one_message_per_person_is_in_flight_at_a_time(outbox: OutboxDriver) -> None:
    await outbox.enqueue(ANN, "1")
    await outbox.enqueue(ANN, "2")
    await outbox.enqueue(BORIS, "1")
    first, second, third = [await outbox.claim() for _ in range(3)]
    assert first
    assert second
    assert (first.id, second.id, third) == (1, 3, None)
    await outbox.finish(first, SENT)
    second_for_ann = await outbox.claim()
    assert second_for_ann
    assert second_for_ann.id == 2


async def test_delayed_receipt_does_not_block_later_messages(outbox: OutboxDriver) -> None:
    await outbox.enqueue(ANN, "1", kind="receipt", not_before=NOW + timedelta(seconds=20))
    await outbox.enqueue(ANN, "2")
    later = await outbox.claim()
    assert later
    assert later.id == 2
    await outbox.finish(later, SENT)
    assert await outbox.claim() is None
    receipt = await outbox.claim(NOW + timedelta(seconds=20))
    assert receipt
    assert receipt.id == 1


async def test_retried_message_blocks_later_messages(outbox: OutboxDriver) -> None:
    await outbox.enqueue(ANN, "1")
    await outbox.enqueue(ANN, "2")
    first = await outbox.claim()
    assert first
    retry = AttemptResult(
        DeliveryState.READY, "not_sent", not_before=NOW + MINUTE, added_failed_attempts=1
    )
    await outbox.finish(first, retry)
    assert await outbox.claim() is None
    retried = await outbox.claim(NOW + MINUTE)
    assert retried
    assert (retried.id, retried.failed_attempts) == (1, 1)


async def test_claim_skips_the_given_chats(outbox: OutboxDriver) -> None:
    await outbox.enqueue(ANN, "1")
    await outbox.enqueue(BORIS, "1")
    claimed = await outbox.claim(skip_chats=(101,))
    assert claimed
    assert claimed.chat_id == 102
    assert await outbox.claim(skip_chats=(101,)) is None


async def test_expired_message_is_not_sent(outbox: OutboxDriver) -> None:
    await outbox.enqueue(ANN, "1", expires_at=NOW + MINUTE)
    assert await outbox.claim(NOW + MINUTE) is None
    assert await outbox.states() == ["expired"]


async def test_messages_to_an_unreachable_person_fail_without_attempts(
    outbox: OutboxDriver,
) -> None:
    for key in ("1", "2"):
        await outbox.enqueue(ANN, key)
    await outbox.transaction(lambda s: s.people.mark_unreachable(ANN, NOW))
    assert await outbox.claim() is None
    assert await outbox.rows("SELECT state, reason FROM outbox") == [
        ("failed", "unreachable"),
        ("failed", "unreachable"),
    ]
    assert await outbox.rows("SELECT * FROM outbox_attempts") == []


async def test_delivery_resumes_when_a_person_is_reachable_again(outbox: OutboxDriver) -> None:
    await outbox.transaction(lambda s: s.people.mark_unreachable(ANN, NOW))
    await outbox.transaction(lambda s: s.people.mark_reachable(ANN))
    await outbox.enqueue(ANN, "1")
    assert await outbox.claim() is not None


async def test_message_to_an_erased_person_fails_immediately(outbox: OutboxDriver) -> None:
    await outbox.transaction(lambda s: s.privacy.erase(ANN, NOW))
    await outbox.enqueue(ANN, "1")
    await outbox.enqueue(BORIS, "1")
    claimed = await outbox.claim()
    assert claimed
    assert claimed.chat_id == 102
    assert await outbox.states() == ["failed", "sending"]


async def test_attempt_can_be_finished_only_once(outbox: OutboxDriver) -> None:
    await outbox.enqueue(ANN, "1")
    claimed = await outbox.claim()
    assert claimed
    assert await outbox.finish(claimed, SENT)
    assert not await outbox.finish(claimed, AttemptResult(DeliveryState.FAILED, "rejected"))
    assert await outbox.states() == ["sent"]
    assert await outbox.rows("SELECT outcome FROM outbox_attempts") == [("done",)]


async def test_only_unclaimed_receipts_are_cancelled(outbox: OutboxDriver) -> None:
    ids = [await outbox.enqueue(ANN, key) for key in ("1", "2", "3")]
    claimed = await outbox.claim()
    assert claimed
    delivery_ids = [id_ for id_ in ids if id_ is not None]
    assert await outbox.transaction(lambda s: s.outbox.cancel(delivery_ids, NOW)) == 2
    assert await outbox.states() == ["sending", "cancelled", "cancelled"]
    await outbox.finish(claimed, SENT)
    assert await outbox.claim() is None


async def test_abandoned_delivery_is_listed_when_its_lease_expires(
    outbox: OutboxDriver,
) -> None:
    await outbox.enqueue(ANN, "1")
    claimed = await outbox.claim()

    async def list_abandoned(now: datetime) -> list[Delivery]:
        return await outbox.transaction(lambda s: s.outbox_attempts.list_interrupted(now))

    assert await list_abandoned(NOW + timedelta(seconds=59)) == []
    assert await list_abandoned(NOW + MINUTE) == [claimed]


async def test_purge_removes_old_attempts_and_bodies_but_not_the_row(outbox: OutboxDriver) -> None:
    await outbox.enqueue(ANN, "1", body='{"html": "тайна"}')
    claimed = await outbox.claim()
    assert claimed
    await outbox.finish(claimed, SENT)
    await outbox.transaction(lambda s: s.outbox.purge(NOW + timedelta(days=90)))
    assert await outbox.rows("SELECT count(*) FROM outbox_attempts") == [(0,)]
    assert await outbox.rows("SELECT body FROM outbox") == [('{"html": "тайна"}',)]
    await outbox.transaction(lambda s: s.outbox.purge(NOW + timedelta(days=180)))
    assert await outbox.rows("SELECT body, state FROM outbox") == [("", "sent")]
    assert await outbox.enqueue(ANN, "1") is None


async def test_bulk_insert_keeps_the_order_and_the_first_of_duplicates(outbox: OutboxDriver):
    def message(person_id: int, key: str, body: str) -> NewMessage:
        recipient = Addressee(person_id, "ru")
        return Notification(recipient, screen(), ERROR_NOTICE, key).to_message(
            body, is_automatic=False
        )

    shared = '{"html": "«Ёж» \\"\\\\ \\u0000 🦔"}'
    await outbox.enqueue(BORIS, "earlier", kind=ERROR_NOTICE.name, body="kept")
    messages = [
        message(ANN, "1", shared),
        message(BORIS, "earlier", shared),
        message(ANN, "2", '{"html": "2"}'),
        message(ANN, "2", shared),
        *(message(BORIS, str(key), f'{{"page": {key % 2}}}') for key in range(12)),
    ]

    await outbox.transaction(lambda store: store.outbox.enqueue_all(messages, NOW))

    assert await outbox.rows("SELECT person_id, key, body FROM outbox ORDER BY id") == [
        (BORIS, "earlier", "kept"),
        (ANN, "1", shared),
        (ANN, "2", '{"html": "2"}'),
        *((BORIS, str(key), f'{{"page": {key % 2}}}') for key in range(12)),
    ]
