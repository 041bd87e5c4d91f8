"""An announcement is stopped by an organiser, or automatically when Telegram rejects it."""

from __future__ import annotations

import pytest

from bot.sandbox.telegram.faults import Fault
from tests.support import users
from tests.support.steps.announcements import ANNA, BORIS, BOSS, NEWS, SECOND, address, gather
from tests.support.steps.live_cards import pass_time, send_with_trouble
from tests.support.steps.people import accepted
from tests.support.world import World

REFUSED = "Bad Request: wrong file identifier specified"


@pytest.fixture
async def cluster(world: World) -> World:
    await gather(world)
    return world


async def test_a_stop_asks_first_and_leaves_what_was_sent(cluster: World) -> None:
    await send_with_trouble(cluster)
    asked = await cluster.presses(BOSS, "Остановить")
    assert "Ещё не отправленные сообщения (1) не уйдут" in asked
    await cluster.presses(BOSS, "К объявлению", "Остановить", "Да, остановить")
    await pass_time(cluster, hours=1)
    assert NEWS in cluster.screen(ANNA)
    assert NEWS not in str(cluster.messages(BORIS))
    card, report = (message["text"] for message in cluster.messages(BOSS)[-2:])
    assert "Рассылка остановлена: 2 марта 2026 г." in card
    assert "Не отправлено, потому что рассылку остановили: 1." in report
    acts = await cluster.rows("SELECT entry FROM journal WHERE entry LIKE '%announcement stopped%'")
    assert len(acts) == 1


async def test_a_stopped_announcement_can_be_withdrawn(cluster: World) -> None:
    await send_with_trouble(cluster)
    await cluster.presses(BOSS, "Остановить", "Да, остановить")
    await cluster.presses(BOSS, "Отозвать", "Да, отозвать")
    await pass_time(cluster, hours=1)
    assert NEWS not in str(cluster.messages(BORIS))
    assert "отозвано" in cluster.screen(BOSS)


async def test_of_two_organisers_one_has_the_effect_and_both_see_it(cluster: World) -> None:
    await send_with_trouble(cluster)
    await cluster.says(SECOND, "/menu")
    await cluster.presses(SECOND, "Объявления", "№ 1")
    await cluster.presses(SECOND, "Остановить")
    await cluster.presses(BOSS, "Остановить", "Да, остановить")
    await cluster.presses(SECOND, "Да, остановить")
    assert "уже остановили" in cluster.alert(SECOND)
    for person in (BOSS, SECOND):
        assert "Рассылка остановлена:" in cluster.screen(person)
    acts = await cluster.rows("SELECT entry FROM journal WHERE entry LIKE '%announcement stopped%'")
    assert len(acts) == 1


async def test_a_fully_sent_announcement_cannot_be_stopped(cluster: World) -> None:
    await address(cluster)
    await cluster.presses(BOSS, "Отправить сейчас")
    newest = cluster.messages(BOSS)[-1]["message_id"]
    for data in ("wq:1", "wx:1"):
        cluster.telegram.press(BOSS, newest, data)
        await cluster.settle()
        assert "больше нечего" in cluster.alert(BOSS)


async def test_nobody_but_organisers_stops_a_campaign(cluster: World) -> None:
    await cluster.says(users.STRANGER, "/start")
    await send_with_trouble(cluster)
    for person in (users.STRANGER, ANNA):
        for data in ("wq:1", "wx:1"):
            cluster.telegram.press(person, cluster.messages(person)[-1]["message_id"], data)
            await cluster.settle()
            assert "устарела" in cluster.alert(person)
    assert await cluster.rows("SELECT stopped_at FROM announcements") == [(None,)]


async def test_what_telegram_refuses_for_three_people_is_stopped(
    cluster: World,
) -> None:
    others = (users.STRANGER, users.STRANGER + 1)
    for person, number in zip(others, (3, 4), strict=True):
        await accepted(cluster, users.participant(number), person=person)
    await address(cluster)
    faults = cluster.telegram.faults
    faults.add(Fault("429", method="sendmessage", chat_id=BORIS, retry_after=60))
    for person in (ANNA, *others):
        faults.add(Fault("400", chat_id=person, times=2, description=REFUSED))
    await cluster.presses(BOSS, "Отправить сейчас")
    await pass_time(cluster, minutes=5)
    [notice] = [m["text"] for m in cluster.messages(BOSS) if "Telegram отказался" in m["text"]]
    assert "остановлена. Telegram отказался принять его" in notice
    assert "Ответ Telegram: «Wrong file identifier specified»" in notice
    assert NEWS not in str(cluster.messages(BORIS))
    card = await cluster.presses(BOSS, "К объявлению")
    assert "Рассылка остановлена:" in card
    assert "Не отправлено, потому что рассылку остановили: 1." in card
    acts = await cluster.rows("SELECT entry FROM journal WHERE entry LIKE '%announcement stopped%'")
    assert len(acts) == 1


async def test_it_is_stopped_in_english_too(cluster: World) -> None:
    await send_with_trouble(cluster)
    await cluster.says(BOSS, "/language")
    await cluster.presses(BOSS, "English")
    await cluster.says(BOSS, "/menu")
    await cluster.presses(BOSS, "Announcements", "No. 1")
    await cluster.presses(BOSS, "Stop", "Yes, stop")
    assert "Not sent because sending was stopped: 1." in cluster.screen(BOSS)
