"""Assignments of meetings and decisions."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from bot.meetings.action_items.rules import Duty, DutyState
from storage.sql import Repository, dated, record

if TYPE_CHECKING:
    from datetime import datetime

_duty = partial(record, Duty)


class Duties(Repository):
    """Who does what by when."""

    def give(self, duty: Duty, *, by: int, now: datetime) -> int:
        """Keep an assignment and return its id."""
        names = ("meeting_id", "item", "ballot_id", "organisation_id", "person_id", "text", "due")
        values = {name: getattr(duty, name) for name in (*names, "told_at")}
        return int(self._sql.value("give_assignment", **values, by=by, at=now))

    def get(self, duty_id: int) -> Duty:
        return self._sql.get("get_assignment", _duty, "duties-none-such", id=duty_id)

    def list_of_meeting(self, meeting_id: int) -> list[Duty]:
        """Return what was given at a meeting, in the order of its agenda."""
        return self._sql.list_of("list_assignments_of_meeting", _duty, meeting_id=meeting_id)

    def list_open(self) -> list[Duty]:
        """Return what is still to be done, the nearest date first."""
        return self._sql.list_of("list_open_assignments", _duty)

    def list_awaited_of(self, organisation_id: int) -> list[Duty]:
        """Return what an organisation has still to do, with what everybody has."""
        on = {"organisation_id": organisation_id}
        return self._sql.list_of("list_assignments_awaiting", _duty, **on)

    def list_awaited_by(self, person_id: int) -> list[Duty]:
        """Return what was given to a person by name and is still to be done."""
        return self._sql.list_of("list_assignments_of_person", _duty, person_id=person_id)

    def list_given_to(self, person_id: int) -> list[dict[str, object]]:
        """Return what a person was given, for what is kept about them."""
        return self._sql.list_of("list_assignments_given_to", dated, person_id=person_id)

    def note_told(self, meeting_id: int, now: datetime) -> None:
        """Await from now on what was given at a meeting."""
        self._sql.change("note_assignments_told", meeting_id=meeting_id, at=now)

    def settle(self, duty_id: int, state: DutyState, *, by: int, now: datetime) -> bool:
        """End an assignment; False when it was ended before."""
        return self._sql.change("settle_assignment", id=duty_id, state=state, by=by, at=now) > 0

    def reopen(self, duty_id: int) -> bool:
        """Await it again; False when it is not done."""
        return self._sql.change("reopen_assignment", id=duty_id) > 0
