"""The agenda changes until the meeting begins, and everybody hears of it in one message."""

from __future__ import annotations

import pytest

from bot.sandbox.demo.cluster import enter
from tests.support import users
from tests.support.snapshots import played_once
from tests.support.steps.meeting_ballots import hold
from tests.support.steps.meetings import (
    CERAMICS,
    OBSERVER,
    PEOPLE,
    TITLE,
    call,
    close,
    gather,
    run,
    texts,
)
from tests.support.world import World

BOSS, SECOND = users.ORGANISER, users.SECOND_ORGANISER


@pytest.fixture
@played_once
async def cluster(world: World) -> World:
    """A meeting with three items: the opening, the cluster, any other business."""
    await gather(world)
    await call(world)
    return world


async def edit(world: World, who: int = BOSS) -> str:
    await run(world, who=who)
    return await world.presses(who, "Изменить повестку")


def told(world: World, person: int) -> list[str]:
    return [text for text in texts(world, person) if text.startswith("Что изменилось")]


async def pause(world: World, minutes: int = 5) -> None:
    world.clock.tick(minutes=minutes)
    await world.settle()


async def test_several_changes_are_told_once_as_what_is_different(cluster: World) -> None:
    await edit(cluster)
    await cluster.presses(BOSS, "Добавить вопрос")
    added = await cluster.says(BOSS, "О бюджете (Секретарёва О. И., 10 мин)")
    assert "Повестка дополнена. Все узнают об изменениях одним сообщением: 2 марта 2026" in added
    assert "3. О бюджете — Секретарёва О. И., 10 мин (включено дополнительно)\n4. Разное" in added
    cluster.clock.tick(minutes=3)
    asked = await cluster.presses(BOSS, "О создании кластера", "Изменить вопрос")
    assert "О создании кластера — ЦКР" in asked
    assert cluster.labels(BOSS) == ["Оставить как есть"]
    await cluster.says(BOSS, "О создании кластера и его целях — ЦКР")
    await cluster.presses(BOSS, "Открытие собрания", "Убрать из повестки")
    await pause(cluster, 4)
    assert not told(cluster, users.APPLICANT), "the last change was four minutes ago"
    await pause(cluster, 1)
    for person in (*PEOPLE.values(), SECOND):
        [said] = told(cluster, person)
        assert "Новые вопросы:\n2. О бюджете" in said
        assert "1. О создании кластера и его целях — ЦКР\nБыло: 2. О создании кластера" in said
        assert "Сняты с повестки:\n1. Открытие собрания" in said
        assert "порядке" not in said
    agenda = await cluster.presses(users.APPLICANT, "Повестка")
    assert "2. О бюджете — Секретарёва О. И., 10 мин (включено дополнительно)" in agenda
    await pause(cluster, 60)
    assert len(told(cluster, users.APPLICANT)) == 1


async def test_a_change_that_was_taken_back_is_told_to_nobody(cluster: World) -> None:
    await edit(cluster)
    await cluster.presses(BOSS, "О создании кластера", "Выше")
    assert "1. О создании кластера" in cluster.screen(BOSS)
    await cluster.presses(BOSS, "Ниже")
    await pause(cluster)
    assert not told(cluster, users.APPLICANT)
    await cluster.presses(BOSS, "Ниже")
    await pause(cluster)
    [said] = told(cluster, users.APPLICANT)
    assert "порядке:\n1. Открытие собрания — Генеральный директор, 15 мин\n2. Разное" in said


async def test_two_organisers_change_it_at_once_and_a_restart_loses_nothing(
    cluster: World,
) -> None:
    await edit(cluster)
    await edit(cluster, who=SECOND)
    await cluster.presses(BOSS, "Добавить вопрос")
    await cluster.presses(SECOND, "Добавить вопрос")
    await cluster.says(BOSS, "О бюджете")
    again = await cluster.restart()
    both = await again.says(SECOND, "О приёме участников")
    assert "3. О бюджете (включено дополнительно)\n4. О приёме участников" in both
    await pause(again)
    [said] = told(again, users.APPLICANT)
    assert "О бюджете" in said
    assert "О приёме участников" in said
    await again.app.close()


async def test_of_two_who_take_out_one_item_the_second_learns_that_it_is_gone(
    cluster: World,
) -> None:
    for who in (BOSS, SECOND):
        await edit(cluster, who=who)
        await cluster.presses(who, "О создании кластера")
    await cluster.presses(BOSS, "Убрать из повестки")
    await cluster.presses(SECOND, "Убрать из повестки")
    assert "в повестке уже нет" in cluster.alert(SECOND) + cluster.screen(SECOND)


async def test_changed_the_evening_before_it_is_told_in_the_evening(cluster: World) -> None:
    cluster.clock.tick(days=13, hours=11)  # Sunday, 21:00; the meeting is on Monday at ten
    await cluster.settle()
    await edit(cluster)
    await cluster.presses(BOSS, "Добавить вопрос")
    added = await cluster.says(BOSS, "О бюджете")
    assert "16 марта 2026 г., понедельник, 09:00" in added, "an hour before is early enough"
    cluster.clock.tick(hours=12)
    await cluster.settle()
    assert len(told(cluster, users.APPLICANT)) == 1
    cluster.clock.tick(hours=1)
    await cluster.presses(BOSS, "Добавить вопрос")
    assert "Откройте её: после этого вопросы можно добавлять" in cluster.alert(BOSS)
    assert cluster.labels(BOSS) == ["Открыть регистрацию", "Вести собрание"]


async def test_it_changes_while_people_register_and_the_meeting_adds_its_own_items(
    cluster: World,
) -> None:
    await hold(cluster, users.APPLICANT, PEOPLE[CERAMICS])  # 09:30, half an hour before
    await edit(cluster)
    await cluster.presses(BOSS, "О создании кластера", "Выше", "Вся повестка", "Добавить вопрос")
    added = await cluster.says(BOSS, "О бюджете")
    assert "3. О бюджете (включено дополнительно)\n4. Разное" in added
    await pause(cluster)
    assert "Новые вопросы:\n3. О бюджете" in cluster.screen(users.APPLICANT)

    cluster.clock.tick(minutes=30)
    begun = await edit(cluster)
    assert "вопросы уже не меняются, но можно добавить новый" in begun
    await run(cluster)
    await cluster.presses(BOSS, "Решить вопрос сейчас", "Добавить вопрос")
    last = await cluster.says(BOSS, "О приёме участников")
    assert "4. Разное\n5. О приёме участников (включено дополнительно)" in last
    await cluster.presses(BOSS, "О приёме участников")
    await cluster.says(BOSS, "Принять трёх участников")
    assert "Почему собрание решает" in await cluster.presses(BOSS, "Открыть сейчас")
    await cluster.says(BOSS, "Все участники согласны")
    assert "Принять трёх участников" in cluster.screen(users.APPLICANT)
    assert len(told(cluster, users.APPLICANT)) == 1, "who is in the hall hears it there"


async def test_members_and_strangers_change_nothing(cluster: World) -> None:
    await cluster.presses(users.APPLICANT, "Повестка")
    assert "Изменить повестку" not in cluster.labels(users.APPLICANT)
    await enter(cluster, users.STRANGER)
    for person in (users.APPLICANT, PEOPLE[OBSERVER], users.STRANGER):
        for data in ("se:1", "sb:1", "si:1:1", "sw:1:1", "su:1:2", "sd:1:1", "st:1:1", "sf:1:1"):
            cluster.telegram.press(person, cluster.messages(person)[-1]["message_id"], data)
            await cluster.settle()
            assert "устарела" in cluster.alert(person), data
    assert await cluster.rows("SELECT COUNT(*) FROM agenda_changes") == [(0,)]


async def test_english_readers_learn_what_has_changed(cluster: World) -> None:
    await cluster.says(PEOPLE[CERAMICS], "/language")
    await cluster.presses(PEOPLE[CERAMICS], "English")
    await edit(cluster)
    await cluster.presses(BOSS, "Добавить вопрос")
    await cluster.says(BOSS, "О бюджете")
    await pause(cluster)
    said = cluster.screen(PEOPLE[CERAMICS])
    assert said.startswith(f"What has changed before the meeting “{TITLE}”")
    assert "New items:\n3. О бюджете (added after the notice)" in said


async def test_a_late_item_is_put_to_the_vote_for_a_reason_of_the_chair(cluster: World) -> None:
    await edit(cluster)
    await cluster.presses(BOSS, "Добавить вопрос")
    await cluster.says(BOSS, "О бюджете")
    await cluster.says(BOSS, "/ballots")
    await cluster.presses(BOSS, "Новое голосование")
    await cluster.says(BOSS, "Предложение", "Бюджет", "Утвердить бюджет", "Большинство")
    await cluster.presses(BOSS, "На собрании", "3. О бюджете", "Закроет организатор")
    await edit(cluster)
    await cluster.presses(BOSS, "О бюджете", "Выше")
    assert "2. О бюджете" in cluster.screen(BOSS)
    await cluster.presses(BOSS, "Убрать из повестки")
    assert "подготовлено голосование «Бюджет»" in cluster.alert(BOSS) + cluster.screen(BOSS)
    await hold(cluster, users.APPLICANT, PEOPLE[CERAMICS])
    await run(cluster)
    asked = await cluster.presses(BOSS, "Открыть голосование 2: Бюджет")
    assert "Почему собрание решает этот вопрос?" in asked
    assert "Утвердить бюджет" not in cluster.screen(users.APPLICANT)
    await cluster.says(BOSS, "Все участники согласны")
    assert "Утвердить бюджет" in cluster.screen(users.APPLICANT)
    agenda = await cluster.presses(users.APPLICANT, "Повестка")
    assert "(включено дополнительно; основание: Все участники согласны)" in agenda


async def test_a_late_item_is_resolved_by_hand_only_for_a_reason(cluster: World) -> None:
    await edit(cluster)
    await cluster.presses(BOSS, "Добавить вопрос")
    await cluster.says(BOSS, "О бюджете\nО сайте\nО логотипе")
    await hold(cluster, users.APPLICANT, PEOPLE[CERAMICS])
    assert "3. СЛУШАЛИ: О бюджете\nВключено дополнительно." in await close(cluster)
    asked = await cluster.presses(BOSS, "Исправить по пунктам", "О бюджете", "Решили")
    assert "Почему собрание решает этот вопрос?" in asked
    assert "Как записать?" in await cluster.says(BOSS, "Все участники согласны")
    assert len(cluster.labels(BOSS)) <= 1
    item = await cluster.says(BOSS, "Утвердить бюджет.")
    assert "Включено дополнительно: Все участники согласны\nРЕШИЛИ: Утвердить бюджет." in item

    asked = await cluster.presses(BOSS, "Другой пункт", "О сайте", "Дать поручение")
    assert "Почему собрание решает этот вопрос?" in asked
    assert "Кто, что и до какого числа?" in await cluster.says(BOSS, "Никто не возражал")
    await cluster.says(BOSS, "Обь-Имплант — сделать сайт — 30 марта")

    await cluster.says(BOSS, "Заказать логотип.")
    asked = await cluster.presses(BOSS, "В протокол", "О логотипе", "Это решение")
    assert "Почему собрание решает этот вопрос?" in asked
    item = await cluster.says(BOSS, "Времени мало")
    assert "Включено дополнительно: Времени мало\nРЕШИЛИ: Заказать логотип." in item


async def test_words_and_assignments_go_with_their_item(cluster: World) -> None:
    await hold(cluster)
    await cluster.says(BOSS, "Петров: бюджет не готов.")
    await cluster.presses(BOSS, "В протокол", "О создании кластера", "Открыть пункт")
    await cluster.presses(BOSS, "Дать поручение")
    await cluster.says(BOSS, "Обь-Имплант — справка о кластере — 30 марта")
    await edit(cluster)
    await cluster.presses(BOSS, "О создании кластера", "Выше")
    refused = await cluster.presses(BOSS, "Убрать из повестки")
    assert "К этому вопросу уже записаны слова для протокола" in refused
    item = await cluster.presses(BOSS, "Открыть пункт")
    assert "1. СЛУШАЛИ: О создании кластера — ЦКР\nВЫСТУПИЛИ:\nПетров: бюджет не готов." in item
    assert "РЕШИЛИ: ООО «Обь-Имплант»: справка о кластере — до 30 марта 2026 г." in item
    await cluster.presses(BOSS, "Выступили", "Удалить")
    await edit(cluster)
    left = await cluster.presses(BOSS, "О создании кластера", "Убрать из повестки")
    assert "1. Открытие собрания" in left
    draft = await close(cluster)
    assert "1. СЛУШАЛИ: Открытие собрания — Генеральный директор\n" in draft
    assert "Решение по вопросу не принималось.\n\n2. СЛУШАЛИ: Разное" in draft
    assert "ПОРУЧЕНИЯ\nООО «Обь-Имплант»: справка о кластере" in draft
