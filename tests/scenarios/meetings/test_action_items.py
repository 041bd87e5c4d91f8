"""Action items: assigning them from minutes or decisions, reminders and completion."""

from __future__ import annotations

import pytest

from tests.support import users
from tests.support.steps.meeting_ballots import adopt_motion_at_meeting
from tests.support.steps.meetings import (
    CERAMICS,
    MANUFACTURER,
    OBSERVER,
    REPRESENTATIVES,
    TITLE,
    approve_minutes,
    close_meeting,
    message_texts,
    open_minutes,
    schedule_meeting,
)
from tests.support.steps.people import add_colleague, download_personal_data
from tests.support.world import World

ORGANISER, SECOND_ORGANISER = users.ORGANISER, users.SECOND_ORGANISER
HEAD, ENGINEER = REPRESENTATIVES[MANUFACTURER], REPRESENTATIVES[CERAMICS]
ACTION_ITEM_LINES = """Обь-Имплант — подготовить справку о формах — 20 марта
все участники — прислать данные о поставках — 25.03.2026"""


@pytest.fixture
async def cluster(world: World) -> World:
    """A meeting at which one decision was adopted."""
    await adopt_motion_at_meeting(world, HEAD, ENGINEER)
    return world


async def add_action_items(world: World, *lines: str) -> str:
    """Add action items to the last agenda item of the draft minutes."""
    await open_minutes(world)
    await world.presses(ORGANISER, "Исправить по пунктам", "Разное", "Дать поручение")
    receipt = await world.says(ORGANISER, *lines)
    if "Проект протокола" in world.labels(ORGANISER):
        await world.presses(ORGANISER, "Проект протокола")
    return receipt


async def test_action_items_are_announced_on_approval_and_tracked_until_done(
    cluster: World,
) -> None:
    await close_meeting(cluster)
    receipt = await add_action_items(cluster, ACTION_ITEM_LINES)
    assert "Поручения записаны: 2. Ответственные узнают о них, когда утвердят протокол." in receipt
    await cluster.presses(ORGANISER, "Исправить по пунктам", "Разное", "Решили")
    item = await cluster.says(ORGANISER, "Одобрить смету.")
    appendix_reference = "РЕШИЛИ: Дать поручения, перечень — в приложении № 1."
    no_vote = "Внесено вручную, голосование не зарегистрировано."
    assert f"РЕШИЛИ: Одобрить смету.\n{no_vote}\n{appendix_reference}" in item
    await cluster.presses(ORGANISER, "Решили", "Удалить")
    draft = await open_minutes(cluster)
    assert "3. СЛУШАЛИ: Разное\nРЕШИЛИ: Дать поручения, перечень — в приложении № 1." in draft
    assert "ООО «Обь-Имплант»: подготовить справку о формах — до 20 марта 2026 г." in draft
    assert "ПОРУЧЕНИЯ" in draft
    assert not any("поручен" in text for text in message_texts(cluster, HEAD))

    await approve_minutes(cluster)
    assert "Вашей организации дано поручений: 2" in cluster.screen(HEAD)
    assert "Вашей организации дано поручение" in cluster.screen(ENGINEER)
    assert "подготовить справку" not in cluster.screen(ENGINEER)

    await schedule_meeting(cluster, starts="30.03.2026 10:00", reply_by="26.03.2026 18:00")
    await cluster.says(HEAD, "/meetings")
    agenda = await cluster.presses(HEAD, "30 марта", "Повестка")
    assert agenda.index("Сначала — исполнение поручений") < agenda.index("1. Открытие")
    assert "подготовить справку о формах — до 20 марта 2026 г." in agenda

    await cluster.says(HEAD, "/desk")
    await cluster.presses(HEAD, "1. Открыть поручение", "Выполнено")
    assert "Поручение выполнено" in cluster.screen(SECOND_ORGANISER)
    await cluster.presses(SECOND_ORGANISER, "Открыть поручение", "Вернуть в работу")
    assert "Поручение возвращено в работу" in cluster.screen(HEAD)


async def test_action_item_in_free_text_is_assigned_to_one_person(cluster: World) -> None:
    await close_meeting(cluster)
    receipt = await add_action_items(cluster, "Заречному до 20 марта подготовить устав")
    expected_line = "Борис Заречный (ООО «Обь-Имплант»): подготовить устав — до 20 марта 2026 г."
    assert "устав · Борис Заречный (ООО «Обь-Имплант») · 20 марта 2026 г." in receipt
    assert expected_line in await open_minutes(cluster)
    await approve_minutes(cluster)
    assert "Вам дано поручение" in cluster.screen(HEAD)
    assert "подготовить устав" not in cluster.screen(ENGINEER)
    restarted = await cluster.restart()
    assert "подготовить устав" in await restarted.says(HEAD, "/desk")
    assert "Поручения: " in await download_personal_data(restarted, HEAD)
    await add_colleague(restarted, users.participant(MANUFACTURER), person=users.COLLEAGUE)
    assert "подготовить устав" not in await restarted.says(users.COLLEAGUE, "/desk")
    before = len(message_texts(restarted, users.COLLEAGUE))
    restarted.clock.current_time = restarted.clock.current_time.replace(day=23, hour=3, minute=0)
    await restarted.settle()
    assert "Чего ждут от вас" in message_texts(restarted, HEAD)[-1]
    assert "подготовить устав" in message_texts(restarted, HEAD)[-1]
    assert not any(
        "подготовить устав" in text for text in message_texts(restarted, users.COLLEAGUE)[before:]
    )
    await restarted.app.close()


async def test_organiser_without_organisation_can_be_an_assignee(
    cluster: World,
) -> None:
    await close_meeting(cluster)
    receipt = await add_action_items(cluster, "Кластерову до 20 марта разослать протокол")
    assert "разослать протокол · Пётр Кластеров · 20 марта 2026 г." in receipt
    await open_minutes(cluster)
    await approve_minutes(cluster)
    assert not any("разослать" in text for text in message_texts(cluster, HEAD)[-1:])
    await cluster.says(SECOND_ORGANISER, "/desk")
    assert "разослать протокол" in cluster.screen(SECOND_ORGANISER)
    cluster.clock.current_time = cluster.clock.current_time.replace(day=23, hour=3, minute=0)
    await cluster.settle()
    assert any(
        "Чего ждут" in text and "разослать" in text
        for text in message_texts(cluster, SECOND_ORGANISER)
    )
    await cluster.says(ORGANISER, "/meetings")
    assert "протокол · Пётр Кластеров" in await cluster.presses(
        ORGANISER, TITLE, "Протокол", "Поручения"
    )
    await cluster.says(SECOND_ORGANISER, "/desk")
    await cluster.presses(SECOND_ORGANISER, "Открыть поручение", "Выполнено")
    assert await cluster.rows("SELECT state FROM action_items") == [("done",)]

    await cluster.says(SECOND_ORGANISER, "/forget")
    await cluster.presses(SECOND_ORGANISER, "Да, стереть")
    await cluster.says(ORGANISER, "/meetings")
    assert "· Организатор ·" in await cluster.presses(ORGANISER, TITLE, "Протокол", "Поручения")


async def test_invalid_line_is_reported_and_nothing_is_saved(cluster: World) -> None:
    await close_meeting(cluster)
    assert "Строка 1: «подготовить справку»" in await add_action_items(
        cluster, "подготовить справку"
    )
    errors_by_input = {
        "Обь-Имплант — справка — потом": "Строка 1: срок «потом» непонятен",
        "Обь-Имплант — справка — 20 марта\nНеведомые — отчёт — 20 марта": "Строка 2: участника",
    }
    for typed, error in errors_by_input.items():
        answer = await cluster.says(ORGANISER, typed)
        assert error in answer + cluster.alert(ORGANISER)
    assert await cluster.rows("SELECT COUNT(*) FROM action_items") == [(0,)]
    assert "Поручение записано" in await cluster.says(ORGANISER, "Обь-Имплант — справка — 20 марта")


async def test_action_item_from_a_decision_notifies_assignee_at_once(cluster: World) -> None:
    await close_meeting(cluster)
    await approve_minutes(cluster)
    restarted = await cluster.restart()
    await restarted.says(ORGANISER, "/ballots")
    await restarted.presses(ORGANISER, "Решения", "№ 1", "Дать поручение")
    receipt = await restarted.says(ORGANISER, "биокерамика — собрать подписи — 27 марта")
    assert "Ответственный получил сообщение" in receipt
    assert "собрать подписи" in restarted.screen(ENGINEER)
    await restarted.presses(ORGANISER, "собрать подписи", "Сделать вехой")
    prompt = restarted.screen(ORGANISER)
    assert "Этап" in prompt
    await restarted.app.close()


async def test_others_cannot_assign_or_complete_action_items(cluster: World) -> None:
    await close_meeting(cluster)
    await add_action_items(cluster, "Обь-Имплант — справка — 20 марта")
    await approve_minutes(cluster)
    observer = REPRESENTATIVES[OBSERVER]
    last_message_id = cluster.messages(observer)[-1]["message_id"]
    cluster.telegram.press(observer, last_message_id, "mu:1")
    await cluster.settle()
    assert "дано другой организации" in cluster.alert(observer)
    for data in ("mr:1:1", "mv:1", "mw:1", "mx:1"):
        cluster.telegram.press(observer, last_message_id, data)
        await cluster.settle()
        assert "устарела" in cluster.alert(observer), data
    assert await cluster.rows("SELECT state FROM action_items") == [("open",)]


async def test_monday_digest_lists_all_tasks_in_one_message(cluster: World) -> None:
    await close_meeting(cluster)
    await add_action_items(cluster, ACTION_ITEM_LINES)
    await approve_minutes(cluster)
    await schedule_meeting(cluster, starts="06.04.2026 10:00", reply_by="01.04.2026 18:00")
    before = len(message_texts(cluster, HEAD))
    cluster.clock.current_time = cluster.clock.current_time.replace(day=23, hour=3, minute=0)
    await cluster.settle()
    new_messages = message_texts(cluster, HEAD)[before:]
    assert len(new_messages) == 1
    assert "Чего ждут от вас" in new_messages[0]
    assert "подготовить справку о формах\nСрок прошёл" in new_messages[0]
    assert "прислать данные о поставках" in new_messages[0]
    assert f"ответить, придёте ли: {TITLE}" in new_messages[0]
    cluster.clock.tick(hours=5)
    await cluster.settle()
    assert len(message_texts(cluster, HEAD)[before:]) == 1


async def test_cancelling_an_item_for_all_participants_notifies_them(cluster: World) -> None:
    await close_meeting(cluster)
    await add_action_items(cluster, "все участники — прислать данные — 25.03.2026")
    await approve_minutes(cluster)
    await cluster.says(ORGANISER, "/meetings")
    await cluster.presses(ORGANISER, TITLE, "Поручения", "прислать данные", "Снять поручение")
    for person in REPRESENTATIVES.values():
        assert "Поручение снято" in cluster.screen(person)
