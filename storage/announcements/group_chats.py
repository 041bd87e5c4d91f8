"""Groups and channels that take announcements."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from bot.announcements.group_chats.rules import Chat, ChatKind, ChatStatus, Post
from bot.refusal import Refusal
from storage.sql import Repository, record

if TYPE_CHECKING:
    from datetime import datetime


class Chats(Repository):
    """Groups and channels where the bot is or was an administrator."""

    def find(self, telegram_id: int) -> Chat | None:
        return self._sql.find("find_chat", _chat, address=str(telegram_id))

    def get(self, chat_id: int) -> Chat:
        """Return a chat; refuse one that the bot has left."""
        found = self._sql.find("get_chat", _chat, person_id=chat_id)
        if found is None or found.status is ChatStatus.LEFT:
            raise Refusal("chats-left")
        return found

    def offer(self, chat_id: int, title: str, kind: ChatKind, *, by: int, now: datetime) -> None:
        """Keep a chat that organisers must decide about; it has a row among the people already."""
        values = {"person_id": chat_id, "title": title, "kind": kind, "by": by, "at": now}
        self._sql.change("offer_chat", **values)

    def settle(self, chat_id: int, status: ChatStatus, now: datetime) -> bool:
        """Change the status of a chat; False when it has that already."""
        values = {"person_id": chat_id, "status": status, "at": now}
        return self._sql.change("settle_chat", **values) > 0

    def rename(self, chat_id: int, title: str) -> None:
        self._sql.change("rename_chat", person_id=chat_id, title=title)

    def list_offered(self) -> list[Chat]:
        """Return the chats that wait for a decision, the newest first, fifty at most."""
        return self._sql.list_of("list_offered_chats", _chat)

    def list_linked(self) -> list[Chat]:
        """Return the chats that take announcements, by title, fifty at most."""
        return self._sql.list_of("list_linked_chats", _chat)

    def list_of(self, announcement_id: int) -> list[Post]:
        """Return the chats where an announcement is posted, by title."""
        values = {"announcement_id": announcement_id, "about": str(announcement_id)}
        rows = self._sql.all("list_chats_of_announcement", **values)
        return [Post(_chat(row), row["state"] or "") for row in rows]

    def choose(self, announcement_id: int, chat_id: int) -> bool:
        """Post an announcement there as well; False once it is sent, or so already."""
        values = {"announcement_id": announcement_id, "person_id": chat_id}
        return self._sql.change("choose_chat", **values) > 0

    def leave_out(self, announcement_id: int, chat_id: int) -> bool:
        """Do not post an announcement there; False once it is sent, or when it was not chosen."""
        values = {"announcement_id": announcement_id, "person_id": chat_id}
        return self._sql.change("leave_chat_out", **values) > 0

    def plan_posts(
        self, announcement_id: int, *, body: str, now: datetime, opens_at: datetime | None = None
    ) -> int:
        """Put one message for each chosen chat into the outbox; return how many.

        They go at `opens_at`, the end of quiet hours, where that is given.
        """
        values = {"announcement_id": announcement_id, "about": str(announcement_id), "body": body}
        opens = opens_at or now
        return self._sql.change("plan_posts", **values, now=now, opens_at=opens)


def _chat(row: Any) -> Chat:  # noqa: ANN401 - a row of the driver
    return record(Chat, row, id=row["person_id"])
