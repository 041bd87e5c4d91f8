"""Ending and restoring mandates, and rejecting authority claims."""

from __future__ import annotations

import pytest

from bot.people.organisations.rules import Authority, Basis
from bot.people.powers_of_attorney.rules import check_claim_pending
from bot.refusal import Refusal
from storage.store import Store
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
        lambda s: (
            s.mandates.end(
                s.mandates.get_holder(mandate), ended_by=2, reason="Уволен", now=LATER
            ).id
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


async def test_rejection_does_not_restore_an_unreviewed_claim(
    db: DatabaseHarness, team: tuple[int, int]
):
    _, deputy = team
    original = await db.run(lambda s: s.mandates.get_holder(deputy).authority)

    def claim_twice_and_reject(store: Store) -> Authority:
        claims = store.authority_claims
        for number in ("first", "second"):
            authority = Authority(Basis.POWER_OF_ATTORNEY, number, NOW.date(), NOW.date())
            claim = claims.add(deputy, authority, now=NOW, effective_at=NOW)
            claims.activate(claim, NOW)
        claims.save_review(claims.get(claim.id), is_accepted=False, reviewer_id=1, now=LATER)
        return store.mandates.get_holder(deputy).authority

    assert await db.run(claim_twice_and_reject) == original


async def test_rejection_restores_the_verification(
    db: DatabaseHarness, team: tuple[int, int]
) -> None:
    def claim_twice_and_reject(store: Store) -> None:
        claims = store.authority_claims
        claims.mark_verified(team[0], 2, NOW)
        for _ in range(2):
            claim = claims.add(team[0], Authority(Basis.HEAD), now=LATER, effective_at=LATER)
            claims.activate(claim, LATER)
        claims.save_review(claims.get(2), is_accepted=False, reviewer_id=2, now=LATER, reason="Нет")
        assert store.mandates.get_holder(team[0]).verified_at == NOW
        assert not claims.get(2).is_superseded
        with pytest.raises(Refusal, match="superseded"):
            check_claim_pending(claims.get(1))

    await db.run(claim_twice_and_reject)
