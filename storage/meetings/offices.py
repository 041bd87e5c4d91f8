"""What people are at one meeting: in the chair, taking the minutes, counting votes, invited."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from bot.meetings.scheduling.rules import Officer
from storage.sql import Records, record

if TYPE_CHECKING:
    from datetime import datetime


class MeetingRoles(Records):
    """Roles that people have at one meeting."""

    def list_of(self, meeting_id: int) -> list[Officer]:
        """Return who has which role at a meeting now."""
        return self._sql.list_of("list_officers", partial(record, Officer), meeting_id=meeting_id)

    def held_by(self, person_id: int) -> dict[int, set[str]]:
        """Return the roles of a person by meeting."""
        found: dict[int, set[str]] = {}
        for row in self._sql.all("list_offices_of", person_id=person_id):
            found.setdefault(row["meeting_id"], set()).add(row["role"])
        return found

    def give(self, meeting_id: int, person_id: int, role: str, *, by: int, now: datetime) -> bool:
        """Begin a role; False when the person has it. Whoever had it alone has it no more."""
        which = {"meeting_id": meeting_id, "person_id": person_id, "role": role}
        self._sql.change("make_room_in_office", **which, at=now)
        return self._sql.change("give_office", **which, given_by=by, since=now) > 0

    def take(self, meeting_id: int, person_id: int, role: str, now: datetime) -> bool:
        """End a role; False when the person has it no more."""
        which = {"meeting_id": meeting_id, "person_id": person_id, "role": role}
        return self._sql.change("take_office", **which, at=now) > 0
