"""Editing the agenda after the meeting notice, and the batched notice of the changes."""

from __future__ import annotations

import pytest

from bot.sandbox.demo.cluster import start_and_consent
from tests.support import users
from tests.support.snapshots import cached_step
from tests.support.steps.meeting_ballots import (
    go_to_item,
    open_check_in,
    open_check_in_before_start,
)
from tests.support.steps.meetings import (
    CERAMICS,
    OBSERVER,
    REPRESENTATIVES,
    TITLE,
    close_meeting,
    fill_meeting_form,
    message_texts,
    open_meeting_card,
    open_meeting_controls,
    schedule_meeting,
    set_up_members,
)
from tests.support.world import World

ORGANISER, SECOND_ORGANISER = users.ORGANISER, users.SECOND_ORGANISER


@pytest.fixture
@cached_step
async def cluster(world: World) -> World:
    """A meeting with three items: opening, founding the cluster, any other business."""
    await set_up_members(world)
    await schedule_meeting(world)
    return world


async def open_agenda_editor(world: World, organiser: int = ORGANISER) -> str:
    await open_meeting_card(world, organiser)
    return await world.presses(organiser, "Повестка")


def change_notices(world: World, person: int) -> list[str]:
    return [text for text in message_texts(world, person) if text.startswith("Что изменилось")]


async def advance_minutes(world: World, minutes: int = 5) -> None:
    world.clock.tick(minutes=minutes)
    await world.settle()


async def test_several_changes_are_batched_into_one_notice(cluster: World) -> None:
    await open_agenda_editor(cluster)
    await cluster.presses(ORGANISER, "Добавить вопрос")
    await cluster.says(ORGANISER, "О бюджете (Секретарёва О. И., 10 мин)")
    receipt = await cluster.presses(ORGANISER, "Добавить в повестку")
    assert "Повестка дополнена. Все узнают об изменениях одним сообщением: 2 марта 2026" in receipt
    assert (
        "3. О бюджете (включено дополнительно) · Секретарёва О. И. · 10 мин\n4. Разное" in receipt
    )
    cluster.clock.tick(minutes=3)
    prompt = await cluster.presses(ORGANISER, "О создании кластера", "Изменить вопрос")
    assert "О создании кластера — ЦКР" in prompt
    assert cluster.labels(ORGANISER) == ["Оставить как есть"]
    await cluster.says(ORGANISER, "О создании кластера и его целях — ЦКР")
    await cluster.presses(ORGANISER, "Открытие собрания", "Убрать из повестки")
    await advance_minutes(cluster, 4)
    assert not change_notices(cluster, users.APPLICANT), "the last change was four minutes ago"
    await advance_minutes(cluster, 1)
    for person in (*REPRESENTATIVES.values(), SECOND_ORGANISER):
        [notice] = change_notices(cluster, person)
        assert "Новые вопросы:\n2. О бюджете" in notice
        assert "1. О создании кластера и его целях — ЦКР\nБыло: 2. О создании кластера" in notice
        assert "Сняты с повестки:\n1. Открытие собрания" in notice
        assert "порядке" not in notice
    agenda = await cluster.presses(users.APPLICANT, "Карточка собрания", "Повестка")
    assert "2. О бюджете (включено дополнительно) · Секретарёва О. И. · 10 мин" in agenda
    await advance_minutes(cluster, 60)
    assert len(change_notices(cluster, users.APPLICANT)) == 1


async def test_reverted_change_sends_no_notice(cluster: World) -> None:
    await open_agenda_editor(cluster)
    await cluster.presses(ORGANISER, "О создании кластера", "Выше")
    assert "1. О создании кластера" in cluster.screen(ORGANISER)
    await cluster.presses(ORGANISER, "Ниже")
    await advance_minutes(cluster)
    assert not change_notices(cluster, users.APPLICANT)
    await cluster.presses(ORGANISER, "Ниже")
    await advance_minutes(cluster)
    [notice] = change_notices(cluster, users.APPLICANT)
    assert "порядке:\n1. Открытие собрания — Генеральный директор, 15 мин\n2. Разное" in notice


async def test_concurrent_edits_are_merged_and_survive_restart(
    cluster: World,
) -> None:
    await open_agenda_editor(cluster)
    await open_agenda_editor(cluster, organiser=SECOND_ORGANISER)
    await cluster.presses(ORGANISER, "Добавить вопрос")
    await cluster.presses(SECOND_ORGANISER, "Добавить вопрос")
    await cluster.says(ORGANISER, "О бюджете")
    await cluster.presses(ORGANISER, "Добавить в повестку")
    restarted = await cluster.restart()
    await restarted.says(SECOND_ORGANISER, "О приёме участников")
    agenda = await restarted.presses(SECOND_ORGANISER, "Добавить в повестку")
    assert "3. О бюджете (включено дополнительно)\n4. О приёме участников" in agenda
    await advance_minutes(restarted)
    [notice] = change_notices(restarted, users.APPLICANT)
    assert "О бюджете" in notice
    assert "О приёме участников" in notice
    await restarted.app.close()


async def test_removing_an_already_removed_item_is_refused(
    cluster: World,
) -> None:
    for organiser in (ORGANISER, SECOND_ORGANISER):
        await open_agenda_editor(cluster, organiser=organiser)
        await cluster.presses(organiser, "О создании кластера")
    await cluster.presses(ORGANISER, "Убрать из повестки")
    await cluster.presses(SECOND_ORGANISER, "Убрать из повестки")
    assert "в повестке уже нет" in cluster.alert(SECOND_ORGANISER) + cluster.screen(
        SECOND_ORGANISER
    )


async def test_change_made_the_night_before_is_announced_in_the_morning(cluster: World) -> None:
    cluster.clock.tick(days=13, hours=11)  # Sunday, 21:00; the meeting is on Monday at ten
    await cluster.settle()
    await open_agenda_editor(cluster)
    await cluster.presses(ORGANISER, "Добавить вопрос")
    await cluster.says(ORGANISER, "О бюджете")
    receipt = await cluster.presses(ORGANISER, "Добавить в повестку")
    assert "16 марта 2026 г., понедельник, 09:00" in receipt, "an hour before is early enough"
    cluster.clock.tick(hours=12)
    await cluster.settle()
    assert len(change_notices(cluster, users.APPLICANT)) == 1
    cluster.clock.tick(hours=1)
    await cluster.presses(ORGANISER, "Добавить вопрос")
    assert "Откройте её: после этого вопросы можно добавлять" in cluster.alert(ORGANISER)
    assert cluster.labels(ORGANISER) == ["Открыть регистрацию", "Карточка собрания"]


async def test_agenda_is_editable_during_check_in_and_append_only_after_start(
    cluster: World,
) -> None:
    await open_check_in_before_start(
        cluster, users.APPLICANT, REPRESENTATIVES[CERAMICS]
    )  # 09:30, half an hour before the meeting
    await open_agenda_editor(cluster)
    await cluster.presses(
        ORGANISER, "О создании кластера", "Выше", "Вся повестка", "Добавить вопрос"
    )
    await cluster.says(ORGANISER, "О бюджете")
    receipt = await cluster.presses(ORGANISER, "Добавить в повестку")
    assert "3. О бюджете (включено дополнительно)\n4. Разное" in receipt
    await advance_minutes(cluster)
    assert "Новые вопросы:\n3. О бюджете" in cluster.screen(users.APPLICANT)

    cluster.clock.tick(minutes=30)
    await open_agenda_editor(cluster)
    assert cluster.labels(ORGANISER) == ["Добавить вопрос", "Вести собрание"]
    await open_meeting_controls(cluster)
    await cluster.presses(ORGANISER, "Другой пункт", "Добавить вопрос")
    await cluster.says(ORGANISER, "О приёме участников")
    agenda = await cluster.presses(ORGANISER, "Добавить в повестку")
    assert "4. Разное\n5. О приёме участников (включено дополнительно)" in agenda
    await go_to_item(cluster, "О приёме участников")
    await cluster.presses(ORGANISER, "Голосовать")
    assert "Почему собрание решает" in await cluster.says(ORGANISER, "Принять трёх участников")
    await cluster.says(ORGANISER, "Все участники согласны")
    assert "Принять трёх участников" in cluster.screen(users.APPLICANT)
    assert len(change_notices(cluster, users.APPLICANT)) == 1, "attendees are not notified"


async def test_only_organisers_can_edit_the_agenda(cluster: World) -> None:
    await cluster.presses(users.APPLICANT, "Карточка собрания", "Повестка")
    assert "Добавить вопрос" not in cluster.labels(users.APPLICANT)
    await start_and_consent(cluster, users.STRANGER)
    for person in (users.APPLICANT, REPRESENTATIVES[OBSERVER], users.STRANGER):
        for data in ("sb:1", "si:1:1", "sw:1:1", "su:1:2", "sd:1:1", "st:1:1", "sf:1:1"):
            cluster.telegram.press(person, cluster.messages(person)[-1]["message_id"], data)
            await cluster.settle()
            assert "устарела" in cluster.alert(person), data
    assert await cluster.rows("SELECT COUNT(*) FROM agenda_changes") == [(0,)]


async def test_change_notice_in_english(cluster: World) -> None:
    await cluster.says(REPRESENTATIVES[CERAMICS], "/language")
    await cluster.presses(REPRESENTATIVES[CERAMICS], "English")
    await open_agenda_editor(cluster)
    await cluster.presses(ORGANISER, "Добавить вопрос")
    await cluster.says(ORGANISER, "О бюджете")
    await cluster.presses(ORGANISER, "Добавить в повестку")
    await advance_minutes(cluster)
    notice = cluster.screen(REPRESENTATIVES[CERAMICS])
    assert notice.startswith(f"Updates to the meeting “{TITLE}”")
    assert "New items:\n3. О бюджете (added after the notice)" in notice


async def test_ballot_on_late_item_requires_a_reason(cluster: World) -> None:
    await open_agenda_editor(cluster)
    await cluster.presses(ORGANISER, "Добавить вопрос")
    await cluster.says(ORGANISER, "О бюджете")
    await cluster.presses(ORGANISER, "Добавить в повестку")
    await cluster.says(ORGANISER, "/ballots")
    await cluster.presses(ORGANISER, "Новое голосование")
    await cluster.says(ORGANISER, "Предложение", "Бюджет", "Утвердить бюджет", "Большинство")
    await cluster.presses(
        ORGANISER, "На собрании", "3. О бюджете", "Закроет организатор", "Поимённо"
    )
    await open_agenda_editor(cluster)
    await cluster.presses(ORGANISER, "О бюджете", "Выше")
    assert "2. О бюджете" in cluster.screen(ORGANISER)
    await cluster.presses(ORGANISER, "Убрать из повестки")
    assert "подготовлено голосование «Бюджет»" in cluster.alert(ORGANISER) + cluster.screen(
        ORGANISER
    )
    await open_check_in(cluster, users.APPLICANT, REPRESENTATIVES[CERAMICS])
    await open_meeting_controls(cluster)
    prompt = await cluster.presses(ORGANISER, "Дальше", "Голосовать")
    assert "Почему собрание решает этот вопрос?" in prompt
    assert "Утвердить бюджет" not in cluster.screen(users.APPLICANT)
    await cluster.says(ORGANISER, "Все участники согласны")
    assert "Утвердить бюджет" in cluster.screen(users.APPLICANT)
    agenda = await cluster.presses(users.APPLICANT, "Карточка собрания", "Повестка")
    assert "(включено дополнительно; основание: Все участники согласны)" in agenda


async def test_resolution_or_action_item_on_late_item_requires_a_reason(cluster: World) -> None:
    await open_agenda_editor(cluster)
    await cluster.presses(ORGANISER, "Добавить вопрос")
    await cluster.says(ORGANISER, "О бюджете\nО сайте\nО логотипе")
    await cluster.presses(ORGANISER, "Добавить в повестку")
    await open_check_in(cluster, users.APPLICANT, REPRESENTATIVES[CERAMICS])
    assert "3. СЛУШАЛИ: О бюджете\nВключено дополнительно." in await close_meeting(cluster)
    prompt = await cluster.presses(ORGANISER, "Исправить по пунктам", "О бюджете", "Решили")
    assert "Почему собрание решает этот вопрос?" in prompt
    assert "Как записать?" in await cluster.says(ORGANISER, "Все участники согласны")
    assert len(cluster.labels(ORGANISER)) <= 1
    item = await cluster.says(ORGANISER, "Утвердить бюджет.")
    assert "Включено дополнительно: Все участники согласны\nРЕШИЛИ: Утвердить бюджет." in item

    prompt = await cluster.presses(ORGANISER, "Другой пункт", "О сайте", "Дать поручение")
    assert "Почему собрание решает этот вопрос?" in prompt
    assert "Кто, что и до какого числа?" in await cluster.says(ORGANISER, "Никто не возражал")
    await cluster.says(ORGANISER, "Обь-Имплант — сделать сайт — 30 марта")


async def test_notes_and_action_items_move_with_their_agenda_item(cluster: World) -> None:
    await open_check_in_before_start(cluster)
    await go_to_item(cluster)
    await cluster.says(ORGANISER, "Петров: бюджет не готов.")
    await cluster.presses(ORGANISER, "Открыть пункт")
    await cluster.presses(ORGANISER, "Дать поручение")
    await cluster.says(ORGANISER, "Обь-Имплант — справка о кластере — 30 марта")
    await open_agenda_editor(cluster)
    await cluster.presses(ORGANISER, "О создании кластера", "Выше")
    refusal = await cluster.presses(ORGANISER, "Убрать из повестки")
    assert "К этому вопросу уже записаны слова для протокола" in refusal
    item = await cluster.presses(ORGANISER, "Открыть пункт")
    assert "1. О создании кластера\n\nВЫСТУПИЛИ:\nПетров: бюджет не готов." in item
    assert "РЕШИЛИ: ООО «Обь-Имплант»: справка о кластере — до 30 марта 2026 г." in item
    await cluster.presses(ORGANISER, "Выступили", "Удалить")
    await open_agenda_editor(cluster)
    agenda = await cluster.presses(ORGANISER, "О создании кластера", "Убрать из повестки")
    assert "1. Открытие собрания" in agenda
    draft = await close_meeting(cluster)
    assert "1. Открытие собрания — Генеральный директор\n" in draft
    assert "Решение по вопросу не принималось.\n\n2. Разное" in draft
    assert "ПОРУЧЕНИЯ\nООО «Обь-Имплант»: справка о кластере" in draft


@pytest.mark.parametrize("submit", ["Созвать собрание", "Добавить в повестку"])
async def test_pasted_notice_is_shown_and_corrected_item_by_item(
    cluster: World, submit: str
) -> None:
    if submit == "Созвать собрание":
        await fill_meeting_form(cluster)
        await cluster.presses(ORGANISER, "Исправить", "Повестка")
    else:
        await open_agenda_editor(cluster)
        await cluster.presses(ORGANISER, "Добавить вопрос")
    notice = "Коллеги!\n1. Отчёт – докл. ревизор\n2. Смета\n3. Сайт\n\nЯвка <обязательна>."
    left_out = "Не вошло:\nКоллеги!\nЯвка <обязательна>."
    review = await cluster.says(ORGANISER, notice)
    assert "1. Отчёт — докладчик: ревизор\n2. Смета\n3. Сайт\n" in review
    assert left_out in review
    assert "Напишите номер от 1 до 3" in await cluster.says(ORGANISER, "убрать 4")
    if submit == "Созвать собрание":
        await cluster.presses(ORGANISER, "Исправить", "Повестка")
    assert "Повестка осталась прежней" in await cluster.says(ORGANISER, "второй не нужен")
    await cluster.says(ORGANISER, "+ Устав", "+ Разное", "убрать пункты 4, 5")
    review = await cluster.says(ORGANISER, "3. Взнос – 5000 руб.", "Убрать 2", "+ Выборы")
    assert "ревизор\n2. Взнос – 5000 руб.\n3. Выборы\n" in review
    assert left_out in review
    await cluster.presses(ORGANISER, submit)
    await advance_minutes(cluster)
    assert "Взнос – 5000 руб." in cluster.screen(users.APPLICANT)
    assert "Смета" not in cluster.screen(users.APPLICANT)
