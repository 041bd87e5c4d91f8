"""After a list was loaded everybody is invited at once: letters in a table, and codes to print."""

from __future__ import annotations

import re
from io import BytesIO
from zipfile import ZipFile

import pytest

from tests.support import users
from tests.support.steps.invitations import CONTACT, NAME, code_in, list_organisation
from tests.support.steps.people import accepted, seat_organisers
from tests.support.steps.spreadsheets import send, the_list
from tests.support.world import World


async def test_every_organisation_without_a_representative_gets_a_link(world: World) -> None:
    await seat_organisers(world)
    await accepted(world, users.participant(2))
    await list_organisation(world)
    await world.says(users.ORGANISER, "/participants")
    assert "Готова 1 ссылка" in await world.presses(users.ORGANISER, "Скачать приглашения")
    table, sheet = (
        world.telegram.find_file(m["document"]["file_id"]).content for m in files(world)
    )
    with ZipFile(BytesIO(table)) as book:
        words = book.read("xl/sharedStrings.xml").decode()
    for said in (NAME, CONTACT, "+7 383 000-00-01", "anna@example.org", "Удалить мои данные"):
        assert said in words
    page = sheet.decode()
    assert page.count("<svg") == 1
    assert NAME in page
    assert code_in(words) == code_in(page)
    assert "Вы — Анна Демидова" in await arrives(world, code_in(page))


def files(world: World) -> list[dict]:
    return [m for m in world.messages(users.ORGANISER) if m.get("document")][-2:]


async def arrives(world: World, code: str) -> str:
    await world.starts(users.STRANGER, code)
    return await world.presses(users.STRANGER, "Согласен(на)")


async def test_nobody_is_invited_where_everybody_has_come(world: World) -> None:
    await seat_organisers(world)
    await accepted(world, users.participant(2))
    await world.says(users.ORGANISER, "/participants")
    assert "Скачать приглашения" not in world.labels(users.ORGANISER)
    newest = world.messages(users.ORGANISER)[-1]["message_id"]
    world.telegram.press(users.ORGANISER, newest, "ja")
    await world.settle()
    assert "Приглашать некого" in world.alert(users.ORGANISER)


async def test_whoever_a_list_names_comes_and_votes_after_one_press_of_a_second_organiser(
    world: World,
) -> None:
    await seat_organisers(world)
    await world.says(users.ORGANISER, "/participants")
    await world.presses(users.ORGANISER, "Загрузить из Excel")
    await send(world, the_list(2, 3))
    await world.presses(users.ORGANISER, "Загрузить новые (2)")
    await world.presses(users.SECOND_ORGANISER, "Дать голос всем (2)")
    assert "Готовы 2 ссылки" in await world.presses(users.ORGANISER, "Скачать приглашения")
    _, sheet = (world.telegram.find_file(m["document"]["file_id"]).content for m in files(world))
    first, second = re.findall(r"\?start=([\w-]{22})", sheet.decode())
    for person, code in ((users.STRANGER, first), (users.COLLEAGUE, second)):
        await world.starts(person, code)
        await world.presses(person, "Согласен(на)", "Да, это я")
        await world.says(person, "Генеральный директор")
        assert "подтверждают два организатора" in await world.presses(person, "Отправить")
    await world.says(users.SECOND_ORGANISER, "/desk")
    await world.presses(users.SECOND_ORGANISER, "Право голоса", "Дать голос всем (2)")
    for person in (users.STRANGER, users.COLLEAGUE):
        assert "Организация подтверждена" in world.screen(person)


async def test_whoever_waits_for_many_codes_sees_that_a_file_is_coming(
    world: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(
        "bot.channels.telegram.replies.UPLOAD_STATUS_DELAY_SECONDS", 0.0
    )  # every file seems late
    await seat_organisers(world)
    await list_organisation(world)
    await world.says(users.ORGANISER, "/participants")
    await world.presses(users.ORGANISER, "Скачать приглашения")
    calls = world.calls()
    assert "sendDocument" in calls[calls.index("sendChatAction") :]
