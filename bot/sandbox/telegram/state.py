"""The state of the stand-in and the smallest changes to it: numbers, messages, files, updates."""

from __future__ import annotations

import mimetypes
from collections.abc import Callable
from pathlib import PurePosixPath

from bot.sandbox.telegram import api_objects
from bot.sandbox.telegram.faults import Pacing
from bot.sandbox.telegram.models import (
    Acceptance,
    Change,
    Chat,
    Json,
    Message,
    Now,
    Person,
    Queued,
    RefusedError,
    StoredFile,
    Upload,
    World,
)

PRESSES_ARE_KEPT_FOR = 150
UPDATES_ARE_KEPT_FOR = 24 * 60 * 60
ANONYMOUS_ADMIN_ID = 1_087_968_824
NOT_SENT_UNLESS_ASKED = frozenset({"chat_member", "message_reaction", "message_reaction_count"})
_IDS_AND_FOLDERS = {
    "photo": ("AgAC", "photos"),
    "document": ("BQAC", "documents"),
    "sticker": ("CAAC", "stickers"),
    "voice": ("AwAC", "voice"),
}


class State:
    """Everything that people and the bot do is built on these methods."""

    bot_name = "Вече"
    bot_username = "veche_sandbox_bot"

    def __init__(self, *, now: Now, token: str) -> None:
        """Start with an empty world; the part of the token before the colon is the bot's id."""
        self.now = now
        self.token = token
        self.bot_id = int(token.partition(":")[0])
        self.world = World()
        self.pacing = Pacing()
        self.acceptances: list[Acceptance] = []
        self.revision = 0
        self.listeners: list[Callable[[Change], None]] = []
        self.arrivals: list[Callable[[], None]] = []
        self.polls = 0

    def clear(self) -> None:
        """Forget people and chats; numbers go on, and what the bot has set for everybody stays."""
        old = self.world
        self.world = World(
            commands={k: menu for k, menu in old.commands.items() if not k.startswith("chat:")},
            descriptions=old.descriptions,
            webhook=old.webhook,
            allowed_updates=old.allowed_updates,
            counters=old.counters,
        )
        self.acceptances.clear()
        self.changed("people")

    def moment(self) -> int:
        """Return the time in whole seconds, as the Bot API counts it."""
        return int(self.now().timestamp())

    def count(self, counter: str, *, start: int = 1) -> int:
        number = self.world.counters.get(counter, start - 1) + 1
        self.world.counters[counter] = number
        return number

    def changed(self, kind: str, person_id: int | None = None, chat_id: int | None = None) -> None:
        """Tell every listener that there is something new to show."""
        self.revision += 1
        for listener in list(self.listeners):
            listener(Change(kind, person_id, chat_id))

    def person(self, person_id: int) -> Person:
        """Return the person; KeyError where there is none."""
        return self.world.people[person_id]

    def chat_for(self, person_id: int, chat_id: int | None) -> Chat:
        """Return the dialog of a person, or the group that the person is in."""
        chat = self.world.chats[person_id if chat_id is None else chat_id]
        if person_id != chat.id and person_id not in chat.member_ids:
            message = f"{person_id} is not a member of {chat.id}"
            raise KeyError(message)
        return chat

    def user(self, user_id: int) -> Json:
        """Return the User object of a person, of the bot, or of an anonymous administrator."""
        if user_id == self.bot_id:
            names = {"first_name": self.bot_name, "username": self.bot_username}
        elif user_id == ANONYMOUS_ADMIN_ID:
            names = {"first_name": "Group", "username": "GroupAnonymousBot"}
        else:
            return api_objects.user(self.person(user_id))
        return {"id": user_id, "is_bot": True, **names}

    def chat_object(self, chat: Chat) -> Json:
        """Return the Chat object that messages carry."""
        return api_objects.chat(chat, self.world.people.get(chat.id))

    def message_object(self, message: Message) -> Json:
        """Return the Message object; what it replies to is shown one level deep."""
        replied = self.world.messages.get(message.reply_to or 0)
        answer = self._bare_message(message)
        if replied is not None and not replied.deleted:
            answer["reply_to_message"] = self._bare_message(replied)
        return answer

    def _bare_message(self, message: Message) -> Json:
        chat = self.chat_object(self.world.chats[message.chat_id])
        shaped = api_objects.message(message, chat=chat, sender=self.user(message.sender_id))
        return shaped | {"sender_chat": chat} if message.sender_id == ANONYMOUS_ADMIN_ID else shaped

    def new_message(self, chat: Chat, sender_id: int) -> Message:
        """Return a message with the next number, to be filled and posted."""
        return Message(self.count("message"), chat.id, sender_id, self.moment())

    def post(self, chat: Chat, message: Message) -> None:
        """Put a message into its chat and tell the page."""
        self.world.messages[message.message_id] = message
        chat.message_ids.append(message.message_id)
        self.changed("message", chat_id=chat.id)

    def new_album(self) -> Json:
        """Return what the messages of one album have in common."""
        return {"media_group_id": str(self.count("album", start=14_000_000_000_000_001))}

    def find_message(self, chat_id: int, message_id: int) -> Message | None:
        """Return the message if it is in that chat and not deleted."""
        message = self.world.messages.get(message_id)
        if message is None or message.chat_id != chat_id or message.deleted:
            return None
        return message

    def keep_file(self, upload: Upload, kind: str) -> StoredFile:
        """Keep bytes under a new id; the path by which they are fetched has the name's suffix."""
        number = self.count("file")
        name = PurePosixPath(upload.name.replace("\\", "/")).name or "file"
        suffix = PurePosixPath(name).suffix.lower()[:16] or (".jpg" if kind == "photo" else "")
        beginning, folder = _IDS_AND_FOLDERS[kind]
        stored = StoredFile(
            file_id=f"{beginning}AgIAAxkBAAI{number:07d}s{self.bot_id}QQ",
            unique_id=f"AgAD{number:07d}",
            path=f"{folder}/file_{number}{suffix}",
            kind=kind,
            name=name,
            mime=mimetypes.guess_type(name)[0] or upload.mime,
            size=len(upload.content),
            content=upload.content,
        )
        self.world.files[stored.file_id] = stored
        return stored

    def find_file(self, file_id: str) -> StoredFile | None:
        """Return the file by the id of any of its sizes."""
        return self.world.files.get(file_id) or self.world.files.get(file_id.removesuffix("s"))

    def get_file(self, token: str, path: str) -> StoredFile:
        """Return the file that getFile has named by this path, to whoever has the token."""
        self.check_token(token)
        for stored in self.world.files.values():
            if stored.path == path:
                return stored
        raise RefusedError(404, "Not Found")

    def check_token(self, token: str) -> None:
        """Refuse any token but the bot's."""
        if token == self.token:
            return
        number, _, secret = token.partition(":")
        if number.isdecimal() and secret:
            raise RefusedError(401, "Unauthorized")
        raise RefusedError(404, "Not Found")

    def queue(self, kind: str, body: Json, *, lane: int) -> None:
        """Keep an update for the bot, if it asked for this kind."""
        allowed = self.world.allowed_updates
        if kind not in allowed and (allowed or kind in NOT_SENT_UNLESS_ASKED):
            return
        update_id = self.count("update", start=100_000_001)
        self.world.updates[update_id] = Queued(update_id, kind, body, self.moment(), lane)
        self.announce_arrival()

    def announce_arrival(self) -> None:
        """Wake whoever waits for updates."""
        for wake in list(self.arrivals):
            wake()

    def drop_expired(self) -> None:
        """Forget what Telegram would not keep: presses after 150 s, the rest after a day."""
        moment, updates = self.moment(), self.world.updates
        for queued in [u for u in updates.values() if moment - u.date > _kept_for(u)]:
            del updates[queued.update_id]


def _kept_for(update: Queued) -> int:
    return PRESSES_ARE_KEPT_FOR if update.kind == "callback_query" else UPDATES_ARE_KEPT_FOR
