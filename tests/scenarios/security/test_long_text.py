"""Every channel limits the length of text before it is parsed."""

from __future__ import annotations

from pathlib import Path

from bot.channels.email.parser import MAX_SUBJECT_CHARS, parse_email
from bot.framework.feature import Command
from bot.framework.request import Sender
from bot.lib.address import telegram_address
from bot.runtime.inbound.events import FileMessage, IncomingUpdate, TextMessage
from bot.sandbox.demo.cluster import start_and_consent
from tests.support import users
from tests.support.labels import ru
from tests.support.steps.concurrent_votes import open_two_channel_world
from tests.support.web_client import WebSite
from tests.support.world import World

TOO_LONG = "Текст слишком длинный"
LONG_TEXT = "a" * 4097


async def test_the_page_refuses_long_text_in_any_field_and_the_form_continues(
    tmp_path: Path,
) -> None:
    world = await open_two_channel_world(tmp_path)
    try:
        browser = await WebSite(world).new_client().logs_in("vera@ministry.example")
        await browser.presses(ru("consent-agree"), ru("menu-apply"))
        for text in ("a" * 1_000_000, "я" * 1_000_000):
            fields = browser.input_form.fields | {"applicant_inn": text}
            assert TOO_LONG in (await browser.client.post("/forms/application", data=fields)).text
        assert TOO_LONG in await browser.writes(LONG_TEXT)
        assert TOO_LONG in await browser.fills(applicant_address=LONG_TEXT)
        assert TOO_LONG in await browser.opens(f"/c/start/{LONG_TEXT}")
        await browser.opens("/forms/application")
        values = {
            "applicant_address": "a" * 4094 + "\r\na",
            "applicant_organisation": users.participant(9).short_name,
            "applicant_inn": users.participant(9).inn,
        }
        assert TOO_LONG not in await browser.fills(**values)
        assert "applicant_inn" not in browser.errors
    finally:
        await world.app.close()


async def test_the_dispatcher_refuses_long_text_in_any_message(world: World) -> None:
    await start_and_consent(world, users.STRANGER)
    sender = Sender(telegram_address(users.STRANGER), "Степан")
    for message in (
        TextMessage(LONG_TEXT),
        Command("start", LONG_TEXT),
        FileMessage("document:1", "scan.pdf", 1, caption=LONG_TEXT),
    ):
        update = IncomingUpdate(world.telegram.next_id("update"), users.STRANGER, sender, message)
        reply = await world.app.update_receiver._dispatcher.handle(update)
        assert TOO_LONG in reply.rendered.html


def test_a_long_email_subject_is_truncated() -> None:
    email = parse_email(f"Subject: {LONG_TEXT}\r\n\r\nHello".encode())
    assert email.subject == "a" * MAX_SUBJECT_CHARS


async def test_an_applicant_is_told_on_the_page_who_adds_a_long_name(tmp_path: Path) -> None:
    world = await open_two_channel_world(tmp_path)
    try:
        browser = await WebSite(world).new_client().logs_in("vera@ministry.example")
        await browser.presses(ru("consent-agree"), ru("menu-apply"))
        reply = await browser.fills(applicant_organisation="Завод " + "рогов и копыт " * 8)
        assert ru("application-full-name-later") in reply
    finally:
        await world.app.close()
