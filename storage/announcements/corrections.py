"""Repositories for corrections and withdrawals of sent announcements."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime

from bot.announcements.corrections.rules import DELETION_WINDOW, AcknowledgedDelivery, Correction
from bot.announcements.overview.rules import Announcement
from storage.sql import Repository

Bodies = Mapping[str, str]


class CorrectionRepository(Repository):
    """Corrected texts of announcements; at most one is applied to each version.

    `bodies` are rendered outbox messages under "russian", "english" and, for group chats, "posted".
    """

    def add(
        self,
        announcement: Announcement,
        html: str,
        *,
        message_id: int,
        actor_id: int,
        now: datetime,
    ) -> int:
        """Save an unapplied correction, typed in chat message `message_id`, and return its id."""
        version = {"announcement_id": announcement.id, "based_on": announcement.version}
        params = {"html": html, "message_id": message_id, "written_by": actor_id, "written_at": now}
        return int(self._sql.value("insert_announcement_correction", **version, **params))

    def get(self, correction_id: int) -> Correction:
        return self._sql.get(
            "get_announcement_correction", Correction, "button-expired", id=correction_id
        )

    def find_by_message(self, person_id: int, message_id: int) -> Correction | None:
        """Return the latest correction made from this chat message of the person, or None."""
        params = {"person_id": person_id, "message_id": message_id}
        return self._sql.find("find_correction_by_message", Correction, **params)

    def apply(self, correction: Correction, *, actor_id: int, now: datetime) -> bool:
        """Mark the correction as applied and replace the announcement's text.

        Returns False if it was already applied or the announcement has changed. The caller must
        then roll back.
        """
        params = {"id": correction.id, "at": now}
        if not self._sql.change("mark_correction_applied", **params, actor_id=actor_id):
            return False
        return self._sql.change("correct_announcement", **params) > 0

    def update_queued_messages(
        self, announcement: Announcement, bodies: Bodies, *, now: datetime
    ) -> None:
        """Put the new text into undelivered copies, and cancel queued earlier corrections."""
        self._sql.change("cancel_correction_deliveries", id=announcement.id, now=now)
        params = {"id": announcement.id, "version": announcement.version}
        self._sql.change("update_pending_announcement_bodies", **params, **bodies)

    def enqueue_edits(self, announcement: Announcement, bodies: Bodies, *, now: datetime) -> None:
        """Queue an edit of each delivered, outdated copy whose message id is certain."""
        params = {**_version_params(announcement), **bodies}
        self._sql.change("enqueue_correction_edits", **params, now=now)

    def enqueue_separate_messages(
        self, announcement: Announcement, bodies: Bodies, *, now: datetime
    ) -> None:
        """Queue the correction as a new message for everybody whose copy cannot be edited."""
        params = {**_version_params(announcement), **bodies}
        self._sql.change("enqueue_separate_corrections", **params, now=now)

    def list_acknowledged_deliveries(
        self, announcement: Announcement
    ) -> list[AcknowledgedDelivery]:
        """Return the queued corrections for people who have acknowledged the announcement."""
        return self._sql.list_of(
            "list_acknowledged_correction_deliveries",
            AcknowledgedDelivery,
            **_version_params(announcement),
        )

    def update_delivery_body(self, delivery: AcknowledgedDelivery, body: str) -> None:
        """Replace the rendered body of one correction message, if it is still queued."""
        self._sql.change("update_correction_delivery_body", id=delivery.delivery_id, body=body)

    def is_in_progress(self, announcement: Announcement) -> bool:
        """Return whether an outdated copy may still arrive or an edit may still fail."""
        return bool(self._sql.value("count_pending_corrections", **_version_params(announcement)))


def _version_params(announcement: Announcement) -> dict[str, object]:
    key = f"{announcement.id}:{announcement.version}"
    return {"id": announcement.id, "version": announcement.version, "key": key}


class WithdrawalRepository(Repository):
    """Outbox messages that remove the copies of a withdrawn announcement."""

    def enqueue_withdrawal(
        self,
        announcement_id: int,
        *,
        placeholder: Mapping[str, str],
        notice: Mapping[str, str],
        empty_body: str,
        now: datetime,
    ) -> None:
        """Queue the removal of all delivered copies, then one notice per recipient. Idempotent.

        Args:
            placeholder: Bodies ("russian", "english") that replace a copy which cannot be deleted.
            notice: Bodies of the withdrawal notice, under the same keys.
            empty_body: The body for files without a caption, which are deleted or left alone.
        """
        params = {"id": announcement_id, "now": now}
        cutoff = {"deletable_since": now - DELETION_WINDOW}
        self._sql.change("enqueue_announcement_removals", **params, **cutoff, **placeholder)
        self._sql.change("enqueue_announcement_file_removals", **params, **cutoff, body=empty_body)
        self._sql.change("enqueue_withdrawal_notices", **params, **notice)

    def has_pending_copies(self, announcement_id: int) -> bool:
        """Return whether any copy or correction of the announcement is queued or in flight."""
        return bool(self._sql.value("count_pending_announcement_copies", id=announcement_id))
