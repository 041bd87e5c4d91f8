"""Messages that follow a withdrawn announcement: copies are deleted, and people are told."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.announcements.corrections.rules import DELETABLE_FOR
from storage.sql import Records

if TYPE_CHECKING:
    from collections.abc import Mapping
    from datetime import datetime


class FollowUps(Records):
    """Messages that delete or explain earlier copies of an announcement."""

    def take_back(
        self,
        announcement_id: int,
        *,
        in_place: Mapping[str, str],
        note: Mapping[str, str],
        wordless: str,
        now: datetime,
    ) -> None:
        """Plan to delete the copies, and then to tell everybody who has seen one, once.

        Both are rendered messages, "russian" and "english": what stands `in_place` of a copy that
        cannot be deleted, and the `note` that people get. A file without words is deleted or stays:
        `wordless` says nothing in its place.
        """
        about = {"id": announcement_id, "now": now}
        young = {"deletable_since": now - DELETABLE_FOR}
        self._sql.change("plan_takings_back", **about, **young, **in_place)
        self._sql.change("plan_takings_files_back", **about, **young, body=wordless)
        self._sql.change("plan_notes", **about, **note)

    def is_under_way(self, announcement_id: int) -> bool:
        """Tell whether any message or correction of it is still on its way."""
        return bool(self._sql.value("count_under_way", id=announcement_id))
