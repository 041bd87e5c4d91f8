"""Converts Telegram updates into channel-independent incoming events."""

from __future__ import annotations

import html
import json
import re
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from itertools import chain
from typing import Any, TypeGuard

import structlog
from telegram import (
    CallbackQuery,
    Chat,
    ChatMember,
    ChatMemberAdministrator,
    ChatMemberRestricted,
    ChatMemberUpdated,
    Message,
    MessageEntity,
    MessageOriginChannel,
    MessageOriginChat,
    MessageOriginHiddenUser,
    MessageOriginUser,
    Update,
    User,
)

from bot.channels.telegram import other_content, rich_messages
from bot.features.groups.models import ChatMembership, ChatUpgrade, GroupCommand, GroupPress
from bot.framework.feature import Command
from bot.framework.forms.questions import MAX_FILES
from bot.framework.request import Sender
from bot.lib.address import telegram_address
from bot.lib.parsing.rich_text import strip_html
from bot.lib.parsing.text import MAX_MESSAGE_UTF16_UNITS, normalise_text
from bot.runtime.file_store import is_program_name
from bot.runtime.inbound.events import (
    ButtonPress,
    FileMessage,
    InboundEvent,
    IncomingUpdate,
    MessageEdit,
    OtherContent,
    ReachabilityChange,
    RepliedTo,
    TextMessage,
)

MAX_NAME_CHARS = 64
MAX_UPDATE_DEPTH = 16
MAX_UPDATE_VALUES = 10_000
MAX_STRING_CHARS = 1024 * 1024
MAX_ENTITIES = 200
MAX_ENTITY_DEPTH = 8

UNKNOWN_AUTHOR = "?"
_FILE_KINDS_BY_BLOCK = {
    "photo": ("photo", "photo.jpg"),
    "video": ("video", "video.mp4"),
    "animation": ("document", "animation.mp4"),
    "audio": ("audio", "audio.mp3"),
    "voice_note": ("voice", "voice.ogg"),
    "document": ("document", ""),
}
"""The kind of reference and the default name of the file in each block of a rich message."""
_UPDATE_START = re.compile(r'\{\s*"update_id":\s*(\d{1,18})\b')
_LEADING_COMMAND = re.compile(r"\A((?:<[^>]*>)*)/[\w@]+\s*")
"""The command with which some HTML begins, after any opening tags."""
_START_CODE = re.compile(r"\d{1,9}-[\w-]+")
"""The code that connects a group, without the link, quotes or words copied along with it."""

Json = dict[str, Any]

log = structlog.get_logger("veche.updates")


def is_update(value: object) -> TypeGuard[Json]:
    """Return whether a JSON value is an object with an integer `update_id`."""
    return isinstance(value, dict) and type(value.get("update_id")) is int


def load_first_update(payload: bytes) -> Json | None:
    """Return the first update in JSON that cannot be loaded whole, or None if there is none.

    If that update is itself the cause, it is logged and reduced to its id.
    """
    text = payload.decode(errors="replace")
    if (start := _UPDATE_START.search(text)) is None:
        return None
    try:
        return dict(json.JSONDecoder().raw_decode(text, start.start())[0])
    except (ValueError, RecursionError) as error:
        log_unreadable_update(int(start[1]), error)
        return {"update_id": int(start[1])}


def read_update(fields: Json) -> Update:
    """Parse an update or, if it is malformed, what can still be answered and acknowledged of it."""
    return parse_update(fields) or Update.de_json(reduce_update(fields), None)


def parse_update(fields: Json) -> Update | None:
    """Return the library's object for an update; if it is malformed, log that and return None."""
    try:
        _check_limits(fields)
        return Update.de_json(fields, None)
    except Exception as error:  # noqa: BLE001 - the library raises built-in errors of any kind
        log_unreadable_update(fields["update_id"], error)
        return None


def reduce_update(fields: Json) -> Json:
    """Return what can still be answered of an update that `parse_update` has refused.

    The library refuses a whole message if one object in it has changed in a newer Bot API. Of a
    private message, the sender and the words are kept; of any other update, only the id.
    """
    only_id = {"update_id": fields["update_id"]}
    message = fields.get("message")
    if not isinstance(message, dict) or other_content.is_service_message(message):
        return only_id
    kept = {name: message.get(name) for name in ("message_id", "date", "chat", "from")}
    words = message.get("text") or message.get("caption")
    if isinstance(words, str):
        # A caption is never run as a command, and is offered to the organisers.
        kept["caption"] = words[:MAX_MESSAGE_UTF16_UNITS]
    if "forward_origin" in message:
        origin = {"type": "hidden_user", "date": kept["date"], "sender_user_name": UNKNOWN_AUTHOR}
        kept["forward_origin"] = origin
    reduced = only_id | {"message": kept}
    with suppress(Exception):
        _check_limits(reduced)
        if Update.de_json(reduced, None).effective_chat.type == Chat.PRIVATE:  # type: ignore[union-attr]
            return reduced
    return only_id


def log_unreadable_update(update_id: int, error: BaseException) -> None:
    """Log without the error's message or traceback, which may quote what people wrote."""
    log.error("an update cannot be read", update_id=update_id, reason=type(error).__name__)


def _check_limits(update: object) -> None:
    """Raise ValueError if a raw update is too large or too deeply nested to be decoded."""
    level = [update]
    count = 1
    for _ in range(MAX_UPDATE_DEPTH + 1):
        children: list[object] = []
        for value in level:
            if isinstance(value, dict):
                # The library leaves a rich message alone, and `rich_messages` has its own limits.
                children += [child for name, child in value.items() if name != "rich_message"]
            elif isinstance(value, list):
                children += value
            elif isinstance(value, str) and len(value) > MAX_STRING_CHARS:
                raise ValueError("a string is too long")
        level = children
        count += len(children)
        if not level:
            return
        if count > MAX_UPDATE_VALUES:
            break
    raise ValueError("too many values")


def decode_update(update: Update) -> IncomingUpdate | None:
    """Convert an update to an IncomingUpdate, or return None if it should be ignored.

    Other bots are ignored, and so is all talk in groups, except commands and replies to a bot.
    A malformed update can raise any exception.
    """
    if update.callback_query is not None:
        return _decode_callback_query(update.update_id, update.callback_query)
    if (change := update.my_chat_member) is not None:
        sender = _to_sender(change.from_user)
        return IncomingUpdate(update.update_id, change.chat.id, sender, _membership_event(change))
    message = update.message or update.channel_post
    if message and message.chat.type != Chat.PRIVATE:
        return _decode_group_message(update.update_id, message)
    return _decode_private_message(update)


def _decode_private_message(update: Update) -> IncomingUpdate | None:
    message = update.message or update.edited_message
    if message is None:
        return None
    user = _find_human_author(message)
    if user is None:
        return None
    if update.message:
        event = _message_event(message)
    else:
        event = _edit_event(message)
    if event is None or message.chat.type != Chat.PRIVATE:
        return None
    return IncomingUpdate(
        update.update_id, message.chat.id, _to_sender(user), event, message_id=message.message_id
    )


def _find_human_author(message: Message) -> User | None:
    """Return who wrote a message; None if it is from a bot or in the name of a chat."""
    user = message.from_user
    if user is None or user.is_bot or message.sender_chat is not None:
        return None
    return user


def _decode_group_message(update_id: int, message: Message) -> IncomingUpdate | None:
    """Decode a command or a reply to a bot in a group, or the news that it has a new id."""
    chat = message.chat
    sender = Sender(telegram_address(chat.id), "")
    if message.migrate_to_chat_id:
        return IncomingUpdate(update_id, chat.id, sender, ChatUpgrade(message.migrate_to_chat_id))
    if old_id := message.migrate_from_chat_id:  # either notice may be lost
        return IncomingUpdate(update_id, old_id, sender, ChatUpgrade(chat.id))
    # Only administrators can write in the name of the chat itself, as in a channel.
    is_by_chat = message.sender_chat is not None and message.sender_chat.id == chat.id
    is_by_other_chat = message.sender_chat is not None and not is_by_chat
    if message.sender_chat is None:
        user = _find_human_author(message)
        if user is None:
            return None
        sender = _to_sender(user)
    text = _replace_surrogates(message.text)
    added_bots = [member for member in message.new_chat_members if member.is_bot]
    if added_bots:  # being added to a group is answered like a request for help
        text = f"/help@{added_bots[0].username}"
    replied_bot = _find_replied_bot(message)
    is_reply = False
    if replied_bot and not text.startswith("/"):  # so is a reply to a post; its words are dropped
        is_reply = True
        text = f"/help@{replied_bot.username}"
    if not text.startswith("/") or message.forward_origin:
        return None
    command = _parse_command(text)
    code = ""
    if command.name == "start" and (match := _START_CODE.search(command.payload)):
        code = match[0]
    topic_id = message.message_thread_id if message.is_topic_message else None
    event = GroupCommand(
        command.name,
        _chat_title(chat),
        bot_username=text.split()[0].partition("@")[2],
        code=code,
        topic_id=topic_id,
        is_by_admin=is_by_chat,
        is_by_other_chat=is_by_other_chat,
        is_reply=is_reply,
    )
    return IncomingUpdate(update_id, chat.id, sender, event)


def _find_replied_bot_message(message: Message) -> Message | None:
    original = message.reply_to_message
    if original is None or original.from_user is None or not original.from_user.is_bot:
        return None
    return original


def _find_replied_bot(message: Message) -> User | None:
    """Return the bot to whose message somebody has replied."""
    original = _find_replied_bot_message(message)
    if original is None:
        return None
    # Every message in a topic comes as a reply to the topic's creation.
    if original.forum_topic_created or other_content.is_service_message(message.to_dict()):
        return None
    return original.from_user


def _chat_title(chat: Chat) -> str:
    return normalise_text(chat.title or "")[:MAX_NAME_CHARS].rstrip() or str(chat.id)


def _decode_callback_query(update_id: int, query: CallbackQuery) -> IncomingUpdate | None:
    message = query.message
    user = query.from_user
    if message is None or query.data is None or user.is_bot:
        return None
    if message.chat.type != Chat.PRIVATE:
        posted_at = message.date if message.is_accessible else None
        event: InboundEvent = GroupPress(query.data, query.id, posted_at)
    elif isinstance(message, Message) and message.is_accessible:
        event = ButtonPress(
            query.data,
            query.id,
            message.message_id,
            is_on_file=bool(message.effective_attachment),
            shown_at=message.edit_date or message.date,
            keyboard=_read_keyboard(message),
        )
    else:
        event = ButtonPress(query.data, query.id, None)
    return IncomingUpdate(update_id, message.chat.id, _to_sender(user), event)


def _read_keyboard(message: Message) -> tuple[tuple[str, ...], ...]:
    """Return the buttons' data by row. That of a link is "None", which names no callback."""
    rows = message.reply_markup.inline_keyboard if message.reply_markup else ()
    return tuple(tuple(str(button.callback_data) for button in row) for row in rows)


def _membership_event(change: ChatMemberUpdated) -> ChatMembership | ReachabilityChange:
    """Read the bot's rights: in a group any member posts, in a channel only by permission."""
    member = change.new_chat_member
    chat = change.chat
    if chat.type == Chat.PRIVATE:
        return ReachabilityChange(member.status not in {ChatMember.BANNED, ChatMember.LEFT})
    is_channel = chat.type == Chat.CHANNEL
    if is_channel:
        can_post = isinstance(member, ChatMemberAdministrator) and bool(member.can_post_messages)
    elif isinstance(member, ChatMemberRestricted):
        can_post = member.is_member and member.can_send_messages
    else:
        can_post = member.status not in {ChatMember.BANNED, ChatMember.LEFT}
    return ChatMembership(_chat_title(chat), is_channel, can_post)


def _edit_event(message: Message) -> MessageEdit | None:
    """Return None unless a person edited it: a live location and a reaction arrive as edits too."""
    if not message.edit_date or message.location:
        return None
    markup = _html_after_command(message)
    if isinstance(rich := _rich_event(message), TextMessage):
        markup = rich.html
    return MessageEdit(TextMessage(strip_html(markup), message.date, markup))


def _html_after_command(message: Message) -> str:
    return _LEADING_COMMAND.sub(r"\1", _message_html(message))


def _message_event(message: Message) -> InboundEvent | None:
    """Return None for a service message, such as that of pinning: nobody wrote it."""
    replied_to = _replied_to(message)
    author = _forwarded_from(message)
    written_at = (message.forward_origin or message).date
    if message.text is not None:
        text = _replace_surrogates(message.text)
        if text.startswith("/") and author is None:
            return replace(_parse_command(text), html=_html_after_command(message))
        html = _message_html(message)
        return TextMessage(text, message.date, html, replied_to, author, written_at=written_at)
    if event := _file_event(message) or _rich_event(message):
        return replace(event, replied_to=replied_to, forwarded_from=author, written_at=written_at)
    fields = message.to_dict()
    if other_content.is_service_message(fields):
        return None
    kind, text = other_content.describe(fields)
    return OtherContent(kind, _replace_surrogates(text), _shared_phone(message), replied_to, author)


def _shared_phone(message: Message) -> str:
    """Return a contact's number. One's own is international, but some apps leave out its "+"."""
    contact = message.contact
    if contact is None:
        return ""
    if contact.user_id == message.chat.id:
        return "+" + contact.phone_number.removeprefix("+")
    return contact.phone_number


def _rich_event(message: Message) -> TextMessage | FileMessage | None:
    """Read a rich message as a text or, if it has only a file, as that file."""
    rich_message = message.api_kwargs.get("rich_message")
    markup = _replace_surrogates(rich_messages.to_html(rich_message))
    files = []
    for block in rich_messages.list_media(rich_message):
        file = _file_in_block(block)
        if file and not is_program_name(file.name):
            files.append(file)
    if not markup and len(files) == 1:
        return files[0]
    if not (markup or files):
        return None
    text = strip_html(markup)
    return TextMessage(text, message.date, markup, is_rich=True, files=tuple(files[:MAX_FILES]))


def _file_in_block(block: Json) -> FileMessage | None:
    kind, default_name = _FILE_KINDS_BY_BLOCK[block["type"]]
    file = block.get(block["type"])
    if isinstance(file, list) and file:  # the sizes of a photo, the largest last
        file = file[-1]
    if not isinstance(file, dict) or "file_id" not in file:
        return None
    name = _replace_surrogates(str(file.get("file_name") or default_name))
    return FileMessage(f"{kind}:{file['file_id']}", name, int(file.get("file_size") or 1))


def _forwarded_from(message: Message) -> str | None:
    """Return who wrote a forwarded message: a person, or a chat with the author's signature."""
    match message.forward_origin:
        case None:
            return None
        case MessageOriginUser(sender_user=user):
            return _to_sender(user).name
        case MessageOriginHiddenUser(sender_user_name=name):
            return normalise_text(name)[:MAX_NAME_CHARS] or UNKNOWN_AUTHOR
        case MessageOriginChat(sender_chat=chat, author_signature=signature):
            return _signed_title(chat, signature)
        case MessageOriginChannel(chat=chat, author_signature=signature):
            return _signed_title(chat, signature)
    return UNKNOWN_AUTHOR


def _signed_title(chat: Chat, signature: str | None) -> str:
    name = normalise_text(signature or "")[:MAX_NAME_CHARS]
    if name:
        return f"{_chat_title(chat)} ({name})"
    return _chat_title(chat)


def _replied_to(message: Message) -> RepliedTo | None:
    """Return the bot message being replied to; its text is the quoted part, if any."""
    original = _find_replied_bot_message(message)
    if original is None:
        return None
    if message.quote:
        text = message.quote.text
    else:
        text = original.text or original.caption or ""
    buttons = tuple(chain(*_read_keyboard(original)))
    return RepliedTo(original.message_id, _replace_surrogates(text), buttons, bool(message.quote))


def _file_event(message: Message) -> FileMessage | None:
    largest_photo = message.photo[-1] if message.photo else None
    files = (
        ("document", message.document, ""),
        ("photo", largest_photo, "photo.jpg"),
        ("voice", message.voice, "voice.ogg"),
        ("audio", message.audio, "audio.mp3"),
        ("video", message.video, "video.mp4"),
        ("video_note", message.video_note, "video.mp4"),
    )
    for kind, file, default_name in files:
        if file is not None:
            # Only a document can be empty; other media may merely come without their size.
            default_size = 0 if kind == "document" else 1
            return FileMessage(
                f"{kind}:{file.file_id}",
                getattr(file, "file_name", None) or default_name,
                file.file_size or default_size,
                _message_html(message),
                message.media_group_id or "",
            )
    return None


def _message_html(message: Message) -> str:
    """Return the text or caption as HTML, unformatted if it is malformed or over the limits."""
    text = message.text or message.caption or ""
    entities = message.entities + message.caption_entities
    if len(text) <= MAX_MESSAGE_UTF16_UNITS and _is_simple_formatting(entities):
        with suppress(UnicodeError):
            markup = message.text_html if message.text else message.caption_html
            return _replace_surrogates(markup)
    return html.escape(_replace_surrogates(text), quote=False)


def _is_simple_formatting(entities: Sequence[MessageEntity]) -> bool:
    """Return whether the entities are few and shallow enough to be converted to HTML.

    The library's conversion can take exponential time in the depth of nesting.
    """
    if len(entities) > MAX_ENTITIES:
        return False
    spans = [(entity.offset, entity.offset + entity.length) for entity in entities]
    for start, end in spans:
        depth = sum(outer_start <= start and end <= outer_end for outer_start, outer_end in spans)
        if depth > MAX_ENTITY_DEPTH:
            return False
    return True


def _replace_surrogates(text: str | None) -> str:
    """Replace lone surrogates, which cannot be encoded, with question marks."""
    return (text or "").encode(errors="replace").decode()


def _parse_command(text: str) -> Command:
    """Split a text such as "/start@our_bot 123" into the name "start" and the payload "123"."""
    first_word, *rest = re.split(r"\s", text[1:], maxsplit=1)
    name = first_word.partition("@")[0].lower()
    return Command(name, "".join(rest).strip())


def _to_sender(user: User) -> Sender:
    """Convert a Telegram user. Their id serves as the name if that has no visible characters."""
    name = normalise_text(user.full_name)[:MAX_NAME_CHARS].rstrip() or str(user.id)
    return Sender(telegram_address(user.id), name, user.language_code or "")
