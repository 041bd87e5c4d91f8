"""Repository for the Telegram groups and channels that receive announcements."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from bot.announcements.group_chats.rules import Chat, ChatKind, ChatStatus, Post
from bot.refusal import Refusal
from storage.sql import Repository, record

if TYPE_CHECKING:
    from datetime import datetime


class Chats(Repository):
    """Groups and channels in which the bot is or was an administrator."""

    def find(self, telegram_id: int) -> Chat | None:
        return self._sql.find("find_chat", _chat, address=str(telegram_id))

    def get(self, chat_id: int) -> Chat:
        """Return the chat; raise Refusal if it is unknown or the bot has left it."""
        found = self._sql.find("get_chat", _chat, person_id=chat_id)
        if found is None or found.status is ChatStatus.LEFT:
            raise Refusal("chats-left")
        return found

    def offer(self, chat_id: int, title: str, kind: ChatKind, *, by: int, now: datetime) -> None:
        """Insert or reset a chat as awaiting a decision. `chat_id` must exist in `people`."""
        values = {"person_id": chat_id, "title": title, "kind": kind, "by": by, "at": now}
        self._sql.change("offer_chat", **values)

    def settle(self, chat_id: int, status: ChatStatus, now: datetime) -> bool:
        """Set the chat's status; return False if it is unchanged."""
        values = {"person_id": chat_id, "status": status, "at": now}
        return self._sql.change("settle_chat", **values) > 0

    def rename(self, chat_id: int, title: str) -> None:
        self._sql.change("rename_chat", person_id=chat_id, title=title)

    def list_offered(self) -> list[Chat]:
        """Return up to 50 chats awaiting a decision, newest first."""
        return self._sql.list_of("list_offered_chats", _chat)

    def list_linked(self) -> list[Chat]:
        """Return up to 50 chats approved for announcements, by title."""
        return self._sql.list_of("list_linked_chats", _chat)

    def list_of(self, announcement_id: int) -> list[Post]:
        """Return the chats selected for an announcement with their delivery states, by title."""
        values = {"announcement_id": announcement_id, "about": str(announcement_id)}
        rows = self._sql.all("list_chats_of_announcement", **values)
        return [Post(_chat(row), row["state"] or "") for row in rows]

    def choose(self, announcement_id: int, chat_id: int) -> bool:
        """Select a linked chat for an unsent announcement; return whether anything changed."""
        values = {"announcement_id": announcement_id, "person_id": chat_id}
        return self._sql.change("choose_chat", **values) > 0

    def leave_out(self, announcement_id: int, chat_id: int) -> bool:
        """Deselect a chat for an unsent announcement; return whether anything changed."""
        values = {"announcement_id": announcement_id, "person_id": chat_id}
        return self._sql.change("leave_chat_out", **values) > 0

    def plan_posts(
        self, announcement_id: int, *, body: str, now: datetime, opens_at: datetime | None = None
    ) -> int:
        """Queue a message for each selected chat that is still linked; return how many.

        They are held until `opens_at`, the end of quiet hours, if given.
        """
        values = {"announcement_id": announcement_id, "about": str(announcement_id), "body": body}
        opens = opens_at or now
        return self._sql.change("plan_posts", **values, now=now, opens_at=opens)


def _chat(row: Any) -> Chat:  # noqa: ANN401 - database rows are untyped
    return record(Chat, row, id=row["person_id"])
