"""Accounts, groups and channels of the fake Telegram, and the bot's status in them."""

from __future__ import annotations

from telegram import ChatAdministratorRights

from bot.sandbox.telegram.models import Chat, Json, Person
from bot.sandbox.telegram.state import TelegramState
from bot.sandbox.telegram.text import sanitise_and_trim

FIRST_PERSON_ID = 500_000_001
FIRST_GROUP_ID = 4_000_001


class Membership(TelegramState):
    """Manages accounts and chats. The bot gets updates only about its own membership."""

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

    def add_group(self, title: str, members: list[int]) -> Chat:
        """Create a group of these user ids; the first of them adds the bot to it."""
        if not members:
            raise ValueError("a group needs at least one member")
        chat = self._add_chat("group", title, [self.get_person(member).id for member in members])
        self._queue_status_update(chat, members[0], "left", "member")
        return chat

    def add_channel(self, title: str, owner_id: int) -> Chat:
        """Create a channel without the bot in it."""
        return self._add_chat("channel", title, [owner_id], bot_status="left")

    def upgrade_to_supergroup(self, chat_id: int) -> Chat:
        """Migrate a group to a supergroup with a new id and no messages; return the latter."""
        old = self.data.chats[chat_id]
        new = self._add_chat("supergroup", old.title, old.member_ids, bot_status=old.bot_status)
        old.migrated_to = new.id
        return new

    def _add_chat(
        self, kind: str, title: str, member_ids: list[int], *, bot_status: str = "member"
    ) -> Chat:
        chat_id = -self.next_id("group", start=FIRST_GROUP_ID)
        chat = Chat(chat_id, kind, title, member_ids, bot_status=bot_status)
        self.data.chats[chat_id] = chat
        self.notify_change("people", chat_id=chat_id)
        return chat

    def set_bot_status(self, person_id: int, chat_id: int, status: str) -> None:
        """Set the bot's status in a chat as `person_id` and queue a my_chat_member update.

        `status` is "administrator", "member", "left" or "kicked".
        """
        chat = self.data.chats[chat_id]
        old, chat.bot_status = chat.bot_status, status
        self._queue_status_update(chat, person_id, old, status)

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
        statuses = ("member", "kicked") if blocked else ("kicked", "member")
        self._queue_status_update(self.data.chats[person_id], person_id, *statuses)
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
            "old_chat_member": self._bot_member_json(old_status),
            "new_chat_member": self._bot_member_json(new_status),
        }
        self.queue_update("my_chat_member", body, sender_id=person_id)

    def _bot_member_json(self, status: str) -> Json:
        member = {"user": self.user_object(self.bot_id), "status": status}
        if status == "kicked":
            return member | {"until_date": 0}
        if status == "administrator":
            rights = ChatAdministratorRights.all_rights().to_dict()
            return member | rights | {"can_be_edited": False}
        return member
