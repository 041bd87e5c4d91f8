"""Repository for the Telegram groups and channels that receive announcements."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from bot.announcements.sending.rules import ChatKind, ChatPost, ChatStatus, GroupChat
from bot.refusal import Refusal
from storage.sql import Repository, from_row


class GroupChatRepository(Repository):
    """Groups and channels in which the bot is or was an administrator."""

    def find_by_telegram_id(self, telegram_id: int) -> GroupChat | None:
        return self._sql.find("find_chat", _chat_from_row, address=str(telegram_id))

    def find(self, chat_id: int) -> GroupChat | None:
        return self._sql.find("get_chat", _chat_from_row, person_id=chat_id)

    def get(self, chat_id: int) -> GroupChat:
        """Return the chat; raise Refusal if it is unknown or the bot has left it."""
        chat = self.find(chat_id)
        if chat is None or chat.status is ChatStatus.LEFT:
            raise Refusal("chats-left")
        return chat

    def save_offered(
        self, chat_id: int, title: str, kind: ChatKind, *, actor_id: int, now: datetime
    ) -> None:
        """Insert or reset a chat as awaiting a decision. `chat_id` must exist in `people`."""
        params = {
            "person_id": chat_id,
            "title": title,
            "kind": kind,
            "actor_id": actor_id,
            "at": now,
        }
        self._sql.change("upsert_offered_chat", **params)

    def set_status(self, chat_id: int, status: ChatStatus, now: datetime) -> bool:
        """Set the chat's status; return False if it is unchanged."""
        return self._sql.change("update_chat_status", person_id=chat_id, status=status, at=now) > 0

    def rename(self, chat_id: int, title: str) -> None:
        self._sql.change("rename_chat", person_id=chat_id, title=title)

    def list_offered(self) -> list[GroupChat]:
        """Return up to 50 chats awaiting a decision, newest first."""
        return self._sql.list_of("list_offered_chats", _chat_from_row)

    def list_linked(self) -> list[GroupChat]:
        """Return up to 50 chats approved for announcements, by title."""
        return self._sql.list_of("list_linked_chats", _chat_from_row)

    def list_posts(self, announcement_id: int) -> list[ChatPost]:
        """Return the chats selected for an announcement with their delivery states, by title."""
        params = {"announcement_id": announcement_id, "key": str(announcement_id)}
        rows = self._sql.all("list_announcement_chats", **params)
        return [ChatPost(_chat_from_row(row), row["state"] or "") for row in rows]

    def select(self, announcement_id: int, chat_id: int) -> bool:
        """Select a linked chat for an unsent announcement; return whether anything changed."""
        params = {"announcement_id": announcement_id, "person_id": chat_id}
        return self._sql.change("insert_announcement_chat", **params) > 0

    def deselect(self, announcement_id: int, chat_id: int) -> bool:
        """Deselect a chat for an unsent announcement; return whether anything changed."""
        params = {"announcement_id": announcement_id, "person_id": chat_id}
        return self._sql.change("delete_announcement_chat", **params) > 0

    def enqueue_posts(
        self, announcement_id: int, *, body: str, now: datetime, opens_at: datetime | None = None
    ) -> int:
        """Queue a message for each selected chat that is still linked; return how many.

        They are held until `opens_at`, the end of quiet hours, if given.
        """
        params = {"announcement_id": announcement_id, "key": str(announcement_id), "body": body}
        send_at = opens_at or now
        return self._sql.change("enqueue_chat_posts", **params, now=now, opens_at=send_at)


def _chat_from_row(row: Any) -> GroupChat:  # noqa: ANN401 - database rows are untyped
    return from_row(GroupChat, row, id=row["person_id"])
