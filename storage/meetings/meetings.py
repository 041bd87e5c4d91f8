"""Storage of meetings and meeting roles, and queries for invitees."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import asdict, replace
from datetime import date, datetime, timedelta
from typing import Any

from bot.meetings.overview.rules import (
    AgendaItem,
    Invitee,
    Meeting,
    MeetingPlan,
    MeetingStatus,
    Seat,
)
from bot.meetings.scheduling_and_roles.rules import MeetingRoleHolder, RoleCandidate
from storage.cluster_settings import rules_from_row
from storage.sql import Repository, from_micros, from_row


class MeetingRepository(Repository):
    def add(
        self,
        title: str,
        plan: MeetingPlan,
        agenda: Sequence[AgendaItem],
        *,
        ref: str,
        actor_id: int,
        now: datetime,
    ) -> int:
        """Insert an announced meeting with its agenda and return its id."""
        values = {
            "ref": ref,
            "title": title,
            **_plan_to_columns(plan),
            "called_by": actor_id,
            "called_at": now,
        }
        meeting_id = int(self._sql.value("insert_meeting", **values))
        for item in agenda:
            self._sql.value("insert_agenda_item", meeting_id=meeting_id, **asdict(item))
        return meeting_id

    def find(self, meeting_id: int) -> Meeting | None:
        return self._sql.find("get_meeting", _meeting_from_row, id=meeting_id)

    def get(self, meeting_id: int) -> Meeting:
        return self._sql.get("get_meeting", _meeting_from_row, "meeting-missing", id=meeting_id)

    def is_in_progress(self, meeting_id: int | None) -> bool:
        """Return whether the meeting's check-in is open; False for None or an unknown id."""
        meeting = self.find(meeting_id) if meeting_id else None
        return meeting is not None and meeting.status is MeetingStatus.REGISTRATION

    def is_past(self, meeting_id: int | None, now: datetime) -> bool:
        """Return `MeetingPlan.is_past`; False for None or an unknown id."""
        meeting = self.find(meeting_id) if meeting_id else None
        return meeting is not None and meeting.plan.is_past(now)

    def list_ids(self) -> list[int]:
        """Return all meeting ids: active ones earliest first, then the rest latest first."""
        return [row["id"] for row in self._sql.all("list_meeting_ids")]

    def list_active(self) -> list[Meeting]:
        """Return the meetings that are neither closed nor cancelled, earliest first."""
        return self._sql.list_of("list_active_meetings", _meeting_from_row)

    def list_agenda(self, meeting_id: int) -> list[AgendaItem]:
        return self._sql.list_of("list_agenda_items", AgendaItem, meeting_id=meeting_id)

    def count_seats(self) -> int:
        return int(self._sql.value("count_seats"))

    def count_joined_organisations(self) -> int:
        """Count the participants for which somebody has signed in."""
        return int(self._sql.value("count_joined_organisations"))

    def list_seats(self) -> list[Seat]:
        """Return all currently confirmed organisations, including observers, by name."""
        return self._sql.list_of("list_seats", seat_from_row)

    def list_invitees(self) -> list[Invitee]:
        """Return an entry per person and confirmed organisation that they represent."""
        return self._sql.list_of("list_meeting_invitees", invitee_from_row)

    def update_plan(
        self, meeting: Meeting, plan: MeetingPlan, *, actor_id: int, now: datetime
    ) -> bool:
        """Save a new plan and increment the version, keeping the old plan as history.

        Returns False if the meeting has changed since it was read or is no longer announced.
        """
        params = {"id": meeting.id, "edition": meeting.edition}
        self._sql.change("insert_meeting_change", **params, changed_at=now, changed_by=actor_id)
        return self._sql.change("update_meeting_plan", **params, **_plan_to_columns(plan)) > 0

    def get_announced_start(self, meeting: Meeting) -> datetime:
        """Return the last start that was set in advance, ignoring corrections to a past time."""
        starts = meeting.plan.starts
        for change in self._sql.all("list_meeting_changes", meeting_id=meeting.id):
            if from_micros(change["changed_at"]) < starts:
                break
            starts = from_micros(change["starts_at"])
        return starts

    def cancel(self, meeting_id: int, *, reason: str, actor_id: int, now: datetime) -> bool:
        """Cancel a meeting; return False unless its status was ANNOUNCED."""
        values = {"reason": reason, "by": actor_id, "at": now}
        return self._sql.change("cancel_meeting", id=meeting_id, **values) > 0

    def open_check_in(self, meeting_id: int, now: datetime) -> bool:
        """Set the status to REGISTRATION; return False unless it was ANNOUNCED."""
        return self._sql.change("open_meeting_check_in", id=meeting_id, at=now) > 0

    def undo_open_check_in(self, meeting_id: int) -> None:
        """Set the status back from REGISTRATION to ANNOUNCED."""
        self._sql.change("undo_open_meeting_check_in", id=meeting_id)

    def close(self, meeting_id: int, *, held_on: date, actor_id: int, now: datetime) -> bool:
        """Close a meeting; return False unless it was in progress.

        Also records the order of closing within the year, by which drafts reserve their numbers.
        """
        values = {"year": held_on.year, "by": actor_id, "at": now}
        return self._sql.change("close_meeting", id=meeting_id, **values) > 0


def invitee_from_row(row: Any) -> Invitee:  # noqa: ANN401 - untyped database row
    return from_row(Invitee, row, seat=from_row(Seat, row, name=row["short_name"]))


def seat_from_row(row: Any) -> Seat:  # noqa: ANN401 - untyped database row
    return from_row(Seat, row, name=row["short_name"], is_contact=False)


def _plan_to_columns(plan: MeetingPlan) -> dict[str, object]:
    reply_by = plan.reply_by or _unset_reply_by(plan)
    return {"starts_at": plan.starts, "place": plan.place, "link": plan.link, "reply_by": reply_by}


def _unset_reply_by(plan: MeetingPlan) -> datetime:
    """The column requires a time before the start, so the last second stands for "not set"."""
    return plan.starts - timedelta(seconds=1)


def _meeting_from_row(row: Any) -> Meeting:  # noqa: ANN401 - untyped database row
    plan = from_row(MeetingPlan, row, starts=from_micros(row["starts_at"]))
    if plan.reply_by == _unset_reply_by(plan):
        plan = replace(plan, reply_by=None)
    return from_row(Meeting, row, plan=plan, rules=rules_from_row(row))


class MeetingRoleRepository(Repository):
    def list_for_meeting(self, meeting_id: int) -> list[MeetingRoleHolder]:
        """Return the current role holders in the order in which they were assigned."""
        return self._sql.list_of(
            "list_meeting_role_holders", MeetingRoleHolder, meeting_id=meeting_id
        )

    def list_for_person(self, person_id: int) -> dict[int, set[str]]:
        """Map meeting ids to the roles that a person holds there."""
        roles: dict[int, set[str]] = {}
        for row in self._sql.all("list_meeting_roles_for_person", person_id=person_id):
            roles.setdefault(row["meeting_id"], set()).add(row["role"])
        return roles

    def assign(
        self, meeting_id: int, person_id: int, role: str, *, actor_id: int, now: datetime
    ) -> bool:
        """Assign a role, replacing any other chair or minute taker; False if already held."""
        params = {"meeting_id": meeting_id, "person_id": person_id, "role": role}
        self._sql.change("end_replaced_meeting_role", **params, at=now)
        return self._sql.change("insert_meeting_role", **params, given_by=actor_id, since=now) > 0

    def revoke(self, meeting_id: int, person_id: int, role: str, now: datetime) -> bool:
        """End a role; return False if the person does not hold it."""
        params = {"meeting_id": meeting_id, "person_id": person_id, "role": role}
        return self._sql.change("end_meeting_role", **params, at=now) > 0

    def list_candidates(self) -> list[RoleCandidate]:
        """Return up to 10,000 people who have a name or an email address, sorted by it."""
        people = self._sql.list_of("list_meeting_role_candidates", RoleCandidate)
        return sorted(people, key=lambda person: person.name.casefold())
