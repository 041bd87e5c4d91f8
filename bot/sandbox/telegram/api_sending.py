"""Fake Bot API methods that send texts, photos, documents, albums and chat actions."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from telegram.constants import ChatAction

from bot.sandbox.telegram.api_call import ApiCall
from bot.sandbox.telegram.api_objects import attachment_fields, image_size
from bot.sandbox.telegram.models import AcceptedMessage, Chat, Json, StoredFile, Upload, bad_request
from bot.sandbox.telegram.reply_markup import parse_markup
from bot.sandbox.telegram.text import clean_file_name

CHAT_ACTIONS = frozenset(action.value for action in ChatAction)
MIN_ALBUM_ITEMS = 2
MAX_ALBUM_ITEMS = 10
ALBUM_KINDS = frozenset({"photo", "document"})
KINDS_IN_REFUSALS = {
    "document": "documents",
    "photo": "photos",
    "audio": "music",
    "video": "videos",
    "voice": "voice notes",
    "video_note": "video notes",
}

MAX_UPLOAD_BYTES = 50 * 1024 * 1024
MAX_DOWNLOAD_BYTES = 20 * 1024 * 1024
MAX_PHOTO_BYTES = 10 * 1024 * 1024
MAX_WIDTH_PLUS_HEIGHT_PIXELS = 10_000
MAX_ASPECT_RATIO = 20


def send_message(call: ApiCall) -> Json:
    text, entities = call.parse_text()
    return _send(call, {"text": text, "entities": entities})


def send_file(call: ApiCall, *, kind: str) -> Json:
    return _send(call, parse_attachment(call, kind, reference=call.text(kind)))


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
    return [_post(call, chat, part, None) for part in parts]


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


def _post(call: ApiCall, chat: Chat, fields: Json, markup: list[list[Json]] | None) -> Json:
    """Add a message to the chat, record it as accepted and return its Bot API object."""
    telegram = call.telegram
    if fields.get("kind") in chat.forbidden_kinds and chat.bot_status != "administrator":
        raise bad_request(
            f"Not enough rights to send {KINDS_IN_REFUSALS[fields['kind']]} to the chat"
        )
    call.refuse_unsupported("reply_parameters")
    call.refuse_unsupported("reply_to_message_id")
    thread_id = call.get_thread_id(chat)
    message = telegram.new_message(chat, telegram.bot_id)
    for name, value in fields.items():
        setattr(message, name, value)
    message.thread_id = thread_id
    message.inline_keyboard = markup
    message.is_silent = call.flag("disable_notification")
    telegram.add_message(chat, message)
    telegram.accepted_messages.append(
        AcceptedMessage(telegram.now(), chat.id, message.message_id, message.text)
    )
    return telegram.message_object(message)


def get_file(call: ApiCall) -> Json:
    """Return a File with its download path; fails for unknown files and above 20 MiB."""
    stored = call.telegram.find_file(call.text("file_id"))
    if stored is None:
        raise bad_request("Invalid file_id")
    if stored.size > MAX_DOWNLOAD_BYTES:
        raise bad_request("File is too big")
    return {
        "file_id": call.text("file_id"),
        "file_unique_id": stored.unique_id,
        "file_size": stored.size,
        "file_path": stored.path,
    }


def parse_attachment(call: ApiCall, kind: str, *, reference: str) -> Json:
    """Return the `Message` fields for a photo or document, storing it if newly uploaded.

    `reference` is a file id, "attach://<part>", or "" for the upload named after `kind`.
    """
    caption, entities = call.parse_caption()
    content = attachment_fields(_resolve_file(call, kind, reference))
    return {"text": caption, "entities": entities, "kind": kind, "content": content}


def _resolve_file(call: ApiCall, kind: str, reference: str) -> StoredFile:
    upload = call.files.get(reference.removeprefix("attach://") or kind)
    if upload is not None:
        _check_upload(upload, kind)
        return call.telegram.save_file(replace(upload, name=clean_file_name(upload.name)), kind)
    if not reference:
        raise bad_request(f"There is no {kind} in the request")
    stored = call.telegram.find_file(reference)
    if stored is None and "." in reference:
        raise bad_request("Wrong file identifier/HTTP URL specified")
    if stored is None:
        raise bad_request("Invalid remote file identifier")
    if stored.kind != kind:
        names = f"{stored.kind.capitalize()} as {kind.capitalize()}"
        raise bad_request(f"Can't use file of type {names}")
    return stored


def _check_upload(upload: Upload, kind: str) -> None:
    if not upload.content:
        raise bad_request("File must be non-empty")
    max_bytes = MAX_PHOTO_BYTES if kind == "photo" else MAX_UPLOAD_BYTES
    if len(upload.content) > max_bytes:
        raise bad_request("File is too big")
    if kind == "photo":
        size = image_size(upload.content)
        if size is None:
            raise bad_request("IMAGE_PROCESS_FAILED")
        if sum(size) > MAX_WIDTH_PLUS_HEIGHT_PIXELS or max(size) > MAX_ASPECT_RATIO * min(size):
            raise bad_request("PHOTO_INVALID_DIMENSIONS")
