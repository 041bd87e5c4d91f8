"""Notification preferences: quiet hours and muted announcement topics."""

from __future__ import annotations

from io import BytesIO
from zipfile import ZipFile

import pytest

from tests.support import users
from tests.support.steps.announcements import (
    ANNA,
    ANNOUNCEMENT_TEXT,
    BORIS,
    ORGANISER,
    prepare_announcement,
    set_up_audience,
)
from tests.support.steps.people import admit_organisation, download_personal_data
from tests.support.world import World

TO_FRIDAY_EVENING = {"days": 4, "hours": 10, "minutes": 30}  # 20:30
TO_TUESDAY_NINE = {"days": 3, "hours": 12, "minutes": 30}  # Monday is a public holiday


@pytest.fixture
async def cluster(world: World) -> World:
    await set_up_audience(world)
    return world


async def open_preferences(world: World, person: int) -> str:
    await world.says(person, "/menu")
    return await world.presses(person, "Настройки", "Уведомления")


def count_received(world: World, person: int) -> int:
    return sum(ANNOUNCEMENT_TEXT in m["text"] for m in world.messages(person))


async def test_person_without_quiet_hours_receives_announcements_at_night(cluster: World) -> None:
    assert "ждут конца тихих часов" in await open_preferences(cluster, ANNA)
    assert "приходят в любое время" in await cluster.presses(ANNA, "Получать в любое время")
    cluster.clock.tick(**TO_FRIDAY_EVENING)
    await prepare_announcement(cluster)
    sent_card = await cluster.presses(ORGANISER, "Отправить после тихих часов")
    cluster.clock.tick(seconds=3)
    await cluster.settle()
    assert (count_received(cluster, ANNA), count_received(cluster, BORIS)) == (1, 0)
    assert "ждёт конца тихих часов" in sent_card
    assert "Ждут конца тихих часов: 1" in cluster.screen(ORGANISER)
    cluster.clock.tick(**TO_TUESDAY_NINE)
    await cluster.settle()
    assert (count_received(cluster, ANNA), count_received(cluster, BORIS)) == (1, 1)
    assert "ждут конца тихих часов" in await restore_quiet_hours(cluster)


async def restore_quiet_hours(world: World) -> str:
    await open_preferences(world, ANNA)
    return await world.presses(ANNA, "Ждать конца тихих часов")


async def test_muted_topic_is_not_delivered_and_is_counted_on_the_card(
    cluster: World,
) -> None:
    await open_preferences(cluster, ANNA)
    reply = await cluster.presses(ANNA, "Отключить: проекты")
    assert "проекты — отключены" in reply
    assert "общие — приходят" in reply
    card = await prepare_announcement(cluster)
    assert "Тема: общие" in card
    assert "отключил" not in card
    card = await cluster.presses(ORGANISER, "Тема: общие", "проекты")
    assert "Тема: проекты" in card
    assert "Получат: 1 человек из 1 организации" in card
    assert "1 человек отключил эту тему и не получит объявление." in card
    await cluster.presses(ORGANISER, "Сделать срочным", "Отправить сейчас")
    assert "Его сразу получит 1 человек" in cluster.screen(ORGANISER)
    await cluster.presses(ORGANISER, "Да, отправить сразу")
    assert (count_received(cluster, ANNA), count_received(cluster, BORIS)) == (0, 1)
    await prepare_announcement(cluster)
    await cluster.presses(ORGANISER, "Отправить сейчас")
    assert (count_received(cluster, ANNA), count_received(cluster, BORIS)) == (1, 2)


async def test_sending_is_refused_when_everyone_muted_the_topic(cluster: World) -> None:
    for person in (ANNA, BORIS):
        await open_preferences(cluster, person)
        await cluster.presses(person, "Отключить: общие")
    await prepare_announcement(cluster)
    await cluster.presses(ORGANISER, "Отправить сейчас")
    assert "Отправлять некому" in cluster.alert(ORGANISER)
    assert "2 человека отключили эту тему и не получат объявление." in cluster.screen(ORGANISER)
    await cluster.presses(ANNA, "Включить: общие")
    await cluster.presses(ORGANISER, "Отправить сейчас")
    assert (count_received(cluster, ANNA), count_received(cluster, BORIS)) == (1, 0)


async def test_organisation_that_muted_the_topic_is_on_the_phone_list(cluster: World) -> None:
    await open_preferences(cluster, ANNA)
    await cluster.presses(ANNA, "Отключить: общие")
    await prepare_announcement(cluster)
    await cluster.presses(ORGANISER, "Отправить сейчас", "По организациям")
    name = users.participant(2).short_name
    assert name in await cluster.presses(ORGANISER, "Кому позвонить")
    await cluster.presses(ORGANISER, "К объявлению", "По организациям", "Таблица (XLSX)")
    document = cluster.messages(ORGANISER)[-1]["document"]
    content = cluster.telegram.find_file(document["file_id"]).content
    with ZipFile(BytesIO(content)) as workbook:
        cell_texts = workbook.read("xl/sharedStrings.xml").decode()
    assert "нет представителя или тема отключена" in cell_texts


async def test_preferences_open_from_announcement_without_replacing_it(cluster: World) -> None:
    await prepare_announcement(cluster)
    await cluster.presses(ORGANISER, "Отправить сейчас")
    assert "Обычные объявления" in await cluster.presses(ANNA, "Уведомления")
    assert count_received(cluster, ANNA) == 1
    restarted = await cluster.restart()
    assert "мероприятия — отключены" in await restarted.presses(ANNA, "Отключить: мероприятия")
    await restarted.app.close()


async def test_withdrawal_reaches_person_who_later_muted_the_topic(cluster: World) -> None:
    await prepare_announcement(cluster)
    await cluster.presses(ORGANISER, "Отправить сейчас")
    await open_preferences(cluster, ANNA)
    await cluster.presses(ANNA, "Отключить: общие")
    await cluster.presses(ORGANISER, "Отозвать", "Да, отозвать")
    await cluster.settle()
    assert count_received(cluster, ANNA) == 0
    assert "отозвано" in str([m["text"] for m in cluster.messages(ANNA)])


async def test_observers_have_preferences_and_non_recipients_do_not(
    cluster: World,
) -> None:
    observer = users.STRANGER
    await admit_organisation(cluster, users.participant(24), person=observer)
    assert "Темы объявлений" in await open_preferences(cluster, observer)
    await cluster.says(ORGANISER, "/menu")
    assert "Уведомления" not in cluster.labels(ORGANISER)
    await cluster.starts(users.FOREIGNER)
    for person in (ORGANISER, users.FOREIGNER):
        last_message_id = cluster.messages(person)[-1]["message_id"]
        for data in ("io", "ib", "iq:0", "im:general:1"):
            cluster.telegram.press(person, last_message_id, data)
            cluster.clock.tick(seconds=10)
            await cluster.settle()
        assert cluster.alert(person).startswith(("Эта кнопка устарела", "This button has expired"))
    assert await cluster.rows("SELECT * FROM muted_topics") == []
    assert await cluster.rows("SELECT id FROM people WHERE keeps_quiet_hours = 0") == []


async def test_preferences_in_english(cluster: World) -> None:
    await cluster.says(ANNA, "/language")
    await cluster.presses(ANNA, "English", "Settings", "Notifications")
    assert "none are delivered from 20:00 to 09:00 or on days off" in cluster.screen(ANNA)
    assert "projects — muted" in await cluster.presses(ANNA, "Mute: projects")
    assert "projects — on" in await cluster.presses(ANNA, "Unmute: projects")
    assert "delivered at any time" in await cluster.presses(ANNA, "Deliver at any time")


async def test_preferences_are_exported_and_erased_with_personal_data(cluster: World) -> None:
    await open_preferences(cluster, ANNA)
    await cluster.presses(ANNA, "Отключить: проекты", "Получать в любое время")
    assert "проекты — отключены" in await download_personal_data(cluster, ANNA)
    await cluster.says(ANNA, "/forget")
    await cluster.presses(ANNA, "Да, стереть")
    assert await cluster.rows("SELECT * FROM muted_topics") == []
    assert await cluster.rows("SELECT id FROM people WHERE keeps_quiet_hours = 0") == []
