"""Stopping an announcement while it is being sent."""

from __future__ import annotations

from typing import Any

import pytest

from bot.announcements.composing.rules import AudienceScope
from bot.announcements.sending.rules import Rejections
from storage.outbox import AttemptResult, Delivery, DeliveryState
from tests.support.database import MINUTE, NOW, OTHER_INN, DatabaseHarness

ANNA, BORIS = 1, 2
RETRY = AttemptResult(
    DeliveryState.READY, "surely_not_sent", not_before=NOW + MINUTE, added_failed_attempts=1
)
REJECTED = AttemptResult(DeliveryState.FAILED, "payload_bad", "Wrong file", "payload")


@pytest.fixture
async def db(db: DatabaseHarness) -> DatabaseHarness:
    """Announcement 1 is queued for Anna and Boris."""
    await db.add_people(2)
    for inn, person in zip((None, OTHER_INN), (ANNA, BORIS), strict=True):
        await db.add_representative(await db.add_organisation(*([inn] if inn else [])), person)
    await db.run(lambda s: s.announcements.add("Текст", file="", actor_id=BORIS, now=NOW))
    await db.run(lambda s: s.announcements.set_audience(1, AudienceScope.EVERYBODY))
    announcement = await db.run(lambda s: s.announcements.get(1))
    await db.run(lambda s: s.announcements.mark_sent(announcement, actor_id=BORIS, now=NOW))
    await db.run(lambda s: s.announcements.enqueue_messages(1, russian="ру", english="en", now=NOW))
    return db


async def claim(db: DatabaseHarness, *, limit: int = 9, now: Any = NOW) -> list[Delivery]:
    params = {"lease": MINUTE, "skip_chats": (), "limit": limit}
    claimed: list[Delivery] = await db.run(lambda s: s.outbox.claim(now, **params))
    return claimed


async def test_stop_cancels_queued_and_retried_messages(db: DatabaseHarness):
    [in_flight] = await claim(db, limit=1)
    assert await db.run(lambda s: s.announcements.stop(1, NOW))
    assert not await db.run(lambda s: s.announcements.stop(1, NOW))
    await db.run(lambda s: s.outbox_attempts.finish(in_flight, RETRY, NOW))
    assert db.rows("SELECT DISTINCT state FROM outbox") == [("cancelled",)]


async def test_message_in_flight_at_the_stop_can_still_be_delivered(db: DatabaseHarness):
    [in_flight] = await claim(db, limit=1)
    await db.run(lambda s: s.announcements.stop(1, NOW))
    delivered = AttemptResult(DeliveryState.SENT, "done", message_id=77)
    await db.run(lambda s: s.outbox_attempts.finish(in_flight, delivered, NOW))
    states = db.rows("SELECT state FROM outbox ORDER BY state")
    assert states == [("cancelled",), ("sent",)]


async def test_rejections_are_counted_with_the_last_reason(db: DatabaseHarness):
    assert await db.run(lambda s: s.announcements.get_rejections(1)) == Rejections(0)
    first, _second = await claim(db)
    await db.run(lambda s: s.outbox_attempts.finish(first, REJECTED, NOW))
    assert await db.run(lambda s: s.announcements.get_rejections(1)) == Rejections(1, "Wrong file")


async def test_withdrawn_announcement_cannot_be_stopped(db: DatabaseHarness):
    await db.run(lambda s: s.announcements.withdraw(1, NOW))
    assert not await db.run(lambda s: s.announcements.stop(1, NOW))
