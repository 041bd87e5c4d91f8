"""Accounts, groups and channels of the fake Telegram, and the bot's status in them."""

from __future__ import annotations

from typing import Literal

from bot.sandbox.telegram.api_objects import member_json
from bot.sandbox.telegram.models import Chat, Json, Message, Person
from bot.sandbox.telegram.state import TelegramState
from bot.sandbox.telegram.text import sanitise_and_trim

FIRST_PERSON_ID = 500_000_001
FIRST_GROUP_ID = 4_000_001
SUPERGROUP_ID_OFFSET = 10**12


class Membership(TelegramState):
    """Manages accounts and chats, and tells the bot what Telegram would."""

    def add_person(
        self,
        first_name: str,
        *,
        last_name: str = "",
        username: str = "",
        language_code: str = "ru",
        person_id: int | None = None,
    ) -> Person:
        """Create an account that has not started the bot yet."""
        user_id = person_id or self.next_id("person", start=FIRST_PERSON_ID)
        person = Person(
            user_id,
            sanitise_and_trim(first_name) or "?",
            sanitise_and_trim(last_name),
            username.removeprefix("@") or None,
            language_code,
        )
        self.data.people[user_id] = person
        self.data.chats[user_id] = Chat(user_id, "private", member_ids=[user_id])
        self.notify_change("people", person_id=user_id)
        return person

    def add_group(
        self,
        title: str,
        members: list[int],
        *,
        kind: Literal["group", "supergroup", "forum"] = "group",
        with_bot: bool = True,
    ) -> Chat:
        """Create a group of these user ids. The first owns it and, if `with_bot`, adds the bot."""
        chat_kind = "group" if kind == "group" else "supergroup"
        chat = self._add_chat(chat_kind, title, members)
        chat.is_forum = kind == "forum"
        if with_bot:
            self.set_bot_status(members[0], chat.id, "member")
        return chat

    def _add_chat(self, kind: str, title: str, members: list[int]) -> Chat:
        if not members:
            raise ValueError("a group needs at least one member")
        member_ids = [self.get_person(member).id for member in members]
        number = self.next_id("group", start=FIRST_GROUP_ID)
        chat_id = -number if kind == "group" else -number - SUPERGROUP_ID_OFFSET
        chat = Chat(chat_id, kind, title, member_ids, admin_ids=member_ids[:1], bot_status="left")
        self.data.chats[chat_id] = chat
        self.notify_change("people", chat_id=chat_id)
        return chat

    def set_bot_status(self, person_id: int, chat_id: int, status: str) -> None:
        """Set the bot's status in a chat as `person_id` and queue a my_chat_member update.

        `status` is "administrator", "member", "restricted" (may not write), "left" or "kicked".
        When the bot enters a group, the service message about that follows.
        """
        chat = self.data.chats[chat_id]
        was_member = chat.has_bot
        old_status = chat.bot_status
        chat.bot_status = status
        self._queue_status_update(chat, person_id, old_status, status)
        if not was_member:
            content = {"new_chat_members": [self.user_object(self.bot_id)]}
            self._send_service_message(chat, person_id, content)

    def _send_service_message(self, chat: Chat, sender_id: int, content: Json) -> None:
        message = self.new_message(chat, sender_id)
        message.content = content
        self._queue_service_message(chat, message)

    def _queue_service_message(self, chat: Chat, message: Message) -> None:
        """Store a service message, and pass it to a group's bot whatever its privacy mode."""
        self.data.messages[message.message_id] = message
        if chat.has_bot and chat.kind != "channel":
            self.queue_update("message", self.message_object(message), sender_id=message.sender_id)

    def block(self, person_id: int) -> None:
        """Have the user block the bot."""
        self._set_blocked(person_id, blocked=True)

    def unblock(self, person_id: int) -> None:
        """Have the user unblock the bot."""
        self._set_blocked(person_id, blocked=False)

    def _set_blocked(self, person_id: int, *, blocked: bool) -> None:
        person = self.get_person(person_id)
        if person.blocked is blocked:
            return
        person.blocked = blocked
        chat = self.data.chats[person_id]
        if blocked:
            self._queue_status_update(chat, person_id, "member", "kicked")
        else:
            self._queue_status_update(chat, person_id, "kicked", "member")
        self.notify_change("people", person_id=person_id)

    def deactivate(self, person_id: int) -> None:
        """Mark the account as deleted, so that messages to it fail with 403."""
        self.get_person(person_id).deactivated = True
        self.notify_change("people", person_id=person_id)

    def _queue_status_update(
        self, chat: Chat, person_id: int, old_status: str, new_status: str
    ) -> None:
        body = {
            "chat": self.chat_object(chat),
            "from": self.user_object(person_id),
            "date": self.timestamp(),
            "old_chat_member": member_json(self.user_object(self.bot_id), old_status),
            "new_chat_member": member_json(self.user_object(self.bot_id), new_status),
        }
        self.queue_update("my_chat_member", body, sender_id=person_id)
