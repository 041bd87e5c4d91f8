"""Every kind of private message gets an answer, and staff can read what is sent on."""

from __future__ import annotations

import inspect
import re
from typing import Any

import pytest
from telegram import Chat, Message, User

from bot.channels.telegram.other_content import SERVICE_FIELDS
from tests.support.bot_api_schema import list_fields, make_sample
from tests.support.labels import has_text, ru
from tests.support.steps.announcements import ANNA, BORIS, set_up_audience
from tests.support.steps.application_form import fill_application_until
from tests.support.steps.inbox import SEND, WRITE, let_staff_hear
from tests.support.steps.meetings import TITLE, WHEN
from tests.support.users import APPLICANT, ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World

Json = dict[str, Any]

ENVELOPE = {"message_id", "date", "chat", "from", "sender_chat"}
"""The fields that say who sent a message. In a private chat it is never sent by a chat."""
UNLABELLED_SERVICE_FIELDS = {
    "connected_website",
    "left_chat_member",
    "migrate_from_chat_id",
    "migrate_to_chat_id",
    "new_chat_members",
    "new_chat_photo",
    "new_chat_title",
    "pinned_message",
}
"""The service messages whose description in the Bot API does not call them so."""
MESSAGE_FIELDS = list_fields(Message.__init__)
OTHER_SERVICE_FIELDS = {
    "community_chat_added",
    "community_chat_joined",
    "community_chat_removed",
    "paid_messages_waived",
    "ton_wallet_transfer",
    "user_shared",
}
"""The service messages that are too new or too old for python-telegram-bot."""
OTHER_SAMPLES = {
    "ephemeral_message_id": 7,
    "receiver_user": make_sample(User),
    "rich_message": {"blocks": [{"type": "paragraph", "text": "sample"}]},
    "forward_date": 7,
    "forward_from": make_sample(User),
    "forward_from_chat": make_sample(Chat),
    "forward_from_message_id": 7,
    "forward_sender_name": "sample",
    "forward_signature": "sample",
}
"""The remaining fields of Bot API 10.3 that it lacks."""
HANDLED = "SELECT max(update_id) FROM handled_updates"
CONTACT = {"phone_number": "+79130001122", "first_name": "Вера", "last_name": "Лунина"}
PHOTO = [{"file_id": "p", "file_unique_id": "p", "width": 9, "height": 9}]


@pytest.fixture
async def cluster(world: World) -> World:
    await set_up_audience(world)
    await world.says(ANNA, "/menu")
    return world


def paragraph(text: object) -> Json:
    return {"type": "paragraph", "text": text}


def numbered(*texts: str, label: str = "{}.") -> Json:
    items = []
    for number, text in enumerate(texts, 1):
        items.append({"label": label.format(number), "blocks": [paragraph(text)]})
    return {"type": "list", "items": items}


def table(*rows: list[str]) -> Json:
    cells = [[{"text": text, "align": "left", "valign": "top"} for text in row] for row in rows]
    return {"type": "table", "cells": cells}


async def send(world: World, person: int, content: Json) -> str:
    world.telegram.send_content(person, content)
    await world.settle()
    return world.screen(person)


async def paste(world: World, person: int, *blocks: Json) -> str:
    world.telegram.send_rich(person, list(blocks))
    await world.settle()
    return world.screen(person)


async def send_on(world: World) -> str:
    """Accept the offer as Anna, and return what staff get."""
    await world.presses(ANNA, SEND)
    return await let_staff_hear(world)


async def open_meeting_form(world: World) -> None:
    await world.says(ORGANISER, "/meetings")
    await world.presses(ORGANISER, ru("meeting-new"))


def test_only_what_the_bot_api_calls_a_service_message_is_ignored() -> None:
    descriptions = re.findall(r"\n    (\w+) \((.*(?:\n+     .*)*)", inspect.getdoc(Message))
    labelled = {name for name, text in descriptions if re.search(r"(?i)service\s+message", text)}
    assert labelled | UNLABELLED_SERVICE_FIELDS | OTHER_SERVICE_FIELDS == SERVICE_FIELDS


@pytest.mark.parametrize("is_in_form", [False, True])
async def test_every_field_of_a_message_gets_an_answer(cluster: World, is_in_form: bool) -> None:
    samples = {name: make_sample(field.annotation) for name, field in MESSAGE_FIELDS.items()}
    samples["hologram"] = {"depth": 3}
    samples |= OTHER_SAMPLES | {name: {} for name in OTHER_SERVICE_FIELDS}
    person = ORGANISER if is_in_form else ANNA
    if is_in_form:
        await cluster.says(ORGANISER, "/poll")  # this form takes no files
        await cluster.presses(ORGANISER, ru("poll-kind-opinion"))
        del samples["text"], samples["rich_message"]  # they answer the question
    for name in sorted(samples.keys() - ENVELOPE):
        cluster.clock.tick(minutes=3)
        count = len(cluster.messages(person))
        handled = await cluster.rows(HANDLED)
        await send(cluster, person, {name: samples[name]})
        if name in SERVICE_FIELDS:
            assert await cluster.rows(HANDLED) == handled, name
        else:
            assert SEND in str(cluster.messages(person)[count:]), name
    if is_in_form:
        await cluster.presses(ORGANISER, SEND)
        assert ru("inbox-sent") in cluster.screen(ORGANISER)
        await cluster.says(ORGANISER, "Где встретимся?")
        assert "Где встретимся?" in str(await cluster.rows("SELECT * FROM drafts"))


@pytest.mark.parametrize(
    ("content", "expected"),
    [
        ({"contact": CONTACT}, "Контакт:\nВера Лунина\n+79130001122"),
        (
            {"contact": CONTACT | {"vcard": "TEL;CELL:+7 913 000-11-22\nEMAIL;WORK:v@luch.ru"}},
            "+79130001122\nv@luch.ru",
        ),
        ({"contact": CONTACT | {"phone_number": "12345678"}}, "12345678"),
        ({"location": {"latitude": 55.03, "longitude": 82.92}}, "mlat=55.03&mlon=82.92"),
        (
            {
                "venue": {
                    "location": {"latitude": 55.0, "longitude": 83.0},
                    "title": "Дом <учёных>",
                    "address": "Морской, 23",
                }
            },
            "Дом <учёных>\nМорской, 23\nhttps://",
        ),
        (
            {"poll": make_sample(MESSAGE_FIELDS["poll"].annotation) | {"question": "Когда?"}},
            "Когда?\nsample",
        ),
        ({"checklist": {"title": "Дела", "tasks": [{"id": 1, "text": "Устав"}]}}, "Дела\nУстав"),
        ({"hologram": {"title": "Макет"}, "caption": "Смотрите"}, "Макет\nСмотрите"),
        ({"poll": {"shape": "of a later version"}, "caption": "Смотрите"}, "Смотрите"),
        ({}, "Спросите у отправителя"),
    ],
)
async def test_staff_can_read_what_is_sent_on(cluster: World, content: Json, expected: str) -> None:
    await send(cluster, ANNA, content)
    assert expected in await send_on(cluster)
    browser = await telegram_user_browser(cluster, ORGANISER)
    page = await browser.opens("/inbox/1")
    assert all(line in page for line in expected.splitlines())


@pytest.mark.parametrize(
    ("blocks", "expected"),
    [
        ([paragraph("Смета на <год> готова")], "Смета на <год> готова"),
        (
            [paragraph(["Мы ", {"type": "bold", "text": {"type": "glow", "text": ["вы", "шли"]}}])],
            "Мы вышли",
        ),
        ([numbered("Устав", "Взносы")], "1. Устав\n2. Взносы"),
        ([numbered("Устав", "Взносы", label="{}")], "1. Устав\n2. Взносы"),
        ([table(["Статья", "Сумма"], ["Аренда", "100"])], "Статья Сумма\nАренда 100"),
        (
            [
                {
                    "type": "details",
                    "summary": "Про аренду",
                    "blocks": [paragraph("Мы не согласны")],
                },
                7,
                {"text": 1},
            ],
            "Про аренду\nМы не согласны",
        ),
        ([{"type": "carousel", "blocks": [paragraph("/mydata")]}], "/mydata"),
        ([paragraph("Длинный текст. " * 600)], "Длинный текст."),
    ],
)
async def test_a_rich_message_is_its_text(cluster: World, blocks: list, expected: str) -> None:
    await paste(cluster, ANNA, *blocks)
    assert expected in (await send_on(cluster)).replace("\t", " ")


async def test_a_deeply_nested_list_is_read(cluster: World) -> None:
    block = paragraph("Самый нижний пункт")
    for _ in range(8):
        block = {"type": "list", "items": [{"label": "•", "blocks": [paragraph("Пункт"), block]}]}
    await paste(cluster, ANNA, block)
    assert "Самый нижний пункт" in await send_on(cluster)


async def test_a_picture_in_a_rich_message_reaches_staff(cluster: World) -> None:
    sent = cluster.telegram.send_file(BORIS, "a.pdf", b"%PDF-1.4", mime="application/pdf")
    await paste(cluster, ANNA, paragraph("Вот наша смета"), {"type": "document", **sent.content})
    assert "Вот наша смета" in await send_on(cluster)
    assert cluster.messages(ORGANISER)[-2]["kind"] == "document"


@pytest.mark.parametrize(
    "block",
    [
        numbered("Об уставе", "О взносах"),
        numbered("Об уставе", "О взносах", label="•"),
        table(["1", "Об уставе"], ["2", "О взносах"]),
        table(
            ["№", "Вопрос", "Докладчик"], ["1", "Об уставе", "Орлова А. И."], ["2", "О взносах", ""]
        ),
    ],
)
async def test_a_pasted_list_or_table_is_an_agenda(cluster: World, block: Json) -> None:
    await open_meeting_form(cluster)
    await paste(cluster, ORGANISER, paragraph(TITLE))
    await cluster.says(ORGANISER, WHEN, ru("meeting-mode-hall"), "Дом учёных")
    await paste(cluster, ORGANISER, block)
    await cluster.presses(ORGANISER, ru("form-send-meeting"))
    titles = await cluster.rows("SELECT title FROM agenda_items ORDER BY id")
    assert titles == [("Об уставе",), ("О взносах",)]


@pytest.mark.parametrize("label", ["{}.", "•", "{})"])
async def test_a_pasted_list_gives_the_options_of_a_poll(cluster: World, label: str) -> None:
    await cluster.says(ORGANISER, "/poll")
    await cluster.presses(ORGANISER, ru("poll-kind-opinion"))
    await paste(cluster, ORGANISER, paragraph("Где?"), numbered("В зале", "В парке", label=label))
    await cluster.presses(ORGANISER, ru("poll-anonymity-named"), ru("form-send-poll"))
    assert cluster.labels(ANNA)[:2] == ["В зале", "В парке"]


@pytest.mark.parametrize("origin", ["user", "hidden_user", "chat", "channel"])
@pytest.mark.parametrize("way", ["offer", "form"])
async def test_staff_see_who_wrote_a_forward(cluster: World, origin: str, way: str) -> None:
    telegram = cluster.telegram
    authors = {
        "user": telegram.add_person("Чужой автор").id,
        "hidden_user": "Чужой автор",
        "chat": telegram.add_group("Чужой автор", [BORIS], with_bot=False).id,
        "channel": telegram.add_channel("Чужой автор", BORIS).id,
    }
    if way == "form":
        await cluster.presses(ANNA, WRITE)
    telegram.forward(ANNA, "Мы выходим из кластера", author=authors[origin])
    await cluster.settle()
    if way == "offer":
        await cluster.presses(ANNA, SEND)
    label = ru("inbox-forwarded", author="Чужой автор")
    assert f"{label}\nМы выходим из кластера" in await let_staff_hear(cluster)


@pytest.mark.parametrize(
    "content",
    [{"contact": CONTACT}, {"photo": PHOTO}, {"rich_message": {"blocks": [paragraph("Смета")]}}],
)
async def test_any_forwarded_content_names_its_author(cluster: World, content: Json) -> None:
    await send(cluster, ANNA, content | {"forward_origin": cluster.telegram.forward_origin("Ян")})
    await cluster.presses(ANNA, SEND)
    [(html,)] = await cluster.rows("SELECT html FROM inbox_items WHERE state = 'open'")
    assert ru("inbox-forwarded", author="Ян") in html


@pytest.mark.parametrize("text", ["/mydata", "/forget", "/start abc", "A" * 22, "да"])
async def test_a_forward_is_never_obeyed(cluster: World, text: str) -> None:
    await send(cluster, ANNA, {"contact": CONTACT})
    cluster.telegram.forward(ANNA, text, author="Ян")
    await cluster.settle()
    assert cluster.screen(ANNA).startswith(ru("inbox-offer"))
    assert await cluster.rows("SELECT state FROM inbox_items") == [("held",), ("held",)]


@pytest.mark.parametrize("text", ["/cancel", "/menu", "Отмена"])
async def test_a_forward_does_not_close_a_form(cluster: World, text: str) -> None:
    await open_meeting_form(cluster)
    cluster.telegram.forward(ORGANISER, text, author="Ян")
    await cluster.settle()
    assert await cluster.rows("SELECT is_open FROM drafts") == [(1,)]


@pytest.mark.parametrize("content", [{"contact": CONTACT}, {"rich_message": {"blocks": []}}])
async def test_an_edit_of_any_message_gets_an_answer(cluster: World, content: Json) -> None:
    message = cluster.telegram.send_content(ANNA, content)
    await cluster.settle()
    cluster.telegram.edit(ANNA, message.message_id, "")
    await cluster.settle()
    assert has_text(cluster.screen(ANNA), "edit-included")


@pytest.mark.parametrize("count", [1, 2])
async def test_the_files_of_a_rich_message_go_into_a_form(cluster: World, count: int) -> None:
    blocks = [paragraph("Вот наша смета")]
    for number in range(count):
        sent = cluster.telegram.send_file(BORIS, f"{number}.pdf", b"%PDF-1", mime="application/pdf")
        blocks.append({"type": "document", **sent.content})
    await cluster.presses(ANNA, WRITE)
    await paste(cluster, ANNA, *blocks)
    [(html, files)] = await cluster.rows("SELECT html, files FROM inbox_items WHERE state = 'open'")
    assert html == "Вот наша смета"
    assert len(files.split()) == count


async def test_a_contact_answers_the_question_about_a_telephone(world: World) -> None:
    await fill_application_until(world, "phone")
    await world.shares_contact(APPLICANT, "79130001122")
    assert "+79130001122" in str(await world.rows("SELECT * FROM drafts"))
