"""Delivery status of an announcement, by recipient and by organisation."""

from __future__ import annotations

from datetime import timedelta

import pytest

from bot.announcements.composing.rules import AudienceScope
from bot.announcements.delivery_and_acknowledgements.rules import DeliveryStatus
from bot.announcements.overview.rules import Announcement
from storage.outbox import AttemptResult, DeliveryState
from tests.support.database import MINUTE, NOW, OTHER_INN, DatabaseHarness

ANNA, BORIS, VERA = 1, 2, 3
FIRST, SECOND, EMPTY = 1, 2, 3
DELIVERED = AttemptResult(DeliveryState.SENT, "done", message_id=77)
BLOCKED = AttemptResult(DeliveryState.FAILED, "recipient_gone", "blocked", "blocked")
LATER = NOW + timedelta(hours=1)


@pytest.fixture
async def db(db: DatabaseHarness) -> DatabaseHarness:
    """Anna represents organisations 1 and 2, Boris 2; organisation 3 has nobody."""
    await db.add_people(3)
    for inn in ("5499000018", OTHER_INN, "5499000032"):
        await db.add_organisation(inn)
    await db.add_representative(FIRST, ANNA)
    await db.add_representative(SECOND, ANNA, phone="", now=NOW)
    await db.add_representative(SECOND, BORIS, phone="+73830000002")
    return db


async def send_announcement(
    db: DatabaseHarness, outcomes: dict[int, AttemptResult]
) -> Announcement:
    """Send to everybody; people missing from `outcomes` (by person id) stay in flight."""
    await db.run(lambda s: s.announcements.add("Текст", file="", actor_id=VERA, now=NOW))
    await db.run(lambda s: s.announcements.set_audience(1, AudienceScope.EVERYBODY))
    announcement = await db.run(lambda s: s.announcements.get(1))
    await db.run(lambda s: s.announcements.mark_sent(announcement, actor_id=VERA, now=NOW))
    await db.run(lambda s: s.announcements.enqueue_messages(1, russian="ру", english="en", now=NOW))
    params = {"lease": MINUTE, "skip_chats": (), "limit": 9}
    for delivery in await db.run(lambda s: s.outbox.claim(NOW, **params)):
        if outcome := outcomes.get(delivery.person_id):
            await db.run(lambda s, d=delivery: s.outbox_attempts.finish(d, outcome, NOW))
    sent: Announcement = await db.run(lambda s: s.announcements.get(1))
    return sent


async def list_unreached(db: DatabaseHarness, announcement: Announcement) -> dict[int, str]:
    """Map each unreached organisation's id to how it was notified manually, or ""."""
    rows = await db.run(lambda s: s.delivery_reports.list_unreached(announcement))
    return {row.organisation_id: row.notified_via for row in rows}


async def test_recipients_are_listed_per_organisation_including_empty_ones(
    db: DatabaseHarness,
):
    announcement = await send_announcement(db, {ANNA: DELIVERED, BORIS: BLOCKED})
    recipients = await db.run(lambda s: s.delivery_reports.list_recipient_statuses(announcement))
    assert sorted(recipient.status for recipient in recipients) == sorted(
        [
            DeliveryStatus.DELIVERED,
            DeliveryStatus.DELIVERED,
            DeliveryStatus.BLOCKED,
            DeliveryStatus.NO_RECIPIENT,
        ]
    )


async def test_one_delivery_makes_an_organisation_reached(db: DatabaseHarness):
    announcement = await send_announcement(db, {ANNA: BLOCKED, BORIS: DELIVERED})
    assert await list_unreached(db, announcement) == {FIRST: "", EMPTY: ""}


async def test_organisation_with_a_pending_delivery_is_not_unreached(db: DatabaseHarness):
    announcement = await send_announcement(db, {ANNA: BLOCKED})
    assert SECOND not in await list_unreached(db, announcement)


async def test_manual_notification_appears_in_every_status_listing(db: DatabaseHarness):
    announcement = await send_announcement(db, {ANNA: BLOCKED, BORIS: BLOCKED})
    note = {"actor_id": VERA, "now": LATER}
    await db.run(lambda s: s.delivery_reports.add_manual_notification(1, SECOND, "letter", **note))
    assert (await list_unreached(db, announcement))[SECOND] == "letter"
    recipients = await db.run(lambda s: s.delivery_reports.list_recipient_statuses(announcement))
    assert [(recipient.source, recipient.notified_at) for recipient in recipients].count(
        ("letter", LATER)
    ) == 2
    lines = await db.run(lambda s: s.announcements.list_progress_by_organisation(1))
    assert sorted(line.notified_via for line in lines) == ["", "letter"]


async def test_unsent_announcement_has_no_unreached_organisations(db: DatabaseHarness):
    await db.run(lambda s: s.announcements.add("Текст", file="", actor_id=VERA, now=NOW))
    announcement = await db.run(lambda s: s.announcements.get(1))
    assert await list_unreached(db, announcement) == {}
