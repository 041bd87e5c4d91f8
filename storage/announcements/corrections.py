"""Repositories for corrections and withdrawals of sent announcements."""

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
    """Corrected texts of announcements; at most one is applied to each version.

    `bodies` are rendered outbox messages under "russian", "english" and, for group chats, "posted".
    """

    def write(
        self, announcement: Announcement, html: str, *, message_id: int, by: int, now: datetime
    ) -> int:
        """Save an unapplied correction, typed in chat message `message_id`, and return its id."""
        version = {"announcement_id": announcement.id, "based_on": announcement.version}
        values = {"html": html, "message_id": message_id, "written_by": by, "written_at": now}
        return int(self._sql.value("write_correction", **version, **values))

    def get(self, correction_id: int) -> Correction:
        return self._sql.get("get_correction", _correction, "press-out-of-date", id=correction_id)

    def find_by_message(self, person_id: int, message_id: int) -> Correction | None:
        """Return the latest correction made from this chat message of the person, or None."""
        values = {"person_id": person_id, "message_id": message_id}
        return self._sql.find("find_correction_by_message", _correction, **values)

    def make(self, correction: Correction, *, by: int, now: datetime) -> bool:
        """Mark the correction as applied and replace the announcement's text.

        Returns False if it was already applied or the announcement has changed. The caller must
        then roll back.
        """
        values = {"id": correction.id, "at": now}
        if not self._sql.change("make_correction", **values, by=by):
            return False
        return self._sql.change("correct_announcement", **values) > 0

    def replace_earlier(self, announcement: Announcement, bodies: Bodies, *, now: datetime) -> None:
        """Put the new text into undelivered copies, and cancel queued earlier corrections."""
        self._sql.change("cancel_corrections", id=announcement.id, now=now)
        values = {"id": announcement.id, "version": announcement.version}
        self._sql.change("correct_waiting", **values, **bodies)

    def change_copies(self, announcement: Announcement, bodies: Bodies, *, now: datetime) -> None:
        """Queue an edit of each delivered, outdated copy whose message id is certain."""
        said = {**_version(announcement), **bodies}
        self._sql.change("plan_corrections", **said, now=now)

    def send_separately(self, announcement: Announcement, bodies: Bodies, *, now: datetime) -> None:
        """Queue the correction as a new message for everybody whose copy cannot be edited."""
        said = {**_version(announcement), **bodies}
        self._sql.change("plan_separate_corrections", **said, now=now)

    def list_to_mark(self, announcement: Announcement) -> list[Marked]:
        """Return the queued corrections for people who have acknowledged the announcement."""
        return self._sql.list_of("list_corrections_to_mark", _marked, **_version(announcement))

    def mark(self, marked: Marked, body: str) -> None:
        """Replace the rendered body of one correction message, if it is still queued."""
        self._sql.change("mark_correction", id=marked.delivery_id, body=body)

    def is_under_way(self, announcement: Announcement) -> bool:
        """Return whether an outdated copy may still arrive or an edit may still fail."""
        return bool(self._sql.value("count_uncorrected", **_version(announcement)))


def _version(announcement: Announcement) -> dict[str, object]:
    about = f"{announcement.id}:{announcement.version}"
    return {"id": announcement.id, "version": announcement.version, "about": about}


def _marked(row: Any) -> Marked:  # noqa: ANN401 - database rows are untyped
    return Marked(
        row["id"], row["language"], instant(row["at"]), is_separate=bool(row["is_separate"])
    )


class FollowUps(Repository):
    """Outbox messages that remove the copies of a withdrawn announcement."""

    def take_back(
        self,
        announcement_id: int,
        *,
        in_place: Mapping[str, str],
        note: Mapping[str, str],
        wordless: str,
        now: datetime,
    ) -> None:
        """Queue the removal of all delivered copies, then one notice per recipient. Idempotent.

        Args:
            placeholder: Bodies ("russian", "english") that replace a copy which cannot be deleted.
            notice: Bodies of the withdrawal notice, under the same keys.
            empty_body: The body for files without a caption, which are deleted or left alone.
        """
        about = {"id": announcement_id, "now": now}
        young = {"deletable_since": now - DELETABLE_FOR}
        self._sql.change("plan_takings_back", **about, **young, **in_place)
        self._sql.change("plan_takings_files_back", **about, **young, body=wordless)
        self._sql.change("plan_notes", **about, **note)

    def is_under_way(self, announcement_id: int) -> bool:
        """Return whether any copy or correction of the announcement is queued or in flight."""
        return bool(self._sql.value("count_under_way", id=announcement_id))
