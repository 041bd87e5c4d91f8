"""Storage of acknowledgements and their effect on deliveries and reminders."""

from __future__ import annotations

from datetime import timedelta

import pytest

from bot.announcements.composing.rules import AudienceScope
from storage.outbox import AttemptResult, DeliveryState
from tests.support.database import MINUTE, NOW, OTHER_INN, DatabaseHarness

ANNA, BORIS, VERA = 1, 2, 3
LEASE = timedelta(seconds=60)
BODIES = {"russian": "ру", "english": "en"}
MAYBE_SENT = AttemptResult(
    DeliveryState.READY,
    "maybe_sent",
    not_before=NOW + MINUTE,
    added_uncertain_attempts=1,
    added_failed_attempts=1,
)
DELIVERED = AttemptResult(DeliveryState.SENT, "done", message_id=77)


@pytest.fixture
async def db(db: DatabaseHarness) -> DatabaseHarness:
    """Announcement 1 is queued. Anna and Boris represent organisation 1, Vera 2."""
    await db.add_people(3)
    first, second = await db.add_organisation(), await db.add_organisation(OTHER_INN)
    for organisation, person in ((first, ANNA), (first, BORIS), (second, VERA)):
        await db.add_representative(organisation, person)
    await db.run(lambda s: s.announcements.add("Текст", file="", actor_id=VERA, now=NOW))
    await db.run(lambda s: s.announcements.set_audience(1, AudienceScope.EVERYBODY))
    await db.run(lambda s: s.announcements.set_options(1, asks_acknowledgement=True))
    announcement = await db.run(lambda s: s.announcements.get(1))
    assert await db.run(lambda s: s.announcements.mark_sent(announcement, actor_id=VERA, now=NOW))
    await db.run(lambda s: s.announcements.enqueue_messages(1, **BODIES, now=NOW))
    return db


async def finish_deliveries(db: DatabaseHarness, outcome: AttemptResult) -> None:
    params = {"lease": LEASE, "skip_chats": (), "limit": 9}
    for delivery in await db.run(lambda s: s.outbox.claim(NOW, **params)):
        await db.run(lambda s, d=delivery: s.outbox_attempts.finish(d, outcome, NOW))


async def non_responder_ids(db: DatabaseHarness) -> list[int]:
    rows = await db.run(lambda s: s.acknowledgements.list_unacknowledged_organisations(1))
    return [row.organisation_id for row in rows]


async def test_only_the_first_acknowledgement_is_recorded(db: DatabaseHarness):
    assert await db.run(lambda s: s.acknowledgements.add(1, ANNA, NOW))
    assert not await db.run(lambda s: s.acknowledgements.add(1, ANNA, NOW + MINUTE))
    assert await db.run(lambda s: s.acknowledgements.find_time(1, ANNA)) == NOW
    assert await db.run(lambda s: s.acknowledgements.find_time(1, BORIS)) is None


async def test_one_acknowledgement_counts_for_the_organisation(db: DatabaseHarness):
    assert await non_responder_ids(db) == [1, 2]
    await db.run(lambda s: s.acknowledgements.add(1, BORIS, NOW))
    assert await non_responder_ids(db) == [2]
    progress = await db.run(lambda s: s.announcements.get_progress(1, NOW))
    assert (progress.acknowledged, progress.informed, progress.organisations) == (1, 1, 2)


async def test_acknowledgement_marks_an_uncertain_delivery_as_sent(db: DatabaseHarness):
    await finish_deliveries(db, MAYBE_SENT)
    await db.run(lambda s: s.acknowledgements.add(1, ANNA, NOW))
    states = db.rows("SELECT person_id, state FROM outbox ORDER BY person_id")
    assert states == [(ANNA, "sent"), (BORIS, "ready"), (VERA, "ready")]


async def test_acknowledgement_during_a_retry_prevents_further_retries(db: DatabaseHarness):
    await finish_deliveries(db, MAYBE_SENT)
    params = {"lease": LEASE, "skip_chats": (), "limit": 9}
    retries = await db.run(lambda s: s.outbox.claim(NOW + MINUTE, **params))
    await db.run(lambda s: s.acknowledgements.add(1, ANNA, NOW + MINUTE))
    for delivery in retries:
        await db.run(lambda s, d=delivery: s.outbox_attempts.finish(d, MAYBE_SENT, NOW + MINUTE))
    states = db.rows("SELECT person_id, state FROM outbox ORDER BY person_id")
    assert states == [(ANNA, "sent"), (BORIS, "ready"), (VERA, "ready")]


async def test_only_recipients_who_have_not_responded_are_reminded(db: DatabaseHarness):
    async def ids_to_remind(**filters: int) -> list[int]:
        rows = await db.run(lambda s: s.acknowledgements.list_people_to_remind(1, **filters))
        return [person.person_id for person in rows]

    assert await ids_to_remind() == [], "nothing is delivered yet"
    await finish_deliveries(db, DELIVERED)
    assert await ids_to_remind() == [ANNA, BORIS, VERA]
    await db.run(lambda s: s.acknowledgements.add(1, ANNA, NOW))
    assert await ids_to_remind() == await ids_to_remind(person_id=VERA) == [VERA]
    assert await ids_to_remind(person_id=BORIS) == []
    await db.run(
        lambda s: s.delivery_reports.add_manual_notification(1, 2, "phone", actor_id=ANNA, now=NOW)
    )
    assert await ids_to_remind() == []


async def test_acknowledgement_setting_is_fixed_after_sending(db: DatabaseHarness):
    assert not await db.run(lambda s: s.announcements.set_options(1, asks_acknowledgement=False))
    assert await db.run(lambda s: s.acknowledgements.is_recipient(1, ANNA))
    assert not await db.run(lambda s: s.acknowledgements.is_recipient(2, ANNA))


async def test_manual_notification_is_recorded_once_per_organisation(db: DatabaseHarness):
    note = {"actor_id": VERA, "now": NOW}
    assert await db.run(lambda s: s.delivery_reports.add_manual_notification(1, 2, "phone", **note))
    assert not await db.run(
        lambda s: s.delivery_reports.add_manual_notification(1, 2, "letter", **note)
    )
    assert db.rows("SELECT source FROM told_otherwise") == [("phone",)]
