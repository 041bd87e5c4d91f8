"""How many applications one person may send, and how many claim one organisation."""

from __future__ import annotations

from datetime import datetime, timedelta

from bot.people.applications.rules import ApplicationStatus
from tests.support.database import MINUTE, MOMENT, NOW, Cabinet


async def test_two_who_claim_one_organisation_both_apply_and_each_is_shown_beside_the_other(
    cabinet: Cabinet,
):
    anna, boris = await cabinet.people(2)
    numbers = [await cabinet.send(person) for person in (anna, boris)]

    for number, rival in (numbers, numbers[::-1]):
        application = await cabinet.do(lambda s, n=number: s.applications.get(n))
        background = await cabinet.do(
            lambda s, a=application: s.applications.get_related_records(a)
        )
        assert [other.id for other in background.competing] == [rival]


async def test_the_applications_of_a_day_are_counted_from_its_first_moment_on(cabinet: Cabinet):
    anna, boris = await cabinet.people(2)
    day_ago = NOW - timedelta(days=1)
    for number, sent_at in enumerate([day_ago - MOMENT, day_ago, NOW], start=1):
        await cabinet.send(anna, now=sent_at)
        await cabinet.do(
            lambda s, n=number: s.applications.decide(
                n, ApplicationStatus.RETURNED, decided_by=None, now=NOW
            )
        )

    async def sent(person_id: int) -> int:
        return await cabinet.do(lambda s: s.applications.count_recent(person_id, "", NOW))

    assert [await sent(anna), await sent(boris)] == [2, 0]


async def test_after_an_erasure_the_applications_of_the_day_still_count_and_then_nothing_is_left(
    cabinet: Cabinet,
):
    (anna,) = await cabinet.people(1)
    await cabinet.send(anna, now=NOW - MINUTE)
    await cabinet.do(lambda s: s.applications.preserve_rate_limit(anna, "seal", NOW))
    end = NOW - MINUTE + timedelta(days=1)

    async def counted(now: datetime) -> int:
        return await cabinet.do(lambda s: s.applications.count_recent(404, "seal", now))

    assert [await counted(now) for now in (NOW, end - MOMENT, end)] == [1, 1, 0]
    await cabinet.do(lambda s: s.applications.erase_expired_answers(end))
    assert cabinet.rows("SELECT * FROM forgotten_applications") == []
