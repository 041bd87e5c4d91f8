"""Inquiries about an announcement and the organisers' answers."""

from __future__ import annotations

import pytest

from bot.sandbox.demo.cluster import start_and_consent
from tests.support import users
from tests.support.snapshots import cached_step
from tests.support.steps.announcements import (
    ANNA,
    ANNOUNCEMENT_TEXT,
    BORIS,
    ORGANISER,
    SECOND_ORGANISER,
    send_announcement,
    set_up_audience,
)
from tests.support.steps.people import download_personal_data
from tests.support.world import World

QUESTION, ANSWER = "Нужен ли пропуск?", "Пропуск закажем сами."
ORGANISATION = users.participant(2).short_name


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    """Two members have received an announcement."""
    await set_up_audience(world)
    await send_announcement(world)
    return world


async def send_inquiry(world: World, text: str = QUESTION, *, person: int = ANNA) -> str:
    await world.presses(person, "Спросить организаторов")
    return await world.says(person, text)


def texts_containing(world: World, person: int, fragment: str) -> list[str]:
    return [m["text"] for m in world.messages(person) if fragment in m["text"]]


async def test_inquiry_reaches_all_organisers_and_is_answered_anonymously(
    cluster: World,
) -> None:
    receipt = await send_inquiry(cluster)
    assert "Сообщение № 1 передано организаторам" in receipt
    assert texts_containing(cluster, ANNA, ANNOUNCEMENT_TEXT), "the announcement stays as it was"
    for organiser in (ORGANISER, SECOND_ORGANISER):
        card = cluster.screen(organiser)
        assert "Сообщение № 1 организаторам" in card
        assert "О чём: объявление № 1 «Собрание переносится на" in card
        assert f"Борис Заречный, {ORGANISATION}" in card
        assert QUESTION in card
    await cluster.presses(SECOND_ORGANISER, "Ответить")
    card = await cluster.says(SECOND_ORGANISER, ANSWER)
    assert f"Ответ: Пётр Кластеров, 2 марта 2026 г., понедельник, 10:00 (НСК)\n{ANSWER}" in card
    answer = cluster.screen(ANNA)
    assert answer.startswith("Ответ организаторов на ваше сообщение № 1")
    assert ANSWER in answer
    assert QUESTION in answer
    assert "Кластеров" not in answer
    assert "Ответ на сообщение № 1: Пётр Кластеров" in cluster.screen(ORGANISER)
    assert ANSWER in cluster.screen(ORGANISER)
    assert not texts_containing(cluster, BORIS, QUESTION)


async def test_second_organiser_sees_the_first_answer_and_can_add_to_it(cluster: World) -> None:
    await send_inquiry(cluster)
    await cluster.presses(ORGANISER, "Ответить")
    await cluster.presses(SECOND_ORGANISER, "Ответить")
    await cluster.says(ORGANISER, ANSWER)
    conflict = await cluster.says(SECOND_ORGANISER, "Пропуск не нужен")
    assert "уже есть ответ: Ольга Секретарёва. Его можно дополнить" in conflict
    assert ANSWER in conflict
    assert not texts_containing(cluster, ANNA, "Пропуск не нужен")
    await cluster.presses(SECOND_ORGANISER, "Дополнить ответ")
    await cluster.says(SECOND_ORGANISER, "Вход со двора")
    assert "Вход со двора" in cluster.screen(ANNA)
    assert "Вход со двора" in cluster.screen(ORGANISER)
    old_card = next(m for m in cluster.messages(ORGANISER) if "Сообщение № 1" in m["text"])
    cluster.telegram.press(ORGANISER, old_card["message_id"], "qr:1")
    await cluster.settle()
    assert "уже есть ответ" in cluster.alert(ORGANISER)


async def test_open_inquiry_is_a_task_for_every_organiser(cluster: World) -> None:
    await send_inquiry(cluster)
    for organiser in (ORGANISER, SECOND_ORGANISER):
        tasks = await cluster.says(organiser, "/desk")
        assert f"ответить на сообщение № 1: {ORGANISATION}" in tasks
    await cluster.presses(ORGANISER, "Сообщение № 1", "Ответить")
    await cluster.says(ORGANISER, ANSWER)
    assert "сообщение № 1" not in await cluster.says(SECOND_ORGANISER, "/desk")
    assert "сообщение" not in await cluster.says(ANNA, "/desk")


async def test_open_inquiries_are_limited_to_five(cluster: World) -> None:
    for number in range(5):
        cluster.clock.tick(minutes=1)
        await send_inquiry(cluster, f"Вопрос {number}")
    await cluster.presses(ANNA, "Спросить организаторов")
    assert "Без ответа уже 5 ваших сообщений" in cluster.alert(ANNA)
    await cluster.presses(ORGANISER, "Ответить")
    await cluster.says(ORGANISER, ANSWER)
    assert "передан" in await send_inquiry(cluster, "И ещё")


async def test_erasure_does_not_reset_the_inquiry_limit(cluster: World) -> None:
    for number in range(5):
        cluster.clock.tick(minutes=1)
        await send_inquiry(cluster, f"Вопрос {number}")
    await cluster.says(ANNA, "/forget")
    await cluster.presses(ANNA, "Да, стереть")
    await start_and_consent(cluster, ANNA)
    await cluster.presses(ANNA, "Спросить организаторов")
    assert "Без ответа уже 5 ваших сообщений" in cluster.alert(ANNA)
    assert str(ANNA) not in str(await cluster.rows("SELECT * FROM rate_limit_events"))
    cluster.clock.tick(days=1)
    await cluster.says(ANNA, "/menu")
    assert "передан" in await send_inquiry(cluster, "И ещё")


async def test_inquiry_form_survives_a_restart(
    cluster: World,
) -> None:
    await cluster.presses(ANNA, "Спросить организаторов")
    restarted = await cluster.restart()
    await restarted.says(ANNA, QUESTION)
    assert len(texts_containing(restarted, ORGANISER, QUESTION)) == 1
    assert await restarted.rows("SELECT COUNT(*) FROM inquiries") == [(1,)]
    await restarted.app.close()


async def test_inquiry_about_an_announcement_with_a_file(world: World) -> None:
    await set_up_audience(world)
    await world.says(ORGANISER, "/announce")
    message = world.telegram.send_file(
        ORGANISER, "plan.pdf", b"%PDF", mime="application/pdf", caption="План встречи"
    )
    assert message
    await world.settle()
    await world.presses(ORGANISER, "Отправить")
    assert "передан" in await send_inquiry(world)


async def test_forged_inquiry_callbacks_are_refused(
    world: World,
) -> None:
    await set_up_audience(world)
    await send_announcement(world, ANNOUNCEMENT_TEXT, "Кому", "Выбранным", ORGANISATION, "Готово")
    await world.starts(users.STRANGER)
    for person in (BORIS, users.STRANGER):
        message_id = world.messages(person)[-1]["message_id"]
        world.telegram.press(person, message_id, "qn:announcement:1")
        await world.settle()
    assert "Это объявление адресовано не вам" in world.alert(BORIS)
    await send_inquiry(world)
    for data in ("qo:1", "qr:1", "qs:1", "qo:77"):
        world.telegram.press(ANNA, world.messages(ANNA)[-1]["message_id"], data)
        await world.settle()
        assert "устарела" in world.alert(ANNA)
    world.telegram.press(ORGANISER, world.messages(ORGANISER)[-1]["message_id"], "qo:77")
    await world.settle()
    assert "Такого сообщения нет" in world.alert(ORGANISER) + world.screen(ORGANISER)
    assert await world.rows("SELECT COUNT(*) FROM inquiries") == [(1,)]


async def test_erasure_removes_an_open_inquiry(
    cluster: World,
) -> None:
    await send_inquiry(cluster)
    await cluster.presses(ORGANISER, "Ответить")
    await cluster.says(ANNA, "/forget")
    await cluster.presses(ANNA, "Да, стереть")
    assert "ответить уже нельзя" in await cluster.says(ORGANISER, ANSWER)
    assert QUESTION not in str(await cluster.rows("SELECT * FROM inquiries"))
    assert QUESTION not in str(await cluster.rows("SELECT body FROM outbox"))
    assert "сообщение № 1" not in await cluster.says(SECOND_ORGANISER, "/desk")


async def test_data_export_includes_inquiries_and_answers(cluster: World) -> None:
    await send_inquiry(cluster)
    await cluster.presses(ORGANISER, "Ответить")
    await cluster.says(ORGANISER, ANSWER)
    assert QUESTION in await download_personal_data(cluster, ANNA)
    assert QUESTION not in await download_personal_data(cluster, ORGANISER)


async def test_inquiry_in_english(cluster: World) -> None:
    for person in (ANNA, ORGANISER):
        await cluster.says(person, "/language")
        await cluster.presses(person, "English")
    await cluster.presses(ANNA, "Спросить организаторов")
    assert "The answer will arrive here" in cluster.screen(ANNA)
    assert "has been forwarded to the organisers" in await cluster.says(ANNA, "Do I need a pass?")
    await cluster.presses(ORGANISER, "Answer")
    await cluster.says(ORGANISER, "No")
    assert "The organisers’ answer to your message No. 1" in cluster.screen(ANNA)
