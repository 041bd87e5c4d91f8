"""Preparing, editing, scheduling and opening a ballot."""

from __future__ import annotations

import pytest

from tests.support import users
from tests.support.steps.ballots import (
    TITLE,
    VOTER_BASE,
    add_voters,
    draft_ballot,
)
from tests.support.world import World

VOTER_2, VOTER_3, VOTER_4 = VOTER_BASE + 2, VOTER_BASE + 3, VOTER_BASE + 4


@pytest.fixture
async def cluster(world: World) -> World:
    """Three voting organisations."""
    await add_voters(world, 2, 3, 4)
    return world


async def test_scheduled_ballot_opens_when_due(cluster: World) -> None:
    await draft_ballot(cluster, opens="4 марта 9:00")
    reply = await cluster.presses(users.ORGANISER, "Назначить открытие")
    assert "откроется 4 марта 2026 г., среда, 09:00 (НСК)" in reply
    assert "Открыто голосование" not in cluster.screen(VOTER_2)
    await cluster.says(VOTER_2, "/ballots")
    upcoming_card = await cluster.presses(VOTER_2, TITLE)
    assert "откроется 4 марта, 09:00" in upcoming_card
    assert "За" not in cluster.labels(VOTER_2)
    cluster.clock.tick(days=2)
    await cluster.settle()
    assert "Открыто голосование № 1" in cluster.screen(VOTER_2)


async def test_opening_can_be_cancelled_and_ballot_deleted(cluster: World) -> None:
    await draft_ballot(cluster, opens="4 марта 9:00")
    await cluster.presses(users.ORGANISER, "Назначить открытие", "Карточка голосования")
    receipt = await cluster.presses(users.ORGANISER, "Отменить открытие")
    assert "отменено" in receipt
    cluster.clock.tick(days=1, hours=1)
    await cluster.settle()
    assert "Открыто голосование" not in cluster.screen(VOTER_2)
    await cluster.presses(users.ORGANISER, "Карточка голосования", "Удалить")
    assert "удалено" in await cluster.presses(users.ORGANISER, "Да, удалить")
    assert TITLE not in await cluster.says(users.ORGANISER, "/ballots")
    assert "Голосований пока нет" in await cluster.says(VOTER_2, "/ballots")


async def test_editing_a_prepared_ballot_invalidates_its_old_buttons(
    cluster: World,
) -> None:
    await draft_ballot(cluster)
    old_callback = cluster.messages(users.ORGANISER)[-1]["buttons"][0][0]["data"]
    assert "Проверьте ответы" in await cluster.presses(users.ORGANISER, "Изменить")
    await cluster.presses(users.ORGANISER, "Вопрос")
    screen_text = await cluster.says(users.ORGANISER, "Согласовать второй проект")
    assert "Согласовать второй проект" in screen_text
    cluster.telegram.press(
        users.ORGANISER, cluster.messages(users.ORGANISER)[-1]["message_id"], old_callback
    )
    await cluster.settle()
    assert "его удалили" in cluster.alert(users.ORGANISER)
    await cluster.says(users.ORGANISER, "/ballots")
    await cluster.presses(users.ORGANISER, TITLE, "Открыть сейчас")
    assert "Открыто голосование № 1" in cluster.screen(VOTER_2)


async def test_ballot_has_no_number_before_it_opens(cluster: World) -> None:
    await draft_ballot(cluster)
    await draft_ballot(cluster)
    await cluster.presses(users.ORGANISER, "Открыть сейчас")
    listing = await cluster.says(users.ORGANISER, "/ballots")
    assert " · готовится" in listing
    assert "№" not in await cluster.presses(users.ORGANISER, "готовится")


async def test_scheduled_ballot_does_not_open_after_its_deadline(
    cluster: World,
) -> None:
    await draft_ballot(cluster, opens="4 марта 9:00", closes="4 марта 12:00")
    await cluster.presses(users.ORGANISER, "Назначить открытие")
    cluster.clock.tick(days=5)
    await cluster.settle()
    for organiser in (users.ORGANISER, users.SECOND_ORGANISER):
        assert "не открылось" in cluster.screen(organiser)
        assert "должно закрыться позже, чем откроется" in cluster.screen(organiser)
    assert "Открыто" not in cluster.screen(VOTER_2)
    await cluster.presses(users.ORGANISER, "Карточка голосования", "Изменить")
    prompt = await cluster.presses(users.ORGANISER, "Готово")
    assert "Когда открыть?" in prompt


async def test_double_press_opens_one_ballot(cluster: World) -> None:
    await draft_ballot(cluster)
    last_message_id = cluster.messages(users.ORGANISER)[-1]["message_id"]
    for _ in range(2):
        cluster.telegram.press_label(users.ORGANISER, last_message_id, "Открыть сейчас")
    await cluster.settle()
    opened = [m for m in cluster.messages(VOTER_2) if "Открыто голосование" in m["text"]]
    assert len(opened) == 1
    assert "уже назначено или открыто" in cluster.alert(users.ORGANISER)
