"""Handing over an organisation's vote requires both representatives to agree."""

from __future__ import annotations

import pytest

from tests.support.snapshots import cached_step
from tests.support.steps.ballots import VOTER_BASE, add_representative, add_voters
from tests.support.world import World

VOTE_HOLDER, RECIPIENT, OTHER_COLLEAGUE = VOTER_BASE + 2, VOTER_BASE + 92, VOTER_BASE + 93
VOTE_HOLDER_QUERY = "SELECT person_id FROM representatives WHERE is_voting = 1"


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    """An organisation with three representatives, the first of whom votes."""
    await add_voters(world, 2)
    await add_representative(world, 2, RECIPIENT)
    await add_representative(world, 2, OTHER_COLLEAGUE)
    return world


async def _offer_handover(world: World, recipient: int = RECIPIENT) -> str:
    await world.says(VOTE_HOLDER, "/organisation")
    prompt = await world.presses(
        VOTE_HOLDER, "Представители: 3", f"Человек {recipient}", "Передать роль"
    )
    assert "Сначала нужно согласие коллеги" in prompt
    return await world.presses(VOTE_HOLDER, "Да, предложить роль")


async def test_accepted_handover_moves_the_vote_and_notifies_colleagues(cluster: World) -> None:
    before = await cluster.rows(VOTE_HOLDER_QUERY)
    assert "Пока он не согласился, основной представитель — вы" in await _offer_handover(cluster)
    assert await cluster.rows(VOTE_HOLDER_QUERY) == before
    restarted = await cluster.restart()
    assert "ответить, станете ли вы основным представителем" in await restarted.says(
        RECIPIENT, "/desk"
    )
    await restarted.presses(RECIPIENT, "Ответить о роли", "Стать основным")
    assert await restarted.rows(VOTE_HOLDER_QUERY) != before
    for person in (VOTE_HOLDER, RECIPIENT, OTHER_COLLEAGUE):
        assert f"Основной представитель теперь — Человек {RECIPIENT}" in restarted.screen(person)
    [(last_entry,)] = await restarted.rows("SELECT entry FROM journal ORDER BY id DESC LIMIT 1")
    assert '"action":"vote handed over"' in str(last_entry)
    await restarted.app.close()


async def test_declined_handover_does_not_move_the_vote(cluster: World) -> None:
    before = await cluster.rows(VOTE_HOLDER_QUERY)
    await _offer_handover(cluster)
    await cluster.presses(RECIPIENT, "Отказаться")
    assert "основной представитель остаётся прежним" in cluster.screen(VOTE_HOLDER)
    assert await cluster.rows(VOTE_HOLDER_QUERY) == before


async def test_withdrawn_offer_cannot_be_accepted(cluster: World) -> None:
    before = await cluster.rows(VOTE_HOLDER_QUERY)
    await _offer_handover(cluster)
    await cluster.presses(VOTE_HOLDER, "Не передавать")
    assert "больше не передаёт эту роль" in cluster.screen(RECIPIENT)
    await cluster.presses(RECIPIENT, "Стать основным")
    assert "больше не действует" in cluster.alert(RECIPIENT)
    assert await cluster.rows(VOTE_HOLDER_QUERY) == before


async def test_only_one_offer_is_open_and_only_its_recipient_can_answer(cluster: World) -> None:
    before = await cluster.rows(VOTE_HOLDER_QUERY)
    await _offer_handover(cluster)
    for person, data in (
        (OTHER_COLLEAGUE, "gt:1"),
        (VOTE_HOLDER, "gt:1"),
        (OTHER_COLLEAGUE, "gk:1"),
        (OTHER_COLLEAGUE, "gw:1"),
    ):
        message_id = cluster.messages(person)[-1]["message_id"]
        cluster.telegram.press(person, message_id, data)
        await cluster.settle()
        assert "отвечает другой человек" in cluster.alert(person)
    await cluster.says(VOTE_HOLDER, "/organisation")
    screen_text = await cluster.presses(
        VOTE_HOLDER, "Представители: 3", f"Человек {OTHER_COLLEAGUE}", "Передать роль"
    )
    assert f"Ответить должен ваш коллега: Человек {RECIPIENT}" in screen_text
    assert await cluster.rows(VOTE_HOLDER_QUERY) == before
