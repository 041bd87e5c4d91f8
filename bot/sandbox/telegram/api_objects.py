"""Serialises models to Bot API objects with exactly the fields that Telegram sends."""

from __future__ import annotations

from io import BytesIO

from PIL import Image
from telegram import ChatAdministratorRights, ChatPermissions

from bot.sandbox.telegram.models import (
    ANONYMOUS_ADMIN_ID,
    CallbackQuery,
    Chat,
    Json,
    Message,
    PendingUpdate,
    Person,
    StoredFile,
)

THUMBNAIL_PIXELS = 320
_RECORDING_FIELDS: dict[str, Json] = {
    "voice": {"mime_type": "audio/ogg"},
    "audio": {"mime_type": "audio/mpeg"},
    "video": {"width": 320, "height": 240},
    "video_note": {"length": 240},
}


def user_json(person: Person) -> Json:
    user = {"id": person.id, "is_bot": False, "first_name": person.first_name}
    if person.last_name:
        user["last_name"] = person.last_name
    if person.username:
        user["username"] = person.username
    user["language_code"] = person.language_code
    return user


def chat_json(chat: Chat, person: Person | None) -> Json:
    """Return a Bot API Chat. `person` is the user of a private chat, otherwise None."""
    if person is None:
        group = {"id": chat.id, "type": chat.kind, "title": chat.title}
        if chat.is_forum:
            group["is_forum"] = True
        return group
    result = user_json(person)
    for key in ("is_bot", "language_code"):
        del result[key]
    return {**result, "type": "private"}


def member_json(user: Json, status: str) -> Json:
    """Return a Bot API ChatMember. An administrator has every right, a restricted member none."""
    member = {"user": user, "status": status}
    match status:
        case "creator":
            return member | {"is_anonymous": False}
        case "administrator":
            rights = ChatAdministratorRights.all_rights().to_dict()
            rights["can_send_welcome_messages"] = True  # newer than python-telegram-bot 22.8
            return member | rights | {"can_be_edited": False, "is_anonymous": False}
        case "restricted":
            permissions = ChatPermissions.no_permissions().to_dict()
            return member | permissions | {"is_member": True, "until_date": 0}
        case "kicked":
            return member | {"until_date": 0}
    return member


def message_json(message: Message, *, chat: Json, sender: Json) -> Json:
    """Return a Bot API Message."""
    if message.kind == "text":
        text_field = "text"
        entities_field = "entities"
    else:
        text_field = "caption"
        entities_field = "caption_entities"
    result: Json = {
        "message_id": message.message_id,
        "from": sender,
        "chat": chat,
        "date": message.date,
        **message.content,
    }
    if chat["type"] == "channel":
        del result["from"]
    if chat["type"] == "channel" or message.sender_id == ANONYMOUS_ADMIN_ID:
        result["sender_chat"] = chat
    if message.thread_id:
        result["message_thread_id"] = message.thread_id
        if chat.get("is_forum"):
            result["is_topic_message"] = True
    if message.edited:
        result["edit_date"] = message.edited
    if message.text:
        result[text_field] = message.text
    if message.entities:
        result[entities_field] = message.entities
    if message.inline_keyboard:
        result["reply_markup"] = {"inline_keyboard": message.inline_keyboard}
    return result


def callback_query_json(query: CallbackQuery, *, sender: Json, message: Json | None) -> Json:
    """Return a Bot API CallbackQuery; `message=None` means an inline-mode message."""
    result: Json = {"id": query.id, "from": sender}
    if message:
        result["message"] = message
    else:
        result["inline_message_id"] = f"AAAA{query.id}"
    result["chat_instance"] = str(query.chat_id * 7_919)  # any number that is fixed for the chat
    result["data"] = query.data
    return result


def file_json(stored: StoredFile) -> Json:
    """Return the id and size fields common to all Bot API file objects."""
    return {
        "file_id": stored.file_id,
        "file_unique_id": stored.unique_id,
        "file_size": stored.size,
    }


def update_json(pending: PendingUpdate) -> Json:
    return {"update_id": pending.update_id, pending.kind: pending.body}


def attachment_fields(stored: StoredFile) -> Json:
    """Return `{"photo": [sizes]}` or `{kind: {...}}` for a Bot API Message."""
    if stored.kind == "photo":
        return {"photo": _photo_sizes(stored)}
    if stored.kind in _RECORDING_FIELDS:
        return {stored.kind: file_json(stored) | {"duration": 2} | _RECORDING_FIELDS[stored.kind]}
    names = {"file_name": stored.name, "mime_type": stored.mime}
    return {"document": file_json(stored) | names}


def _photo_sizes(stored: StoredFile) -> list[Json]:
    """Return a thumbnail, if the photo is large enough, followed by the full size."""
    width, height = image_size(stored.content) or (THUMBNAIL_PIXELS, THUMBNAIL_PIXELS)
    full = file_json(stored) | {"width": width, "height": height}
    scale = THUMBNAIL_PIXELS / max(width, height)
    if scale >= 1:
        return [full]
    thumbnail = {
        "file_id": f"{stored.file_id}s",
        "file_unique_id": f"{stored.unique_id}s",
        "width": max(1, round(width * scale)),
        "height": max(1, round(height * scale)),
    }
    return [full | thumbnail, full]


def image_size(content: bytes) -> tuple[int, int] | None:
    """Return (width, height) in pixels of a PNG, GIF or JPEG; None for anything else."""
    try:
        with Image.open(BytesIO(content), formats=["PNG", "GIF", "JPEG"]) as image:
            return image.size
    except (OSError, ValueError, Image.DecompressionBombError):
        return None
