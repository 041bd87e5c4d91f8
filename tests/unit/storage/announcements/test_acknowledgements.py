"""Acknowledgements as rows: the first stays, it proves arrival, silence is by organisation."""

from __future__ import annotations

from datetime import timedelta
from typing import Any

import pytest

from bot.announcements.composing.rules import AudienceScope
from storage.outbox import AttemptResult, DeliveryState
from tests.support.database import MINUTE, NOW, OTHER_INN, Cabinet

ANNA, BORIS, VERA = 1, 2, 3
LEASE = timedelta(seconds=60)
BODIES = {"russian": "ру", "english": "en"}
MAYBE = AttemptResult(
    DeliveryState.READY, "maybe_sent", not_before=NOW + MINUTE, added_maybe_sent=1, added_tries=1
)
GOT = AttemptResult(DeliveryState.SENT, "done", message_id=77)


@pytest.fixture
async def cabinet(cabinet: Cabinet) -> Cabinet:
    """Announcement 1 is under way: Анна and Борис act for one organisation, Вера for the other."""
    await cabinet.people(3)
    first, second = await cabinet.enter_organisation(), await cabinet.enter_organisation(OTHER_INN)
    for organisation, person in ((first, ANNA), (first, BORIS), (second, VERA)):
        await cabinet.admit(organisation, person)
    await of(cabinet, "announcements", "add", "Текст", file="", actor_id=VERA, now=NOW)
    await of(cabinet, "announcements", "set_audience", 1, AudienceScope.EVERYBODY)
    await of(cabinet, "acknowledgements", "set_required", 1, required=True)
    announcement = await of(cabinet, "announcements", "get", 1)
    assert await of(cabinet, "announcements", "mark_sent", announcement, actor_id=VERA, now=NOW)
    await of(cabinet, "announcements", "enqueue_messages", 1, **BODIES, now=NOW)
    return cabinet


async def of(cabinet: Cabinet, part: str, name: str, *given: Any, **more: Any) -> Any:
    return await cabinet.do(lambda s: getattr(getattr(s, part), name)(*given, **more))


async def settle(cabinet: Cabinet, verdict: AttemptResult) -> None:
    wanted = {"lease": LEASE, "skip_chats": (), "limit": 9}
    for delivery in await of(cabinet, "deliveries", "claim", NOW, **wanted):
        await of(cabinet, "attempts", "finish", delivery, verdict, NOW)


async def silent(cabinet: Cabinet) -> list[int]:
    found = await of(cabinet, "acknowledgements", "list_unacknowledged_organisations", 1, limit=9)
    return [announcement.organisation_id for announcement in found]


async def test_the_first_acknowledgement_stays(cabinet: Cabinet):
    assert await of(cabinet, "acknowledgements", "add", 1, ANNA, NOW)
    assert not await of(cabinet, "acknowledgements", "add", 1, ANNA, NOW + MINUTE)
    assert await of(cabinet, "acknowledgements", "find_time", 1, ANNA) == NOW
    assert await of(cabinet, "acknowledgements", "find_time", 1, BORIS) is None


async def test_one_person_speaks_for_the_organisation(cabinet: Cabinet):
    assert await silent(cabinet) == [1, 2]
    await of(cabinet, "acknowledgements", "add", 1, BORIS, NOW)
    assert await silent(cabinet) == [2]
    progress = await of(cabinet, "announcements", "get_progress", 1, NOW)
    assert (progress.acknowledged, progress.informed, progress.organisations) == (1, 1, 2)


async def test_what_was_acknowledged_has_arrived_and_is_not_repeated(cabinet: Cabinet):
    await settle(cabinet, MAYBE)
    await of(cabinet, "acknowledgements", "add", 1, ANNA, NOW)
    states = cabinet.rows("SELECT person_id, state FROM deliveries ORDER BY person_id")
    assert states == [(ANNA, "sent"), (BORIS, "ready"), (VERA, "ready")]


async def test_what_was_acknowledged_while_it_went_again_is_not_tried_once_more(cabinet: Cabinet):
    await settle(cabinet, MAYBE)
    wanted = {"lease": LEASE, "skip_chats": (), "limit": 9}
    again = await of(cabinet, "deliveries", "claim", NOW + MINUTE, **wanted)
    await of(cabinet, "acknowledgements", "add", 1, ANNA, NOW + MINUTE)
    for delivery in again:
        await of(cabinet, "attempts", "finish", delivery, MAYBE, NOW + MINUTE)
    states = cabinet.rows("SELECT person_id, state FROM deliveries ORDER BY person_id")
    assert states == [(ANNA, "sent"), (BORIS, "ready"), (VERA, "ready")]


async def test_what_was_given_up_as_unknown_counts_as_sent(cabinet: Cabinet):
    await settle(
        cabinet,
        AttemptResult(DeliveryState.UNKNOWN, "maybe_sent", reason="unknown", added_maybe_sent=1),
    )
    await of(cabinet, "acknowledgements", "add", 1, VERA, NOW)
    states = dict(cabinet.rows("SELECT person_id, state FROM deliveries"))
    assert states == {ANNA: "unknown", BORIS: "unknown", VERA: "sent"}


async def test_whoever_got_it_and_is_silent_is_reminded(cabinet: Cabinet):
    async def reminded(**who: int) -> list[int]:
        found = await of(cabinet, "acknowledgements", "list_people_to_remind", 1, **who)
        return [person.person_id for person in found]

    assert await reminded() == [], "nobody has got it"
    await settle(cabinet, GOT)
    assert await reminded() == [ANNA, BORIS, VERA]
    await of(cabinet, "acknowledgements", "add", 1, ANNA, NOW)
    assert await reminded() == await reminded(person_id=VERA) == [VERA]
    assert await reminded(person_id=BORIS) == []
    await of(
        cabinet,
        "delivery_reports",
        "add_manual_notification",
        1,
        2,
        "phone",
        actor_id=ANNA,
        now=NOW,
    )
    assert await reminded() == []


async def test_the_button_is_settled_before_it_goes_out(cabinet: Cabinet):
    assert not await of(cabinet, "acknowledgements", "set_required", 1, required=False)
    assert await of(cabinet, "acknowledgements", "is_recipient", 1, ANNA)
    assert not await of(cabinet, "acknowledgements", "is_recipient", 2, ANNA)


async def test_an_organisation_is_noted_as_told_once(cabinet: Cabinet):
    note = {"actor_id": VERA, "now": NOW}
    assert await of(cabinet, "delivery_reports", "add_manual_notification", 1, 2, "phone", **note)
    assert not await of(
        cabinet, "delivery_reports", "add_manual_notification", 1, 2, "letter", **note
    )
    assert cabinet.rows("SELECT source FROM told_otherwise") == [("phone",)]
