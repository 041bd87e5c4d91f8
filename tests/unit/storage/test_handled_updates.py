"""Deduplication of incoming Telegram updates."""

from __future__ import annotations

import asyncio
import random
from datetime import datetime, timedelta

from storage.message_retention import UPDATE_RETENTION
from tests.support.database import MICROSECOND, NOW, DatabaseHarness

OUR_BOT, OTHER_BOT = 42, 43


async def record_update(
    db: DatabaseHarness, update_id: int, bot_id: int = OUR_BOT, now: datetime = NOW
) -> bool:
    return await db.run(lambda s: s.handled_updates.mark_handled(bot_id, update_id, now))


async def test_concurrent_duplicates_are_accepted_once(db: DatabaseHarness):
    outcomes = await asyncio.gather(*(record_update(db, 7) for _ in range(20)))

    assert outcomes.count(True) == 1


async def test_updates_are_accepted_in_any_order(db: DatabaseHarness):
    update_ids = list(range(1000, 1030))
    random.Random(20261125).shuffle(update_ids)

    assert all([await record_update(db, update_id) for update_id in update_ids])
    assert not any([await record_update(db, update_id) for update_id in sorted(update_ids)])


async def test_update_ids_are_scoped_to_the_bot(db: DatabaseHarness):
    assert await record_update(db, 7)
    assert await record_update(db, 7, OTHER_BOT)
    assert not await record_update(db, 7, OTHER_BOT)


async def test_failed_update_is_recorded_with_its_error_code(db: DatabaseHarness):
    assert await db.run(
        lambda s: s.handled_updates.mark_handled(OUR_BOT, 7, NOW, error_code="ab12cd")
    )
    assert not await record_update(db, 7)
    assert db.rows("SELECT error_code FROM handled_updates") == [("ab12cd",)]


async def test_update_ids_are_purged_after_seven_days(db: DatabaseHarness):
    assert timedelta(days=7) == UPDATE_RETENTION
    await record_update(db, 1, now=NOW - UPDATE_RETENTION - MICROSECOND)
    await record_update(db, 2, now=NOW - UPDATE_RETENTION)
    await record_update(db, 3)

    assert await db.run(lambda s: s.handled_updates.delete_expired(NOW)) == 1
    assert await db.run(lambda s: s.handled_updates.delete_expired(NOW)) == 0
    assert [await record_update(db, update_id) for update_id in (1, 2, 3)] == [
        True,
        False,
        False,
    ]
