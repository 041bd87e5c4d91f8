"""Corrections of announcements, and the messages that carry them."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any

from bot.announcements.corrections.rules import DELETABLE_FOR, Correction, Marked
from storage.sql import Repository, instant, record

if TYPE_CHECKING:
    from collections.abc import Mapping
    from datetime import datetime


_correction = partial(record, Correction)

if TYPE_CHECKING:
    from collections.abc import Mapping
    from datetime import datetime

    from bot.announcements.overview.rules import Announcement

    Bodies = Mapping[str, str]


class Corrections(Repository):
    """New texts for announcements; at most one is published for each version.

    `bodies` are the rendered messages: "russian", "english", and "posted" for groups and channels.
    """

    def write(
        self, announcement: Announcement, html: str, *, message_id: int, by: int, now: datetime
    ) -> int:
        """Keep a new text that waits to be confirmed, and return its id."""
        version = {"announcement_id": announcement.id, "based_on": announcement.version}
        values = {"html": html, "message_id": message_id, "written_by": by, "written_at": now}
        return int(self._sql.value("write_correction", **version, **values))

    def get(self, correction_id: int) -> Correction:
        return self._sql.get("get_correction", _correction, "press-out-of-date", id=correction_id)

    def find_by_message(self, person_id: int, message_id: int) -> Correction | None:
        """Return the latest correction that came from a message of a person."""
        values = {"person_id": person_id, "message_id": message_id}
        return self._sql.find("find_correction_by_message", _correction, **values)

    def make(self, correction: Correction, *, by: int, now: datetime) -> bool:
        """Publish a new text; False when the text that it was written for has changed meanwhile.

        The caller must then undo what was changed.
        """
        values = {"id": correction.id, "at": now}
        if not self._sql.change("make_correction", **values, by=by):
            return False
        return self._sql.change("correct_announcement", **values) > 0

    def replace_earlier(self, announcement: Announcement, bodies: Bodies, *, now: datetime) -> None:
        """Put the new text into messages that have not gone out, and cancel earlier corrections."""
        self._sql.change("cancel_corrections", id=announcement.id, now=now)
        values = {"id": announcement.id, "version": announcement.version}
        self._sql.change("correct_waiting", **values, **bodies)

    def change_copies(self, announcement: Announcement, bodies: Bodies, *, now: datetime) -> None:
        """Plan an edit of every copy with an earlier text whose message is known."""
        said = {**_version(announcement), **bodies}
        self._sql.change("plan_corrections", **said, now=now)

    def send_separately(self, announcement: Announcement, bodies: Bodies, *, now: datetime) -> None:
        """Plan a new message to everybody whose copy cannot be edited."""
        said = {**_version(announcement), **bodies}
        self._sql.change("plan_separate_corrections", **said, now=now)

    def list_to_mark(self, announcement: Announcement) -> list[Marked]:
        """Return the corrections that wait for people who have acknowledged the announcement.

        Their buttons must go on saying so.
        """
        return self._sql.list_of("list_corrections_to_mark", _marked, **_version(announcement))

    def mark(self, marked: Marked, body: str) -> None:
        """Keep the message that was rendered for one such person."""
        self._sql.change("mark_correction", id=marked.delivery_id, body=body)

    def is_under_way(self, announcement: Announcement) -> bool:
        """Tell whether a copy with an earlier text may still arrive, or an edit may still fail."""
        return bool(self._sql.value("count_uncorrected", **_version(announcement)))


def _version(announcement: Announcement) -> dict[str, object]:
    about = f"{announcement.id}:{announcement.version}"
    return {"id": announcement.id, "version": announcement.version, "about": about}


def _marked(row: Any) -> Marked:  # noqa: ANN401 - a row of the driver
    return Marked(
        row["id"], row["language"], instant(row["at"]), is_separate=bool(row["is_separate"])
    )


class FollowUps(Repository):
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
