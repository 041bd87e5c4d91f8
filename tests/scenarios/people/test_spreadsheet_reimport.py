"""A list is corrected in Excel and loaded again: who was known stays known."""

from __future__ import annotations

import pytest

from tests.support import users
from tests.support.steps.invitations import invites
from tests.support.steps.people import accepted, seat_organisers
from tests.support.steps.spreadsheets import HEAD, book, cells, row, send, taken, the_list
from tests.support.world import World

OLGA, MAKER = users.ORGANISER, 2


@pytest.fixture
async def cluster(world: World) -> World:
    """The world with two organisers and nobody else."""
    await seat_organisers(world)
    return world


async def test_a_corrected_name_leaves_the_invitation_that_was_sent(cluster: World) -> None:
    await send(cluster, the_list(MAKER))
    await cluster.presses(OLGA, "Загрузить новые (1)")
    code = await invites(cluster, "Иванова Анна, 0025", to=users.participant(MAKER).short_name)
    corrected = [*row(users.participant(MAKER), phone="+7 383 000-00-55")]
    corrected[3] = "Иванова Анна Петровна"
    said = await send(cluster, book(HEAD, tuple(corrected)))
    assert "Контактное лицо: Иванова Анна, 0025 → Иванова Анна Петровна" in said
    await cluster.presses(OLGA, "Обновить карточки (1)")
    await cluster.starts(users.STRANGER, code)
    assert "Вы — Иванова Анна Петровна" in await cluster.presses(users.STRANGER, "Согласен(на)")


async def test_a_contact_without_a_name_gets_one(cluster: World) -> None:
    maker = users.participant(MAKER)
    head, known = ("Наименование", "ИНН", "Телефон", "Контакт"), (maker.short_name, maker.inn)
    await send(cluster, book(head, (*known, "+7 383 000-00-55", "")))
    await cluster.presses(OLGA, "Загрузить новые (1)")
    said = await send(cluster, book(head, (*known, "+7 383 000-00-55", "Иванова Анна")))
    assert "Контактное лицо: Иванова Анна" in said


async def test_a_telephone_of_a_representative_is_corrected_and_they_learn_it(
    cluster: World,
) -> None:
    maker = users.participant(MAKER)
    await accepted(cluster, maker)
    corrected = [*row(maker, phone="+7 383 000-00-55")]
    corrected[3] = maker.name
    said = await send(cluster, book(HEAD, tuple(corrected)))
    assert f"Телефон ({maker.name}): " in said
    await cluster.presses(OLGA, "Обновить карточки (1)")
    told = cluster.screen(users.APPLICANT)
    assert "Организатор обновил карточку вашей организации" in told
    assert "→ +7 383 000-00-55" in told
    assert "Без изменений: 1" in await send(cluster, book(HEAD, tuple(corrected)))


async def test_rows_without_mistakes_are_loaded_and_the_others_come_back_to_be_corrected(
    cluster: World,
) -> None:
    wrong = row(users.participant(4), phone="12")
    said = await send(
        cluster, book(HEAD, row(users.participant(2)), row(users.participant(3)), wrong)
    )
    assert "ошибка в 1 строке" in said
    assert "Исправьте её" in said
    said = await cluster.presses(OLGA, "Загрузить остальные (2)")
    assert "1 строка с ошибками не загрузится" in said
    assert "ООО «КардиоПротез-Н»" not in said
    assert "Строки с ошибками не загружены" in await cluster.presses(OLGA, "Загрузить новые (2)")
    assert await cluster.rows("SELECT COUNT(*) FROM organisations") == [(2,)]
    back = cells(taken(cluster))
    assert len(back) == 2
    assert back[1][-1] == "Телефон: нужен номер с кодом города"
    back[1][back[0].index("Телефон")] = "+7 383 000-00-44"
    assert "Новых организаций: 1" in await send(cluster, book(*map(tuple, back)))


async def test_columns_are_understood_by_the_words_of_offices(cluster: World) -> None:
    head = ("Наименование", "ИНН", "Чем занимаются", "Кто от них", "Кем работает", "Цвет")
    maker = users.participant(MAKER)
    line = (maker.short_name, maker.inn, "Протезы", "Иванова Анна", "Инженер", "синий")
    said = await send(cluster, book(head, line))
    assert "Эти столбцы не загружаются: Цвет." in said
    assert "назовите их как в образце" in said
    await cluster.presses(OLGA, "Загрузить новые (1)")
    await cluster.says(OLGA, "/participants")
    card = await cluster.presses(OLGA, maker.short_name)
    assert "Специализация: Протезы" in card
    assert "Иванова Анна, Инженер" in card
