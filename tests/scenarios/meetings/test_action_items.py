"""Assignments: given by an item or a decision, awaited until done, first on the next agenda."""

from __future__ import annotations

import pytest

from tests.support import users
from tests.support.steps.meeting_ballots import decide
from tests.support.steps.meetings import (
    CERAMICS,
    MAKER,
    OBSERVER,
    PEOPLE,
    TITLE,
    approve,
    call,
    close,
    open_minutes,
    texts,
)
from tests.support.steps.people import join, own_file
from tests.support.world import World

BOSS, SECOND = users.ORGANISER, users.SECOND_ORGANISER
HEAD, ENGINEER = PEOPLE[MAKER], PEOPLE[CERAMICS]
GIVEN = """Обь-Имплант — подготовить справку о формах — 20 марта
все участники — прислать данные о поставках — 25.03.2026"""


@pytest.fixture
async def cluster(world: World) -> World:
    """A meeting at which one decision was adopted."""
    await decide(world, HEAD, ENGINEER)
    return world


async def give(world: World, *lines: str) -> str:
    """Give assignments by the last item of a draft."""
    await open_minutes(world)
    await world.presses(BOSS, "Исправить по пунктам", "Разное", "Дать поручение")
    return await world.says(BOSS, *lines)


async def test_an_item_becomes_assignments_that_are_awaited_until_done(cluster: World) -> None:
    await close(cluster)
    given = await give(cluster, GIVEN)
    assert "Поручения записаны: 2. Ответственные узнают о них, когда утвердят протокол." in given
    await cluster.presses(BOSS, "Исправить по пунктам", "Разное", "Решили")
    item = await cluster.says(BOSS, "Одобрить смету.")
    given_there = "РЕШИЛИ: Дать поручения, перечень — в приложении № 1."
    assert f"РЕШИЛИ: Одобрить смету.\n{given_there}" in item
    await cluster.presses(BOSS, "Решили", "Удалить")
    draft = await open_minutes(cluster)
    assert "3. СЛУШАЛИ: Разное\nРЕШИЛИ: Дать поручения, перечень — в приложении № 1." in draft
    assert "ООО «Обь-Имплант»: подготовить справку о формах — до 20 марта 2026 г." in draft
    assert "ПОРУЧЕНИЯ" in draft
    assert not any("поручен" in text for text in texts(cluster, HEAD))

    await approve(cluster)
    assert "Вашей организации дано поручений: 2" in cluster.screen(HEAD)
    assert "Вашей организации дано поручение" in cluster.screen(ENGINEER)
    assert "подготовить справку" not in cluster.screen(ENGINEER)

    await call(cluster, starts="30.03.2026 10:00", reply_by="26.03.2026 18:00")
    await cluster.says(HEAD, "/meetings")
    agenda = await cluster.presses(HEAD, "30 марта", "Повестка")
    assert agenda.index("Сначала — исполнение поручений") < agenda.index("1. Открытие")
    assert "подготовить справку о формах — до 20 марта 2026 г." in agenda

    await cluster.says(HEAD, "/desk")
    await cluster.presses(HEAD, "Открыть поручение (1)", "Выполнено")
    assert "Поручение выполнено" in cluster.screen(SECOND)
    await cluster.presses(SECOND, "Открыть поручение", "Вернуть в работу")
    assert "Поручение возвращено в работу" in cluster.screen(HEAD)


async def test_an_assignment_in_plain_words_goes_to_one_person(cluster: World) -> None:
    await close(cluster)
    given = await give(cluster, "Заречному до 20 марта подготовить устав")
    named = "Борис Заречный (ООО «Обь-Имплант»): подготовить устав — до 20 марта 2026 г."
    assert named in given
    assert named in await open_minutes(cluster)
    await approve(cluster)
    assert "Вам дано поручение" in cluster.screen(HEAD)
    assert "подготовить устав" not in cluster.screen(ENGINEER)
    again = await cluster.restart()
    assert "подготовить устав" in await again.says(HEAD, "/desk")
    assert "Поручения, которые вам дали" in await own_file(again, HEAD)
    await join(again, users.participant(MAKER), person=users.COLLEAGUE)
    await again.presses(HEAD, "Принять")
    assert "подготовить устав" not in await again.says(users.COLLEAGUE, "/desk")
    before = len(texts(again, users.COLLEAGUE))
    again.clock.moment = again.clock.moment.replace(day=23, hour=3, minute=0)
    await again.settle()
    assert "Чего ждут от вас" in texts(again, HEAD)[-1]
    assert "подготовить устав" in texts(again, HEAD)[-1]
    assert not any("подготовить устав" in text for text in texts(again, users.COLLEAGUE)[before:])
    await again.app.close()


async def test_an_organiser_may_have_an_assignment_without_an_organisation(
    cluster: World,
) -> None:
    await close(cluster)
    given = await give(cluster, "Кластерову до 20 марта разослать протокол")
    assert "Пётр Кластеров: разослать протокол — до 20 марта 2026 г." in given
    await open_minutes(cluster)
    await approve(cluster)
    assert not any("разослать" in text for text in texts(cluster, HEAD)[-1:])
    await cluster.says(SECOND, "/desk")
    assert "разослать протокол" in cluster.screen(SECOND)
    cluster.clock.moment = cluster.clock.moment.replace(day=23, hour=3, minute=0)
    await cluster.settle()
    assert any("Чего ждут" in one and "разослать" in one for one in texts(cluster, SECOND))
    await cluster.says(BOSS, "/meetings")
    assert "Пётр Кластеров: разослать" in await cluster.presses(BOSS, TITLE, "Поручения")
    await cluster.says(SECOND, "/desk")
    await cluster.presses(SECOND, "Открыть поручение", "Выполнено")
    assert await cluster.rows("SELECT state FROM assignments") == [("done",)]

    await cluster.says(SECOND, "/forget")
    await cluster.presses(SECOND, "Да, стереть")
    await cluster.says(BOSS, "/meetings")
    assert "Организатор: разослать" in await cluster.presses(BOSS, TITLE, "Поручения")


async def test_a_line_that_is_not_clear_is_named_and_nothing_is_given(cluster: World) -> None:
    await close(cluster)
    assert "Строка 1: «подготовить справку»" in await give(cluster, "подготовить справку")
    wrong = {
        "Обь-Имплант — справка — потом": "Строка 1: срок «потом» непонятен",
        "Обь-Имплант — справка — 20 марта\nНеведомые — отчёт — 20 марта": "Строка 2: участника",
    }
    for typed, said in wrong.items():
        answer = await cluster.says(BOSS, typed)
        assert said in answer + cluster.alert(BOSS)
    assert await cluster.rows("SELECT COUNT(*) FROM assignments") == [(0,)]
    assert "Поручение записано" in await cluster.says(BOSS, "Обь-Имплант — справка — 20 марта")


async def test_a_decision_of_the_register_is_given_to_somebody_at_once(cluster: World) -> None:
    await close(cluster)
    await approve(cluster)
    again = await cluster.restart()
    await again.says(BOSS, "/ballots")
    await again.presses(BOSS, "Решения", "№ 1 / 2026", "Дать поручение")
    told = await again.says(BOSS, "биокерамика — собрать подписи — 27 марта")
    assert "Ответственный получил сообщение" in told
    assert "собрать подписи" in again.screen(ENGINEER)
    await again.presses(BOSS, "собрать подписи", "Сделать вехой")
    asked = again.screen(BOSS)
    assert "Этап" in asked
    await again.app.close()


async def test_others_neither_give_nor_settle_assignments(cluster: World) -> None:
    await close(cluster)
    await give(cluster, "Обь-Имплант — справка — 20 марта")
    await approve(cluster)
    stranger = PEOPLE[OBSERVER]
    newest = cluster.messages(stranger)[-1]["message_id"]
    cluster.telegram.press(stranger, newest, "mu:1")
    await cluster.settle()
    assert "дано другой организации" in cluster.alert(stranger)
    for data in ("mr:1:1", "mv:1", "mw:1", "mx:1"):
        cluster.telegram.press(stranger, newest, data)
        await cluster.settle()
        assert "устарела" in cluster.alert(stranger), data
    assert await cluster.rows("SELECT state FROM assignments") == [("open",)]


async def test_on_monday_everybody_gets_one_message_with_all_they_owe(cluster: World) -> None:
    await close(cluster)
    await give(cluster, GIVEN)
    await approve(cluster)
    await call(cluster, starts="06.04.2026 10:00", reply_by="01.04.2026 18:00")
    before = len(texts(cluster, HEAD))
    cluster.clock.moment = cluster.clock.moment.replace(day=23, hour=3, minute=0)
    await cluster.settle()
    said = texts(cluster, HEAD)[before:]
    assert len(said) == 1
    assert "Чего ждут от вас" in said[0]
    assert "подготовить справку о формах, срок прошёл" in said[0]
    assert "прислать данные о поставках" in said[0]
    assert f"ответить, придёте ли: {TITLE}" in said[0]
    cluster.clock.tick(hours=5)
    await cluster.settle()
    assert len(texts(cluster, HEAD)[before:]) == 1
