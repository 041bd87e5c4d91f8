"""Calls by which the bot sends: texts, photos, documents, albums, and the typing mark."""

from __future__ import annotations

from typing import Any

from telegram.constants import ChatAction

from bot.sandbox.telegram.calls.call import Call
from bot.sandbox.telegram.calls.files import file_part
from bot.sandbox.telegram.calls.markup import Markup, read_markup
from bot.sandbox.telegram.models import Acceptance, Chat, Json, bad_request
from bot.sandbox.telegram.params import number_field
from bot.sandbox.telegram.state import State

ACTIONS = frozenset(action.value for action in ChatAction)
SMALLEST_ALBUM, LARGEST_ALBUM = 2, 10
KINDS_IN_ALBUMS = frozenset({"photo", "document"})


def send_message(call: Call) -> Json:
    text, entities = call.message_text()
    return _send(call, {"text": text, "entities": entities})


def send_photo(call: Call) -> Json:
    return _send(call, file_part(call, "photo", value=call.text("photo")))


def send_document(call: Call) -> Json:
    return _send(call, file_part(call, "document", value=call.text("document")))


def send_media_group(call: Call) -> list[Json]:
    """Send an album: one message for each part, all of them or none, without buttons."""
    telegram = call.telegram
    items = [_item(item, call) for item in _media(call)]
    parts = [file_part(item, item.text("type"), value=item.text("media")) for item in items]
    if len({part["kind"] for part in parts}) > 1:
        raise bad_request("Document can't be mixed with other media types")
    chat = call.chat_to_write()
    telegram.pacing.check(chat.id, telegram.now(), messages=len(parts))
    group = telegram.new_album()
    for part in parts:
        part["content"] |= group
    return [_post(call, chat, part, Markup()) for part in parts]


def send_chat_action(call: Call) -> bool:
    if call.text("action") not in ACTIONS:
        raise bad_request("Wrong parameter action in request")
    call.telegram.changed("typing", chat_id=call.chat_to_write().id)
    return True


def _media(call: Call) -> list[Any]:
    """Return the parts of an album, of which the documentation allows 2 to 10."""
    media = call.decoded("media", refusal="Can't parse media JSON object")
    if media is None:
        raise bad_request('Parameter "media" is required')
    if not isinstance(media, list):
        raise bad_request("Expected an Array of InputMedia")
    if not media:
        raise bad_request("There are no messages to send")
    if len(media) < SMALLEST_ALBUM:
        raise bad_request("Too few messages to send as an album")
    if len(media) > LARGEST_ALBUM:
        raise bad_request("Too many messages to send as an album")
    return media


def _item(item: object, call: Call) -> Call:
    if not isinstance(item, dict):
        raise bad_request("Can't parse InputMedia: expected an Object")
    if item.get("type") not in KINDS_IN_ALBUMS:
        raise bad_request(f'Can\'t parse InputMedia: type "{item.get("type")}" is unsupported')
    if not item.get("media"):
        raise bad_request("Can't parse InputMedia: media not found")
    return Call(call.telegram, item, call.files)


def _send(call: Call, part: Json) -> Json:
    markup = read_markup(call)
    chat = call.chat_to_write()
    call.telegram.pacing.check(chat.id, call.telegram.now())
    return _post(call, chat, part, markup)


def _post(call: Call, chat: Chat, part: Json, markup: Markup) -> Json:
    """Put a message into a chat, count it as taken for delivery, and return it as an answer."""
    telegram = call.telegram
    reply_to = _replied(call, chat)
    message = telegram.new_message(chat, telegram.bot_id)
    for name, value in part.items():
        setattr(message, name, value)
    message.reply_to = reply_to
    message.inline_keyboard = markup.inline
    message.had_reply_keyboard = not markup.is_inline
    if not markup.is_inline:
        _lay_keyboard(telegram, chat, markup.keyboard)
    telegram.post(chat, message)
    telegram.acceptances.append(
        Acceptance(telegram.now(), chat.id, message.message_id, message.text)
    )
    return telegram.message_object(message)


def _lay_keyboard(telegram: State, chat: Chat, keyboard: Json | None) -> None:
    chat.keyboard = keyboard
    telegram.changed("keyboard", chat_id=chat.id)


def _replied(call: Call, chat: Chat) -> int | None:
    reply = call.object("reply_parameters", refusal="Can't parse reply parameters JSON object")
    number = number_field(reply, "message_id") if reply else call.integer("reply_to_message_id")
    if not number:
        return None
    if call.telegram.find_message(chat.id, number):
        return number
    if reply and reply.get("allow_sending_without_reply"):
        return None
    raise bad_request("Message to be replied not found")
