"""Our code and the fake agree with a recording of Telegram's own Bot API server.

The recording's `about` says how it was made. It has one sample of each shape.
"""

from __future__ import annotations

import asyncio
import json
from collections.abc import Awaitable, Callable
from datetime import UTC, datetime
from pathlib import Path

import pytest
from structlog.testing import capture_logs
from telegram import InputMediaDocument, Message

from bot.channels.telegram.client import BotApiClient
from bot.channels.telegram.decode import decode_update, parse_update
from bot.channels.telegram.sender import NO_MESSAGE_ID, TelegramSender
from bot.lib.address import telegram_address
from bot.runtime.delivery.channel import DeliveryError, SendOutcome
from bot.sandbox.demo.cluster import start_and_consent
from bot.sandbox.telegram.fake import error_response
from bot.sandbox.telegram.faults import Fault
from bot.sandbox.telegram.models import ApiResponse, BotApiError, Chat, Json, Upload
from bot.sandbox.telegram.polling import LongPolling
from tests.support import fake_telegram, handler_errors
from tests.support.extended_telegram import ExtendedTelegram
from tests.support.paths import FIXTURES
from tests.support.stub_http_server import HELLO, StubHttpServer
from tests.support.world import Clock, World, make_settings

RECORDING = json.loads((FIXTURES / "bot-api-10.0.json").read_text(encoding="utf-8"))
ORGANISER = 777006
PEOPLE = (ORGANISER, 777008, 777009, 777011)
GROUPS = {-2: "group", -1000000000003: "supergroup", -1000000000005: "channel"}
IGNORED_UPDATES = {637961533, 637961632}
"""Somebody joins a group, and somebody talks there."""


async def test_every_update_is_handled_and_everybody_in_a_private_chat_is_answered(
    tmp_path: Path,
) -> None:
    settings = make_settings(tmp_path, organisers=(telegram_address(ORGANISER),))
    world = await World.open(settings, clock=Clock(datetime(2027, 1, 4, 18, tzinfo=UTC)))
    try:
        world.app.context.identity.username = "veche_trial_bot"
        for person in PEOPLE:
            world.telegram.add_person("Somebody", person_id=person)
            await start_and_consent(world, person)
        for chat_id, kind in GROUPS.items():
            chat = Chat(chat_id, kind, "Cluster", [ORGANISER], bot_status="administrator")
            world.telegram.data.chats[chat_id] = chat
        for fields in RECORDING["updates"]:
            await check_update(world, fields)
    finally:
        await world.close()


async def check_update(world: World, fields: Json) -> None:
    update = parse_update(fields)
    assert update, fields
    incoming = decode_update(update)
    assert (incoming is None) == (update.update_id in IGNORED_UPDATES), fields

    world.clock.tick(minutes=1)
    world.telegram.log.clear()
    with capture_logs() as logged:
        await world.app.update_receiver.accept_json(fields)
        await world.app.update_receiver.drain()
    assert handler_errors.tracebacks == [], fields
    assert [line for line in logged if line["log_level"] == "error"] == [], fields
    if incoming and incoming.chat_id in PEOPLE and not update.my_chat_member:
        assert {"sendMessage", "answerCallbackQuery"} & set(world.api_calls()), fields


DONE = (SendOutcome.DONE, "")
LATER = (SendOutcome.NOT_SENT, "")
NO_SUCH_CHAT = (SendOutcome.RECIPIENT_GONE, "never started")
BLOCKED = (SendOutcome.RECIPIENT_GONE, "blocked")
REJECTED = (SendOutcome.REJECTED, "")
NOT_ALLOWED = (SendOutcome.REJECTED, "not allowed")
BAD_TOKEN = (SendOutcome.UNAUTHORISED, "Telegram refuses the bot token")
CLASSES = [
    ("answerCallbackQuery", "query is too old", DONE),
    ("sendMessage", "chat not found", NO_SUCH_CHAT),
    ("editMessageText", "message to edit not found", NOT_ALLOWED),
    ("deleteMessage", "message to delete not found", REJECTED),
    ("editMessageText", "there is no text in the message", NOT_ALLOWED),
    ("editMessageText", "message is not modified", DONE),
    ("sendMessage", "bot was blocked", BLOCKED),
    ("editMessageText", "bot was blocked", BLOCKED),
    ("sendMessage", "retry after 12", LATER),
    ("editMessageReplyMarkup", "retry after 15", LATER),
    ("getUpdates", "terminated by other getUpdates", (SendOutcome.CONFLICT, "")),
    ("getMe", "Unauthorized", BAD_TOKEN),
    ("getUpdates", "Unauthorized", BAD_TOKEN),
    ("editMessageText", "chat not found", NO_SUCH_CHAT),
    ("deleteMessage", "chat not found", NO_SUCH_CHAT),
    ("setWebhook", "127.0.0.1 is reserved", REJECTED),
    ("sendDocument", "invalid remote file identifier", REJECTED),
    ("setWebhook", "Failed to resolve host", REJECTED),
    ("editMessageText", "message can't be edited", NOT_ALLOWED),
    ("getUpdates", "retry after 5", LATER),
    ("sendDocument", "not enough rights to send documents", REJECTED),
    ("deleteMessage", "message can't be deleted", REJECTED),
    ("editMessageText", "bot was kicked", (SendOutcome.RECIPIENT_GONE, "unreachable")),
    ("deleteMessage", "can't be deleted for everyone", REJECTED),
    ("sendChatAction", "chat not found", NO_SUCH_CHAT),
    ("sendChatAction", "upgraded to a supergroup", LATER),
]
"""The method, some words, and (outcome, reason) of each refusal, in the recording's order."""


async def test_every_refusal_is_classified(server: StubHttpServer, sender: TelegramSender) -> None:
    for refusal, (method, words, expected) in zip(RECORDING["refusals"], CLASSES, strict=True):
        body = refusal["body"]
        assert refusal["method"] == method
        assert words in body["description"]
        server.queue_response(refusal["status"], body)
        with pytest.raises(DeliveryError) as caught:
            await sender.call_api(CALLS[method])
        failure = caught.value.failure
        assert (failure.outcome, failure.reason) == expected, refusal
        parameters = body.get("parameters", {})
        assert failure.retry_after == parameters.get("retry_after")
        assert failure.new_chat_id == parameters.get("migrate_to_chat_id")


async def test_fake_gives_every_refusal_with_the_same_status_and_words() -> None:
    answers = await provoke_refusals()
    given = [(method, answer.status, answer.body) for method, answer in answers]
    for refusal in RECORDING["refusals"]:
        assert (refusal["method"], refusal["status"], refusal["body"]) in given


async def provoke_refusals() -> list[tuple[str, ApiResponse]]:
    """Bring the fake into each recorded situation, and return the methods with their answers."""
    clock = fake_telegram.Clock()
    telegram = ExtendedTelegram(now=clock, token=fake_telegram.TOKEN)
    answers = []

    def call(method: str, **params: object) -> Json:
        files = {"upload": Upload("plan.pdf", b"%PDF", "application/pdf")}
        answers.append((method, telegram.call(method, params, files)))
        return answers[-1][1].body

    def post(method: str, chat_id: int, **params: object) -> Json:
        message = call(method, chat_id=chat_id, **params)["result"]
        return {"chat_id": chat_id, "message_id": message["message_id"]}

    anna = telegram.add_person("Anna").id
    her_message = telegram.start(anna)
    text = post("sendMessage", anna, text="a")
    file = post("sendDocument", anna, document="attach://upload")
    call("answerCallbackQuery", callback_query_id="1")
    for method in ("sendMessage", "editMessageText", "deleteMessage", "sendChatAction"):
        call(method, chat_id=1, message_id=1, text="a", action="typing")
        call(method, chat_id=anna, message_id=999, text="a", action="typing")
    call("editMessageText", **text, text="a")
    call("editMessageText", **file, text="a")
    call("editMessageText", chat_id=anna, message_id=her_message.message_id, text="a")
    call("sendDocument", chat_id=anna, document="BQACofAnotherBot")

    group = telegram.add_group("Cluster", [anna])
    group.forbidden_kinds = ["document"]
    call("sendDocument", chat_id=group.id, document="attach://upload")
    talk = telegram.say(anna, "Hello", chat_id=group.id)
    call("deleteMessage", chat_id=group.id, message_id=talk.message_id)
    telegram.upgrade_to_supergroup(group.id)
    group.migrated_to = -1000000000003
    call("sendChatAction", chat_id=group.id, action="typing")
    channel = telegram.add_channel("News", anna)
    channel.bot_status = "kicked"
    call("editMessageText", chat_id=channel.id, message_id=1, text="a")

    clock.tick(hours=49)
    call("deleteMessage", **text)
    telegram.block(anna)
    call("sendMessage", chat_id=anna, text="a")
    call("editMessageText", **text, text="b")

    telegram.dns_records["cluster.example"] = ""
    call("setWebhook", url="https://cluster.example/hook")
    call("setWebhook", url="https://127.0.0.1/hook")
    for method, seconds in {
        "sendMessage": 12,
        "editMessageReplyMarkup": 15,
        "getUpdates": 5,
    }.items():
        telegram.faults.add(Fault("429", method, retry_after=seconds))
        call(method)
    with pytest.raises(BotApiError) as wrong_token:
        telegram.check_token("1:another")
    answers += [(method, error_response(wrong_token.value)) for method in ("getMe", "getUpdates")]

    telegram.data.updates.clear()
    polling = LongPolling(telegram)
    polls = [polling.call("getUpdates", {"timeout": seconds}, {}) for seconds in (30, 0)]
    interrupted, _ = await asyncio.gather(*polls)
    return [*answers, ("getUpdates", interrupted)]


CALLS: dict[str, Callable[[BotApiClient], Awaitable[object]]] = {
    "answerCallbackQuery": lambda client: client.answer_callback_query("1"),
    "deleteMessage": lambda client: client.delete_message(7, 1),
    "deleteWebhook": lambda client: client.delete_webhook(),
    "editMessageCaption": lambda client: client.edit_message_caption(7, 1, caption="a"),
    "editMessageReplyMarkup": lambda client: client.edit_message_reply_markup(7, 1),
    "editMessageText": lambda client: client.edit_message_text("a", 7, 1),
    "getChatAdministrators": lambda client: client.get_chat_administrators(-2),
    "getChatMenuButton": lambda client: client.get_chat_menu_button(),
    "getFile": lambda client: client.get_file("id"),
    "getMe": lambda client: client.get_me(),
    "getMyCommands": lambda client: client.get_my_commands(),
    "getMyDescription": lambda client: client.get_my_description(),
    "getMyName": lambda client: client.get_my_name(),
    "getMyShortDescription": lambda client: client.get_my_short_description(),
    "getUpdates": lambda client: client.read_updates(None, 0, ()),
    "getWebhookInfo": lambda client: client.get_webhook_info(),
    "sendAudio": lambda client: client.send_audio(7, "id"),
    "sendChatAction": lambda client: client.send_chat_action(7, "typing"),
    "sendDocument": lambda client: client.send_document(7, "id"),
    "sendMediaGroup": lambda client: client.send_media_group(7, [InputMediaDocument("id")] * 2),
    "sendMessage": lambda client: client.send_message(7, "a"),
    "sendPhoto": lambda client: client.send_photo(7, "id"),
    "sendVideo": lambda client: client.send_video(7, "id"),
    "sendVideoNote": lambda client: client.send_video_note(7, "id"),
    "sendVoice": lambda client: client.send_voice(7, "id"),
    "setChatMenuButton": lambda client: client.set_chat_menu_button(),
    "setMyCommands": lambda client: client.set_my_commands([]),
    "setMyDescription": lambda client: client.set_my_description("a"),
    "setMyShortDescription": lambda client: client.set_my_short_description("a"),
    "setWebhook": lambda client: client.set_webhook("https://cluster.example/hook"),
}


async def test_every_answer_is_accepted_with_its_files(
    server: StubHttpServer, sender: TelegramSender
) -> None:
    for answer in RECORDING["answers"]:
        method = answer["method"]
        server.queue_response(200, answer["body"])
        result = await sender.call_api(CALLS[method])
        assert server.calls[-1][0].endswith(f"/{method}")
        if isinstance(result, Message):  # a field that cannot be read would be dropped silently
            assert result.to_dict().keys() >= answer["body"]["result"].keys(), method


async def test_recorded_refusals_of_a_deletion_lead_to_the_right_next_step(
    server: StubHttpServer, sender: TelegramSender
) -> None:
    def queue_refusal(words: str) -> None:
        [refusal] = [each for each in RECORDING["refusals"] if words in each["body"]["description"]]
        server.queue_response(refusal["status"], refusal["body"])

    queue_refusal("to delete not found")
    assert await sender.delete_or_replace(7, 1, HELLO) == NO_MESSAGE_ID

    queue_refusal("can't be deleted for everyone")
    queue_refusal("there is no text")
    server.queue_success()
    assert await sender.delete_or_replace(8, 1, HELLO) == 1
    assert server.calls[-1][1]["caption"] == HELLO.html
