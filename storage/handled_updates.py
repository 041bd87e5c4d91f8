"""Ids of handled updates, so that each takes effect once, and the chats that await a reply."""

from __future__ import annotations

import json
from collections.abc import Sequence
from datetime import datetime

from storage.message_retention import UPDATE_RETENTION
from storage.sql import Repository


class HandledUpdateRepository(Repository):
    """Stores every (bot id, update id), since ids can arrive out of order or restart."""

    def mark_handled(
        self, bot_id: int, update_id: int, now: datetime, *, error_code: str = ""
    ) -> bool:
        """Record an update as handled; return False if it already was.

        `error_code` identifies the logged error if handling failed.
        """
        params = {
            "bot_id": bot_id,
            "update_id": update_id,
            "handled_at": now,
            "error_code": error_code,
        }
        return self._sql.change("insert_handled_update", **params) > 0

    def add_pending_reply(self, chat_id: int, update_id: int, language: str) -> None:
        """Record that a Telegram chat waits for a reply, replacing its earlier record."""
        self._sql.change(
            "upsert_pending_reply", chat_id=chat_id, update_id=update_id, language=language
        )

    def delete_pending_replies(self, answered: Sequence[tuple[int, int]]) -> None:
        """Delete the record of each (chat id, update id), but not one for another update."""
        rows = [{"chat_id": chat_id, "update_id": update_id} for chat_id, update_id in answered]
        self._sql.change("delete_pending_replies", answered=json.dumps(rows))

    def list_pending_replies(self) -> list[tuple[int, int, str]]:
        """Return (chat id, update id, language) for each waiting chat, oldest first."""
        return self._sql.list_of("list_pending_replies", tuple)

    def delete_expired(self, now: datetime) -> int:
        """Delete the records older than UPDATE_RETENTION and return how many there were."""
        return self._sql.change("delete_old_updates", before=now - UPDATE_RETENTION)
