"""Announcements whose sending is stopped."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.announcements.sending.rules import Refused
from storage.sql import Records

if TYPE_CHECKING:
    from datetime import datetime


class Pauses(Records):
    """Stops announcements and counts their rejected messages."""

    def stop(self, announcement_id: int, now: datetime) -> bool:
        """Cancel the messages that wait; False when there are none."""
        if not self._sql.change("stop_campaign", id=announcement_id, at=now):
            return False
        self._sql.change("cancel_campaign", id=announcement_id, now=now)
        return True

    def get_refused(self, announcement_id: int) -> Refused:
        """Return how often the messenger refused its text, and why."""
        row = self._sql.one("find_refused", id=announcement_id)
        return Refused(row["times"], row["reason"] or "")
