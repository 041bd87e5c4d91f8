"""Calls by which the bot changes what it has said, deletes messages, or answers a press."""

from __future__ import annotations

from typing import Any

from bot.sandbox.telegram.calls.call import Call
from bot.sandbox.telegram.calls.markup import read_inline_markup
from bot.sandbox.telegram.formatting.text import units
from bot.sandbox.telegram.models import Json, Message, bad_request
from bot.sandbox.telegram.params import whole
from bot.sandbox.telegram.state import State

LONGEST_ANSWER = 200
A_PRESS_WAITS_FOR = 60
DELETED_WITHIN = 48 * 60 * 60
ALERTS_REMEMBERED = 50
MOST_DELETED_AT_ONCE = 100
NOT_MODIFIED = (
    "Message is not modified: specified new message content and reply markup are exactly the same "
    "as a current content and reply markup of the message"
)
QUERY_IS_GONE = "Query is too old and response timeout expired or query ID is invalid"


def edit_message_text(call: Call) -> Json:
    """Replace the text; without a keyboard the old buttons go."""
    text, entities = call.message_text()
    return _edit(call, "text", text=text, entities=entities)


def edit_message_caption(call: Call) -> Json:
    """Replace the caption of a photo or a document."""
    caption, entities = call.caption()
    return _edit(call, "caption", text=caption, entities=entities)


def edit_message_reply_markup(call: Call) -> Json:
    """Change or remove the buttons."""
    return _edit(call)


def _edit(call: Call, part: str = "", **new: Any) -> Json:  # noqa: ANN401 - fields of Message
    """Change the buttons of a message, and its `part` (text or caption) if one is named."""
    telegram = call.telegram
    new["inline_keyboard"] = read_inline_markup(call)
    message = call.message(refusal="Message to edit not found")
    if message.sender_id != telegram.bot_id or message.had_reply_keyboard:
        raise bad_request("Message can't be edited")
    if part and part != ("text" if message.kind == "text" else "caption"):
        raise bad_request(f"There is no {part} in the message to edit")
    if all(getattr(message, name) == value for name, value in new.items()):
        raise bad_request(NOT_MODIFIED)
    for name, value in new.items():
        setattr(message, name, value)
    if part:
        message.edited = telegram.moment()
    telegram.changed("edit", chat_id=message.chat_id)
    return telegram.message_object(message)


def delete_message(call: Call) -> bool:
    _delete(call.telegram, call.message(refusal="Message to delete not found"))
    return True


def delete_messages(call: Call) -> bool:
    """Delete many messages, skipping those that are not there."""
    chat = call.chat_to_read()
    numbers = call.decoded("message_ids", refusal="Can't parse message identifiers JSON object")
    if not isinstance(numbers, list) or not numbers or None in map(whole, numbers):
        raise bad_request("Message identifiers are not specified")
    if len(numbers) > MOST_DELETED_AT_ONCE:
        raise bad_request("Too many message identifiers specified")
    for number in numbers:
        message = call.telegram.find_message(chat.id, int(number))
        if message is not None:
            _delete(call.telegram, message)
    return True


def _delete(telegram: State, message: Message) -> None:
    if telegram.moment() - message.date > DELETED_WITHIN:
        raise bad_request("Message can't be deleted for everyone")
    is_foreign = message.sender_id != telegram.bot_id
    if is_foreign and telegram.world.chats[message.chat_id].kind != "private":
        raise bad_request("Message can't be deleted")
    message.deleted = True
    telegram.changed("delete", chat_id=message.chat_id)


def answer_callback_query(call: Call) -> bool:
    """Answer a press: once, soon, and in at most 200 characters."""
    telegram, text = call.telegram, call.text("text")
    if units(text) > LONGEST_ANSWER:
        raise bad_request("MESSAGE_TOO_LONG")
    press = telegram.world.presses.get(call.text("callback_query_id"))
    is_late = press is None or telegram.moment() - press.date > A_PRESS_WAITS_FOR
    if press is None or is_late or press.answer is not None:
        raise bad_request(QUERY_IS_GONE)
    press.answer = {"text": text, "show_alert": call.flag("show_alert")}
    if text:
        alert = {"query_id": press.id, **press.answer, "date": telegram.moment()}
        alerts = telegram.person(press.person_id).alerts
        alerts[:] = [*alerts, alert][-ALERTS_REMEMBERED:]
    telegram.changed("alert", person_id=press.person_id, chat_id=press.chat_id)
    return True
