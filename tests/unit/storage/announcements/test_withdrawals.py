"""What follows an announcement that is out, as rows: copies taken back and notes, each once."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

import pytest

from bot.announcements.corrections.rules import WithdrawalProgress
from bot.announcements.overview.rules import Announcement
from bot.announcements.sending.rules import DeliveryProgress
from storage.outbox import AttemptResult, Delivery, DeliveryState
from tests.support.database import MINUTE, NOW, Cabinet
from tests.unit.storage.announcements.test_campaigns import (
    ANNA,
    BORIS,
    GOT,
    LATER,
    MAYBE,
    Office,
    open_office,
)

NOTES = {
    "placeholder": {"russian": "н", "english": "n"},
    "notice": {"russian": "н", "english": "n"},
    "empty_body": "",
}
FOLLOWING = "SELECT kind, person_id, edits, removes FROM deliveries WHERE follows = 1 ORDER BY id"


@pytest.fixture
async def office(cabinet: Cabinet) -> Office:
    return await open_office(cabinet)


async def take_back(
    office: Office, announcement: Announcement, *, after: timedelta = MINUTE
) -> None:
    at = NOW + after
    await office.cabinet.do(
        lambda s: s.withdrawals.enqueue_withdrawal(announcement.id, **NOTES, now=at)
    )


async def claim(office: Office, *, after: timedelta = 2 * MINUTE) -> Delivery:
    wanted = {"lease": MINUTE, "skip_chats": (), "limit": 1}
    [found] = await office.cabinet.do(lambda s: s.deliveries.claim(NOW + after, **wanted))
    return found


async def is_under_way(office: Office, announcement: Announcement) -> bool:
    return await office.cabinet.do(lambda s: s.withdrawals.has_pending_copies(announcement.id))


async def test_a_withdrawal_cancels_what_waits_and_takes_back_what_was_sent(office: Office):
    announcement = await office.sent()
    await office.conclude(await office.claim(), GOT)
    assert await office.ask("withdraw", announcement.id, NOW)
    assert not await office.ask("withdraw", announcement.id, NOW)
    for _ in range(2):
        await take_back(office, announcement)
    assert office.cabinet.rows(FOLLOWING) == [
        ("announcement taken back", ANNA, 77, 1),
        ("announcement withdrawn", ANNA, None, 0),
    ]
    assert not await is_under_way(office, announcement)
    taken = WithdrawalProgress(waiting=1)
    assert await office.ask("get_progress", announcement.id, LATER) == DeliveryProgress(
        people=2, sent=1, cancelled=1, withdrawal=taken
    )


@pytest.mark.parametrize(
    ("message_id", "state", "taken"),
    [
        (0, DeliveryState.SENT, WithdrawalProgress(deleted=1)),
        (77, DeliveryState.SENT, WithdrawalProgress(replaced=1)),
        (None, DeliveryState.FAILED, WithdrawalProgress(unchanged=1)),
    ],
)
async def test_what_became_of_a_copy_is_counted(
    office: Office, message_id: int | None, state: DeliveryState, taken: WithdrawalProgress
):
    announcement = await office.sent()
    await office.conclude(await office.claim(), GOT)
    await office.ask("withdraw", announcement.id, NOW)
    await take_back(office, announcement)
    first = await claim(office)
    assert (first.person_id, first.body, first.edits, first.removes) == (ANNA, "н", 77, True)
    await office.conclude(first, AttemptResult(state, "done", message_id=message_id))
    assert (await office.ask("get_progress", announcement.id, LATER)).taken == taken
    note = await claim(office)
    assert (note.person_id, note.edits, note.removes) == (ANNA, None, False)


async def test_copies_of_two_days_are_only_replaced(office: Office):
    announcement = await office.sent()
    await office.conclude(await office.claim(), GOT)
    await office.ask("withdraw", announcement.id, NOW + timedelta(hours=47))
    await take_back(office, announcement, after=timedelta(hours=47))
    assert office.cabinet.rows(FOLLOWING)[0] == ("announcement taken back", ANNA, 77, 0)


async def test_what_was_on_its_way_is_not_sent_again_and_who_may_have_got_it_is_told(
    office: Office,
):
    announcement = await office.sent()
    flying = await office.claim()
    await office.ask("withdraw", announcement.id, NOW)
    await take_back(office, announcement)
    assert office.cabinet.rows(FOLLOWING) == []
    assert await is_under_way(office, announcement)
    await office.conclude(flying, MAYBE)
    assert await office.ask("get_progress", announcement.id, LATER) == DeliveryProgress(
        people=2, cancelled=2, maybe_duplicated=1
    )
    await take_back(office, announcement)
    assert office.cabinet.rows(FOLLOWING) == [("announcement withdrawn", flying.person_id, None, 0)]
    assert not await is_under_way(office, announcement)


async def test_files_that_went_before_the_words_are_taken_back_too(office: Office):
    announcement = await office.sent()
    await office.conclude(await office.claim(), replace(GOT, part_ids=(75, 76)))
    await office.conclude(await office.claim(), replace(MAYBE, part_ids=(91,)))
    await office.ask("withdraw", announcement.id, NOW)
    for _ in range(2):
        await take_back(office, announcement)
    taken_back = [row for row in office.cabinet.rows(FOLLOWING) if "taken back" in str(row[0])]
    assert taken_back == [
        ("announcement taken back", ANNA, 77, 1),
        ("announcement file taken back", ANNA, 75, 1),
        ("announcement file taken back", ANNA, 76, 1),
        ("announcement file taken back", BORIS, 91, 1),
    ]
    assert (await office.ask("get_progress", announcement.id, LATER)).taken == WithdrawalProgress(
        waiting=1
    )
