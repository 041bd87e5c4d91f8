"""A document arrives as a document, under a name that Telegram leaves as it is."""

from __future__ import annotations

import pytest

from bot.channels.telegram.sender import TelegramSender
from bot.sandbox.telegram.text import clean_file_name
from tests.support.stub_http_server import HELLO, StubHttpServer
from tests.support.telegram_oracles import td_execute

NAMES = {
    "Протокол № 1 — ООО «Лад».docx": "Протокол N 1 - ООО Лад.docx",
    'Plan "A" 2026/27.PDF': "Plan A 2026-27.PDF",
    "Новыи\N{COMBINING BREVE} устав.pdf": "Новый устав.pdf",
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


@pytest.mark.parametrize("name", ["Протокол № 1 — «Лад».docx", 'a: "b" & c.txt', "я" * 70 + ".pdf"])
def test_fake_telegram_changes_a_name_as_telegram_does(name: str) -> None:
    assert clean_file_name(name) == clean_with_tdlib(name)
