"""Serialises models to Bot API objects with exactly the fields that Telegram sends."""

from __future__ import annotations

from bot.sandbox.telegram.models import (
    CallbackQuery,
    Chat,
    Json,
    Message,
    PendingUpdate,
    Person,
    StoredFile,
)


def user_json(person: Person) -> Json:
    optional = {"last_name": person.last_name, "username": person.username}
    return {
        "id": person.id,
        "is_bot": False,
        "first_name": person.first_name,
        **{name: value for name, value in optional.items() if value},
        "language_code": person.language_code,
    }


def chat_json(chat: Chat, person: Person | None) -> Json:
    """Return a Bot API Chat. `person` is the user of a private chat, otherwise None."""
    if person is None:
        return {"id": chat.id, "type": chat.kind, "title": chat.title}
    result = user_json(person)
    for key in ("is_bot", "language_code"):
        del result[key]
    return {**result, "type": "private"}


def message_json(message: Message, *, chat: Json, sender: Json) -> Json:
    """Return a Bot API Message. It includes an inline keyboard, never a reply keyboard."""
    is_text = message.kind == "text"
    result: Json = {
        "message_id": message.message_id,
        "from": sender,
        "chat": chat,
        "date": message.date,
        **message.content,
    }
    if message.edited:
        result["edit_date"] = message.edited
    if message.text:
        result["text" if is_text else "caption"] = message.text
    if message.entities:
        result["entities" if is_text else "caption_entities"] = message.entities
    if message.inline_keyboard:
        result["reply_markup"] = {"inline_keyboard": message.inline_keyboard}
    return result


def callback_query_json(query: CallbackQuery, *, sender: Json, message: Json | None) -> Json:
    """Return a Bot API CallbackQuery; `message=None` means an inline-mode message."""
    origin = {"message": message} if message else {"inline_message_id": f"AAAA{query.id}"}
    return {
        "id": query.id,
        "from": sender,
        **origin,
        "chat_instance": str(query.chat_id * 7_919),
        "data": query.data,
    }


def file_json(stored: StoredFile) -> Json:
    """Return the id and size fields common to all Bot API file objects."""
    return {
        "file_id": stored.file_id,
        "file_unique_id": stored.unique_id,
        "file_size": stored.size,
    }


def update_json(pending: PendingUpdate) -> Json:
    return {"update_id": pending.update_id, pending.kind: pending.body}
