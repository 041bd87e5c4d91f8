"""The report as rows: every copy by organisation, and who is still to be told."""

from __future__ import annotations

from datetime import timedelta
from typing import Any

import pytest

from bot.announcements.composing.rules import Scope
from bot.announcements.delivery_status.rules import Fate, Told
from bot.announcements.overview.rules import Announcement
from storage.outbox import State, Verdict
from tests.support.database import MINUTE, NOW, OTHER_INN, Cabinet

ANNA, BORIS, VERA = 1, 2, 3
FIRST, SECOND, EMPTY = 1, 2, 3
GOT = Verdict(State.SENT, "done", message_id=77)
BLOCKED = Verdict(State.FAILED, "recipient_gone", "blocked", "blocked")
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


async def sent(cabinet: Cabinet, outcomes: dict[int, Verdict]) -> Announcement:
    """Send one to everybody, with these outcomes by person."""
    await of(cabinet, "announcements", "compose", "Текст", file="", by=VERA, now=NOW)
    await of(cabinet, "announcements", "address", 1, Scope.EVERYBODY)
    announcement = await of(cabinet, "announcements", "get", 1)
    await of(cabinet, "announcements", "start", announcement, by=VERA, now=NOW)
    await of(cabinet, "announcements", "plan_messages", 1, russian="ру", english="en", now=NOW)
    wanted = {"lease": MINUTE, "resting": (), "many": 9}
    for delivery in await of(cabinet, "deliveries", "claim", NOW, **wanted):
        if verdict := outcomes.get(delivery.person_id):
            await of(cabinet, "attempts", "conclude", delivery, verdict, NOW)
    found: Announcement = await of(cabinet, "announcements", "get", 1)
    return found


async def unreached(cabinet: Cabinet, announcement: Announcement) -> dict[int, str]:
    found = await of(cabinet, "reports", "list_unreached", announcement, many=9)
    return {each.organisation_id: each.source for each in found}


async def test_every_copy_stands_by_its_organisation_and_who_has_nobody_too(cabinet: Cabinet):
    announcement = await sent(cabinet, {ANNA: GOT, BORIS: BLOCKED})
    copies = await of(cabinet, "reports", "list_copies", announcement)
    assert sorted(copy.fate for copy in copies) == sorted(
        [Fate.DELIVERED, Fate.DELIVERED, Fate.BLOCKED, Fate.NOBODY]
    )


async def test_one_person_who_got_it_is_enough(cabinet: Cabinet):
    announcement = await sent(cabinet, {ANNA: BLOCKED, BORIS: GOT})
    assert await unreached(cabinet, announcement) == {FIRST: "", EMPTY: ""}


async def test_who_may_still_get_it_is_not_phoned(cabinet: Cabinet):
    announcement = await sent(cabinet, {ANNA: BLOCKED})
    assert SECOND not in await unreached(cabinet, announcement)


async def test_what_was_noted_stands_in_the_list_the_table_and_the_report(cabinet: Cabinet):
    announcement = await sent(cabinet, {ANNA: BLOCKED, BORIS: BLOCKED})
    note = {"by": VERA, "now": LATER}
    await of(cabinet, "reports", "note_told", 1, SECOND, "letter", **note)
    assert (await unreached(cabinet, announcement))[SECOND] == "letter"
    copies = await of(cabinet, "reports", "list_copies", announcement)
    assert [copy.told for copy in copies].count(Told("letter", LATER)) == 2
    lines = await of(cabinet, "announcements", "list_progress", 1, many=9)
    assert sorted(line.told for line in lines) == ["", "letter"]


async def test_what_nobody_was_sent_has_no_report(cabinet: Cabinet):
    await of(cabinet, "announcements", "compose", "Текст", file="", by=VERA, now=NOW)
    announcement = await of(cabinet, "announcements", "get", 1)
    assert await unreached(cabinet, announcement) == {}
