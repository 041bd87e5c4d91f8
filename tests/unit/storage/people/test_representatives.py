"""Ending and restoring mandates."""

from __future__ import annotations

import pytest

from bot.refusal import Refusal
from tests.support.database import MINUTE, NOW, DatabaseHarness

LATER = NOW + MINUTE


@pytest.fixture
async def team(db: DatabaseHarness) -> tuple[int, int]:
    """The mandate ids of a director, who holds the vote, and of a deputy."""
    director, deputy = await db.add_people(2)
    organisation = await db.add_organisation()
    return await db.add_representative(organisation, director), await db.add_representative(
        organisation, deputy
    )


async def end_mandate(db: DatabaseHarness, mandate: int) -> int:
    return await db.run(
        lambda s: s.mandates.end(
            s.mandates.get_holder(mandate), ended_by=2, reason="Уволен", now=LATER
        )
    )


async def restore_mandate(db: DatabaseHarness, ended: int) -> bool:
    return await db.run(
        lambda s: s.mandates.restore(s.mandates.get_ended(ended), restored_by=2, now=LATER)
    )


def active_mandates(db: DatabaseHarness) -> list[tuple[int, int]]:
    return db.rows("SELECT id, is_voting FROM representatives WHERE ended_at IS NULL")


async def test_restored_mandate_regains_its_vote(db: DatabaseHarness, team: tuple[int, int]):
    director, deputy = team
    ended = await end_mandate(db, director)
    await db.run(lambda s: s.organisations.reassign_vacant_vote(1))
    assert active_mandates(db) == [(deputy, 1)]

    assert await restore_mandate(db, ended)
    assert active_mandates(db) == [(director, 1), (deputy, 0)]
    assert not await restore_mandate(db, ended)


async def test_restored_non_voting_mandate_gets_no_vote(db: DatabaseHarness, team: tuple[int, int]):
    director, deputy = team
    assert await restore_mandate(db, await end_mandate(db, deputy))
    assert active_mandates(db) == [(director, 1), (deputy, 0)]


async def test_mandate_cannot_be_ended_twice(db: DatabaseHarness, team: tuple[int, int]):
    await end_mandate(db, team[1])
    with pytest.raises(Refusal, match="mandate-over"):
        await end_mandate(db, team[1])


async def test_mandate_of_a_readmitted_or_erased_person_is_not_restored(
    db: DatabaseHarness, team: tuple[int, int]
):
    first, second = [await end_mandate(db, mandate) for mandate in team]
    await db.add_representative(1, 1)
    await db.run(lambda s: s.people.erase(2, LATER))

    assert not await restore_mandate(db, first)
    assert not await restore_mandate(db, second)
    assert db.rows("SELECT reason FROM ended_mandates") == [("Уволен",), ("",)]
