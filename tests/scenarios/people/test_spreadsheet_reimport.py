"""Importing a corrected spreadsheet over existing organisations."""

from __future__ import annotations

import pytest

from tests.support import users
from tests.support.steps.invitations import create_invitation
from tests.support.steps.people import admit_organisation, register_organisers
from tests.support.steps.spreadsheets import (
    HEADER_ROW,
    latest_document,
    make_xlsx,
    participant_row,
    participants_xlsx,
    read_xlsx,
    upload_spreadsheet,
)
from tests.support.world import World

ORGANISER, MAKER = users.ORGANISER, 2


@pytest.fixture
async def cluster(world: World) -> World:
    """A cluster with only two organisers."""
    await register_organisers(world)
    return world


async def test_replacing_a_contact_revokes_their_invitation(cluster: World) -> None:
    await upload_spreadsheet(cluster, participants_xlsx(MAKER))
    await cluster.presses(ORGANISER, "Загрузить новые (1)")
    code = await create_invitation(
        cluster, "Иванова Анна", organisation=users.participant(MAKER).short_name
    )
    corrected = [*participant_row(users.participant(MAKER), phone="+7 383 000-00-55")]
    corrected[3] = "Новиков Пётр"
    reply = await upload_spreadsheet(cluster, make_xlsx(HEADER_ROW, tuple(corrected)))
    assert "Контактное лицо: Иванова Анна → Новиков Пётр" in reply
    await cluster.presses(ORGANISER, "Обновить карточки (1)")
    await cluster.starts(users.STRANGER, code)
    assert "Вы — " not in await cluster.presses(users.STRANGER, "Согласен(на)")
    assert await cluster.rows("SELECT * FROM invitations WHERE revoked_at IS NULL") == []


async def test_reimport_fills_in_a_missing_contact_name(cluster: World) -> None:
    maker = users.participant(MAKER)
    header, name_and_inn = (
        ("Наименование", "ИНН", "Телефон", "Контакт"),
        (maker.short_name, maker.inn),
    )
    await upload_spreadsheet(cluster, make_xlsx(header, (*name_and_inn, "+7 383 000-00-55", "")))
    await cluster.presses(ORGANISER, "Загрузить новые (1)")
    reply = await upload_spreadsheet(
        cluster, make_xlsx(header, (*name_and_inn, "+7 383 000-00-55", "Иванова Анна"))
    )
    assert "Контактное лицо: Иванова Анна" in reply


async def test_reimport_updates_a_phone_and_notifies_the_representative(
    cluster: World,
) -> None:
    maker = users.participant(MAKER)
    await admit_organisation(cluster, maker)
    corrected = [*participant_row(maker, phone="+7 383 000-00-55")]
    corrected[3] = maker.name
    reply = await upload_spreadsheet(cluster, make_xlsx(HEADER_ROW, tuple(corrected)))
    assert f"Телефон ({maker.name}): " in reply
    await cluster.presses(ORGANISER, "Обновить карточки (1)")
    notice = cluster.screen(users.APPLICANT)
    assert "Организатор обновил карточку вашей организации" in notice
    assert "→ +7 383 000-00-55" in notice
    assert "Без изменений: 1" in await upload_spreadsheet(
        cluster, make_xlsx(HEADER_ROW, tuple(corrected))
    )


async def test_valid_rows_are_imported_and_invalid_rows_are_returned(
    cluster: World,
) -> None:
    invalid_row = tuple(
        "" if cell == users.participant(4).short_name else cell
        for cell in participant_row(users.participant(4))
    )
    reply = await upload_spreadsheet(
        cluster,
        make_xlsx(
            HEADER_ROW,
            participant_row(users.participant(2)),
            participant_row(users.participant(3)),
            invalid_row,
        ),
    )
    assert "ошибка в 1 строке" in reply
    assert "Эти строки не загрузятся" in reply
    assert "• ООО «КардиоПротез-Н»" not in reply
    assert "Ошибки — в файле" in await cluster.presses(ORGANISER, "Загрузить новые (2)")
    assert await cluster.rows("SELECT COUNT(*) FROM organisations") == [(2,)]
    error_rows = read_xlsx(latest_document(cluster))
    assert len(error_rows) == 2
    assert error_rows[1][-1] == "Краткое название: впишите название организации"
    error_rows[1][error_rows[0].index("Краткое название")] = users.participant(4).short_name
    assert "Новых организаций: 1" in await upload_spreadsheet(
        cluster, make_xlsx(*map(tuple, error_rows))
    )


async def test_informal_column_headings_are_recognised(cluster: World) -> None:
    header = ("Наименование", "ИНН", "Чем занимаются", "Кто от них", "Кем работает", "Цвет")
    maker = users.participant(MAKER)
    values = (maker.short_name, maker.inn, "Протезы", "Иванова Анна", "Инженер", "синий")
    reply = await upload_spreadsheet(cluster, make_xlsx(header, values))
    assert "• столбец 6: Цвет" in reply
    await cluster.presses(ORGANISER, "Загрузить новые (1)")
    await cluster.says(ORGANISER, "/participants")
    card = await cluster.presses(ORGANISER, maker.short_name)
    assert "Специализация: Протезы" in card
    assert "Иванова Анна · Инженер" in card


async def test_reimport_stores_and_reports_every_previewed_contact(cluster: World) -> None:
    maker = users.participant(MAKER)
    await admit_organisation(cluster, maker, person=users.COLLEAGUE)
    contacts = [("Новиков Пётр", "+73830000011"), *((None, f"+7383000002{n}") for n in range(4))]
    rows = [(maker.short_name, maker.inn, name or "", phone, "нет") for name, phone in contacts]
    header = ("Название", "ИНН", "Контакт", "Телефон", "Право голоса")
    assert "только для новых" in await upload_spreadsheet(cluster, make_xlsx(header, *rows))
    await cluster.presses(ORGANISER, "Обновить карточки (1)")
    assert contacts == await cluster.rows(
        "SELECT p.name, r.phone FROM representatives r JOIN people p ON p.id = r.person_id"
        " WHERE r.authority = 'contact' ORDER BY r.id"
    )
    assert cluster.screen(users.COLLEAGUE).count("Телефон") == 4


@pytest.mark.parametrize("is_erased", [True, False])
async def test_reimport_does_not_bring_back_an_erased_or_dismissed_person(
    cluster: World, is_erased: bool
) -> None:
    maker = users.participant(MAKER)
    await admit_organisation(cluster, maker)
    if is_erased:
        await cluster.says(users.APPLICANT, "/forget")
        await cluster.presses(users.APPLICANT, cluster.labels(users.APPLICANT)[0])
    else:
        await cluster.says(ORGANISER, "/participants")
        await cluster.presses(ORGANISER, maker.short_name, maker.name, "Прекратить полномочия")
        await cluster.says(ORGANISER, "Уволился")
        await cluster.presses(ORGANISER, "Прекратить полномочия")
    header = ("Название", "ИНН", "Адрес", "Контакт")
    rows = [(maker.short_name, maker.inn, "Омск", name) for name in (maker.name, "Новиков Пётр")]
    preview = await upload_spreadsheet(cluster, make_xlsx(header, *rows))
    assert "Эти контакты не загрузятся" in preview
    assert f"{maker.short_name}: {maker.name}" in preview
    await cluster.presses(ORGANISER, "Обновить карточки (1)")
    names = await cluster.rows(
        "SELECT p.name FROM representatives r JOIN people p ON p.id = r.person_id"
        " WHERE r.ended_at IS NULL"
    )
    assert names == ([] if is_erased else [("Новиков Пётр",)])
    await cluster.says(ORGANISER, "/participants")
    await cluster.presses(ORGANISER, maker.short_name)
    assert "Пригласить" in cluster.labels(ORGANISER)


async def test_reimport_updates_a_person_whose_mandate_was_restored(cluster: World) -> None:
    maker = users.participant(MAKER)
    await admit_organisation(cluster, maker)
    await cluster.says(ORGANISER, "/participants")
    await cluster.presses(ORGANISER, maker.short_name, maker.name, "Прекратить полномочия")
    await cluster.says(ORGANISER, "Уволился")
    await cluster.presses(ORGANISER, "Прекратить полномочия", "Вернуть полномочия")
    header, row = ("Название", "Контакт", "Должность"), (maker.short_name, maker.name, "Инженер")
    assert f"Должность ({maker.name}): " in await upload_spreadsheet(
        cluster, make_xlsx(header, row)
    )


async def test_reimport_keeps_namesakes_apart_and_completes_a_name(cluster: World) -> None:
    header = ("Название", "Контакт", "Должность", "Почта")
    director = ("ООО «Лад»", "Петров А.А.", "Директор", "a@lad.example")
    engineer = ("ООО «Лад»", "Петров А.А.", "Инженер", "b@lad.example")
    await upload_spreadsheet(cluster, make_xlsx(header, director, engineer))
    await cluster.presses(ORGANISER, "Загрузить новые (1)")
    preview = await upload_spreadsheet(cluster, make_xlsx(header, engineer, director))
    assert "Без изменений: 1" in preview
    named = ("ООО «Лад»", "Петров Антон Андреевич", "", "b@lad.example")
    await upload_spreadsheet(cluster, make_xlsx(header, named, director))
    await cluster.presses(ORGANISER, "Обновить карточки (1)")
    assert await cluster.rows(
        "SELECT p.name, r.position, r.email FROM representatives r"
        " JOIN people p ON p.id = r.person_id ORDER BY r.id"
    ) == [director[1:], ("Петров Антон Андреевич", *engineer[2:])]
    preview = await upload_spreadsheet(cluster, make_xlsx(header, director, engineer))
    assert "Без изменений: 1" in preview


async def test_unchanged_list_leaves_no_task(cluster: World) -> None:
    await upload_spreadsheet(cluster, participants_xlsx(MAKER))
    await cluster.presses(ORGANISER, "Загрузить новые (1)")
    await upload_spreadsheet(cluster, participants_xlsx(MAKER))
    assert "загружать ли" not in await cluster.says(ORGANISER, "/desk")
    await upload_spreadsheet(cluster, participants_xlsx(MAKER, 3))
    assert "загружать ли" in await cluster.says(ORGANISER, "/desk")
