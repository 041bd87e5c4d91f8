"""Holding back outgoing messages after a backup is restored.

Messages that are due in the backup may have been sent after it was made, so an organiser decides
whether to send them.
"""

from __future__ import annotations

from contextlib import contextmanager
from dataclasses import dataclass
from functools import partial
from typing import TYPE_CHECKING

from storage.sql import Repository, instant, maybe_instant, record

if TYPE_CHECKING:
    from collections.abc import Iterator
    from datetime import datetime


@dataclass(frozen=True)
class Held:
    """Held messages with the same kind and key."""

    kind: str
    about: str
    """The message key."""
    people: int


class Restoration(Repository):
    """The times of the last restore, and the outbox messages held because of it."""

    def begin(self, copied_at: datetime, now: datetime) -> None:
        """Hold all due messages and record the restore. Call once, right after restoring."""
        self._sql.change("hold_everything_due", now=now)
        self._sql.change("note_restoration", name="restored at", moment=now)
        self._sql.change("note_restoration", name="restored from", moment=copied_at)
        self._sql.change("note_restoration", name="restored until", moment=now)

    def find_moment(self) -> datetime | None:
        """Return when the backup was restored, or None if no decision is pending."""
        return maybe_instant(self._sql.value("when_restored"))

    def find_copied(self) -> datetime:
        """Return when the most recently restored backup was made."""
        return instant(self._sql.value("when_copied"))

    def has_lost(self, moment: datetime) -> bool:
        """Return whether a time lies between the last restored backup and its restore.

        Buttons shown in that period may carry ids that have since been reused.
        """
        return bool(self._sql.value("is_lost", moment=moment))

    @contextmanager
    def holding(self) -> Iterator[None]:
        """Hold every message that is queued inside the `with` block."""
        last = self._sql.value("last_delivery") or 0
        yield
        self._sql.change("hold_newer", id=last)

    def list_held(self) -> list[Held]:
        """Return the held messages grouped by kind and key, largest group first."""
        return self._sql.list_of("list_held", partial(record, Held))

    def let_go(self) -> int:
        """End the hold, queue its messages as possible duplicates and return their count."""
        self._sql.change("end_restoration")
        return self._sql.change("let_go")

    def drop(self, now: datetime) -> int:
        """End the hold, cancel its messages and return their count."""
        self._sql.change("end_restoration")
        return self._sql.change("drop_held", now=now)
