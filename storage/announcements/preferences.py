"""Repository for notification preferences: quiet hours and muted topics."""

from __future__ import annotations

from bot.announcements.composing.rules import Preferences, Topic
from storage.sql import Repository


class PreferenceRepository(Repository):
    """Each person's preferences, which apply when an announcement is queued."""

    def get(self, person_id: int) -> Preferences:
        has_quiet_hours = self._sql.value("get_quiet_hours_preference", id=person_id)
        rows = self._sql.all("list_muted_topics", person_id=person_id)
        return Preferences(bool(has_quiet_hours), tuple(Topic(row["topic"]) for row in rows))

    def set_quiet_hours(self, person_id: int, *, enabled: bool) -> None:
        """Set whether the person's normal announcements wait for the end of quiet hours."""
        self._sql.change("update_quiet_hours_preference", id=person_id, keeps=enabled)

    def mute(self, person_id: int, topic: Topic) -> None:
        self._sql.change("mute_topic", person_id=person_id, topic=topic)

    def unmute(self, person_id: int, topic: Topic) -> None:
        self._sql.change("unmute_topic", person_id=person_id, topic=topic)
