"""Withdrawing an announcement: deleting sent messages and notifying recipients."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

import pytest

from bot.announcements.corrections.rules import WithdrawalProgress
from bot.announcements.overview.rules import Announcement
from bot.announcements.sending.rules import DeliveryProgress
from storage.outbox import AttemptResult, Delivery, DeliveryState
from tests.support.database import MINUTE, NOW, DatabaseHarness
from tests.unit.storage.announcements.test_announcements import (
    ANNA,
    BORIS,
    DELIVERED,
    LATER,
    MAYBE_SENT,
    AnnouncementDriver,
    create_driver,
)

WITHDRAWAL_BODIES = {
    "placeholder": {"russian": "н", "english": "n"},
    "notice": {"russian": "н", "english": "n"},
    "empty_body": "",
}
SELECT_FOLLOW_UPS = (
    "SELECT kind, person_id, replaces_message_id, is_deletion"
    " FROM outbox WHERE follows = 1 ORDER BY id"
)


@pytest.fixture
async def driver(db: DatabaseHarness) -> AnnouncementDriver:
    return await create_driver(db)


async def enqueue_retractions(
    driver: AnnouncementDriver, announcement: Announcement, *, after: timedelta = MINUTE
) -> None:
    at = NOW + after
    await driver.db.run(
        lambda s: s.withdrawals.enqueue_withdrawal(announcement.id, **WITHDRAWAL_BODIES, now=at)
    )


async def claim(driver: AnnouncementDriver, *, after: timedelta = 2 * MINUTE) -> Delivery:
    params = {"lease": MINUTE, "skip_chats": (), "limit": 1}
    [delivery] = await driver.db.run(lambda s: s.outbox.claim(NOW + after, **params))
    return delivery


async def is_in_progress(driver: AnnouncementDriver, announcement: Announcement) -> bool:
    return await driver.db.run(lambda s: s.withdrawals.has_pending_copies(announcement.id))


async def test_withdrawal_cancels_queued_messages_and_retracts_sent_ones(
    driver: AnnouncementDriver,
):
    announcement = await driver.create_and_send()
    await driver.finish(await driver.claim(), DELIVERED)
    assert await driver.db.run(lambda s: s.announcements.withdraw(announcement.id, NOW))
    assert not await driver.db.run(lambda s: s.announcements.withdraw(announcement.id, NOW))
    for _ in range(2):
        await enqueue_retractions(driver, announcement)
    assert driver.db.rows(SELECT_FOLLOW_UPS) == [
        ("announcement taken back", ANNA, 77, 1),
        ("announcement withdrawn", ANNA, None, 0),
    ]
    assert not await is_in_progress(driver, announcement)
    counts = WithdrawalProgress(waiting=1)
    assert await driver.db.run(
        lambda s: s.announcements.get_progress(announcement.id, LATER)
    ) == DeliveryProgress(people=2, sent=1, cancelled=1, withdrawal=counts)


@pytest.mark.parametrize(
    ("message_id", "state", "counts"),
    [
        (0, DeliveryState.SENT, WithdrawalProgress(deleted=1)),
        (77, DeliveryState.SENT, WithdrawalProgress(replaced=1)),
        (None, DeliveryState.FAILED, WithdrawalProgress(unchanged=1)),
    ],
)
async def test_retraction_outcomes_are_counted(
    driver: AnnouncementDriver,
    message_id: int | None,
    state: DeliveryState,
    counts: WithdrawalProgress,
):
    announcement = await driver.create_and_send()
    await driver.finish(await driver.claim(), DELIVERED)
    await driver.db.run(lambda s: s.announcements.withdraw(announcement.id, NOW))
    await enqueue_retractions(driver, announcement)
    first = await claim(driver)
    assert (first.person_id, first.body, first.replaces_message_id, first.is_deletion) == (
        ANNA,
        "н",
        77,
        True,
    )
    await driver.finish(first, AttemptResult(state, "done", message_id=message_id))
    assert (
        await driver.db.run(lambda s: s.announcements.get_progress(announcement.id, LATER))
    ).withdrawal == counts
    notice = await claim(driver)
    assert (notice.person_id, notice.replaces_message_id, notice.is_deletion) == (ANNA, None, False)


async def test_messages_too_old_to_delete_are_replaced(driver: AnnouncementDriver):
    announcement = await driver.create_and_send()
    await driver.finish(await driver.claim(), DELIVERED)
    await driver.db.run(
        lambda s: s.announcements.withdraw(announcement.id, NOW + timedelta(hours=47))
    )
    await enqueue_retractions(driver, announcement, after=timedelta(hours=47))
    assert driver.db.rows(SELECT_FOLLOW_UPS)[0] == ("announcement taken back", ANNA, 77, 0)


async def test_uncertain_delivery_gets_a_notice_instead_of_a_retry(
    driver: AnnouncementDriver,
):
    announcement = await driver.create_and_send()
    in_flight = await driver.claim()
    await driver.db.run(lambda s: s.announcements.withdraw(announcement.id, NOW))
    await enqueue_retractions(driver, announcement)
    assert driver.db.rows(SELECT_FOLLOW_UPS) == []
    assert await is_in_progress(driver, announcement)
    await driver.finish(in_flight, MAYBE_SENT)
    assert await driver.db.run(
        lambda s: s.announcements.get_progress(announcement.id, LATER)
    ) == DeliveryProgress(people=2, cancelled=2, maybe_duplicated=1)
    await enqueue_retractions(driver, announcement)
    assert driver.db.rows(SELECT_FOLLOW_UPS) == [
        ("announcement withdrawn", in_flight.person_id, None, 0)
    ]
    assert not await is_in_progress(driver, announcement)


async def test_attachments_sent_before_the_text_are_retracted(driver: AnnouncementDriver):
    announcement = await driver.create_and_send()
    await driver.finish(await driver.claim(), replace(DELIVERED, part_ids=(75, 76)))
    await driver.finish(await driver.claim(), replace(MAYBE_SENT, part_ids=(91,)))
    await driver.db.run(lambda s: s.announcements.withdraw(announcement.id, NOW))
    for _ in range(2):
        await enqueue_retractions(driver, announcement)
    retractions = [row for row in driver.db.rows(SELECT_FOLLOW_UPS) if "taken back" in str(row[0])]
    assert retractions == [
        ("announcement taken back", ANNA, 77, 1),
        ("announcement file taken back", ANNA, 75, 1),
        ("announcement file taken back", ANNA, 76, 1),
        ("announcement file taken back", BORIS, 91, 1),
    ]
    assert (
        await driver.db.run(lambda s: s.announcements.get_progress(announcement.id, LATER))
    ).withdrawal == WithdrawalProgress(waiting=1)
