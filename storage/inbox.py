"""Ids of handled updates, saved so that a redelivered update takes effect only once."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING

from storage.sql import Repository

if TYPE_CHECKING:
    from datetime import datetime

KEPT = timedelta(days=7)


class Inbox(Repository):
    """Stores every (bot id, update id), since ids can arrive out of order or restart."""

    def take(self, bot_id: int, update_id: int, now: datetime, *, fault: str = "") -> bool:
        """Record an update as handled; return False if it already was.

        `error_code` identifies the logged error if handling failed.
        """
        values = {"bot_id": bot_id, "update_id": update_id, "seen_at": now, "fault": fault}
        return self._sql.change("take_update", **values) > 0

    def has(self, bot_id: int, update_id: int) -> bool:
        """Return whether the update was recorded by `mark_handled` and not yet purged."""
        return bool(self._sql.value("has_update", bot_id=bot_id, update_id=update_id))

    def forget_old(self, now: datetime) -> int:
        """Delete the records older than UPDATE_RETENTION and return how many there were."""
        return self._sql.change("forget_updates", before=now - KEPT)
