"""Acknowledgements of announcements, and reminders to people who owe one."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.announcements.delivery_status.rules import Unreached
from storage.people.persons import Reader, reader
from storage.sql import Records, maybe_instant

if TYPE_CHECKING:
    from datetime import datetime


class Acknowledgements(Records):
    """One acknowledgement for each person and announcement."""

    def ask(self, announcement_id: int, *, asks: bool) -> bool:
        """Put the button under an announcement or take it away; False when nothing changed."""
        return self._sql.change("ask_to_acknowledge", id=announcement_id, asks=asks) > 0

    def was_for(self, announcement_id: int, person_id: int) -> bool:
        """Tell whether an announcement was sent to a person, or is on its way."""
        values = {"about": str(announcement_id), "person_id": person_id}
        return self._sql.value("was_addressed", **values) is not None

    def record(self, announcement_id: int, person_id: int, now: datetime) -> bool:
        """Record that a person has read it; False the second time.

        So it has arrived, and is not sent again.
        """
        values = {"announcement_id": announcement_id, "person_id": person_id}
        if not self._sql.change("acknowledge", **values, at=now):
            return False
        self._sql.change("arrived_after_all", **values, now=now)
        return True

    def find(self, announcement_id: int, person_id: int) -> datetime | None:
        """Return when a person acknowledged it, or None."""
        values = {"announcement_id": announcement_id, "person_id": person_id}
        return maybe_instant(self._sql.value("when_acknowledged", **values))

    def list_silent(self, announcement_id: int, *, many: int, skipped: int = 0) -> list[Unreached]:
        """Return a page of the organisations that have not acknowledged it, by name."""
        rows = self._sql.all("list_uninformed", id=announcement_id, many=many, skipped=skipped)
        return [Unreached(row["id"], row["short_name"], row["source"]) for row in rows]

    def list_to_remind(self, announcement_id: int, *, person_id: int = 0) -> list[Reader]:
        """Return everybody whose organisation still owes an acknowledgement, or one of them."""
        which = {"id": announcement_id, "person_id": person_id}
        return self._sql.list_of("list_to_acknowledge", reader, **which)

    def list_owed(self, person_id: int) -> list[int]:
        """Return the announcements that a person's organisation waits to have acknowledged."""
        rows = self._sql.all("list_unacknowledged_by", person_id=person_id)
        return [row["id"] for row in rows if self.list_to_remind(row["id"], person_id=person_id)]
