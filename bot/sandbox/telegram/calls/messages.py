"""Fake Bot API methods that send texts, photos, documents, albums and chat actions."""

from __future__ import annotations

from typing import Any

from telegram.constants import ChatAction

from bot.sandbox.telegram.calls.call import ApiCall
from bot.sandbox.telegram.calls.files import parse_attachment
from bot.sandbox.telegram.calls.markup import Markup, parse_markup
from bot.sandbox.telegram.models import AcceptedMessage, Chat, Json, bad_request
from bot.sandbox.telegram.params import require_int
from bot.sandbox.telegram.state import TelegramState

CHAT_ACTIONS = frozenset(action.value for action in ChatAction)
MIN_ALBUM_ITEMS, MAX_ALBUM_ITEMS = 2, 10
ALBUM_KINDS = frozenset({"photo", "document"})


def send_message(call: ApiCall) -> Json:
    text, entities = call.parse_text()
    return _send(call, {"text": text, "entities": entities})


def send_photo(call: ApiCall) -> Json:
    return _send(call, parse_attachment(call, "photo", reference=call.text("photo")))


def send_document(call: ApiCall) -> Json:
    return _send(call, parse_attachment(call, "document", reference=call.text("document")))


def send_media_group(call: ApiCall) -> list[Json]:
    """Send an album of 2 to 10 photos or documents atomically, one message per item."""
    telegram = call.telegram
    items = [_parse_media_item(item, call) for item in _parse_media_list(call)]
    parts = [
        parse_attachment(item, item.text("type"), reference=item.text("media")) for item in items
    ]
    if len({part["kind"] for part in parts}) > 1:
        raise bad_request("Document can't be mixed with other media types")
    chat = call.get_writable_chat()
    telegram.rate_limits.consume(chat.id, telegram.now(), messages=len(parts))
    group = telegram.new_album()
    for part in parts:
        part["content"] |= group
    return [_post(call, chat, part, Markup()) for part in parts]


def send_chat_action(call: ApiCall) -> bool:
    if call.text("action") not in CHAT_ACTIONS:
        raise bad_request("Wrong parameter action in request")
    call.telegram.notify_change("typing", chat_id=call.get_writable_chat().id)
    return True


def _parse_media_list(call: ApiCall) -> list[Any]:
    media = call.json_value("media", error_message="Can't parse media JSON object")
    if media is None:
        raise bad_request('Parameter "media" is required')
    if not isinstance(media, list):
        raise bad_request("Expected an Array of InputMedia")
    if not media:
        raise bad_request("There are no messages to send")
    if len(media) < MIN_ALBUM_ITEMS:
        raise bad_request("Too few messages to send as an album")
    if len(media) > MAX_ALBUM_ITEMS:
        raise bad_request("Too many messages to send as an album")
    return media


def _parse_media_item(item: object, call: ApiCall) -> ApiCall:
    if not isinstance(item, dict):
        raise bad_request("Can't parse InputMedia: expected an Object")
    if item.get("type") not in ALBUM_KINDS:
        raise bad_request(f'Can\'t parse InputMedia: type "{item.get("type")}" is unsupported')
    if not item.get("media"):
        raise bad_request("Can't parse InputMedia: media not found")
    return ApiCall(call.telegram, item, call.files)


def _send(call: ApiCall, fields: Json) -> Json:
    markup = parse_markup(call)
    chat = call.get_writable_chat()
    call.telegram.rate_limits.consume(chat.id, call.telegram.now())
    return _post(call, chat, fields, markup)


def _post(call: ApiCall, chat: Chat, fields: Json, markup: Markup) -> Json:
    """Add a message to the chat, record it as accepted and return its Bot API object."""
    telegram = call.telegram
    reply_to = _parse_reply_to(call, chat)
    message = telegram.new_message(chat, telegram.bot_id)
    for name, value in fields.items():
        setattr(message, name, value)
    message.reply_to = reply_to
    message.inline_keyboard = markup.inline
    message.had_reply_keyboard = not markup.is_inline
    if not markup.is_inline:
        _set_reply_keyboard(telegram, chat, markup.keyboard)
    telegram.add_message(chat, message)
    telegram.accepted_messages.append(
        AcceptedMessage(telegram.now(), chat.id, message.message_id, message.text)
    )
    return telegram.message_object(message)


def _set_reply_keyboard(telegram: TelegramState, chat: Chat, keyboard: Json | None) -> None:
    chat.keyboard = keyboard
    telegram.notify_change("keyboard", chat_id=chat.id)


def _parse_reply_to(call: ApiCall, chat: Chat) -> int | None:
    reply = call.json_object(
        "reply_parameters", error_message="Can't parse reply parameters JSON object"
    )
    message_id = require_int(reply, "message_id") if reply else call.integer("reply_to_message_id")
    if not message_id:
        return None
    if call.telegram.find_message(chat.id, message_id):
        return message_id
    if reply and reply.get("allow_sending_without_reply"):
        return None
    raise bad_request("Message to be replied not found")
