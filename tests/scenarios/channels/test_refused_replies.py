"""Whatever Telegram refuses, the person gets the rest of the message or an error code."""

from __future__ import annotations

import re
from collections.abc import AsyncIterator
from datetime import timedelta
from pathlib import Path

import pytest
from structlog.testing import capture_logs

from bot.framework.rendered import RenderedButton, RenderedScreen
from bot.sandbox.demo.cluster import start_and_consent
from bot.sandbox.telegram.faults import Fault
from tests.support.labels import ru
from tests.support.steps.people import register_organisers
from tests.support.users import ORGANISER, STRANGER, add_accounts
from tests.support.world import World, make_settings

ALWAYS = 10**6
PRESS = RenderedButton("Press", "data")
LINK = RenderedButton("Open", "", url="https://example.org/?a=1&b=2")


def refuse(world: World, method: str, description: str, **options: object) -> None:
    fault = Fault("400", method, description=f"Bad Request: {description}", **options)
    world.telegram.faults.add(fault)


@pytest.fixture(params=["http://localhost:8080", "https://veche", "http://intranet:81"])
async def local_site(request: pytest.FixtureRequest, tmp_path: Path) -> AsyncIterator[World]:
    world = await World.open(make_settings(tmp_path, public_url=request.param))
    add_accounts(world.telegram)
    yield world
    await world.close()


@pytest.fixture
async def chat(world: World) -> World:
    await start_and_consent(world, STRANGER)
    return world


@pytest.fixture
def unforeseen(monkeypatch: pytest.MonkeyPatch) -> None:
    """Let links to local hosts reach Telegram, as if the bot did not know that it refuses them."""
    monkeypatch.setattr("bot.channels.telegram.local_links.is_local_url", lambda _url: False)


async def test_a_link_to_a_local_host_is_text_without_any_refusal(local_site: World) -> None:
    await register_organisers(local_site)
    await local_site.says(ORGANISER, "/menu")
    with capture_logs() as logs:
        text = await local_site.presses(ORGANISER, ru("menu-website"))
    assert f"{ru('website-link-open')}: {local_site.settings.public_url}/login/link/" in text
    assert logs == []


@pytest.mark.usefixtures("unforeseen")
async def test_a_refused_link_button_becomes_a_link_in_the_text(local_site: World) -> None:
    await register_organisers(local_site)
    await local_site.says(ORGANISER, "/menu")
    with capture_logs() as logs:
        text = await local_site.presses(ORGANISER, ru("menu-website"))
    token = re.search(rf"{local_site.settings.public_url}/login/link/(\S+)", text)[1]
    assert local_site.labels(ORGANISER) == [ru("menu-button")]
    assert token.lower() not in str(logs).lower()
    assert {entry["log_level"] for entry in logs} == {"info"}


@pytest.mark.parametrize("days", [1099, 2000, 4000])
@pytest.mark.parametrize("is_edit", [False, True])
async def test_a_far_date_loses_only_its_entity(chat: World, days: int, is_edit: bool) -> None:
    at = int((chat.clock.now() + timedelta(days=days)).timestamp())
    rendered = RenderedScreen(f'<b>Due</b> <tg-time unix="{at}">later</tg-time>', ((PRESS, LINK),))
    if is_edit:
        message_id = chat.messages(STRANGER)[-1]["message_id"]
        await chat.app.telegram_sender.edit_text(STRANGER, message_id, rendered)
    else:
        await chat.app.telegram_sender.send(STRANGER, rendered)
    message = chat.messages(STRANGER)[-1]
    assert message["text"] == "Due later"
    assert [entity["type"] for entity in message["entities"]] == ["bold"]
    assert chat.labels(STRANGER) == ["Press", "Open"]


@pytest.mark.parametrize(
    ("description", "times", "text", "labels"),
    [
        ("BUTTON_URL_INVALID", 1, f"Read this\n\nOpen: {LINK.url}", ["Press"]),
        ("BUTTON_DATA_INVALID", 2, f"Read this\n\nOpen: {LINK.url}\n\n/menu", []),
        ("REPLY_MARKUP_TOO_LONG", 2, f"Read this\n\nOpen: {LINK.url}\n\n/menu", []),
        ("can't parse entities", 1, "Read this (https://a.org/)", ["Press", "Open"]),
        ("ENTITIES_TOO_LONG", 1, "Read this (https://a.org/)", ["Press", "Open"]),
        ("message to be replied not found", 1, "Read this (https://a.org/)", ["Press", "Open"]),
        ("SOMETHING_NEW", 3, f"Read this (https://a.org/)\n\nOpen: {LINK.url}\n\n/menu", []),
    ],
)
async def test_only_the_refused_part_is_given_up(
    chat: World, description: str, times: int, text: str, labels: list[str]
) -> None:
    refuse(chat, "sendMessage", description, times=times)
    rendered = RenderedScreen('Read <a href="https://a.org/">this</a>', ((PRESS, LINK),))
    await chat.app.telegram_sender.send(STRANGER, rendered)
    assert chat.screen(STRANGER) == text
    assert chat.labels(STRANGER) == labels


@pytest.mark.parametrize("word", ["слово ", "строка\n", "я"])
@pytest.mark.usefixtures("unforeseen")
async def test_a_full_text_with_a_refused_link_goes_as_two_messages(chat: World, word: str) -> None:
    text = (word * 4096)[:4090] + "."
    link = RenderedButton("Open", "", url="http://localhost/page")
    ids = await chat.app.telegram_sender.send_all(STRANGER, RenderedScreen(text, ((PRESS, link),)))
    first, second = (message["text"] for message in chat.messages(STRANGER)[-2:])
    assert len(ids) == 2
    assert "".join(f"{first}{second}".split()) == "".join(f"{text}Open:{link.url}".split())
    assert chat.labels(STRANGER) == ["Press"]


@pytest.mark.usefixtures("unforeseen")
async def test_a_file_with_a_refused_link_button_still_arrives(chat: World) -> None:
    rendered = RenderedScreen("Minutes", ((RenderedButton("Open", "", url="https://veche/1"),),))
    await chat.app.telegram_sender.send_file(STRANGER, rendered, name="a.txt", content=b"text")
    file, message = chat.messages(STRANGER)[-2:]
    assert file["kind"] == "document"
    assert message["text"] == "Minutes\n\nOpen: https://veche/1"


@pytest.mark.parametrize("description", ["SOMETHING_NEW", "message is too long", "ENTITY_BAD"])
@pytest.mark.parametrize("is_press", [False, True])
async def test_a_reply_that_never_passes_becomes_an_apology_with_a_logged_code(
    chat: World, description: str, is_press: bool
) -> None:
    refuse(chat, "", description, text="Как здесь всё устроено", times=ALWAYS)
    with capture_logs() as logs:
        if is_press:
            text = await chat.presses(STRANGER, ru("menu-help"))
        else:
            text = await chat.says(STRANGER, "/help")
    [code] = [entry["code"] for entry in logs if entry["log_level"] == "error"]
    assert text == ru("error-reply-refused", code=code)


@pytest.mark.parametrize("description", ["MESSAGE_ID_INVALID", "message to edit not found", "NEW"])
async def test_an_edit_that_cannot_be_made_becomes_a_new_message(
    chat: World, description: str
) -> None:
    refuse(chat, "editMessageText", description, times=ALWAYS)
    assert "Как здесь всё устроено" in await chat.presses(STRANGER, ru("menu-help"))
    assert ru("menu-button") in chat.labels(STRANGER)


async def test_buttons_that_cannot_be_replaced_come_in_a_new_message(world: World) -> None:
    await register_organisers(world)
    await world.says(ORGANISER, "/participants")
    refuse(world, "editMessageReplyMarkup", "MESSAGE_ID_INVALID", times=ALWAYS)
    assert await world.presses(ORGANISER, ru("more-button")) == ru("delivery-buttons")
    assert world.labels(ORGANISER)


@pytest.mark.parametrize("data", ["nonsense", "", "zzz:1:2"])
async def test_a_refused_pop_up_comes_as_a_message(chat: World, data: str) -> None:
    refuse(chat, "answerCallbackQuery", "MESSAGE_TOO_LONG")
    query = chat.telegram.press(STRANGER, chat.messages(STRANGER)[-1]["message_id"], data)
    await chat.settle()
    assert chat.telegram.callback_answer(query) is not None
    assert ru("button-expired") in [message["text"] for message in chat.messages(STRANGER)]


async def test_a_crash_before_the_person_is_loaded_gets_an_apology(
    chat: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("bot.runtime.inbound.dispatch.load_actor", None)
    assert "назовите организаторам код" in await chat.says(STRANGER, "/menu")
