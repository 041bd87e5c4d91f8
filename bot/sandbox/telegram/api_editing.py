"""Fake Bot API methods that edit or delete messages and answer callback queries."""

from __future__ import annotations

from typing import Any

from bot.sandbox.telegram.api_call import ApiCall
from bot.sandbox.telegram.links import parse_start_link
from bot.sandbox.telegram.models import Json, Message, bad_request
from bot.sandbox.telegram.reply_markup import parse_markup
from bot.sandbox.telegram.state import TelegramState
from bot.sandbox.telegram.text import utf16_length

MAX_CALLBACK_ANSWER_CHARS = 200
CALLBACK_ANSWER_TIMEOUT_SECONDS = 60
DELETE_WINDOW_SECONDS = 48 * 60 * 60
MAX_STORED_ALERTS = 50
NOT_MODIFIED = (
    "Message is not modified: specified new message content and reply markup are exactly the same "
    "as a current content and reply markup of the message"
)
QUERY_EXPIRED = "Query is too old and response timeout expired or query ID is invalid"


def edit_message_text(call: ApiCall) -> Json:
    """Replace a message's text; omitting `reply_markup` removes its buttons."""
    text, entities = call.parse_text()
    return _edit(call, "text", text=text, entities=entities)


def edit_message_caption(call: ApiCall) -> Json:
    """Replace the caption of a photo or a document."""
    caption, entities = call.parse_caption()
    return _edit(call, "caption", text=caption, entities=entities)


def edit_message_reply_markup(call: ApiCall) -> Json:
    """Change or remove the buttons."""
    return _edit(call)


def _edit(call: ApiCall, part: str = "", **changes: Any) -> Json:  # noqa: ANN401 - fields of Message
    """Replace the buttons and, if `part` is "text" or "caption", that part too."""
    telegram = call.telegram
    changes["inline_keyboard"] = parse_markup(call)
    chat = call.get_readable_chat()
    if chat.kind == "private":
        call.get_writable_chat()  # fails if the user has blocked the bot
    stored = telegram.data.messages.get(call.integer("message_id"))
    if stored is not None and stored.chat_id == chat.id and stored.is_deleted_by_user:
        raise bad_request("MESSAGE_ID_INVALID")
    message = call.get_message(chat, error_message="Message to edit not found")
    if message.sender_id != telegram.bot_id or chat.migrated_to is not None:
        raise bad_request("Message can't be edited")
    if chat.kind != "private":
        telegram.rate_limits.consume(chat.id, telegram.now())
    existing_part = "text" if message.kind == "text" else "caption"
    if part and part != existing_part:
        raise bad_request(f"There is no {part} in the message to edit")
    if all(getattr(message, name) == value for name, value in changes.items()):
        raise bad_request(NOT_MODIFIED)
    for name, value in changes.items():
        setattr(message, name, value)
    if part:
        message.edited = telegram.timestamp()
    telegram.notify_change("edit", chat_id=message.chat_id)
    return telegram.message_object(message)


def delete_message(call: ApiCall) -> bool:
    chat = call.get_active_chat()
    _delete(call.telegram, call.get_message(chat, error_message="Message to delete not found"))
    return True


def _delete(telegram: TelegramState, message: Message) -> None:
    if telegram.timestamp() - message.date > DELETE_WINDOW_SECONDS:
        raise bad_request("Message can't be deleted for everyone")
    is_from_user = message.sender_id != telegram.bot_id
    if is_from_user and telegram.data.chats[message.chat_id].kind != "private":
        raise bad_request("Message can't be deleted")
    message.deleted = True
    telegram.notify_change("delete", chat_id=message.chat_id)


def answer_callback_query(call: ApiCall) -> bool:
    """Record the answer to a button press: once, within 60 s, at most 200 characters.

    Its `url` may only start this bot's private chat with a payload.
    """
    telegram = call.telegram
    text = call.text("text")
    url = call.text("url")
    if url and not _starts_bot_with_payload(url, telegram.bot_username):
        raise bad_request("URL_INVALID")
    if utf16_length(text) > MAX_CALLBACK_ANSWER_CHARS:
        raise bad_request("MESSAGE_TOO_LONG")
    query = telegram.data.presses.get(call.text("callback_query_id"))
    if query is None or query.answer is not None:
        raise bad_request(QUERY_EXPIRED)
    if telegram.timestamp() - query.date > CALLBACK_ANSWER_TIMEOUT_SECONDS:
        raise bad_request(QUERY_EXPIRED)
    query.answer = {"text": text, "show_alert": call.flag("show_alert")}
    if url:
        query.answer["url"] = url
    if text:
        alert = {"query_id": query.id, **query.answer, "date": telegram.timestamp()}
        alerts = telegram.get_person(query.person_id).alerts
        alerts.append(alert)
        del alerts[:-MAX_STORED_ALERTS]
    telegram.notify_change("alert", person_id=query.person_id, chat_id=query.chat_id)
    return True


def _starts_bot_with_payload(url: str, bot_username: str) -> bool:
    link = parse_start_link(url, bot_username)
    if link is None:
        return False
    kind, payload = link
    return kind == "start" and payload != ""
