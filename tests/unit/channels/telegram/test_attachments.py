"""A document arrives as a document, under a name that Telegram leaves as it is."""

from __future__ import annotations

import pytest

from bot.channels.telegram.client import create_client
from bot.channels.telegram.sender import TelegramSender
from bot.sandbox.telegram.bot_api import create_bot_api_app
from bot.sandbox.telegram.fake import FakeTelegram
from bot.sandbox.telegram.text import clean_file_name
from tests.support.fake_telegram import TOKEN, Clock
from tests.support.http_server import serve_asgi
from tests.support.stub_http_server import HELLO, StubHttpServer
from tests.support.telegram_oracles import td_execute

NAMES = {
    "Протокол № 1 — ООО «Лад».docx": "Протокол N 1 - ООО Лад.docx",
    'Plan "A" 2026/27.PDF': "Plan A 2026-27.PDF",
    "Новыи\N{COMBINING BREVE} устав.pdf": "Новый устав.pdf",
    "R&D 10:30.pdf": "R+D 10.30.pdf",
    "Смета 2026\\27 | 500 ₽.xlsx": "Смета 2026-27 - 500 RUB.xlsx",
    "Ivanov \N{CARE OF} Lad.pdf": "Ivanov c-o Lad.pdf",
    "📎.pdf": "file.pdf",
    f"{'Собрание ' * 10}05.07.2026.zip": f"{'Собрание ' * 4}С...ание Собрание 05.07.2026.zip",
}


def clean_with_tdlib(name: str) -> str:
    return td_execute({"@type": "cleanFileName", "file_name": name})["text"]


@pytest.mark.parametrize(("name", "expected"), NAMES.items())
async def test_file_is_uploaded_under_a_name_that_telegram_keeps(
    server: StubHttpServer, sender: TelegramSender, name: str, expected: str
) -> None:
    server.queue_success()
    await sender.send_file(7, HELLO, name=name, content=b"content")
    assert f'filename="{expected}"' in server.calls[0][1]["raw"]
    assert clean_with_tdlib(expected) == expected


async def test_telegram_may_not_make_a_sticker_of_a_document(
    server: StubHttpServer, sender: TelegramSender
) -> None:
    server.queue_success()
    await sender.send_file(7, HELLO, name="Схема.webp", content=b"RIFF")
    assert 'name="disable_content_type_detection"\r\n\r\ntrue' in server.calls[0][1]["raw"]


@pytest.mark.parametrize("name", ["Plan 5%decline.pdf", "Скидка 50%25; 100%.pdf", "a%2Fb+c.pdf"])
async def test_percent_sign_in_a_name_survives_the_servers_decoding(name: str) -> None:
    telegram = FakeTelegram(now=Clock(), token=TOKEN)
    anna = telegram.add_person("Анна")
    telegram.start(anna.id)
    async with serve_asgi(create_bot_api_app(telegram)) as api_url:
        sender = TelegramSender(create_client(TOKEN, api_url=api_url))
        message_id = await sender.send_file(anna.id, HELLO, name=name, content=b"content")
        await sender.close()
    assert telegram.data.messages[message_id].content["document"]["file_name"] == name


@pytest.mark.parametrize(
    "name",
    ["Протокол № 1 — «Лад».docx", 'a: "b" & c.txt', "я" * 70 + ".pdf", "a\\b.pdf", "📎.pdf"],
)
def test_fake_telegram_changes_a_name_as_telegram_does(name: str) -> None:
    assert clean_file_name(name) == clean_with_tdlib(name)
