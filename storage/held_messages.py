"""Holding back outgoing messages after a backup is restored.

Messages that are due in the backup may have been sent after it was made, so an organiser decides
whether to send them.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import datetime

from storage.sql import Repository, from_micros, from_optional_micros


class HeldMessageRepository(Repository):
    """The times of the last restore, and the outbox messages held because of it."""

    def start_hold(self, backup_at: datetime, now: datetime) -> None:
        """Hold all due messages and record the restore. Call once, right after restoring."""
        self._sql.change("hold_due_deliveries", now=now)
        self._sql.change("upsert_restore_time", name="pending restore", at=now)
        self._sql.change("upsert_restore_time", name="backup", at=backup_at)
        self._sql.change("upsert_restore_time", name="restore", at=now)

    def find_pending_restore_time(self) -> datetime | None:
        """Return when the backup was restored, or None if no decision is pending."""
        return from_optional_micros(self._sql.value("find_pending_restore_time"))

    def find_last_restore_time(self) -> datetime | None:
        """Return when a backup was last restored, or None if none ever was."""
        return from_optional_micros(self._sql.value("find_last_restore_time"))

    def get_backup_time(self) -> datetime:
        """Return when the most recently restored backup was made."""
        return from_micros(self._sql.value("get_restored_backup_time"))

    def is_in_lost_period(self, shown_at: datetime) -> bool:
        """Return whether a time lies between the last restored backup and its restore.

        Buttons shown in that period may carry ids that have since been reused: a restore can
        reserve only the ids of a database that is still readable.
        """
        return bool(self._sql.value("is_in_lost_period", at=shown_at))

    @contextmanager
    def hold_new_messages(self) -> Iterator[None]:
        """Hold every message that is queued inside the `with` block."""
        last_delivery_id = self._sql.value("get_last_delivery_id") or 0
        yield
        self._sql.change("hold_deliveries_after", id=last_delivery_id)

    def count_by_subject_type(self) -> dict[str | None, int]:
        """Count the held messages by the type of record that they are about; None for none."""
        return {row["subject_type"]: row["total"] for row in self._sql.all("count_held_deliveries")}

    def release_all(self) -> int:
        """End the hold, queue its messages as possible duplicates and return their count."""
        self._sql.change("delete_pending_restore")
        return self._sql.change("release_held_deliveries")

    def discard_all(self, now: datetime) -> int:
        """End the hold, cancel its messages and return their count."""
        self._sql.change("delete_pending_restore")
        return self._sql.change("cancel_held_deliveries", now=now)
