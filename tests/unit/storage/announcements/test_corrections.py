"""Corrections as rows: one for each version, made once, and who gets which message of it."""

from __future__ import annotations

import sqlite3

import pytest

from bot.announcements.corrections.rules import Correction, CorrectionProgress
from bot.announcements.overview.rules import Announcement
from bot.refusal import Refusal
from storage.outbox import AttemptResult, Delivery, DeliveryState
from tests.support.database import MINUTE, NOW, Cabinet
from tests.unit.storage.announcements.test_campaigns import (
    ANNA,
    BORIS,
    GOT,
    LATER,
    MAYBE,
    VERA,
    Office,
    open_office,
)

NEW = {"russian": "новое", "english": "new", "posted": "в чате"}
FOLLOWING = "SELECT kind, person_id, edits FROM deliveries WHERE follows = 1 ORDER BY id"
WAITING = "SELECT person_id, body, carries FROM deliveries WHERE campaign_id = 1 ORDER BY person_id"


@pytest.fixture
async def office(cabinet: Cabinet) -> Office:
    return await open_office(cabinet)


async def written(office: Office, announcement: Announcement, html: str = "Новое") -> Correction:
    number = await office.cabinet.do(
        lambda s: s.corrections.add(announcement, html, message_id=5, actor_id=VERA, now=NOW)
    )
    return await office.cabinet.do(lambda s: s.corrections.get(number))


async def make(office: Office, correction: Correction) -> bool:
    return await office.cabinet.do(
        lambda s: s.corrections.apply(correction, actor_id=VERA, now=NOW)
    )


async def corrected(office: Office, announcement: Announcement) -> Announcement:
    """Let it be corrected, and return it as it is then."""
    assert await make(office, await written(office, announcement))
    announcement = await office.ask("get", announcement.id)
    await office.cabinet.do(
        lambda s: s.corrections.update_queued_messages(announcement, NEW, now=NOW)
    )
    await spread(office, announcement)
    return announcement


async def spread(office: Office, announcement: Announcement) -> None:
    await office.cabinet.do(lambda s: s.corrections.enqueue_edits(announcement, NEW, now=NOW))
    await office.cabinet.do(
        lambda s: s.corrections.enqueue_separate_messages(announcement, NEW, now=NOW)
    )


async def claim_edit(office: Office) -> Delivery:
    """Take the edit of Анна's copy, after the message to Борис that is older."""
    assert (await office.claim()).person_id == BORIS
    return await office.claim()


async def is_under_way(office: Office, announcement: Announcement) -> bool:
    return await office.cabinet.do(lambda s: s.corrections.is_in_progress(announcement))


async def test_the_first_confirmed_takes_the_place_of_the_text(office: Office):
    announcement = await office.sent()
    first, second = (
        await written(office, announcement, "Первое"),
        await written(office, announcement, "Второе"),
    )
    assert await make(office, first)
    assert not await make(office, first)
    after = await office.ask("get", announcement.id)
    assert (after.html, after.version, after.corrected_at) == (
        "Первое",
        announcement.version + 1,
        NOW,
    )
    kept = office.cabinet.rows("SELECT html, replaced FROM corrections WHERE made_at IS NOT NULL")
    assert kept == [("Первое", "<b>Текст</b>")]
    with pytest.raises(sqlite3.IntegrityError):
        await make(office, second)


async def test_what_is_withdrawn_is_not_corrected(office: Office):
    announcement = await office.sent()
    correction = await written(office, announcement)
    await office.ask("withdraw", announcement.id, NOW)
    assert not await make(office, correction)
    with pytest.raises(Refusal, match="press-out-of-date"):
        await office.cabinet.do(lambda s: s.corrections.get(99))


async def test_copies_are_edited_and_what_waits_carries_the_new_text(office: Office):
    announcement = await office.sent()
    await office.conclude(await office.claim(), GOT)
    announcement = await corrected(office, announcement)
    await spread(office, announcement)
    assert office.cabinet.rows(FOLLOWING) == [("announcement corrected", ANNA, 77)]
    assert office.cabinet.rows(WAITING) == [(ANNA, "ру", 0), (BORIS, "новое", announcement.version)]
    assert (
        await office.ask("get_progress", announcement.id, LATER)
    ).corrected == CorrectionProgress(waiting=1)
    await office.conclude(
        await claim_edit(office), AttemptResult(DeliveryState.SENT, "done", message_id=77)
    )
    assert (
        await office.ask("get_progress", announcement.id, LATER)
    ).corrected == CorrectionProgress(edited=1)
    assert not await is_under_way(office, announcement)


async def test_a_refused_edit_becomes_a_message(office: Office):
    announcement = await office.sent()
    await office.conclude(await office.claim(), GOT)
    announcement = await corrected(office, announcement)
    refused = AttemptResult(DeliveryState.FAILED, "payload_bad", reason="payload")
    await office.conclude(await claim_edit(office), refused)
    await spread(office, announcement)
    await spread(office, announcement)
    assert office.cabinet.rows(FOLLOWING) == [
        ("announcement corrected", ANNA, 77),
        ("announcement correction", ANNA, None),
    ]


async def test_what_is_on_its_way_is_followed_by_the_new_text(office: Office):
    announcement = await office.sent()
    flying = await office.claim()
    announcement = await corrected(office, announcement)
    assert office.cabinet.rows(FOLLOWING) == []
    assert await is_under_way(office, announcement)
    await office.conclude(flying, MAYBE)
    assert office.cabinet.rows(WAITING)[0] == (ANNA, "новое", 0)
    wanted = {"lease": MINUTE, "skip_chats": (), "limit": 2}
    taken = await office.cabinet.do(lambda s: s.deliveries.claim(NOW + MINUTE, **wanted))
    for delivery in taken:
        await office.conclude(delivery, GOT)
    await spread(office, announcement)
    assert office.cabinet.rows(FOLLOWING) == [("announcement correction", ANNA, None)]


async def test_a_withdrawal_cancels_corrections_that_wait_or_come_back(office: Office):
    announcement = await office.sent()
    for _ in (ANNA, BORIS):
        await office.conclude(await office.claim(), GOT)
    announcement = await corrected(office, announcement)
    flying = await office.claim()
    await office.ask("withdraw", announcement.id, NOW)
    await office.conclude(flying, MAYBE)
    states = office.cabinet.rows("SELECT state FROM deliveries WHERE follows = 1")
    assert states == [("cancelled",), ("cancelled",)]
