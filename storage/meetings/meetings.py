"""Storage of meetings and meeting roles, and queries for invitees."""

from __future__ import annotations

from dataclasses import asdict
from functools import partial
from typing import TYPE_CHECKING, Any

from bot.meetings.overview.rules import Item, Meeting, MeetingStatus, Member, Plan, Seat
from bot.meetings.scheduling.rules import Officer
from storage.sql import Repository, instant, record

if TYPE_CHECKING:
    from collections.abc import Sequence
    from datetime import date, datetime


class Meetings(Repository):
    def call(
        self,
        title: str,
        plan: Plan,
        agenda: Sequence[Item],
        *,
        ref: str,
        by: int,
        now: datetime,
    ) -> int:
        """Insert an announced meeting with its agenda and return its id."""
        values = {"ref": ref, "title": title, **_columns(plan), "called_by": by, "called_at": now}
        id_ = int(self._sql.value("call_meeting", **values))
        for item in agenda:
            self._sql.value("add_agenda_item", meeting_id=id_, **asdict(item))
        return id_

    def find(self, meeting_id: int) -> Meeting | None:
        return self._sql.find("get_meeting", _meeting, id=meeting_id)

    def get(self, meeting_id: int) -> Meeting:
        return self._sql.get("get_meeting", _meeting, "meeting-none-such", id=meeting_id)

    def is_on(self, meeting_id: int | None) -> bool:
        """Return whether the meeting's check-in is open; False for None or an unknown id."""
        meeting = self.find(meeting_id) if meeting_id else None
        return meeting is not None and meeting.status is MeetingStatus.REGISTRATION

    def list_order(self) -> list[int]:
        """Return all meeting ids: active ones earliest first, then the rest latest first."""
        return [row["id"] for row in self._sql.all("order_meetings")]

    def list_ahead(self) -> list[Meeting]:
        """Return the eight earliest meetings that are neither closed nor cancelled."""
        return self._sql.list_of("list_meetings_ahead", _meeting)

    def list_to_run(self, since: datetime, until: datetime) -> list[Meeting]:
        """Return up to eight announced or running meetings that start in [since, until)."""
        return self._sql.list_of("list_meetings_to_run", _meeting, since=since, until=until)

    def list_awaiting(self, person_id: int, now: datetime) -> list[Meeting]:
        """Return meetings to which the person can and has yet to RSVP, by deadline."""
        return self._sql.list_of("list_meetings_awaiting", _meeting, person_id=person_id, now=now)

    def list_agenda(self, meeting_id: int) -> list[Item]:
        return self._sql.list_of("list_agenda", partial(record, Item), meeting_id=meeting_id)

    def list_seats(self) -> list[Seat]:
        """Return all currently confirmed organisations, including observers, by name."""
        return self._sql.list_of("list_seats", seat)

    def list_members(self) -> list[Member]:
        """Return an entry per person and confirmed organisation that they represent."""
        return self._sql.list_of("list_members", member)

    def change(self, meeting: Meeting, plan: Plan, *, by: int, now: datetime) -> bool:
        """Save a new plan and increment the version, keeping the old plan as history.

        Returns False if the meeting has changed since it was read or is no longer announced.
        """
        which = {"id": meeting.id, "edition": meeting.edition}
        self._sql.change("keep_plan_as_it_was", **which, changed_at=now, changed_by=by)
        return self._sql.change("change_plan", **which, **_columns(plan)) > 0

    def cancel(self, meeting_id: int, *, reason: str, by: int, now: datetime) -> bool:
        """Cancel a meeting; return False unless its status was ANNOUNCED."""
        values = {"reason": reason, "by": by, "at": now}
        return self._sql.change("cancel_meeting", id=meeting_id, **values) > 0

    def open_registration(self, meeting_id: int, now: datetime) -> bool:
        """Set the status to REGISTRATION; return False unless it was ANNOUNCED."""
        return self._sql.change("open_meeting", id=meeting_id, at=now) > 0

    def take_opening_back(self, meeting_id: int) -> None:
        """Set the status back from REGISTRATION to ANNOUNCED."""
        self._sql.change("take_opening_back", id=meeting_id)

    def close(self, meeting_id: int, *, held_on: date, by: int, now: datetime) -> bool:
        """Close a meeting; return False unless it was in progress.

        Also records the order of closing within the year, by which drafts reserve their numbers.
        """
        values = {"year": held_on.year, "by": by, "at": now}
        return self._sql.change("close_meeting", id=meeting_id, **values) > 0


def member(row: Any) -> Member:  # noqa: ANN401 - untyped database row
    return record(Member, row, seat=seat(row))


def seat(row: Any) -> Seat:  # noqa: ANN401 - untyped database row
    return record(Seat, row, name=row["short_name"])


def _columns(plan: Plan) -> dict[str, object]:
    values = asdict(plan)
    return {"starts_at": values.pop("starts"), **values}


def _meeting(row: Any) -> Meeting:  # noqa: ANN401 - untyped database row
    plan = record(Plan, row, starts=instant(row["starts_at"]))
    return record(Meeting, row, plan=plan, minutes=row["minutes_number"])


class MeetingRoles(Repository):
    def list_of(self, meeting_id: int) -> list[Officer]:
        """Return the current role holders in the order in which they were assigned."""
        return self._sql.list_of("list_officers", partial(record, Officer), meeting_id=meeting_id)

    def held_by(self, person_id: int) -> dict[int, set[str]]:
        """Map meeting ids to the roles that a person holds there."""
        found: dict[int, set[str]] = {}
        for row in self._sql.all("list_offices_of", person_id=person_id):
            found.setdefault(row["meeting_id"], set()).add(row["role"])
        return found

    def give(self, meeting_id: int, person_id: int, role: str, *, by: int, now: datetime) -> bool:
        """Assign a role, replacing any other chair or minute taker; False if already held."""
        which = {"meeting_id": meeting_id, "person_id": person_id, "role": role}
        self._sql.change("make_room_in_office", **which, at=now)
        return self._sql.change("give_office", **which, given_by=by, since=now) > 0

    def take(self, meeting_id: int, person_id: int, role: str, now: datetime) -> bool:
        """End a role; return False if the person does not hold it."""
        which = {"meeting_id": meeting_id, "person_id": person_id, "role": role}
        return self._sql.change("take_office", **which, at=now) > 0
