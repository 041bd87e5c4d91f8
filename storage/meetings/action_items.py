"""Storage of action items (table `assignments`)."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from bot.meetings.action_items.rules import Duty, DutyState
from storage.sql import Repository, dated, record

if TYPE_CHECKING:
    from datetime import datetime

_duty = partial(record, Duty)


class Duties(Repository):
    """Action items. An item is published once its assignees have been notified."""

    def give(self, duty: Duty, *, by: int, now: datetime) -> int:
        """Insert an action item and return its id."""
        names = ("meeting_id", "item", "ballot_id", "organisation_id", "person_id", "text", "due")
        values = {name: getattr(duty, name) for name in (*names, "told_at")}
        return int(self._sql.value("give_assignment", **values, by=by, at=now))

    def get(self, duty_id: int) -> Duty:
        return self._sql.get("get_assignment", _duty, "duties-none-such", id=duty_id)

    def list_of_meeting(self, meeting_id: int) -> list[Duty]:
        """Return a meeting's action items in agenda order, except cancelled ones."""
        return self._sql.list_of("list_assignments_of_meeting", _duty, meeting_id=meeting_id)

    def list_open(self) -> list[Duty]:
        """Return all published, open action items, earliest due date first."""
        return self._sql.list_of("list_open_assignments", _duty)

    def list_awaited_of(self, organisation_id: int) -> list[Duty]:
        """Return published, open items that name this organisation or no organisation.

        Includes items assigned to individual people.
        """
        on = {"organisation_id": organisation_id}
        return self._sql.list_of("list_assignments_awaiting", _duty, **on)

    def list_awaited_by(self, person_id: int) -> list[Duty]:
        """Return published, open items originally assigned to a person, by due date."""
        return self._sql.list_of("list_assignments_of_person", _duty, person_id=person_id)

    def list_given_to(self, person_id: int) -> list[dict[str, object]]:
        """Return `text` and `at` of every item ever assigned to a person, for `/mydata`."""
        return self._sql.list_of("list_assignments_given_to", dated, person_id=person_id)

    def note_told(self, meeting_id: int, now: datetime) -> None:
        """Record that the assignees of a meeting's open items have been notified."""
        self._sql.change("note_assignments_told", meeting_id=meeting_id, at=now)

    def settle(self, duty_id: int, state: DutyState, *, by: int, now: datetime) -> bool:
        """Mark an action item as done or dropped; return False if it was not open."""
        return self._sql.change("settle_assignment", id=duty_id, state=state, by=by, at=now) > 0

    def reopen(self, duty_id: int) -> bool:
        """Reopen a done action item; return False if it was not done."""
        return self._sql.change("reopen_assignment", id=duty_id) > 0
