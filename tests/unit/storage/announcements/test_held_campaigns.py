"""Stopped campaigns as rows: nothing of them is claimed, whatever was on its way."""

from __future__ import annotations

from typing import Any

import pytest

from bot.announcements.composing.rules import AudienceScope
from bot.announcements.sending.rules import Rejections
from storage.outbox import AttemptResult, Delivery, DeliveryState
from tests.support.database import MINUTE, NOW, OTHER_INN, Cabinet

ANNA, BORIS = 1, 2
AGAIN = AttemptResult(
    DeliveryState.READY, "surely_not_sent", not_before=NOW + MINUTE, added_tries=1
)
BAD = AttemptResult(DeliveryState.FAILED, "payload_bad", "Wrong file", "payload")


@pytest.fixture
async def cabinet(cabinet: Cabinet) -> Cabinet:
    """Announcement 1 is under way to Анна and Борис."""
    await cabinet.people(2)
    for inn, person in zip((None, OTHER_INN), (ANNA, BORIS), strict=True):
        await cabinet.admit(await cabinet.enter_organisation(*([inn] if inn else [])), person)
    await of(cabinet, "announcements", "add", "Текст", file="", actor_id=BORIS, now=NOW)
    await of(cabinet, "announcements", "set_audience", 1, AudienceScope.EVERYBODY)
    announcement = await of(cabinet, "announcements", "get", 1)
    await of(cabinet, "announcements", "mark_sent", announcement, actor_id=BORIS, now=NOW)
    await of(cabinet, "announcements", "enqueue_messages", 1, russian="ру", english="en", now=NOW)
    return cabinet


async def of(cabinet: Cabinet, part: str, name: str, *given: Any, **more: Any) -> Any:
    return await cabinet.do(lambda s: getattr(getattr(s, part), name)(*given, **more))


async def claim(cabinet: Cabinet, *, many: int = 9, now: Any = NOW) -> list[Delivery]:
    wanted = {"lease": MINUTE, "skip_chats": (), "limit": many}
    found: list[Delivery] = await of(cabinet, "deliveries", "claim", now, **wanted)
    return found


async def test_a_stop_cancels_what_waits_and_what_comes_back(cabinet: Cabinet):
    [flying] = await claim(cabinet, many=1)
    assert await of(cabinet, "broadcasts", "stop", 1, NOW)
    assert not await of(cabinet, "broadcasts", "stop", 1, NOW)
    await of(cabinet, "attempts", "finish", flying, AGAIN, NOW)
    assert cabinet.rows("SELECT DISTINCT state FROM deliveries") == [("cancelled",)]


async def test_what_was_on_its_way_at_the_stop_and_arrived_stays(cabinet: Cabinet):
    [flying] = await claim(cabinet, many=1)
    await of(cabinet, "broadcasts", "stop", 1, NOW)
    got = AttemptResult(DeliveryState.SENT, "done", message_id=77)
    await of(cabinet, "attempts", "finish", flying, got, NOW)
    states = cabinet.rows("SELECT state FROM deliveries ORDER BY state")
    assert states == [("cancelled",), ("sent",)]


async def test_refusals_are_counted_with_the_last_reason(cabinet: Cabinet):
    assert await of(cabinet, "broadcasts", "get_rejections", 1) == Rejections(0)
    first, _second = await claim(cabinet)
    await of(cabinet, "attempts", "finish", first, BAD, NOW)
    assert await of(cabinet, "broadcasts", "get_rejections", 1) == Rejections(1, "Wrong file")


async def test_what_is_settled_or_withdrawn_is_not_stopped(cabinet: Cabinet):
    await of(cabinet, "announcements", "withdraw", 1, NOW)
    assert not await of(cabinet, "broadcasts", "stop", 1, NOW)
