"""Storage of announcement corrections and the messages that deliver them."""

from __future__ import annotations

import pytest

from bot.announcements.corrections.rules import Correction, CorrectionProgress
from bot.announcements.overview.rules import Announcement
from bot.refusal import Refusal
from storage.outbox import AttemptResult, Delivery, DeliveryState
from tests.support.database import MINUTE, NOW, DatabaseHarness
from tests.support.engines import INTEGRITY_ERRORS
from tests.unit.storage.announcements.test_announcements import (
    ANNA,
    BORIS,
    DELIVERED,
    LATER,
    MAYBE_SENT,
    VERA,
    AnnouncementDriver,
    create_driver,
)

CORRECTED_BODIES = {"russian": "новое", "english": "new", "posted": "в чате"}
SELECT_FOLLOW_UPS = (
    "SELECT kind, person_id, replaces_message_id FROM outbox WHERE follows = 1 ORDER BY id"
)
SELECT_ORIGINALS = (
    "SELECT person_id, body, carries FROM outbox WHERE campaign_id = 1 ORDER BY person_id"
)


@pytest.fixture
async def driver(db: DatabaseHarness) -> AnnouncementDriver:
    return await create_driver(db)


async def draft_correction(
    driver: AnnouncementDriver, announcement: Announcement, html: str = "Новое"
) -> Correction:
    correction_id = await driver.db.run(
        lambda s: s.corrections.add(announcement, html, message_id=5, actor_id=VERA, now=NOW)
    )
    return await driver.db.run(lambda s: s.corrections.get(correction_id))


async def confirm_correction(driver: AnnouncementDriver, correction: Correction) -> bool:
    return await driver.db.run(lambda s: s.corrections.apply(correction, actor_id=VERA, now=NOW))


async def correct_announcement(
    driver: AnnouncementDriver, announcement: Announcement
) -> Announcement:
    """Confirm and enqueue a correction; return the updated announcement."""
    assert await confirm_correction(driver, await draft_correction(driver, announcement))
    announcement = await driver.db.run(lambda s: s.announcements.get(announcement.id))
    await driver.db.run(
        lambda s: s.corrections.update_queued_messages(announcement, CORRECTED_BODIES, now=NOW)
    )
    await enqueue_corrections(driver, announcement)
    return announcement


async def enqueue_corrections(driver: AnnouncementDriver, announcement: Announcement) -> None:
    await driver.db.run(
        lambda s: s.corrections.enqueue_edits(announcement, CORRECTED_BODIES, now=NOW)
    )
    await driver.db.run(
        lambda s: s.corrections.enqueue_separate_messages(announcement, CORRECTED_BODIES, now=NOW)
    )


async def claim_edit(driver: AnnouncementDriver) -> Delivery:
    """Claim the older message to Boris, then claim and return the edit for Anna."""
    assert (await driver.claim()).person_id == BORIS
    return await driver.claim()


async def is_in_progress(driver: AnnouncementDriver, announcement: Announcement) -> bool:
    return await driver.db.run(lambda s: s.corrections.is_in_progress(announcement))


async def test_first_confirmed_correction_replaces_the_text(driver: AnnouncementDriver):
    announcement = await driver.create_and_send()
    first, second = (
        await draft_correction(driver, announcement, "Первое"),
        await draft_correction(driver, announcement, "Второе"),
    )
    assert await confirm_correction(driver, first)
    assert not await confirm_correction(driver, first)
    after = await driver.db.run(lambda s: s.announcements.get(announcement.id))
    assert (after.html, after.version, after.corrected_at) == (
        "Первое",
        announcement.version + 1,
        NOW,
    )
    saved = driver.db.rows("SELECT html, replaced FROM corrections WHERE made_at IS NOT NULL")
    assert saved == [("Первое", "<b>Текст</b>")]
    with pytest.raises(INTEGRITY_ERRORS):
        await confirm_correction(driver, second)


async def test_withdrawn_announcement_cannot_be_corrected(driver: AnnouncementDriver):
    announcement = await driver.create_and_send()
    correction = await draft_correction(driver, announcement)
    await driver.db.run(lambda s: s.announcements.withdraw(announcement.id, NOW))
    assert not await confirm_correction(driver, correction)
    with pytest.raises(Refusal, match="button-expired"):
        await driver.db.run(lambda s: s.corrections.get(99))


async def test_correction_edits_sent_messages_and_updates_queued_ones(driver: AnnouncementDriver):
    announcement = await driver.create_and_send()
    await driver.finish(await driver.claim(), DELIVERED)
    announcement = await correct_announcement(driver, announcement)
    await enqueue_corrections(driver, announcement)
    assert driver.db.rows(SELECT_FOLLOW_UPS) == [("announcement corrected", ANNA, 77)]
    assert driver.db.rows(SELECT_ORIGINALS) == [
        (ANNA, "ру", 0),
        (BORIS, "новое", announcement.version),
    ]
    assert (
        await driver.db.run(lambda s: s.announcements.get_progress(announcement.id, LATER))
    ).correction == CorrectionProgress(waiting=1)
    await driver.finish(
        await claim_edit(driver), AttemptResult(DeliveryState.SENT, "done", message_id=77)
    )
    assert (
        await driver.db.run(lambda s: s.announcements.get_progress(announcement.id, LATER))
    ).correction == CorrectionProgress(edited=1)
    assert not await is_in_progress(driver, announcement)


async def test_rejected_edit_falls_back_to_a_new_message(driver: AnnouncementDriver):
    announcement = await driver.create_and_send()
    await driver.finish(await driver.claim(), DELIVERED)
    announcement = await correct_announcement(driver, announcement)
    refused = AttemptResult(DeliveryState.FAILED, "payload_bad", reason="payload")
    await driver.finish(await claim_edit(driver), refused)
    await enqueue_corrections(driver, announcement)
    await enqueue_corrections(driver, announcement)
    assert driver.db.rows(SELECT_FOLLOW_UPS) == [
        ("announcement corrected", ANNA, 77),
        ("announcement correction", ANNA, None),
    ]


async def test_message_in_flight_is_followed_by_the_correction(driver: AnnouncementDriver):
    announcement = await driver.create_and_send()
    in_flight = await driver.claim()
    announcement = await correct_announcement(driver, announcement)
    assert driver.db.rows(SELECT_FOLLOW_UPS) == []
    assert await is_in_progress(driver, announcement)
    await driver.finish(in_flight, MAYBE_SENT)
    assert driver.db.rows(SELECT_ORIGINALS)[0] == (ANNA, "новое", 0)
    params = {"lease": MINUTE, "skip_chats": (), "limit": 2}
    claimed = await driver.db.run(lambda s: s.outbox.claim(NOW + MINUTE, **params))
    for delivery in claimed:
        await driver.finish(delivery, DELIVERED)
    await enqueue_corrections(driver, announcement)
    assert driver.db.rows(SELECT_FOLLOW_UPS) == [("announcement correction", ANNA, None)]


async def test_withdrawal_cancels_queued_and_retried_corrections(driver: AnnouncementDriver):
    announcement = await driver.create_and_send()
    for _ in (ANNA, BORIS):
        await driver.finish(await driver.claim(), DELIVERED)
    announcement = await correct_announcement(driver, announcement)
    in_flight = await driver.claim()
    await driver.db.run(lambda s: s.announcements.withdraw(announcement.id, NOW))
    await driver.finish(in_flight, MAYBE_SENT)
    states = driver.db.rows("SELECT state FROM outbox WHERE follows = 1")
    assert states == [("cancelled",), ("cancelled",)]
