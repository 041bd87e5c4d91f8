"""The vote of an organisation passes to a colleague only when both want it."""

from __future__ import annotations

import pytest

from tests.support.snapshots import played_once
from tests.support.steps.ballots import FIRST, seat, seat_voters
from tests.support.world import World

GIVER, TAKER, THIRD = FIRST + 2, FIRST + 92, FIRST + 93
VOTING = "SELECT person_id FROM representatives WHERE is_voting = 1"


@pytest.fixture
@played_once
async def cluster(world: World) -> World:
    """An organisation with three representatives; the first one votes."""
    await seat_voters(world, 2)
    await seat(world, 2, TAKER)
    await seat(world, 2, THIRD)
    return world


async def _offer(world: World, to: int = TAKER) -> str:
    await world.says(GIVER, "/organisation")
    asked = await world.presses(GIVER, "Представители: 3", f"Человек {to}", "Передать роль")
    assert "Сначала нужно согласие коллеги" in asked
    return await world.presses(GIVER, "Да, предложить роль")


async def test_the_colleague_takes_the_vote_and_everybody_is_told(cluster: World) -> None:
    before = await cluster.rows(VOTING)
    assert "Пока он не согласился, основной представитель — вы" in await _offer(cluster)
    assert await cluster.rows(VOTING) == before
    again = await cluster.restart()
    assert "ответить, станете ли вы основным представителем" in await again.says(TAKER, "/desk")
    await again.presses(TAKER, "Ответить о роли", "Стать основным")
    assert await again.rows(VOTING) != before
    for person in (GIVER, TAKER, THIRD):
        assert f"Основной представитель теперь — Человек {TAKER}" in again.screen(person)
    await again.app.close()


async def test_a_colleague_who_declines_leaves_the_vote_where_it_was(cluster: World) -> None:
    before = await cluster.rows(VOTING)
    await _offer(cluster)
    await cluster.presses(TAKER, "Отказаться")
    assert "основной представитель остаётся прежним" in cluster.screen(GIVER)
    assert await cluster.rows(VOTING) == before


async def test_what_was_taken_back_cannot_be_taken_any_more(cluster: World) -> None:
    before = await cluster.rows(VOTING)
    await _offer(cluster)
    await cluster.presses(GIVER, "Не передавать")
    assert "больше не передаёт эту роль" in cluster.screen(TAKER)
    await cluster.presses(TAKER, "Стать основным")
    assert "больше не действует" in cluster.alert(TAKER)
    assert await cluster.rows(VOTING) == before


async def test_one_offer_at_a_time_and_only_its_colleague_answers(cluster: World) -> None:
    before = await cluster.rows(VOTING)
    await _offer(cluster)
    for person, data in ((THIRD, "gt:1"), (GIVER, "gt:1"), (THIRD, "gk:1"), (THIRD, "gw:1")):
        newest = cluster.messages(person)[-1]["message_id"]
        cluster.telegram.press(person, newest, data)
        await cluster.settle()
        assert "отвечает другой человек" in cluster.alert(person)
    await cluster.says(GIVER, "/organisation")
    shown = await cluster.presses(GIVER, "Представители: 3", f"Человек {THIRD}", "Передать роль")
    assert f"Ответить должен ваш коллега: Человек {TAKER}" in shown
    assert await cluster.rows(VOTING) == before
