"""Storage of proposals that need a second approval."""

from __future__ import annotations

import asyncio
from datetime import datetime

import pytest

from bot.people.second_approval.rules import Proposal, ProposalKind
from bot.refusal import Refusal
from tests.support.database import MINUTE, NOW, OTHER_INN, DatabaseHarness
from tests.support.engines import INTEGRITY_ERRORS

ANNA, BORIS = 1, 2


@pytest.fixture
async def organisation(db: DatabaseHarness) -> int:
    """The id of an organisation, in a database with two people."""
    assert await db.add_people(2) == [ANNA, BORIS]
    return await db.add_organisation()


async def propose_exclusion(
    db: DatabaseHarness, organisation: int, reason: str = "Ликвидация"
) -> int | None:
    return await db.run(
        lambda s: s.proposals.add(
            ProposalKind.EXCLUSION, organisation, reason=reason, proposed_by=ANNA, now=NOW
        )
    )


async def decide(
    db: DatabaseHarness, proposal_id: int, *, is_confirmed: bool, actor_id: int = BORIS
) -> bool:
    now: datetime = NOW + actor_id * MINUTE
    return await db.run(
        lambda s: s.proposals.decide(
            proposal_id, is_confirmed=is_confirmed, decided_by=actor_id, now=now
        )
    )


async def test_proposal_round_trip(db: DatabaseHarness, organisation: int):
    proposal_id = await propose_exclusion(db, organisation, "Ликвидация: «запись» № 7 & <b>")
    reason = "Ликвидация: «запись» № 7 & <b>"
    proposal = Proposal(
        1, ProposalKind.EXCLUSION, organisation, None, reason, ANNA, NOW, None, None, None, "Имя-0"
    )

    assert await db.run(lambda s: s.proposals.get(proposal_id)) == proposal
    assert await db.run(lambda s: s.proposals.list_open_for_organisation(organisation)) == [
        proposal
    ]
    with pytest.raises(Refusal, match="proposal-settled"):
        await db.run(lambda s: s.proposals.get(404))


async def test_only_one_concurrent_proposal_per_organisation_is_saved(
    db: DatabaseHarness, organisation: int
):
    proposal_ids = await asyncio.gather(*(propose_exclusion(db, organisation) for _ in range(10)))

    assert sorted(proposal_id or 0 for proposal_id in proposal_ids) == [0] * 9 + [1]
    assert await propose_exclusion(db, await db.add_organisation(OTHER_INN)) is not None


async def test_only_one_concurrent_decision_succeeds(db: DatabaseHarness, organisation: int):
    proposal_id = await propose_exclusion(db, organisation)
    answers = [
        (is_confirmed, actor_id) for is_confirmed in (True, False) for actor_id in (ANNA, BORIS)
    ] * 5
    outcomes = await asyncio.gather(
        *(
            decide(db, proposal_id, is_confirmed=approved, actor_id=actor_id)
            for approved, actor_id in answers
        )
    )

    assert outcomes.count(True) == 1
    approved, actor_id = answers[outcomes.index(True)]
    saved = db.rows("SELECT is_confirmed, settled_by FROM proposals")
    assert saved == [(int(approved), actor_id)]
    decided = await db.run(lambda s: s.proposals.get(proposal_id))
    assert decided.settled_at == NOW + actor_id * MINUTE


async def test_new_proposal_is_allowed_after_a_decision(db: DatabaseHarness, organisation: int):
    await decide(db, await propose_exclusion(db, organisation), is_confirmed=False)
    assert await db.run(lambda s: s.proposals.list_open()) == []

    assert await propose_exclusion(db, organisation) == 2


@pytest.mark.parametrize(
    "change", ["settled_at = 1", "is_confirmed = 1", "is_confirmed = 2, settled_at = 1"]
)
async def test_constraints_reject_an_incomplete_decision(
    db: DatabaseHarness, organisation: int, change: str
):
    await propose_exclusion(db, organisation)
    with pytest.raises(INTEGRITY_ERRORS, match=r"(?i)check"):
        db.execute(f"UPDATE proposals SET {change}")


async def test_proposal_requires_an_existing_organisation(db: DatabaseHarness, organisation: int):
    with pytest.raises(INTEGRITY_ERRORS, match=r"(?i)foreign key"):
        await propose_exclusion(db, 404)


async def test_proposals_of_different_kinds_can_be_open_together(
    db: DatabaseHarness, organisation: int
):
    await propose_exclusion(db, organisation)
    vote = await db.run(
        lambda s: s.proposals.add(ProposalKind.VOTE, organisation, proposed_by=ANNA, now=NOW)
    )
    assert vote == 2

    await db.run(lambda s: s.proposals.drop_for_organisation(organisation, NOW))
    assert await db.run(lambda s: s.proposals.list_open()) == []
