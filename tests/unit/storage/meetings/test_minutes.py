"""Numbers of minutes: each body counts its own within a year."""

from __future__ import annotations

from datetime import date

from bot.meetings.minutes.rules import GoverningBody, MinutesRecord
from bot.meetings.overview.rules import AgendaItem
from storage.store import Store
from tests.support.database import NOW, Cabinet
from tests.unit.storage.meetings.test_attendance import PLAN


async def test_each_body_counts_its_own_minutes_within_a_year(cabinet: Cabinet):
    [by] = await cabinet.people(1)

    async def numbered(body: GoverningBody, year: int) -> int | None:
        begun = await cabinet.do(lambda store: _begin(store, body, year, by=by))
        return await cabinet.do(lambda store: _approve(store, begun, year, by=by))

    assert [await numbered(GoverningBody.ASSEMBLY, 2026) for _ in range(2)] == [1, 2]
    assert await numbered(GoverningBody.COUNCIL, 2026) == 1
    assert await numbered(GoverningBody.ASSEMBLY, 2027) == 1


async def test_a_draft_keeps_its_number_whatever_is_approved_first(cabinet: Cabinet):
    [by] = await cabinet.people(1)

    def approve(store: Store) -> list[int | None]:
        first, second, council = (
            _begin(store, body, 2026, by=by)
            for body in (GoverningBody.ASSEMBLY, GoverningBody.ASSEMBLY, GoverningBody.COUNCIL)
        )
        planned = [
            store.minutes.provisional_number(store.minutes.get(one), 2026)
            for one in (first, second, council)
        ]
        assert planned == [1, 2, 1]
        later = _approve(store, second, 2026, by=by)
        third = store.minutes.get(_begin(store, GoverningBody.ASSEMBLY, 2026, by=by))
        return [
            later,
            store.minutes.provisional_number(third, 2026),
            _approve(store, first, 2026, by=by),
        ]

    assert await cabinet.do(approve) == [2, 3, 1]


def _begin(store: Store, body: GoverningBody, year: int, *, by: int) -> int:
    ref = f"meeting {len(store.meetings.list_ids())}"
    meeting = store.meetings.add(
        ref, PLAN, [AgendaItem(1, "Разное")], ref=ref, actor_id=by, now=NOW
    )
    store.meetings.open_check_in(meeting, NOW)
    store.meetings.close(meeting, held_on=date(year, 7, 5), actor_id=by, now=NOW)
    store.minutes.add_draft(MinutesRecord(meeting, body))
    return meeting


def _approve(store: Store, meeting: int, year: int, *, by: int) -> int | None:
    return store.minutes.approve(store.minutes.get(meeting), year=year, actor_id=by, now=NOW)
