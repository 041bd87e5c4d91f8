"""The fake Telegram rejects invalid calls with the real Bot API's error messages."""

from __future__ import annotations

from collections.abc import Callable

import pytest

from bot.sandbox.telegram.fake import FakeTelegram
from bot.sandbox.telegram.models import Json, Person, Upload
from tests.support.fake_telegram import Clock

CallApi = Callable[..., Json]
CallExpectingError = Callable[..., str]


INVALID_TEXTS = [
    ({}, "Bad Request: message text is empty"),
    ({"text": ""}, "Bad Request: message text is empty"),
    ({"text": " \n "}, "Bad Request: text must be non-empty"),
    ({"text": "я" * 4097}, "Bad Request: message is too long"),
    ({"text": "\N{GRINNING FACE}" * 2049}, "Bad Request: message is too long"),
    (
        {"text": "<b>ООО", "parse_mode": "HTML"},
        "Bad Request: can't parse entities: Can't find end tag corresponding to start tag \"b\"",
    ),
    ({"text": "\ud83d"}, "Bad Request: strings must be encoded in UTF-8"),
]


BUTTON_PARSE_ERROR = "Bad Request: can't parse inline keyboard button: "


INVALID_FILES = [
    ("sendPhoto", {}, None, "Bad Request: there is no photo in the request"),
    ("sendDocument", {}, None, "Bad Request: there is no document in the request"),
    ("sendDocument", {}, b"", "Bad Request: file must be non-empty"),
    ("sendPhoto", {}, b"%PDF", "Bad Request: IMAGE_PROCESS_FAILED"),
    (
        "sendDocument",
        {"document": "AgADnone"},
        None,
        "Bad Request: invalid remote file identifier",
    ),
    (
        "sendPhoto",
        {"photo": "https://ya.ru/a.png"},
        None,
        "Bad Request: wrong file identifier/HTTP URL specified",
    ),
    (
        "sendDocument",
        {"document": "x", "caption": "я" * 1025},
        None,
        "Bad Request: message caption is too long",
    ),
]

QUERY_EXPIRED_ERROR = (
    "Bad Request: query is too old and response timeout expired or query ID is invalid"
)


INVALID_COMMANDS = [
    ("{", "Bad Request: can't parse commands JSON object"),
    ({}, "Bad Request: expected an Array of BotCommand"),
    ([{"command": "menu"}], 'Bad Request: can\'t find field "description"'),
    ([{"command": "меню", "description": "x"}], "Bad Request: BOT_COMMAND_INVALID"),
    ([{"command": "Menu", "description": "x"}], "Bad Request: BOT_COMMAND_INVALID"),
    ([{"command": "/", "description": "x"}], "Bad Request: command must be non-empty"),
    (
        [{"command": "a" * 33, "description": "x"}],
        "Bad Request: command length must not exceed 32",
    ),
    (
        [{"command": "menu", "description": " "}],
        "Bad Request: command description must be non-empty",
    ),
    (
        [{"command": "menu", "description": "я" * 257}],
        "Bad Request: command description length must not exceed 256",
    ),
    ([{"command": "menu", "description": "x"}] * 101, "Bad Request: BOT_COMMANDS_TOO_MUCH"),
]


INVALID_WEBHOOKS = [
    (
        {"url": "http://veche.ru/hook"},
        "Bad Request: bad webhook: An HTTPS URL must be provided for webhook",
    ),
    (
        {"url": "https://veche.ru:8444/hook"},
        "Bad Request: bad webhook: Webhook can be set up only on ports 80, 88, 443 or 8443",
    ),
    (
        {"url": "https://veche.ru", "secret_token": "a b"},
        "Bad Request: secret token contains unallowed characters",
    ),
]


def inline_keyboard(**button: object) -> Json:
    return {"inline_keyboard": [[button]]}


@pytest.mark.parametrize(("params", "description"), INVALID_TEXTS)
def test_invalid_text_is_rejected(
    anna: Person, api_error: CallExpectingError, params: Json, description: str
) -> None:
    assert api_error("sendMessage", chat_id=anna.id, **params) == description


def test_text_of_4096_characters_excluding_tags_is_accepted(
    anna: Person, call_api: CallApi
) -> None:
    text = "<b>" + "я" * 4096 + "</b>"
    assert call_api("sendMessage", chat_id=anna.id, text=text, parse_mode="HTML")["message_id"]


INVALID_KEYBOARDS = [
    (inline_keyboard(text="Да", callback_data="я" * 33), "Bad Request: BUTTON_DATA_INVALID"),
    (
        inline_keyboard(text="Да"),
        f"{BUTTON_PARSE_ERROR}Text buttons are unallowed in the inline keyboard",
    ),
    (inline_keyboard(callback_data="x"), f'{BUTTON_PARSE_ERROR}Can\'t find field "text"'),
    (
        inline_keyboard(text=5, callback_data="x"),
        f'{BUTTON_PARSE_ERROR}Field "text" must be of type String',
    ),
    (
        inline_keyboard(text="Сайт", url="http://localhost:8080/x"),
        (
            "Bad Request: inline keyboard button URL 'http://localhost:8080/x' is invalid: "
            "Wrong HTTP URL"
        ),
    ),
    (
        inline_keyboard(text="Сайт", url="veche://x"),
        "Bad Request: inline keyboard button URL 'veche://x' is invalid: Unsupported URL protocol",
    ),
    ("{", "Bad Request: can't parse reply keyboard markup JSON object"),
    ([], "Bad Request: object expected as reply markup"),
    (
        {"inline_keyboard": {}},
        'Bad Request: field "inline_keyboard" must be of type Array',
    ),
    (
        {"inline_keyboard": [{}]},
        'Bad Request: field "inline_keyboard" must be an Array of Arrays',
    ),
    (
        {"inline_keyboard": [[{"text": "Да", "callback_data": "x"}]] * 101},
        "Bad Request: REPLY_MARKUP_TOO_LONG",
    ),
]


@pytest.mark.parametrize(("markup", "description"), INVALID_KEYBOARDS)
def test_invalid_keyboard_is_rejected(
    anna: Person, api_error: CallExpectingError, markup: object, description: str
) -> None:
    assert api_error("sendMessage", chat_id=anna.id, text="x", reply_markup=markup) == description


def test_callback_data_of_64_bytes_is_accepted(anna: Person, call_api: CallApi) -> None:
    call_api(
        "sendMessage",
        chat_id=anna.id,
        text="x",
        reply_markup=inline_keyboard(text="x", callback_data="я" * 32),
    )


def test_unsupported_button_type_is_reported_as_not_implemented(
    anna: Person, api_error: CallExpectingError
) -> None:
    markup = inline_keyboard(text="Оплатить", pay=True)
    description = api_error("sendMessage", chat_id=anna.id, text="x", reply_markup=markup)
    assert description == "Not Implemented: the fake has no buttons with pay"


def test_sending_to_an_unavailable_chat_is_rejected(
    telegram: FakeTelegram, anna: Person, ivan: Person, api_error: CallExpectingError
) -> None:
    def send_error(chat_id: object) -> str:
        return api_error("sendMessage", chat_id=chat_id, text="x")

    assert send_error("") == "Bad Request: chat_id is empty"
    assert send_error(42) == "Bad Request: chat not found"
    assert send_error("@durov") == "Bad Request: chat not found"
    assert send_error(ivan.id) == "Forbidden: bot can't initiate conversation with a user"
    telegram.block(anna.id)
    assert send_error(anna.id) == "Forbidden: bot was blocked by the user"
    telegram.deactivate(anna.id)
    assert send_error(anna.id) == "Forbidden: user is deactivated"


def test_chat_is_not_found_until_the_person_starts_the_bot(
    ivan: Person, api_error: CallExpectingError
) -> None:
    scope = {"type": "chat", "chat_id": ivan.id}
    assert api_error("getChat", chat_id=ivan.id) == "Bad Request: chat not found"
    assert api_error("setMyCommands", commands=[], scope=scope) == "Bad Request: chat not found"


@pytest.mark.parametrize("name", ["entities", "reply_parameters", "reply_to_message_id"])
def test_parameter_that_is_not_imitated_fails_loudly(
    anna: Person, api_error: CallExpectingError, name: str
) -> None:
    description = api_error("sendMessage", chat_id=anna.id, text="x", **{name: 1})
    assert description == f"Not Implemented: the fake does not support {name}"


@pytest.mark.parametrize(("method", "params", "content", "description"), INVALID_FILES)
def test_invalid_file_is_rejected(
    telegram: FakeTelegram,
    anna: Person,
    method: str,
    params: Json,
    content: bytes | None,
    description: str,
) -> None:
    name = method.removeprefix("send").lower()
    files = {} if content is None else {name: Upload("x", content)}
    response = telegram.call(method, {"chat_id": anna.id, **params}, files)
    assert response.body["description"] == description


def test_document_cannot_be_sent_as_a_photo(
    telegram: FakeTelegram, anna: Person, api_error: CallExpectingError
) -> None:
    message = telegram.send_file(anna.id, "а.pdf", b"%PDF", mime="application/pdf")
    file_id = message.content["document"]["file_id"]
    description = api_error("sendPhoto", chat_id=anna.id, photo=file_id)
    assert description == "Bad Request: can't use file of type Document as Photo"


def test_unknown_or_oversized_file_cannot_be_fetched(
    telegram: FakeTelegram, anna: Person, api_error: CallExpectingError
) -> None:
    assert api_error("getFile", file_id="x") == "Bad Request: invalid file_id"
    large = telegram.send_file(anna.id, "а.bin", b"\0" * (20 * 1024 * 1024 + 1), mime="x/y")
    file_id = large.content["document"]["file_id"]
    assert api_error("getFile", file_id=file_id) == "Bad Request: file is too big"


def test_invalid_edits_are_rejected(
    telegram: FakeTelegram, anna: Person, call_api: CallApi, api_error: CallExpectingError
) -> None:
    def edit_error(message_id: object, text: str = "новый", method: str = "editMessageText") -> str:
        field = "caption" if method == "editMessageCaption" else "text"
        return api_error(method, chat_id=anna.id, message_id=message_id, **{field: text})

    sent = call_api("sendMessage", chat_id=anna.id, text="старый")["message_id"]
    document = telegram.call("sendDocument", {"chat_id": anna.id}, {"document": Upload("x", b"x")})
    assert edit_error("") == "Bad Request: message identifier is not specified"
    assert edit_error(999) == "Bad Request: message to edit not found"
    assert (
        edit_error(telegram.say(anna.id, "я").message_id) == "Bad Request: message can't be edited"
    )
    assert edit_error(document.body["result"]["message_id"]) == (
        "Bad Request: there is no text in the message to edit"
    )
    assert edit_error(sent, method="editMessageCaption") == (
        "Bad Request: there is no caption in the message to edit"
    )
    assert edit_error(sent, "старый") == (
        "Bad Request: message is not modified: specified new message content and reply markup are "
        "exactly the same as a current content and reply markup of the message"
    )


def test_missing_or_old_message_cannot_be_deleted(
    anna: Person, call_api: CallApi, api_error: CallExpectingError, clock: Clock
) -> None:
    sent = call_api("sendMessage", chat_id=anna.id, text="x")["message_id"]
    description = api_error("deleteMessage", chat_id=anna.id, message_id=999)
    assert description == "Bad Request: message to delete not found"
    clock.tick(hours=49)
    description = api_error("deleteMessage", chat_id=anna.id, message_id=sent)
    assert description == "Bad Request: message can't be deleted for everyone"


def test_long_repeated_or_late_callback_answer_is_rejected(
    telegram: FakeTelegram,
    anna: Person,
    call_api: CallApi,
    api_error: CallExpectingError,
    clock: Clock,
) -> None:
    first, late = telegram.press(anna.id, 1, "x"), telegram.press(anna.id, 1, "x")
    too_long = api_error("answerCallbackQuery", callback_query_id=first, text="я" * 201)
    assert too_long == "Bad Request: MESSAGE_TOO_LONG"
    assert call_api("answerCallbackQuery", callback_query_id=first, text="я" * 200) is True
    assert api_error("answerCallbackQuery", callback_query_id=first) == QUERY_EXPIRED_ERROR
    assert api_error("answerCallbackQuery", callback_query_id="5") == QUERY_EXPIRED_ERROR
    clock.tick(seconds=61)
    assert api_error("answerCallbackQuery", callback_query_id=late) == QUERY_EXPIRED_ERROR


@pytest.mark.parametrize(("commands", "description"), INVALID_COMMANDS)
def test_invalid_commands_are_rejected(
    api_error: CallExpectingError, commands: object, description: str
) -> None:
    assert api_error("setMyCommands", commands=commands) == description


def test_commands_for_an_unknown_chat_or_language_are_rejected(
    api_error: CallExpectingError,
) -> None:
    scope = {"type": "chat", "chat_id": 42}
    assert api_error("setMyCommands", commands=[], scope=scope) == "Bad Request: chat not found"
    description = api_error("setMyCommands", commands=[], language_code="русский")
    assert description == "Bad Request: invalid language code specified"


@pytest.mark.parametrize(("params", "description"), INVALID_WEBHOOKS)
def test_invalid_webhook_is_rejected(
    api_error: CallExpectingError, params: Json, description: str
) -> None:
    assert api_error("setWebhook", **params) == description


def test_unknown_chat_action_is_rejected(
    anna: Person, call_api: CallApi, api_error: CallExpectingError
) -> None:
    assert call_api("sendChatAction", chat_id=anna.id, action="typing") is True
    description = api_error("sendChatAction", chat_id=anna.id, action="dancing")
    assert description == "Bad Request: wrong parameter action in request"


def test_unimplemented_method_returns_501(telegram: FakeTelegram) -> None:
    response = telegram.call("sendPoll", {})
    assert response.status == 501
    assert response.body["description"] == "Not Implemented: the fake does not support sendPoll"


def test_unknown_method_returns_404(telegram: FakeTelegram) -> None:
    response = telegram.call("sendPigeon", {})
    assert (response.status, response.body["description"]) == (404, "Not Found")


def test_method_names_are_case_insensitive(telegram: FakeTelegram) -> None:
    assert telegram.call("GETME", {}).status == 200
