"""Ids of updates that were decided, kept for seven days: no update changes anything twice."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING

from storage.sql import Repository

if TYPE_CHECKING:
    from datetime import datetime

KEPT = timedelta(days=7)


class Inbox(Repository):
    """Pairs of a bot and an update; the ids may come out of order and may start again."""

    def take(self, bot_id: int, update_id: int, now: datetime, *, fault: str = "") -> bool:
        """Note an update as decided; False when it was before.

        `fault` is the code of the bug that it ran into.
        """
        values = {"bot_id": bot_id, "update_id": update_id, "seen_at": now, "fault": fault}
        return self._sql.change("take_update", **values) > 0

    def has(self, bot_id: int, update_id: int) -> bool:
        """Tell whether an update was decided before."""
        return bool(self._sql.value("has_update", bot_id=bot_id, update_id=update_id))

    def forget_old(self, now: datetime) -> int:
        """Forget updates older than seven days and return how many."""
        return self._sql.change("forget_updates", before=now - KEPT)
