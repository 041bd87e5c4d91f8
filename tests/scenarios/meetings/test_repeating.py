"""A meeting is called like an earlier one: all is kept but its date."""

from __future__ import annotations

import pytest

from tests.support import users
from tests.support.snapshots import played_once
from tests.support.steps.meeting_ballots import prepare
from tests.support.steps.meetings import (
    LINK,
    PEOPLE,
    PLACE,
    TITLE,
    call,
    describe,
    gather,
    run,
    texts,
)
from tests.support.world import World

BOSS = users.ORGANISER


@pytest.fixture
@played_once
async def cluster(world: World) -> World:
    """A meeting with a file for its second item was called off."""
    await gather(world)
    await describe(world)
    await world.presses(BOSS, "Созвать собрание")
    await run(world)
    await world.presses(BOSS, "Изменить повестку", "О создании кластера", "Приложить файлы")
    await world.sends_file(BOSS, "Проект.pdf", b"%PDF", mime="application/pdf")
    await world.presses(BOSS, "Готово")
    await run(world)
    await world.presses(BOSS, "Отменить собрание")
    await world.says(BOSS, "Зал занят")
    await world.presses(BOSS, "Отменить собрание")
    return world


async def test_three_presses_and_a_date_call_it_once_more(cluster: World) -> None:
    await cluster.says(BOSS, "/meetings")
    await cluster.presses(BOSS, TITLE, "Созвать такое же")
    review = await cluster.says(BOSS, "23.03.2026 11:00")
    assert "Начало: 23 марта 2026 г., понедельник, 11:00 (НСК)" in review
    assert "Ответы до: 19 марта 2026 г., четверг, 18:00 (НСК)" in review
    assert "2. О создании кластера — ЦКР" in review
    called = await cluster.presses(BOSS, "Созвать собрание")
    assert "Собрание созвано" in called
    notice = cluster.screen(users.APPLICANT)
    assert PLACE in notice
    assert LINK in notice
    assert "Проект.pdf (к вопросу 2)" in await cluster.presses(users.APPLICANT, "Материалы")


async def test_a_near_date_has_a_deadline_that_is_still_to_come(cluster: World) -> None:
    await cluster.says(BOSS, "/meetings")
    await cluster.presses(BOSS, TITLE, "Созвать такое же")
    again = await cluster.restart()
    review = await again.says(BOSS, "завтра 10:00")
    assert "Ответы до: 2 марта 2026 г., понедельник, 19:00" in review
    assert "Собрание созвано" in await again.presses(BOSS, "Созвать собрание")
    await again.app.close()


async def test_members_call_none(cluster: World) -> None:
    person = PEOPLE[3]
    await cluster.says(person, "/meetings")
    await cluster.presses(person, TITLE)
    assert "Созвать такое же" not in cluster.labels(person)
    cluster.telegram.press(person, cluster.messages(person)[-1]["message_id"], "sy:1")
    await cluster.settle()
    assert "устарела" in cluster.alert(person)


async def test_ballots_that_were_not_held_reminders_and_roles_come_along(world: World) -> None:
    await gather(world)
    await call(world)
    await prepare(world)
    await run(world)
    await world.presses(BOSS, "Напоминания", "Включить: за три дня")
    await run(world)
    await world.presses(BOSS, "Кто ведёт собрание", "Назвать председателя", "Борис Заречный")
    await run(world)
    await world.presses(BOSS, "Отменить собрание")
    await world.says(BOSS, "Зал занят")
    await world.presses(BOSS, "Отменить собрание")
    await world.says(BOSS, "/meetings")
    await world.presses(BOSS, TITLE, "Созвать такое же")
    await world.says(BOSS, "23.03.2026 11:00")
    called = await world.presses(BOSS, "Созвать собрание")
    assert "Вопрос 2: голосование" in called
    assert any("вы председатель" in text.lower() for text in texts(world, PEOPLE[2])[-2:])
    await world.presses(BOSS, "Напоминания")
    assert "Отключить: за три дня" in world.labels(BOSS)
