"""A card is corrected in the chat: at once, or as a difference that an organiser accepts."""

from __future__ import annotations

import pytest

from bot.sandbox.demo.cluster import enter
from tests.support import users
from tests.support.snapshots import played_once
from tests.support.steps.invitations import CONTACT, list_organisation
from tests.support.steps.invitations import NAME as TECHNOPARK
from tests.support.steps.people import accepted, join, own_file, seat_organisers
from tests.support.world import World

MAKER = users.participant(2)
NAME = MAKER.short_name
DIRECTOR, DEPUTY = users.APPLICANT, users.COLLEAGUE
BOSS, SECOND = users.ORGANISER, users.SECOND_ORGANISER


@pytest.fixture
@played_once
async def cluster(world: World) -> World:
    """An organisation with a director, who votes, and a deputy."""
    await seat_organisers(world)
    await accepted(world, MAKER, person=DIRECTOR)
    await join(world, MAKER, person=DEPUTY)
    await world.presses(DIRECTOR, "Принять")
    return world


async def _correct(world: World, who: int, line: str) -> str:
    """Open one line of one's own card."""
    await world.says(who, "/organisation")
    return await world.presses(who, "Исправить карточку", line)


async def _on_the_card(world: World, column: str) -> object:
    return (await world.rows(f"SELECT {column} FROM organisations ORDER BY id"))[0][0]


async def test_what_an_organisation_offers_counts_at_once_and_stands_in_the_history(
    cluster: World,
) -> None:
    asked = await _correct(cluster, DIRECTOR, "Предложения")
    assert MAKER.offers in asked
    again = await cluster.restart()
    card = await again.says(DIRECTOR, "Стерилизация изделий")
    assert "Карточка исправлена" in card
    assert "Предложения: Стерилизация изделий" in card
    assert f"Адрес: {MAKER.address}" in card
    history = await again.presses(DIRECTOR, "История")
    assert f"исправлена карточка ({MAKER.name})" in history
    assert "стало: Стерилизация изделий" in history
    assert "станет: Стерилизация изделий" in await own_file(again, DIRECTOR)
    assert again.screen(BOSS) == cluster.screen(BOSS)
    await again.app.close()


async def test_a_line_may_be_left_empty_only_where_the_card_allows_it(cluster: World) -> None:
    await _correct(cluster, DIRECTOR, "Предложения")
    assert cluster.labels(DIRECTOR) == ["Оставить как есть", "Удалить"]
    assert "Предложения:" not in await cluster.presses(DIRECTOR, "Удалить")
    await _correct(cluster, DIRECTOR, "Адрес")
    assert cluster.labels(DIRECTOR) == ["Оставить как есть"]
    assert "Адрес:" in await cluster.presses(DIRECTOR, "Оставить как есть")
    await _correct(cluster, DIRECTOR, "Предложения")
    assert cluster.labels(DIRECTOR) == ["Отмена"]
    assert "Так в карточке и написано" in await cluster.says(DIRECTOR, "нет")


async def test_a_new_name_waits_for_an_organiser_who_accepts_it_with_one_press(
    cluster: World,
) -> None:
    await _correct(cluster, DEPUTY, "Краткое название")
    sent = await cluster.says(DEPUTY, "АО «Обь-Имплант»")
    assert "в карточке остаётся прежнее значение" in sent
    assert await _on_the_card(cluster, "short_name") == NAME
    card = await cluster.says(DIRECTOR, "/organisation")
    assert f"было: {NAME}\n    станет: АО «Обь-Имплант»".replace("    ", "") in card.replace(
        "    ", ""
    )

    assert "проверить исправление карточки" in await cluster.says(SECOND, "/desk")
    await cluster.presses(BOSS, "Принять")
    assert await _on_the_card(cluster, "short_name") == "АО «Обь-Имплант»"
    assert "Карточка исправлена: АО «Обь-Имплант»" in cluster.screen(DEPUTY)
    assert "Карточка исправлена: АО «Обь-Имплант»" in cluster.screen(DIRECTOR)
    assert "проверить исправление" not in await cluster.says(SECOND, "/desk")


async def test_a_refusal_says_why_and_leaves_the_card_as_it_was(cluster: World) -> None:
    await _correct(cluster, DIRECTOR, "Роль в кластере")
    await cluster.presses(DIRECTOR, "Наука")
    await cluster.presses(BOSS, "Отказать")
    await cluster.says(BOSS, "Вы производите, а не исследуете")
    told = cluster.screen(DIRECTOR)
    assert "не принято" in told
    assert "Вы производите, а не исследуете" in told
    assert await _on_the_card(cluster, "cluster_role") == MAKER.cluster_role


async def test_two_who_correct_the_same_line_at_once_both_know_what_stands(
    cluster: World,
) -> None:
    await _correct(cluster, DIRECTOR, "Адрес")
    await _correct(cluster, DEPUTY, "Адрес")
    cluster.clock.tick(seconds=5)
    await cluster.says(DIRECTOR, "630001, г. Новосибирск, ул. Первая, 1")
    second = await cluster.says(DEPUTY, "630002, г. Новосибирск, ул. Вторая, 2")
    assert f"исправил другой человек: {MAKER.name}" in second
    assert "ул. Первая, 1" in second
    assert "Первая" in str(await _on_the_card(cluster, "address"))
    await cluster.says(DEPUTY, "630002, г. Новосибирск, ул. Вторая, 2")
    assert "Вторая" in str(await _on_the_card(cluster, "address"))


async def test_a_mistyped_inn_is_corrected_but_never_to_that_of_another(cluster: World) -> None:
    other = users.participant(3)
    cluster.telegram.add_person("Вера", person_id=503)
    await accepted(cluster, other, person=503)
    await _open_as_organiser(cluster, "ИНН")
    assert "контрольное число не сходится" in await cluster.says(BOSS, "5499000026")
    refused = await cluster.says(BOSS, other.inn)
    assert f"уже у другой организации кластера: {other.short_name}" in refused
    done = await cluster.says(BOSS, users.participant(4).inn)
    assert users.participant(4).inn in done
    assert "Организатор исправил карточку вашей организации" in cluster.screen(DIRECTOR)
    assert f"было: {MAKER.inn}" in cluster.screen(DIRECTOR)
    assert await _on_the_card(cluster, "inn") == users.participant(4).inn


async def _open_as_organiser(world: World, line: str) -> str:
    await world.says(BOSS, "/participants")
    return await world.presses(BOSS, NAME, "Исправить карточку", line)


async def test_people_correct_their_own_telephone_and_nobody_elses(cluster: World) -> None:
    await cluster.says(DEPUTY, "/organisation")
    await cluster.presses(DEPUTY, "Представители: 2", "Игорь Напарник", "Исправить мои данные")
    assert "+7 383 000-00-77" in await cluster.presses(DEPUTY, "Телефон")
    card = await cluster.says(DEPUTY, "8 (383) 000-00-78")
    assert "Ваши данные исправлены" in card
    assert "+7 383 000-00-78" in card
    await cluster.says(DIRECTOR, "/organisation")
    await cluster.presses(DIRECTOR, "Представители: 2", "Игорь Напарник")
    assert "Исправить мои данные" not in cluster.labels(DIRECTOR)
    newest = cluster.messages(DIRECTOR)[-1]["message_id"]
    cluster.telegram.press(DIRECTOR, newest, "zd:2")
    await cluster.settle()
    assert "только свои данные" in cluster.alert(DIRECTOR)


async def test_a_stranger_and_another_participant_correct_nothing(cluster: World) -> None:
    await enter(cluster, users.STRANGER)
    cluster.telegram.add_person("Вера", person_id=503)
    await accepted(cluster, users.participant(3), person=503)
    await _correct(cluster, DIRECTOR, "Краткое название")
    await cluster.says(DIRECTOR, "АО «Обь-Имплант»")
    for person in (users.STRANGER, 503):
        newest = cluster.messages(person)[-1]["message_id"]
        for data in ("za:1", "zy:1", "zn:1", "zo:1", "zd:1"):
            cluster.telegram.press(person, newest, data)
            await cluster.settle()
            assert cluster.alert(person)
    assert await _on_the_card(cluster, "short_name") == NAME


async def test_an_english_reader_corrects_a_card(cluster: World) -> None:
    await cluster.says(DIRECTOR, "/language")
    await cluster.presses(DIRECTOR, "English")
    await cluster.says(DIRECTOR, "/organisation")
    asked = await cluster.presses(DIRECTOR, "Correct the card", "Address")
    assert f"Now (press to copy):\n{MAKER.address}" in asked
    assert "The card is corrected" in await cluster.says(DIRECTOR, "Novosibirsk, First Street 1")


async def test_an_organiser_corrects_what_a_card_says_of_a_contact(world: World) -> None:
    await seat_organisers(world)
    await list_organisation(world)
    await world.says(BOSS, "/participants")
    await world.presses(BOSS, TECHNOPARK, CONTACT, "Исправить данные", "Телефон")
    assert "Данные исправлены" in await world.says(BOSS, "+7 383 000-00-55")
    await world.presses(BOSS, "Исправить данные", "ФИО")
    card = await world.says(BOSS, "Анна Дёмина")
    assert "Анна Дёмина, Директор" in card
    assert "+7 383 000-00-55" in card


async def test_a_representative_learns_what_an_organiser_has_corrected(cluster: World) -> None:
    await cluster.says(BOSS, "/participants")
    await cluster.presses(BOSS, NAME, MAKER.name, "Исправить данные", "Должность")
    await cluster.says(BOSS, "Генеральный директор")
    told = cluster.screen(DIRECTOR)
    assert "Организатор исправил ваши данные" in told
    assert "Должность сейчас: Генеральный директор" in told


async def test_an_organiser_goes_back_to_the_card_that_was_to_be_corrected(cluster: World) -> None:
    await cluster.says(BOSS, "/participants")
    asked = await cluster.presses(BOSS, NAME, "Исправить карточку")
    assert "проверит организатор" not in asked
    assert MAKER.inn in await cluster.presses(BOSS, "Назад")


async def test_a_replaced_text_is_put_back_with_one_press(cluster: World) -> None:
    assert "новый текст заменит прежний целиком" in await _correct(cluster, DIRECTOR, "Предложения")
    assert "Предложения: Стерилизация" in await cluster.says(DIRECTOR, "Стерилизация")
    await cluster.presses(DIRECTOR, "Вернуть прежнее")
    assert await _on_the_card(cluster, "offers") == MAKER.offers


async def test_what_a_colleague_has_written_since_is_not_undone(cluster: World) -> None:
    await _correct(cluster, DIRECTOR, "Предложения")
    await cluster.says(DIRECTOR, "Стерилизация")
    await _correct(cluster, DEPUTY, "Предложения")
    await cluster.says(DEPUTY, "Упаковка")
    await cluster.presses(DIRECTOR, "Вернуть прежнее")
    assert "исправили ещё раз" in cluster.alert(DIRECTOR) + cluster.screen(DIRECTOR)
    assert await _on_the_card(cluster, "offers") == "Упаковка"
