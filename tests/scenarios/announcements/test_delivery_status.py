"""Delivery status of an announcement: whom to phone, the spreadsheet and the email text."""

from __future__ import annotations

import re
from io import BytesIO
from zipfile import ZipFile

import pytest

from tests.support import users
from tests.support.steps.announcements import (
    ANNA,
    ANNOUNCEMENT_TEXT,
    BORIS,
    ORGANISER,
    SECOND_ORGANISER,
    SUPPLIER,
    prepare_announcement,
    set_up_audience,
)
from tests.support.world import World

UNREACHED_NAME = users.participant(SUPPLIER).short_name


@pytest.fixture
async def cluster(world: World) -> World:
    await set_up_audience(world)
    return world


async def send_with_unreachable_recipient(world: World) -> World:
    """Send an announcement that reaches Anna but not Boris, and open its status."""
    world.telegram.block(BORIS)
    await world.settle()
    await prepare_announcement(world)
    await world.presses(ORGANISER, "Отправить сейчас", "По организациям")
    return world


def last_document_content(world: World, person: int = ORGANISER) -> bytes:
    document = next(m for m in world.messages(person)[::-1] if m.get("document"))["document"]
    content: bytes = world.telegram.find_file(document["file_id"]).content
    return content


async def test_unreached_organisation_is_listed_and_marked_as_phoned(
    cluster: World,
) -> None:
    await send_with_unreachable_recipient(cluster)
    listing = await cluster.presses(ORGANISER, "Кому позвонить")
    assert re.search(rf"{UNREACHED_NAME}\n.+, \+7", listing)
    assert users.participant(2).short_name not in listing
    await cluster.presses(ORGANISER, "ООО", "По телефону")
    assert f"Ответ отмечен. {UNREACHED_NAME}: «Знают об объявлении», по телефону" in cluster.screen(
        ORGANISER
    )
    await cluster.presses(ORGANISER, "К объявлению")
    lines = await cluster.presses(ORGANISER, "По организациям")
    assert "Вне связи, сообщения не доходят: 1\nОтмечено организатором: по телефону" in lines
    journal_entries = await cluster.rows(
        "SELECT entry FROM journal WHERE entry LIKE '%answer entered%'"
    )
    assert len(journal_entries) == 1


async def test_only_first_of_two_organisers_records_the_contact(cluster: World) -> None:
    await send_with_unreachable_recipient(cluster)
    await cluster.presses(ORGANISER, "Кому позвонить", "ООО")
    await cluster.says(SECOND_ORGANISER, "/menu")
    await cluster.presses(
        SECOND_ORGANISER, "Объявления", "№ 1", "По организациям", "Кому позвонить"
    )
    await cluster.presses(SECOND_ORGANISER, "ООО", "Письмом")
    restarted = await cluster.restart()
    await restarted.presses(ORGANISER, "По телефону")
    assert "уже записан" in restarted.screen(ORGANISER)
    assert await restarted.rows("SELECT source FROM told_otherwise") == [("letter",)]
    await restarted.app.close()


async def test_organisation_without_representatives_is_on_the_phone_list(cluster: World) -> None:
    await cluster.says(BORIS, "/forget")
    await cluster.presses(BORIS, "Да, стереть")
    await prepare_announcement(cluster)
    await cluster.presses(ORGANISER, "Отправить сейчас", "По организациям", "Кому позвонить")
    assert f"{UNREACHED_NAME}\nпредставителя и телефона у нас нет" in cluster.screen(ORGANISER)
    await cluster.presses(ORGANISER, "К объявлению", "По организациям", "Таблица (XLSX)")
    with ZipFile(BytesIO(last_document_content(cluster))) as workbook:
        assert "нет представителя" in workbook.read("xl/sharedStrings.xml").decode()


async def test_spreadsheet_is_in_the_requesters_language(cluster: World) -> None:
    await send_with_unreachable_recipient(cluster)
    await cluster.presses(ORGANISER, "Таблица (XLSX)")
    assert "по строке на каждого получателя" in cluster.messages(ORGANISER)[-1]["text"]
    with ZipFile(BytesIO(last_document_content(cluster))) as workbook:
        cell_texts = workbook.read("xl/sharedStrings.xml").decode()
    for word in ("Организация", "доставлено", "вне связи", UNREACHED_NAME):
        assert word in cell_texts
    await cluster.says(SECOND_ORGANISER, "/language")
    await cluster.presses(SECOND_ORGANISER, "English")
    await cluster.says(SECOND_ORGANISER, "/menu")
    await cluster.presses(
        SECOND_ORGANISER, "Announcements", "No. 1", "By organisation", "Who to call"
    )
    assert "Unreachable: please call" in cluster.screen(SECOND_ORGANISER)
    await cluster.presses(SECOND_ORGANISER, "View announcement", "By organisation", "Table (XLSX)")
    with ZipFile(BytesIO(last_document_content(cluster, SECOND_ORGANISER))) as workbook:
        assert "unreachable" in workbook.read("xl/sharedStrings.xml").decode()


async def test_email_text_is_shown_and_attached_as_file(cluster: World) -> None:
    await send_with_unreachable_recipient(cluster)
    await cluster.presses(ORGANISER, "Текст для письма")
    assert ANNOUNCEMENT_TEXT in cluster.screen(ORGANISER)
    assert last_document_content(cluster).decode() == ANNOUNCEMENT_TEXT


async def test_only_organisers_see_phone_numbers(cluster: World) -> None:
    await cluster.says(users.STRANGER, "/start")
    await send_with_unreachable_recipient(cluster)
    for person in (users.STRANGER, ANNA):
        for data in ("nu:1", "wb:1", "wl:1"):
            cluster.telegram.press(person, cluster.messages(person)[-1]["message_id"], data)
            await cluster.settle()
            assert "устарела" in cluster.alert(person)
    assert await cluster.rows("SELECT * FROM told_otherwise") == []
