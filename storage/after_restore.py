"""After a backup was restored: what was due before waits until an organiser says what to do.

The copy does not know what was sent after it was made.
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
    """Messages that wait: of one kind, about one thing, to so many people."""

    kind: str
    about: str
    people: int


class Restoration(Repository):
    """Messages of the outbox that wait for an organiser's word."""

    def begin(self, copied_at: datetime, now: datetime) -> None:
        """Hold what is due; called once in a database that was just restored."""
        self._sql.change("hold_everything_due", now=now)
        self._sql.change("note_restoration", name="restored at", moment=now)
        self._sql.change("note_restoration", name="restored from", moment=copied_at)
        self._sql.change("note_restoration", name="restored until", moment=now)

    def find_moment(self) -> datetime | None:
        """Return when a backup was restored, while an organiser has not decided."""
        return maybe_instant(self._sql.value("when_restored"))

    def find_copied(self) -> datetime:
        """Return of when the last backup was that was restored."""
        return instant(self._sql.value("when_copied"))

    def has_lost(self, moment: datetime) -> bool:
        """Tell whether what was shown at a moment is unknown: it came after the backup was made.

        Its numbers have been given again to other things.
        """
        return bool(self._sql.value("is_lost", moment=moment))

    @contextmanager
    def holding(self) -> Iterator[None]:
        """Hold every message that the block plans."""
        last = self._sql.value("last_delivery") or 0
        yield
        self._sql.change("hold_newer", id=last)

    def list_held(self) -> list[Held]:
        """Return what waits, the largest first."""
        return self._sql.list_of("list_held", partial(record, Held))

    def let_go(self) -> int:
        """Send what waits and still holds, marked as a repetition; return how many messages."""
        self._sql.change("end_restoration")
        return self._sql.change("let_go")

    def drop(self, now: datetime) -> int:
        """Send nothing of what waits; return how many messages there were."""
        self._sql.change("end_restoration")
        return self._sql.change("drop_held", now=now)
