"""Accounts, groups and channels, and whether the bot is a member of each."""

from __future__ import annotations

from telegram import ChatAdministratorRights

from bot.sandbox.telegram.formatting.text import cleaned
from bot.sandbox.telegram.models import Chat, Json, Person
from bot.sandbox.telegram.state import State

FIRST_PERSON_ID = 500_000_001
FIRST_GROUP_ID = 4_000_001


class Membership(State):
    """Who is in which chat; the bot is told about its own membership only."""

    def add_person(
        self,
        first_name: str,
        *,
        last_name: str = "",
        username: str = "",
        language_code: str = "ru",
        person_id: int | None = None,
    ) -> Person:
        """Make an account that has not met the bot yet."""
        number = person_id or self.count("person", start=FIRST_PERSON_ID)
        person = Person(
            number,
            cleaned(first_name) or "?",
            cleaned(last_name),
            username.removeprefix("@") or None,
            language_code,
        )
        self.world.people[number] = person
        self.world.chats[number] = Chat(number, "private", member_ids=[number])
        self.changed("people", person_id=number)
        return person

    def add_group(self, title: str, members: list[int]) -> Chat:
        """Make a group of these people and the bot, which the first of them has added."""
        if not members:
            raise ValueError("a group needs somebody in it")
        chat = self._add_chat("group", title, [self.person(member).id for member in members])
        self._tell_standing(chat, members[0], "left", "member")
        return chat

    def add_channel(self, title: str, owner_id: int) -> Chat:
        """Make a channel that the bot is not in yet."""
        return self._add_chat("channel", title, [owner_id], bot_status="left")

    def upgrade(self, chat_id: int) -> Chat:
        """Make a supergroup of a group: it goes on under another number, its messages do not."""
        old = self.world.chats[chat_id]
        new = self._add_chat("supergroup", old.title, old.member_ids, bot_status=old.bot_status)
        old.migrated_to = new.id
        return new

    def _add_chat(
        self, kind: str, title: str, member_ids: list[int], *, bot_status: str = "member"
    ) -> Chat:
        number = -self.count("group", start=FIRST_GROUP_ID)
        chat = Chat(number, kind, title, member_ids, bot_status=bot_status)
        self.world.chats[number] = chat
        self.changed("people", chat_id=number)
        return chat

    def appoint(self, person_id: int, chat_id: int, status: str) -> None:
        """Let a member change the status of the bot: administrator, member, left, kicked."""
        chat = self.world.chats[chat_id]
        old, chat.bot_status = chat.bot_status, status
        self._tell_standing(chat, person_id, old, status)

    def block(self, person_id: int) -> None:
        self._set_blocked(person_id, blocked=True)

    def unblock(self, person_id: int) -> None:
        self._set_blocked(person_id, blocked=False)

    def _set_blocked(self, person_id: int, *, blocked: bool) -> None:
        person = self.person(person_id)
        if person.blocked is blocked:
            return
        person.blocked = blocked
        statuses = ("member", "kicked") if blocked else ("kicked", "member")
        self._tell_standing(self.world.chats[person_id], person_id, *statuses)
        self.changed("people", person_id=person_id)

    def deactivate(self, person_id: int) -> None:
        """Delete the account."""
        self.person(person_id).deactivated = True
        self.changed("people", person_id=person_id)

    def _tell_standing(self, chat: Chat, person_id: int, old: str, new: str) -> None:
        """Queue a my_chat_member update: somebody has changed the status of the bot in a chat."""
        body = {
            "chat": self.chat_object(chat),
            "from": self.user(person_id),
            "date": self.moment(),
            "old_chat_member": self._member(old),
            "new_chat_member": self._member(new),
        }
        self.queue("my_chat_member", body, lane=person_id)

    def _member(self, status: str) -> Json:
        """Shape a ChatMember of the bot; an administrator may do everything."""
        member = {"user": self.user(self.bot_id), "status": status}
        if status == "kicked":
            return member | {"until_date": 0}
        if status == "administrator":
            rights = ChatAdministratorRights.all_rights().to_dict()
            return member | rights | {"can_be_edited": False}
        return member
