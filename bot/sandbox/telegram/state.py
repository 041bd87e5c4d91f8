"""State of the fake Telegram and basic operations on ids, messages, files and updates."""

from __future__ import annotations

import mimetypes
from collections.abc import Callable
from pathlib import PurePosixPath

from bot.lib.vocabulary.alphabet import CYRILLIC_PRODUCT_NAME
from bot.sandbox.telegram import api_objects
from bot.sandbox.telegram.faults import RateLimits
from bot.sandbox.telegram.models import (
    ANONYMOUS_ADMIN_ID,
    CHANNEL_BOT_ID,
    AcceptedMessage,
    BotApiError,
    Change,
    Chat,
    Json,
    Message,
    Now,
    PendingUpdate,
    Person,
    StoredFile,
    TelegramData,
    Upload,
)

CALLBACK_UPDATE_TTL_SECONDS = 150
UPDATE_TTL_SECONDS = 24 * 60 * 60
OPT_IN_UPDATE_KINDS = frozenset({"chat_member", "message_reaction", "message_reaction_count"})
_FILE_ID_PREFIXES_AND_FOLDERS = {
    "photo": ("AgAC", "photos"),
    "document": ("BQAC", "documents"),
    "sticker": ("CAAC", "stickers"),
    "voice": ("AwAC", "voice"),
    "audio": ("CQAC", "music"),
    "video": ("BAAC", "videos"),
    "video_note": ("DQAC", "video_notes"),
}


class TelegramState:
    """The state and operations shared by user actions and Bot API methods."""

    bot_name = CYRILLIC_PRODUCT_NAME
    bot_username = "veche_sandbox_bot"

    def __init__(self, *, now: Now, token: str) -> None:
        """Start empty. The part of `token` before the colon is the bot's id."""
        self.now = now
        self.token = token
        self.bot_id = int(token.partition(":")[0])
        self.data = TelegramData()
        self.rate_limits = RateLimits()
        self.accepted_messages: list[AcceptedMessage] = []
        self.revision = 0
        """A counter of changes, from which `TelegramPersistence` knows when to save."""
        self.change_listeners: list[Callable[[Change], None]] = []
        self.update_listeners: list[Callable[[], None]] = []
        self.seconds_looked = 0
        """The time that deliberate presses would have taken, for the bot's `press_clock`."""
        self.poll_count = 0
        """How many getUpdates calls have begun. A waiting one ends when this grows."""
        self.dns_records = {"localhost": "127.0.0.1"}
        """The IP addresses of webhooks' hosts; "" for a name that has no record."""
        self.serves_files = True
        """False imitates a self-hosted server, which answers getFile but has no `/file/`."""

    def clear(self) -> None:
        """Delete users, chats and files, but not id counters or the bot's global settings."""
        old = self.data
        menus = {key: menu for key, menu in old.commands.items() if not key.startswith("chat:")}
        self.data = TelegramData(
            commands=menus,
            descriptions=old.descriptions,
            menu_button=old.menu_button,
            webhook=old.webhook,
            allowed_updates=old.allowed_updates,
            counters=old.counters,
        )
        self.accepted_messages.clear()
        self.notify_change("people")

    def timestamp(self) -> int:
        """Return the current Unix time in whole seconds."""
        return int(self.now().timestamp())

    def next_id(self, counter: str, *, start: int = 1) -> int:
        """Increment the named counter and return it; its first value is `start`."""
        number = self.data.counters.get(counter, start - 1) + 1
        self.data.counters[counter] = number
        return number

    def notify_change(
        self, kind: str, person_id: int | None = None, chat_id: int | None = None
    ) -> None:
        """Mark the state as modified and pass a `Change` to every change listener."""
        self.revision += 1
        for listener in list(self.change_listeners):
            listener(Change(kind, person_id, chat_id))

    def get_person(self, person_id: int) -> Person:
        """Return the account; raises KeyError if there is none."""
        return self.data.people[person_id]

    def get_chat(self, person_id: int, chat_id: int | None) -> Chat:
        """Return one of the person's chats; None means their private chat with the bot.

        Raises:
            KeyError: If the chat does not exist or the person is not in it.
        """
        if chat_id is None:
            chat_id = person_id
        chat = self.data.chats[chat_id]
        if person_id not in chat.member_ids:
            raise KeyError(f"{person_id} is not a member of {chat.id}")
        return chat

    def user_object(self, user_id: int) -> Json:
        """Return the Bot API User for a person, the bot or the anonymous administrator."""
        if user_id == self.bot_id:
            names = {"first_name": self.bot_name, "username": self.bot_username}
        elif user_id == ANONYMOUS_ADMIN_ID:
            names = {"first_name": "Group", "username": "GroupAnonymousBot"}
        elif user_id == CHANNEL_BOT_ID:
            names = {"first_name": "Channel", "username": "Channel_Bot"}
        else:
            return api_objects.user_json(self.get_person(user_id))
        return {"id": user_id, "is_bot": True, **names}

    def chat_object(self, chat: Chat) -> Json:
        """Return the chat as a Bot API Chat."""
        return api_objects.chat_json(chat, self.data.people.get(chat.id))

    def message_object(self, message: Message) -> Json:
        """Return the Bot API Message, with `reply_to_message` nested one level deep.

        A message in a topic that replies to nothing is a reply to the topic's creation.
        """
        replied = self._find_replied(message.reply_to or message.thread_id)
        result = self._message_without_reply(message)
        if replied is not None and replied is not message and not replied.deleted:
            result["reply_to_message"] = self._message_without_reply(replied)
        return result

    def _find_replied(self, message_id: int | None) -> Message | None:
        """Return the message that a reply refers to, even a deleted one; None for no reply."""
        if message_id is None:
            return None
        return self.data.messages.get(message_id)

    def _message_without_reply(self, message: Message) -> Json:
        chat = self.chat_object(self.data.chats[message.chat_id])
        sender = self.user_object(message.sender_id)
        return api_objects.message_json(message, chat=chat, sender=sender)

    def reply_thread_id(self, chat: Chat, reply_to: int | None) -> int | None:
        """Return the `thread_id` that a reply inherits; only supergroups have threads."""
        replied = self._find_replied(reply_to)
        if replied is None or chat.kind != "supergroup":
            return None
        if chat.is_forum:
            return replied.thread_id
        return replied.thread_id or replied.message_id

    def new_message(self, chat: Chat, sender_id: int) -> Message:
        """Create an empty message with the next id; `add_message` puts it in the chat."""
        return Message(self.next_id("message"), chat.id, sender_id, self.timestamp())

    def add_message(self, chat: Chat, message: Message) -> None:
        """Append a message to the chat and notify open pages, but not the bot."""
        self.data.messages[message.message_id] = message
        chat.message_ids.append(message.message_id)
        self.notify_change("message", chat_id=chat.id)

    def new_album(self) -> Json:
        """Return a new `{"media_group_id": ...}` to merge into each message of an album."""
        return {"media_group_id": str(self.next_id("album", start=14_000_000_000_000_001))}

    def find_message(self, chat_id: int, message_id: int) -> Message | None:
        """Return the message if it is in that chat and not deleted."""
        message = self.data.messages.get(message_id)
        if message is None or message.chat_id != chat_id or message.deleted:
            return None
        return message

    def save_file(self, upload: Upload, kind: str) -> StoredFile:
        """Store an upload under a new id. `kind` is photo, document, voice or the like."""
        number = self.next_id("file")
        name = PurePosixPath(upload.name.replace("\\", "/")).name or "file"
        suffix = PurePosixPath(name).suffix.lower()[:16]
        if not suffix and kind == "photo":
            suffix = ".jpg"
        id_prefix, folder = _FILE_ID_PREFIXES_AND_FOLDERS[kind]
        stored = StoredFile(
            file_id=f"{id_prefix}AgIAAxkBAAI{number:07d}s{self.bot_id}QQ",
            unique_id=f"AgAD{number:07d}",
            path=f"{folder}/file_{number}{suffix}",
            kind=kind,
            name=name,
            mime=mimetypes.guess_type(name)[0] or upload.mime,
            size=len(upload.content),
            content=upload.content,
        )
        self.data.files[stored.file_id] = stored
        return stored

    def find_file(self, file_id: str) -> StoredFile | None:
        """Return the file with this id or thumbnail id, or None."""
        return self.data.files.get(file_id) or self.data.files.get(file_id.removesuffix("s"))

    def get_file(self, token: str, path: str) -> StoredFile:
        """Return the file at a `file_path` given by getFile.

        Raises:
            BotApiError: If the token is wrong or the path is unknown.
        """
        self.check_token(token)
        for stored in self.data.files.values():
            if self.serves_files and stored.path == path:
                return stored
        raise BotApiError(404, "Not Found")

    def check_token(self, token: str) -> None:
        """Raise BotApiError for a wrong (401) or malformed (404) bot token."""
        if token == self.token:
            return
        bot_id, _, secret = token.partition(":")
        if bot_id.isdecimal() and secret:
            raise BotApiError(401, "Unauthorized")
        raise BotApiError(404, "Not Found")

    def queue_update(self, kind: str, body: Json, *, sender_id: int) -> None:
        """Queue an update unless `allowed_updates` excludes it."""
        if self.data.allowed_updates:
            is_allowed = kind in self.data.allowed_updates
        else:
            is_allowed = kind not in OPT_IN_UPDATE_KINDS
        if not is_allowed:
            return
        update_id = self.next_id("update", start=100_000_001)
        self.data.updates[update_id] = PendingUpdate(
            update_id, kind, body, self.timestamp(), sender_id
        )
        self.wake_update_listeners()

    def wake_update_listeners(self) -> None:
        """Wake waiting long polls and the webhook sender."""
        for wake in list(self.update_listeners):
            wake()

    def drop_expired_updates(self) -> None:
        """Drop pending callback queries after 150 seconds and other updates after a day."""
        now = self.timestamp()
        for update in list(self.data.updates.values()):
            if now - update.date > _ttl_seconds(update):
                del self.data.updates[update.update_id]


def _ttl_seconds(update: PendingUpdate) -> int:
    if update.kind == "callback_query":
        return CALLBACK_UPDATE_TTL_SECONDS
    return UPDATE_TTL_SECONDS
