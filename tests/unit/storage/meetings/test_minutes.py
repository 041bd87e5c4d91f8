"""Numbering of minutes."""

from __future__ import annotations

from datetime import date

from bot.meetings.minutes.rules import GoverningBody, MinutesRecord
from bot.meetings.overview.rules import AgendaItem
from storage.store import Store
from tests.support.database import NOW, DatabaseHarness
from tests.unit.storage.meetings.test_attendance import MEETING_PLAN


async def test_minutes_are_numbered_per_body_and_year(db: DatabaseHarness):
    [actor_id] = await db.add_people(1)

    async def approve_new_minutes(body: GoverningBody, year: int) -> int | None:
        meeting_id = await db.run(lambda store: _create_draft(store, body, year, actor_id=actor_id))
        return await db.run(lambda store: _approve(store, meeting_id, year, actor_id=actor_id))

    assert [await approve_new_minutes(GoverningBody.ASSEMBLY, 2026) for _ in range(2)] == [1, 2]
    assert await approve_new_minutes(GoverningBody.COUNCIL, 2026) == 1
    assert await approve_new_minutes(GoverningBody.ASSEMBLY, 2027) == 1


async def test_draft_number_does_not_depend_on_approval_order(db: DatabaseHarness):
    [actor_id] = await db.add_people(1)

    def approve(store: Store) -> list[int | None]:
        first, second, council = (
            _create_draft(store, body, 2026, actor_id=actor_id)
            for body in (GoverningBody.ASSEMBLY, GoverningBody.ASSEMBLY, GoverningBody.COUNCIL)
        )
        draft_numbers = [
            store.minutes.provisional_number(store.minutes.get(meeting_id), 2026)
            for meeting_id in (first, second, council)
        ]
        assert draft_numbers == [1, 2, 1]
        second_number = _approve(store, second, 2026, actor_id=actor_id)
        third = store.minutes.get(
            _create_draft(store, GoverningBody.ASSEMBLY, 2026, actor_id=actor_id)
        )
        return [
            second_number,
            store.minutes.provisional_number(third, 2026),
            _approve(store, first, 2026, actor_id=actor_id),
        ]

    assert await db.run(approve) == [2, 3, 1]


def _create_draft(store: Store, body: GoverningBody, year: int, *, actor_id: int) -> int:
    ref = f"meeting {len(store.meetings.list_ids())}"
    meeting_id = store.meetings.add(
        ref, MEETING_PLAN, [AgendaItem(1, "Разное")], ref=ref, actor_id=actor_id, now=NOW
    )
    store.meetings.open_check_in(meeting_id, NOW)
    store.meetings.close(meeting_id, held_on=date(year, 7, 5), actor_id=actor_id, now=NOW)
    store.minutes.add_draft(MinutesRecord(meeting_id, body))
    return meeting_id


def _approve(store: Store, meeting_id: int, year: int, *, actor_id: int) -> int | None:
    return store.minutes.approve(
        store.minutes.get(meeting_id), year=year, actor_id=actor_id, now=NOW
    )
