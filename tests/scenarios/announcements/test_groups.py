"""Linking Telegram groups and channels, and posting announcements there."""

from __future__ import annotations

import pytest

from bot.sandbox.telegram.faults import Fault
from tests.support.steps.announcements import (
    ANNA,
    ORGANISER,
    SECOND_ORGANISER,
    compose_announcement,
    set_up_audience,
)
from tests.support.steps.callbacks import OUTDATED_ALERT, dispatch_callbacks
from tests.support.steps.records import NOTICE, RECALLED, announce, delete, edit, texts, wait
from tests.support.web_client import telegram_user_browser
from tests.support.world import World


@pytest.fixture
async def cluster(world: World) -> World:
    await set_up_audience(world)
    return world


TITLE = "Кластер: новости"
IN_GROUP = ("В группу", TITLE, "Готово")


async def add_bot(world: World, status: str = "administrator", *, by: int = ORGANISER) -> int:
    group = world.telegram.add_group(TITLE, [ORGANISER, ANNA])
    world.telegram.set_bot_status(by, group.id, status)
    await wait(world)
    return group.id


@pytest.fixture
async def group(cluster: World) -> int:
    """The chat id of a linked group."""
    chat_id = await add_bot(cluster)
    await cluster.presses(SECOND_ORGANISER, "Публиковать")
    return chat_id


def posts(world: World, chat_id: int) -> list[str]:
    return [m["text"] for m in world.telegram.history(ORGANISER, chat_id) if not m["deleted"]]


async def test_a_post_has_no_button_that_acts(cluster: World, group: int) -> None:
    assert f"Бот стал администратором: группа «{TITLE}»" in cluster.screen(ORGANISER)
    await announce(cluster, *IN_GROUP, "С отметкой")
    [post] = cluster.telegram.history(ORGANISER, group)
    assert post["text"].startswith(NOTICE)
    assert post["buttons"] == [[{"text": "Открыть бота", "url": "https://t.me/veche_sandbox_bot"}]]
    assert "Доставлено: 2 из 2" in cluster.screen(ORGANISER), "a group is not counted"


async def test_a_channel_is_linked_in_the_same_way(cluster: World) -> None:
    channel = cluster.telegram.add_channel(TITLE, ORGANISER)
    cluster.telegram.set_bot_status(ORGANISER, channel.id, "administrator")
    await cluster.settle()
    assert f"канал «{TITLE}»" in cluster.screen(ORGANISER)
    await cluster.presses(ORGANISER, "Публиковать")
    await announce(cluster, *IN_GROUP)
    assert posts(cluster, channel.id) == [NOTICE]


async def test_a_post_is_added_corrected_and_removed_by_editing(cluster: World, group: int) -> None:
    await announce(cluster)
    assert posts(cluster, group) == []
    await edit(cluster, *IN_GROUP)
    assert posts(cluster, group) == [NOTICE]
    await edit(cluster, "Уведомить", text="Собрание в субботу.")
    await wait(cluster, minutes=10)
    [post] = posts(cluster, group)
    assert post.startswith("Собрание в субботу.")
    await edit(cluster, "В группу", TITLE, "Не нужно")
    [note] = posts(cluster, group)
    assert note.startswith(RECALLED)
    assert not texts(cluster, ANNA, RECALLED)


async def test_a_correction_on_the_page_keeps_the_post_in_an_unlinked_group(
    cluster: World, group: int
) -> None:
    await announce(cluster, *IN_GROUP)
    await cluster.presses(SECOND_ORGANISER, "Не публиковать")
    page = await telegram_user_browser(cluster, ORGANISER)
    await page.opens("/announcements/1")
    await page.presses("Изменить")
    await page.fills(announcement_text="Собрание в субботу.")
    await wait(cluster)
    [post] = posts(cluster, group)
    assert post.startswith("Собрание в субботу.")


async def test_a_declined_group_is_not_offered_in_the_form(cluster: World) -> None:
    await add_bot(cluster)
    assert "объявления не публикуются" in await cluster.presses(ORGANISER, "Не публиковать")
    await compose_announcement(cluster)
    assert "В группу" not in cluster.labels(ORGANISER)


async def test_a_group_unlinked_before_the_time_gets_no_post(cluster: World, group: int) -> None:
    cluster.clock.tick(hours=13)
    await announce(cluster, *IN_GROUP)
    await cluster.presses(SECOND_ORGANISER, "Не публиковать")
    await wait(cluster, hours=11)
    assert (cluster.screen(ANNA), posts(cluster, group)) == (NOTICE, [])


@pytest.mark.parametrize(("status", "by"), [("administrator", ANNA), ("member", ORGANISER)])
async def test_only_an_organisers_promotion_of_the_bot_is_offered(
    cluster: World, status: str, by: int
) -> None:
    await add_bot(cluster, status, by=by)
    assert not texts(cluster, ORGANISER, TITLE)
    assert await cluster.rows("SELECT * FROM group_chats") == []


async def test_only_five_undecided_groups_are_told_of(cluster: World) -> None:
    for _ in range(6):
        await add_bot(cluster)
    assert len(texts(cluster, SECOND_ORGANISER, TITLE)) == 5
    page = await telegram_user_browser(cluster, ORGANISER)
    assert (await page.opens("/groups")).count("ждёт решения") == 6


async def test_a_member_cannot_link_and_a_second_press_changes_nothing(cluster: World) -> None:
    await add_bot(cluster)
    link = cluster.messages(ORGANISER)[-1]["buttons"][0][0]["data"]
    [(alert, _)] = await dispatch_callbacks(cluster, ANNA, [link])
    assert alert == OUTDATED_ALERT
    await cluster.all_press(dict.fromkeys([ORGANISER, SECOND_ORGANISER], "Публиковать"))
    assert len(await cluster.rows("SELECT 1 FROM journal WHERE entry LIKE '%chat linked%'")) == 1


async def test_a_queued_offer_is_dropped_if_the_bot_has_left(cluster: World) -> None:
    cluster.telegram.faults.add(Fault("429", chat_id=SECOND_ORGANISER, retry_after=60))
    cluster.telegram.set_bot_status(ORGANISER, await add_bot(cluster), "left")
    await wait(cluster, minutes=2)
    assert not texts(cluster, SECOND_ORGANISER, TITLE)
    await cluster.presses(ORGANISER, "Публиковать")
    assert "больше не администратор" in cluster.alert(ORGANISER)


async def test_a_lost_group_is_reported_and_leaves_an_open_form(cluster: World, group: int) -> None:
    await compose_announcement(cluster)
    await cluster.presses(ORGANISER, *IN_GROUP)
    cluster.telegram.set_bot_status(ANNA, group, "kicked")
    await wait(cluster)
    assert f"больше не администратор: группа «{TITLE}»" in cluster.screen(SECOND_ORGANISER)
    await cluster.presses(ORGANISER, "Отправить")
    assert texts(cluster, ORGANISER, "Одного из выбранных вариантов больше нет")
    await cluster.presses(ORGANISER, "Не нужно", "Отправить")
    assert (cluster.screen(ANNA), posts(cluster, group)) == (NOTICE, [])

    cluster.telegram.set_bot_status(ORGANISER, group, "administrator")
    await wait(cluster)
    assert "Бот стал администратором" in cluster.screen(SECOND_ORGANISER)


async def test_groups_lost_at_the_same_time_are_each_reported(cluster: World, group: int) -> None:
    second = await add_bot(cluster)
    await cluster.presses(ORGANISER, "Публиковать")
    for chat_id in (group, second):
        cluster.telegram.set_bot_status(ORGANISER, chat_id, "left")
    await wait(cluster)
    assert len(texts(cluster, ORGANISER, "больше не администратор")) == 2


async def test_a_post_follows_a_group_that_became_a_supergroup(cluster: World, group: int) -> None:
    supergroup = cluster.telegram.upgrade_to_supergroup(group).id
    await announce(cluster, *IN_GROUP)
    assert posts(cluster, supergroup) == [NOTICE]
    cluster.telegram.set_bot_status(ANNA, supergroup, "administrator")
    await cluster.settle()
    assert await cluster.rows("SELECT status FROM group_chats") == [("linked",)]
    assert "Убрано из чатов: 3 из 3" in await delete(cluster)
    assert NOTICE not in posts(cluster, supergroup)


async def test_a_post_from_before_a_migration_is_listed_as_remaining(
    cluster: World, group: int
) -> None:
    await announce(cluster, *IN_GROUP)
    supergroup = cluster.telegram.upgrade_to_supergroup(group).id
    await edit(cluster, text="Собрание в субботу.")
    assert f"У кого могло остаться\n• {TITLE}" in await delete(cluster)
    [note] = posts(cluster, supergroup)
    assert note.startswith(RECALLED)


async def test_a_second_migration_is_not_followed(cluster: World, group: int) -> None:
    upgrade = cluster.telegram.upgrade_to_supergroup
    upgraded_twice = upgrade(upgrade(group).id)
    await announce(cluster, *IN_GROUP)
    assert (cluster.screen(ANNA), posts(cluster, upgraded_twice.id)) == (NOTICE, [])


async def test_a_migration_to_a_chat_that_is_not_linked_is_not_followed(
    cluster: World, group: int
) -> None:
    supergroup = cluster.telegram.upgrade_to_supergroup(group).id
    cluster.telegram.set_bot_status(ORGANISER, supergroup, "administrator")
    await cluster.settle()
    await announce(cluster, *IN_GROUP)
    assert (cluster.screen(ANNA), posts(cluster, supergroup)) == (NOTICE, [])
