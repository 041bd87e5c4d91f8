"""Mandates that were ended: each can be given back once, with the vote that went with it."""

from __future__ import annotations

import pytest

from bot.refusal import Refusal
from tests.support.database import MINUTE, NOW, Cabinet

LATER = NOW + MINUTE


@pytest.fixture
async def team(cabinet: Cabinet) -> tuple[int, int]:
    """The mandates of a director, who votes, and of a deputy."""
    director, deputy = await cabinet.people(2)
    organisation = await cabinet.enter_organisation()
    return await cabinet.admit(organisation, director), await cabinet.admit(organisation, deputy)


async def end(cabinet: Cabinet, mandate: int) -> int:
    return await cabinet.do(
        lambda s: s.mandates.end(
            s.mandates.get_holder(mandate), ended_by=2, reason="Уволен", now=LATER
        )
    )


async def give_back(cabinet: Cabinet, ended: int) -> bool:
    return await cabinet.do(
        lambda s: s.mandates.restore(s.mandates.get_ended(ended), restored_by=2, now=LATER)
    )


def acting(cabinet: Cabinet) -> list[tuple[int, int]]:
    return cabinet.rows("SELECT id, is_voting FROM representatives WHERE ended_at IS NULL")


async def test_the_vote_comes_back_with_the_mandate(cabinet: Cabinet, team: tuple[int, int]):
    director, deputy = team
    ended = await end(cabinet, director)
    await cabinet.do(lambda s: s.organisations.reassign_vacant_vote(1))
    assert acting(cabinet) == [(deputy, 1)]

    assert await give_back(cabinet, ended)
    assert acting(cabinet) == [(director, 1), (deputy, 0)]
    assert not await give_back(cabinet, ended)


async def test_a_deputy_comes_back_without_a_vote(cabinet: Cabinet, team: tuple[int, int]):
    director, deputy = team
    assert await give_back(cabinet, await end(cabinet, deputy))
    assert acting(cabinet) == [(director, 1), (deputy, 0)]


async def test_an_ended_mandate_is_not_ended_again(cabinet: Cabinet, team: tuple[int, int]):
    await end(cabinet, team[1])
    with pytest.raises(Refusal, match="mandate-over"):
        await end(cabinet, team[1])


async def test_nobody_comes_back_who_acts_again_or_was_forgotten(
    cabinet: Cabinet, team: tuple[int, int]
):
    first, second = [await end(cabinet, mandate) for mandate in team]
    await cabinet.admit(1, 1)
    await cabinet.do(lambda s: s.people.erase(2, LATER))

    assert not await give_back(cabinet, first)
    assert not await give_back(cabinet, second)
    assert cabinet.rows("SELECT reason FROM ended_mandates") == [("Уволен",), ("",)]
