"""Delivery to a group that Telegram has migrated to a supergroup with a new chat id."""

from __future__ import annotations

import pytest

from bot.address import telegram_address
from bot.core.delivery.channel import SendFailure, SendOutcome
from bot.core.delivery.retry import decide_retry
from storage.outbox import Delivery, DeliveryState
from tests.scenarios.announcements.test_corrections import correct_announcement
from tests.scenarios.announcements.test_group_chats import GROUP_TITLE, chat_posts, link_group
from tests.support import users
from tests.support.snapshots import cached_step
from tests.support.steps.announcements import (
    ANNA,
    ANNOUNCEMENT_TEXT,
    ORGANISER,
    prepare_announcement,
    set_up_audience,
)
from tests.support.steps.live_cards import advance_time
from tests.support.world import START_TIME, World

NOT_POSTED = f"{GROUP_TITLE}\nне опубликовано"


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    await set_up_audience(world)
    await prepare_announcement(world)
    return world


async def add_group_to_audience(world: World) -> int:
    """Link a group, add it to the audience and return its chat id."""
    chat_id = await link_group(world)
    await world.says(ORGANISER, "/menu")
    await world.presses(
        ORGANISER, "Объявления", "№ 1", "Группы и каналы", GROUP_TITLE, "К объявлению"
    )
    return chat_id


async def test_post_is_redirected_to_the_supergroup(cluster: World) -> None:
    chat_id = await add_group_to_audience(cluster)
    upgraded = cluster.telegram.upgrade_to_supergroup(chat_id)
    await cluster.presses(ORGANISER, "Отправить сейчас")
    await advance_time(cluster, seconds=5)
    assert chat_posts(cluster, upgraded.id) == [f"{ANNOUNCEMENT_TEXT}\n\nОбъявление № 1"]
    await cluster.presses(ORGANISER, "По организациям", "Группы и каналы")
    assert f"{GROUP_TITLE}\nопубликовано" in cluster.screen(ORGANISER)
    cluster.telegram.set_bot_status(ANNA, upgraded.id, "administrator")
    await cluster.settle()
    assert await cluster.rows("SELECT status FROM chats") == [("linked",)]


async def test_post_sent_before_migration_is_corrected_by_new_post(cluster: World) -> None:
    chat_id = await add_group_to_audience(cluster)
    await cluster.presses(ORGANISER, "Отправить сейчас")
    upgraded = cluster.telegram.upgrade_to_supergroup(chat_id)
    await correct_announcement(cluster, "Собрание в субботу.")
    for _ in range(4):
        await advance_time(cluster, seconds=5)
    [post] = chat_posts(cluster, upgraded.id)
    assert post.startswith("Исправление к объявлению № 1\n\nСобрание в субботу.")
    await cluster.presses(ORGANISER, "Отозвать", "Да, отозвать")
    for _ in range(2):
        await advance_time(cluster, seconds=5)
    [remaining] = chat_posts(cluster, upgraded.id)
    assert "отозвано организатором" in remaining
    assert any("Удалено из чатов: 3" in m["text"] for m in cluster.messages(ORGANISER))


async def test_second_migration_is_not_followed(cluster: World) -> None:
    chat_id = await add_group_to_audience(cluster)
    upgraded_twice = cluster.telegram.upgrade_to_supergroup(
        cluster.telegram.upgrade_to_supergroup(chat_id).id
    )
    await cluster.presses(ORGANISER, "Отправить сейчас")
    await advance_time(cluster, seconds=5)
    assert chat_posts(cluster, upgraded_twice.id) == []
    await cluster.presses(ORGANISER, "По организациям", "Группы и каналы")
    assert NOT_POSTED in cluster.screen(ORGANISER)


async def test_migration_to_already_known_chat_id_fails_delivery(cluster: World) -> None:
    chat_id = await add_group_to_audience(cluster)
    upgraded = cluster.telegram.upgrade_to_supergroup(chat_id)
    cluster.telegram.set_bot_status(ORGANISER, upgraded.id, "administrator")
    await cluster.settle()
    await cluster.presses(ORGANISER, "Отправить сейчас")
    await advance_time(cluster, seconds=5)
    assert chat_posts(cluster, upgraded.id) == []
    await cluster.presses(ORGANISER, "По организациям", "Группы и каналы")
    assert any(NOT_POSTED in m["text"] for m in cluster.messages(ORGANISER))


@pytest.mark.parametrize(
    ("telegram_id", "moved_to", "has_moved"),
    [(-5, users.APPLICANT, False), (users.APPLICANT, -6, False), (-5, -6, True)],
)
def test_redirect_fails_for_private_chats_and_second_migration(
    telegram_id: int, moved_to: int, has_moved: bool
) -> None:
    delivery = Delivery(1, 1, telegram_address(telegram_id), "ru", "", 0, 0, 1, has_moved=has_moved)
    failure = SendFailure(SendOutcome.SURELY_NOT_SENT, new_chat_id=moved_to)
    verdict = decide_retry(delivery, failure, now=START_TIME, jitter=0.5)
    assert (verdict.state, verdict.reason, verdict.new_chat_id) == (
        DeliveryState.FAILED,
        "migrated",
        None,
    )
