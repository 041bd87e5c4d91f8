"""A group becomes a supergroup and goes on under another number: its posts follow it, once."""

from __future__ import annotations

import pytest

from bot.address import telegram_address
from bot.core.delivery.channel import SendFailure, SendOutcome
from bot.core.delivery.retry import decide_retry
from storage.outbox import Delivery, DeliveryState
from tests.scenarios.announcements.test_corrections import correct
from tests.scenarios.announcements.test_group_chats import TITLE, linked, posted
from tests.support import users
from tests.support.snapshots import played_once
from tests.support.steps.announcements import ANNA, BOSS, NEWS, address, gather
from tests.support.steps.live_cards import pass_time
from tests.support.world import BEGINNING, World

NOT_POSTED = f"{TITLE} — не опубликовано"


@pytest.fixture
@played_once
async def cluster(world: World) -> World:
    await gather(world)
    await address(world)
    return world


async def choose(world: World) -> int:
    """Let a group be among those that get it; return its number."""
    made = await linked(world)
    await world.says(BOSS, "/menu")
    await world.presses(BOSS, "Объявления", "№ 1", "Группы и каналы", TITLE, "К объявлению")
    return made


async def test_a_post_follows_its_group(cluster: World) -> None:
    made = await choose(cluster)
    upgraded = cluster.telegram.upgrade(made)
    await cluster.presses(BOSS, "Отправить сейчас")
    await pass_time(cluster, seconds=5)
    assert posted(cluster, upgraded.id) == [f"Объявление № 1\n\n{NEWS}"]
    await cluster.presses(BOSS, "По организациям", "Группы и каналы")
    assert f"{TITLE} — опубликовано" in cluster.screen(BOSS)
    cluster.telegram.appoint(ANNA, upgraded.id, "administrator")
    await cluster.settle()
    assert await cluster.rows("SELECT status FROM chats") == [("linked",)]


async def test_what_was_posted_before_is_corrected_by_a_new_post(cluster: World) -> None:
    made = await choose(cluster)
    await cluster.presses(BOSS, "Отправить сейчас")
    upgraded = cluster.telegram.upgrade(made)
    await correct(cluster, "Собрание в субботу.")
    for _ in range(4):
        await pass_time(cluster, seconds=5)
    [said] = posted(cluster, upgraded.id)
    assert said.startswith("Исправление к объявлению № 1\n\nСобрание в субботу.")
    await cluster.presses(BOSS, "Отозвать", "Да, отозвать")
    for _ in range(2):
        await pass_time(cluster, seconds=5)
    [left] = posted(cluster, upgraded.id)
    assert "отозвано организатором" in left
    assert any("Удалено из чатов: 3." in m["text"] for m in cluster.messages(BOSS))


async def test_it_is_not_followed_twice(cluster: World) -> None:
    made = await choose(cluster)
    again = cluster.telegram.upgrade(cluster.telegram.upgrade(made).id)
    await cluster.presses(BOSS, "Отправить сейчас")
    await pass_time(cluster, seconds=5)
    assert posted(cluster, again.id) == []
    await cluster.presses(BOSS, "По организациям", "Группы и каналы")
    assert NOT_POSTED in cluster.screen(BOSS)


async def test_two_rows_never_share_a_number(cluster: World) -> None:
    made = await choose(cluster)
    upgraded = cluster.telegram.upgrade(made)
    cluster.telegram.appoint(BOSS, upgraded.id, "administrator")
    await cluster.settle()
    await cluster.presses(BOSS, "Отправить сейчас")
    await pass_time(cluster, seconds=5)
    assert posted(cluster, upgraded.id) == []
    await cluster.presses(BOSS, "По организациям", "Группы и каналы")
    assert any(NOT_POSTED in m["text"] for m in cluster.messages(BOSS))


@pytest.mark.parametrize(
    ("telegram_id", "moved_to", "has_moved"),
    [(-5, users.APPLICANT, False), (users.APPLICANT, -6, False), (-5, -6, True)],
)
def test_only_a_group_moves_only_into_a_group_and_once(
    telegram_id: int, moved_to: int, has_moved: bool
) -> None:
    delivery = Delivery(
        1, 1, telegram_address(telegram_id), "ru", "must", "", 0, 0, 1, has_moved=has_moved
    )
    failure = SendFailure(SendOutcome.SURELY_NOT_SENT, new_chat_id=moved_to)
    verdict = decide_retry(delivery, failure, now=BEGINNING, jitter=0.5)
    assert (verdict.state, verdict.reason, verdict.new_chat_id) == (
        DeliveryState.FAILED,
        "migrated",
        None,
    )
