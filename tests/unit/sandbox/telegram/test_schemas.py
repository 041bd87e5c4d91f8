"""The fake's responses and updates fit python-telegram-bot's copy of the schema."""

from __future__ import annotations

from collections.abc import Callable

import pytest
import telegram as ptb

from bot.sandbox.telegram.fake import FakeTelegram
from bot.sandbox.telegram.models import Json, Person, Upload
from tests.support.bot_api_schema import parse
from tests.support.presses import press_label
from tests.support.scripted_bot import make_png

BUTTONS = {
    "inline_keyboard": [
        [{"text": "Да", "callback_data": "yes"}, {"text": "Сайт", "url": "https://ya.ru"}]
    ]
}


def get_updates(telegram: FakeTelegram) -> list[Json]:
    return telegram.call("getUpdates", {}).body["result"]


def last_update(telegram: FakeTelegram) -> ptb.Update:
    return parse(ptb.Update, get_updates(telegram)[-1])


def test_message_with_entities_and_buttons_parses(telegram: FakeTelegram, anna: Person) -> None:
    params = {"chat_id": anna.id, "text": "<b>Да</b>?", "parse_mode": "HTML"}
    body = telegram.call("sendMessage", params | {"reply_markup": BUTTONS}).body["result"]
    parsed = parse(ptb.Message, body)
    assert parsed.text_html == "<b>Да</b>?"
    assert parsed.reply_markup.inline_keyboard[0][1].url == "https://ya.ru/"


@pytest.mark.parametrize("as_upload", [True, False])
def test_photo_and_document_messages_parse(
    telegram: FakeTelegram, anna: Person, as_upload: bool
) -> None:
    upload = Upload("карта.png", make_png(640, 480), "image/png")
    for method, name in (("sendPhoto", "photo"), ("sendDocument", "document")):
        params = {"chat_id": anna.id, "caption": "Карта"}
        body = telegram.call(method, params, {name: upload}).body["result"]
        if not as_upload:
            file_id = (body["photo"][-1] if name == "photo" else body["document"])["file_id"]
            body = telegram.call(method, params | {name: file_id}).body["result"]
        message = parse(ptb.Message, body)
        assert message.caption == "Карта"
    assert (message.document.file_name, message.document.mime_type) == ("карта.png", "image/png")


def test_photo_sizes_are_listed_smallest_first(telegram: FakeTelegram, anna: Person) -> None:
    upload = Upload("карта.png", make_png(640, 480), "image/png")
    body = telegram.call("sendPhoto", {"chat_id": anna.id}, {"photo": upload}).body["result"]
    sizes = [(size["width"], size["height"]) for size in body["photo"]]
    assert sizes == [(320, 240), (640, 480)]


@pytest.mark.parametrize(
    ("method", "params", "model"),
    [
        ("getMe", {}, ptb.User),
        ("getWebhookInfo", {}, ptb.WebhookInfo),
        ("getChat", {"chat_id": 500_000_001}, ptb.ChatFullInfo),
    ],
)
def test_bot_and_chat_information_parses(
    telegram: FakeTelegram, anna: Person, method: str, params: Json, model: type
) -> None:
    body = telegram.call(method, params).body["result"]
    parse(model, body)


def test_command_file_and_boolean_results_parse(telegram: FakeTelegram, anna: Person) -> None:
    commands = [{"command": "menu", "description": "Меню"}]
    assert telegram.call("setMyCommands", {"commands": commands}).body["result"] is True
    body = telegram.call("getMyCommands", {}).body["result"]
    assert parse(ptb.BotCommand, body[0]).command == "menu"
    message = telegram.send_file(anna.id, "скан.pdf", b"%PDF", mime="application/pdf")
    file_id = message.content["document"]["file_id"]
    body = telegram.call("getFile", {"file_id": file_id}).body["result"]
    assert parse(ptb.File, body).file_size == 4


ACTIONS: dict[str, Callable[[FakeTelegram, int], object]] = {
    "start": lambda t, person_id: t.start(person_id, "invite"),
    "text": lambda t, person_id: t.say(person_id, "Привет https://ya.ru"),
    "contact": lambda t, person_id: t.share_contact(person_id, "+79130000001"),
    "document": lambda t, person_id: t.send_file(
        person_id, "а.pdf", b"%PDF", mime="application/pdf"
    ),
    "photo": lambda t, person_id: t.send_file(
        person_id, "а.png", make_png(640, 480), mime="image/png", caption="я", as_photo=True
    ),
    "sticker": lambda t, person_id: t.send_sticker(person_id),
    "voice": lambda t, person_id: t.send_voice(person_id),
    "location": lambda t, person_id: t.send_location(person_id),
    "block": lambda t, person_id: t.block(person_id),
    "inline press": lambda t, person_id: t.press(person_id, None, "x"),
    "press of what is gone": lambda t, person_id: t.press(person_id, 999_999, "x"),
}


@pytest.mark.parametrize("action", ACTIONS.values(), ids=ACTIONS)
def test_user_action_updates_parse(
    telegram: FakeTelegram, anna: Person, action: Callable[[FakeTelegram, int], object]
) -> None:
    action(telegram, anna.id)
    assert last_update(telegram).effective_user.id == anna.id


def test_callback_and_edit_updates_parse(telegram: FakeTelegram, anna: Person) -> None:
    params = {"chat_id": anna.id, "text": "Да?", "reply_markup": BUTTONS}
    message_id = telegram.call("sendMessage", params).body["result"]["message_id"]
    press_label(telegram, anna.id, message_id, "Да")
    press = last_update(telegram).callback_query
    assert (press.data, press.message.text) == ("yes", "Да?")
    sent = telegram.say(anna.id, "Приве")
    telegram.edit(anna.id, sent.message_id, "Привет")
    assert last_update(telegram).edited_message.text == "Привет"


def test_group_updates_parse(telegram: FakeTelegram, anna: Person) -> None:
    group = telegram.add_group("Кластер", [anna.id])
    assert last_update(telegram).message.chat.title == "Кластер"
    first = telegram.say(anna.id, "/menu", chat_id=group.id)
    telegram.say(anna.id, "/menu", chat_id=group.id, reply_to=first.message_id)
    assert last_update(telegram).message.reply_to_message.text == "/menu"
    body = telegram.call("getChat", {"chat_id": group.id}).body["result"]
    assert parse(ptb.ChatFullInfo, body).title == "Кластер"
