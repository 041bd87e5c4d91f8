"""A secretary's Excel list becomes the register of participants, and comes back as Excel."""

from __future__ import annotations

from datetime import date
from typing import Any

import pytest

from bot.sandbox.demo.cluster import enter
from tests.support import users
from tests.support.steps.ballots import FIRST, call, seat_voters, vote
from tests.support.steps.people import accepted, own_file, seat_organisers
from tests.support.steps.roadmap import DAY_OF_ASSEMBLY, made
from tests.support.steps.spreadsheets import HEAD, book, cells, row, send, taken, the_list
from tests.support.world import World

OLGA, PETR = users.ORGANISER, users.SECOND_ORGANISER
MAKER = 2


@pytest.fixture
async def cluster(world: World) -> World:
    """The world with two organisers and nobody else."""
    await seat_organisers(world)
    return world


async def test_a_list_is_mended_loaded_taken_away_and_loaded_again(cluster: World) -> None:
    await cluster.says(OLGA, "/participants")
    assert "Пришлите список участников" in await cluster.presses(OLGA, "Загрузить из Excel")
    said = await send(
        cluster,
        book(
            HEAD,
            row(users.participant(2), inn="5499000026"),
            row(users.participant(3)),
            row(users.participant(4), phone="12"),
            (4, "", *row(users.participant(5))[2:]),
        ),
    )
    assert "ошибки в 3 строках" in said
    assert "строка 2, ООО «Обь-Имплант». ИНН «5499000026»: опечатка" in said
    assert "строка 4, ООО «КардиоПротез-Н». Телефон «12»: нужен номер с кодом города" in said
    assert "строка 5, без названия. Краткое название: впишите название" in said
    assert await cluster.rows("SELECT * FROM organisations") == []

    said = await send(cluster, the_list(2, 3, 4, 5))
    assert "Новых организаций: 4. Отличаются от карточек: 0" in said
    assert "— ООО «Обь-Имплант», ИНН 5499000025" in said
    assert "Эти столбцы не загружаются: №, Примечание" in said
    said = await cluster.presses(OLGA, "Загрузить новые (4)")
    assert "Новых участников: 4" in said
    assert await cluster.rows("SELECT COUNT(*) FROM organisations WHERE votes = 1") == [(0,)]
    given = await cluster.presses(PETR, "Дать голос всем (4)")
    for said in (given, cluster.screen(OLGA)):
        assert "Теперь голосуют 4 организации" in said
        assert "— ООО «Обь-Имплант»" in said
    assert await cluster.rows("SELECT COUNT(*) FROM organisations WHERE votes = 1") == [(4,)]

    await cluster.says(OLGA, "/participants")
    card = await cluster.presses(OLGA, "ООО «Обь-Имплант»")
    assert "Иванова Анна, 0025" in card
    assert "из списка, загруженного 2 марта 2026 г., Ольга Секретарёва" in card

    await cluster.says(OLGA, "/participants")
    await cluster.presses(OLGA, "Скачать в Excel", "Участники")
    back = taken(cluster)
    assert "5499000025" in [line[2] for line in cells(back)]
    before = await cluster.rows("SELECT * FROM organisations")
    assert "Без изменений: 4" in await send(cluster, back)
    assert "Загрузить" not in " ".join(cluster.labels(OLGA))
    assert await cluster.rows("SELECT * FROM organisations") == before


async def test_cards_change_only_when_told_so_and_their_people_learn_it(cluster: World) -> None:
    await accepted(cluster, users.participant(MAKER))
    moved = row(users.participant(MAKER), address="г. Омск, ул. Новая, д. 1")
    sheet = book(HEAD, moved, row(users.participant(3)))
    said = await send(cluster, sheet)
    assert "Адрес: 630000, Новосибирская область" in said
    assert "→ г. Омск, ул. Новая, д. 1" in said
    await cluster.presses(OLGA, "Загрузить новые (1)")
    assert "Омск" not in str(await cluster.rows("SELECT address FROM organisations"))

    assert "Новых организаций: 0. Отличаются от карточек: 1" in await send(cluster, sheet)
    await cluster.presses(OLGA, "Обновить карточки (1)")
    assert "Омск" in str(await cluster.rows("SELECT address FROM organisations"))
    told = cluster.screen(users.APPLICANT)
    assert "Организатор обновил карточку вашей организации" in told
    assert "г. Омск" in told
    assert "Без изменений: 2" in await send(cluster, sheet)


async def test_a_long_check_comes_as_a_file(cluster: World) -> None:
    rows = [row(users.participant(number), phone="12") for number in range(1, 15)]
    assert "… и ещё 2" in await send(cluster, book(HEAD, *rows))
    await cluster.presses(OLGA, "Все ошибки файлом")
    assert len(cells(taken(cluster))) == 1 + 14
    assert cells(taken(cluster))[1][2:] == ["Телефон", "12", "нужен номер с кодом города"]
    assert "… и ещё 2" in await send(cluster, the_list(*range(1, 15)))
    await cluster.presses(OLGA, "Вся проверка файлом")
    assert len(cells(taken(cluster))) == 1 + 14
    assert "Список не загружен" in await cluster.presses(OLGA, "Не загружать")


async def test_nobody_but_organisers_loads_or_takes_anything(cluster: World) -> None:
    await accepted(cluster, users.participant(MAKER))
    await enter(cluster, users.COLLEAGUE)
    await send(cluster, the_list(3))
    [(upload, state)] = await cluster.rows("SELECT id, state FROM uploads")
    assert state == "read"
    for person in (users.APPLICANT, users.COLLEAGUE, users.STRANGER):
        await send(cluster, the_list(4), person=person)
        newest = cluster.messages(person)[-1]["message_id"]
        for data in (
            f"ve:{upload}:0:x",
            f"vc:{upload}",
            f"vd:{upload}",
            "va",
            "vb",
            "vi",
            "vj:tasks",
        ):
            cluster.telegram.press(person, newest, data)
        await cluster.settle()
        assert "ООО «Приобская биокерамика»" not in str(cluster.messages(person))
        assert not any(message.get("document") for message in cluster.messages(person))
    assert await cluster.rows("SELECT id, state FROM uploads") == [(upload, "read")]
    assert await cluster.rows("SELECT COUNT(*) FROM organisations") == [(1,)]


async def test_a_restart_loses_neither_a_file_nor_what_was_found_in_it(
    cluster: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def killed() -> None:
        """Read nothing: the process has gone before."""

    monkeypatch.setattr(cluster.app.spreadsheet_importer, "parse_pending", killed)
    assert "Проверяю список" in await send(cluster, the_list(2, 3))
    again = await cluster.restart()
    await again.settle()
    assert "Новых организаций: 2" in again.screen(OLGA)
    last = await again.restart()
    assert "Новых участников: 2" in await last.presses(OLGA, "Загрузить новые (2)")
    await last.app.close()


async def test_two_organisers_load_the_same_list_once(cluster: World) -> None:
    for person in (OLGA, PETR):
        await send(cluster, the_list(2, 3), person=person)
    for person in (OLGA, PETR):
        newest = cluster.messages(person)[-1]["message_id"]
        for _ in range(2):
            cluster.telegram.press_label(person, newest, "Загрузить новые (2)")
    await cluster.settle()
    assert await cluster.rows("SELECT COUNT(*) FROM organisations") == [(2,)]
    assert await cluster.rows("SELECT COUNT(*) FROM proposals") == [(2,)]
    seen = [str(cluster.messages(person)) for person in (OLGA, PETR)]
    assert sum("Новых участников: 2" in each for each in seen) == 1
    assert sum("Без изменений: 2" in each for each in seen) == 1


@pytest.mark.parametrize(
    ("content", "said"),
    [
        (b"PK\x03\x04" + bytes(100), "Файл не читается"),
        ("Меню,Цена\nБорщ,100".encode(), "Это не похоже на список участников"),
        (b"\xd0\xcf\x11\xe0" + "EncryptedPackage".encode("utf-16-le"), "Файл защищён паролем"),
    ],
)
async def test_a_file_that_cannot_be_read_gets_one_clear_sentence(
    cluster: World, content: bytes, said: str
) -> None:
    assert said in await send(cluster, content)
    assert "Скачать образец" in cluster.labels(OLGA)


async def test_a_formula_in_a_list_is_a_text_wherever_it_goes(cluster: World) -> None:
    name = "=cmd|' /C calc'!A0"
    sheet = f"Название;ИНН\r\n{name};{users.participant(2).inn}\r\n".encode("cp1251")
    await send(cluster, sheet, name="список.csv")
    await cluster.presses(OLGA, "Загрузить новые (1)")
    await cluster.says(OLGA, "/menu")
    await cluster.presses(OLGA, "Таблицы Excel", "Участники")
    assert cells(taken(cluster))[1][0] == name


async def test_the_template_comes_as_a_file_and_its_example_is_nobody(cluster: World) -> None:
    await cluster.says(OLGA, "/participants")
    await cluster.presses(OLGA, "Загрузить из Excel", "Скачать образец")
    template = taken(cluster)
    assert cells(template)[0][:3] == ["Краткое название", "Полное название", "ИНН"]
    assert "В файле нет ни одной организации" in await send(cluster, template)


async def table(world: World, name: str) -> list[list[Any]]:
    """Take a table away; return its rows."""
    await world.says(OLGA, "/participants")
    await world.presses(OLGA, "Скачать в Excel", name)
    return cells(taken(world))[1:]


async def test_whom_to_phone_is_taken_away_with_what_waits_for_them(world: World) -> None:
    await seat_voters(world, 2, 3)
    await call(world)
    people = await table(world, "Представители")
    assert [line[:3] for line in people] == [
        ["ООО «Обь-Имплант»", "5499000025", "Человек 502"],
        ["ООО «Приобская биокерамика»", "5499000032", "Человек 503"],
    ]
    await vote(world, FIRST + 3, "За")
    [task] = await table(world, "Открытые задачи")
    assert task[0] == "ООО «Обь-Имплант»"
    assert "Проголосовать от имени организации ООО «Обь-Имплант»" in task[1]
    assert f"{task[2]:%d.%m.%Y %H:%M}" == "06.03.2026 18:00"
    assert task[3:6] == people[0][2:5]
    await vote(world, FIRST + 2, "За")
    world.clock.tick(days=5)
    await world.settle()
    [decision] = await table(world, "Решения")
    assert decision[:3] == ["1", date(2026, 3, 6), "Соглашение об участии"]


async def test_milestones_are_tasks_of_the_responsible(world: World) -> None:
    world.clock.moment = DAY_OF_ASSEMBLY
    await made(world)
    tasks = await table(world, "Открытые задачи")
    assert len([line for line in tasks if "веха" in str(line[1]).lower()]) > 5


async def test_the_name_of_whoever_loaded_a_list_goes_when_they_are_forgotten(
    cluster: World,
) -> None:
    await send(cluster, the_list(MAKER))
    await cluster.presses(OLGA, "Загрузить новые (1)")
    assert "Списки участников, которые вы присылали" in await own_file(cluster, OLGA)
    await cluster.says(OLGA, "/forget")
    await cluster.presses(OLGA, "Да, стереть")
    await cluster.says(PETR, "/participants")
    card = await cluster.presses(PETR, "ООО «Обь-Имплант»")
    assert "из списка, загруженного 2 марта 2026 г." in card
    assert "Секретарёва" not in card
