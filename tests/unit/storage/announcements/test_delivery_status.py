"""The report as rows: every copy by organisation, and who is still to be told."""

from __future__ import annotations

from datetime import timedelta
from typing import Any

import pytest

from bot.announcements.composing.rules import AudienceScope
from bot.announcements.delivery_status.rules import DeliveryStatus, ManualNotification
from bot.announcements.overview.rules import Announcement
from storage.outbox import AttemptResult, DeliveryState
from tests.support.database import MINUTE, NOW, OTHER_INN, Cabinet

ANNA, BORIS, VERA = 1, 2, 3
FIRST, SECOND, EMPTY = 1, 2, 3
GOT = AttemptResult(DeliveryState.SENT, "done", message_id=77)
BLOCKED = AttemptResult(DeliveryState.FAILED, "recipient_gone", "blocked", "blocked")
LATER = NOW + timedelta(hours=1)


@pytest.fixture
async def cabinet(cabinet: Cabinet) -> Cabinet:
    """Анна acts for two organisations, Борис for the second; for the third nobody does."""
    await cabinet.people(3)
    for inn in ("5499000018", OTHER_INN, "5499000032"):
        await cabinet.enter_organisation(inn)
    await cabinet.admit(FIRST, ANNA)
    await cabinet.admit(SECOND, ANNA, phone="", now=NOW)
    await cabinet.admit(SECOND, BORIS, phone="+73830000002")
    return cabinet


async def of(cabinet: Cabinet, part: str, name: str, *given: Any, **more: Any) -> Any:
    return await cabinet.do(lambda s: getattr(getattr(s, part), name)(*given, **more))


async def sent(cabinet: Cabinet, outcomes: dict[int, AttemptResult]) -> Announcement:
    """Send one to everybody, with these outcomes by person."""
    await of(cabinet, "announcements", "add", "Текст", file="", actor_id=VERA, now=NOW)
    await of(cabinet, "announcements", "set_audience", 1, AudienceScope.EVERYBODY)
    announcement = await of(cabinet, "announcements", "get", 1)
    await of(cabinet, "announcements", "mark_sent", announcement, actor_id=VERA, now=NOW)
    await of(cabinet, "announcements", "enqueue_messages", 1, russian="ру", english="en", now=NOW)
    wanted = {"lease": MINUTE, "skip_chats": (), "limit": 9}
    for delivery in await of(cabinet, "deliveries", "claim", NOW, **wanted):
        if verdict := outcomes.get(delivery.person_id):
            await of(cabinet, "attempts", "finish", delivery, verdict, NOW)
    found: Announcement = await of(cabinet, "announcements", "get", 1)
    return found


async def unreached(cabinet: Cabinet, announcement: Announcement) -> dict[int, str]:
    found = await of(cabinet, "delivery_reports", "list_unreached", announcement, limit=9)
    return {each.organisation_id: each.source for each in found}


async def test_every_copy_stands_by_its_organisation_and_who_has_nobody_too(cabinet: Cabinet):
    announcement = await sent(cabinet, {ANNA: GOT, BORIS: BLOCKED})
    copies = await of(cabinet, "delivery_reports", "list_recipient_statuses", announcement)
    assert sorted(copy.status for copy in copies) == sorted(
        [
            DeliveryStatus.DELIVERED,
            DeliveryStatus.DELIVERED,
            DeliveryStatus.BLOCKED,
            DeliveryStatus.NO_RECIPIENT,
        ]
    )


async def test_one_person_who_got_it_is_enough(cabinet: Cabinet):
    announcement = await sent(cabinet, {ANNA: BLOCKED, BORIS: GOT})
    assert await unreached(cabinet, announcement) == {FIRST: "", EMPTY: ""}


async def test_who_may_still_get_it_is_not_phoned(cabinet: Cabinet):
    announcement = await sent(cabinet, {ANNA: BLOCKED})
    assert SECOND not in await unreached(cabinet, announcement)


async def test_what_was_noted_stands_in_the_list_the_table_and_the_report(cabinet: Cabinet):
    announcement = await sent(cabinet, {ANNA: BLOCKED, BORIS: BLOCKED})
    note = {"actor_id": VERA, "now": LATER}
    await of(cabinet, "delivery_reports", "add_manual_notification", 1, SECOND, "letter", **note)
    assert (await unreached(cabinet, announcement))[SECOND] == "letter"
    copies = await of(cabinet, "delivery_reports", "list_recipient_statuses", announcement)
    assert [copy.told for copy in copies].count(ManualNotification("letter", LATER)) == 2
    lines = await of(cabinet, "announcements", "list_progress_by_organisation", 1, limit=9)
    assert sorted(line.told for line in lines) == ["", "letter"]


async def test_what_nobody_was_sent_has_no_report(cabinet: Cabinet):
    await of(cabinet, "announcements", "add", "Текст", file="", actor_id=VERA, now=NOW)
    announcement = await of(cabinet, "announcements", "get", 1)
    assert await unreached(cabinet, announcement) == {}
