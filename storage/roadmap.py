"""Repository for milestones, their prerequisites and their reports."""

from __future__ import annotations

import json
from dataclasses import asdict
from typing import TYPE_CHECKING, Any

from bot.refusal import Refusal
from bot.roadmap.milestones.rules import Dossier, Milestone, MilestoneStatus, Phase, Report
from bot.roadmap.reminders.rules import REMINDERS
from storage.people.people import Reader, reader
from storage.sql import Repository, record

if TYPE_CHECKING:
    from collections.abc import Iterable, Sequence
    from datetime import date, datetime


_PAGE = 500


class Roadmap(Repository):
    def add(  # noqa: PLR0913 - one parameter per milestone field
        self,
        phase: Phase,
        due: date,
        organisation_id: int,
        *,
        code: str = "",
        title: str = "",
        yields: str = "",
        offsets: Iterable[int] = (),
        needs: Iterable[int] = (),
        done_on: date | None = None,
    ) -> int | None:
        """Save a milestone and return its id; None if its template code is already in use.

        The arguments are fields of `Milestone`. With `done_on`, it is created as done.
        """
        id_ = self._sql.insert(
            "add_milestone",
            code=code,
            title=title,
            yields=yields,
            phase=phase,
            due=due,
            organisation_id=organisation_id,
            offsets=",".join(map(str, offsets)),
            status=MilestoneStatus.DONE if done_on else MilestoneStatus.PLANNED,
            done_on=done_on,
        )
        if id_ is None:
            return None
        for needed in needs:
            self._sql.change("add_need", milestone_id=id_, needs_id=needed)
        return id_

    def get(self, milestone_id: int) -> Milestone:
        row = self._sql.one("get_milestone", id=milestone_id)
        if row is None:
            raise Refusal("milestone-none-such")
        return self._milestones([row])[0]

    def get_dossier(self, milestone_id: int) -> Dossier:
        """Return a milestone with its owner's name, prerequisites and reports."""
        milestone = self.get(milestone_id)
        organisation = self._sql.one("get_organisation", id=milestone.organisation_id)
        needs = self.list_of(milestone.needs)
        reports = self._sql.list_of("list_reports", _report, milestone_id=milestone_id)
        return Dossier(milestone, organisation["short_name"], tuple(needs), tuple(reports))

    def list_reports_by(self, person_id: int) -> list[Report]:
        """Return all milestone reports and events recorded by a person, oldest first."""
        return self._sql.list_of("list_reports_by", _report, person_id=person_id)

    def list_all(self, *, many: int) -> list[Milestone]:
        """Return the milestones that are not cancelled, by due date."""
        return self._milestones(self._sql.all("list_milestones", many=many))

    def list_of(self, ids: Iterable[int]) -> list[Milestone]:
        """Return these milestones in id order, skipping unknown ids."""
        return self._milestones(self._sql.all("list_milestones_of", ids=json.dumps(list(ids))))

    def count(self, *, many: int) -> int:
        """Count the milestones that are not cancelled, up to `limit`."""
        return int(self._sql.value("count_milestones", many=many))

    def change_status(
        self,
        milestone_id: int,
        status: MilestoneStatus,
        *,
        was: Iterable[MilestoneStatus],
        done_on: date | None = None,
    ) -> bool:
        """Set the status and clear the reminder; False unless it was in `from_statuses`."""
        values = {"status": status, "was": json.dumps(list(was)), "done_on": done_on}
        return self._sql.change("change_milestone_status", id=milestone_id, **values) > 0

    def move(self, milestone_id: int, *, was_due: date, due: date) -> bool:
        """Set a due date and the status "postponed"; False unless open and due on `was_due`."""
        return self._sql.change("move_milestone", id=milestone_id, was_due=was_due, due=due) > 0

    def assign(self, milestone_id: int, organisation_id: int) -> bool:
        """Change the owner; False if it is the same or the milestone is done or cancelled."""
        values = {"id": milestone_id, "organisation_id": organisation_id}
        return self._sql.change("assign_milestone", **values) > 0

    def remind(self, milestone_id: int, at: datetime | None) -> None:
        """Set or clear a milestone's reminder time, and move the shared job to the earliest."""
        self._sql.change("set_reminder", id=milestone_id, remind_at=at)
        nearest = self._sql.value("find_next_reminder")
        if nearest is not None:
            self._sql.change("schedule_work", kind=REMINDERS, about="", due_at=nearest)

    def list_to_remind(self, now: datetime) -> list[Milestone]:
        """Return the milestones whose reminder time has come, earliest first."""
        return self._milestones(self._sql.all("list_to_remind", now=now))

    def list_due_for(self, person_id: int, *, until: date) -> list[Milestone]:
        """Return up to 20 open milestones of the person's organisations due by `until`."""
        rows = self._sql.all("list_milestones_due_for", person_id=person_id, until=until)
        return self._milestones(rows)

    def list_open_of(self, organisation_id: int) -> list[Milestone]:
        """Return the organisation's milestones not yet reported, done or cancelled, by due date."""
        rows = self._sql.all("list_open_milestones_of", organisation_id=organisation_id)
        return self._milestones(rows)

    def record(self, report: Report) -> int | None:
        """Save a report and return its id; None if one of the same kind is pending."""
        settled_by = report.by if report.settled_at else None
        return self._sql.insert("record_report", **asdict(report), settled_by=settled_by)

    def settle(
        self, report_id: int, *, is_accepted: bool, by: int, now: datetime, answer: str = ""
    ) -> bool:
        """Accept or reject a report; False if it has already been answered."""
        values = {"is_accepted": is_accepted, "by": by, "at": now, "answer": answer}
        return self._sql.change("settle_report", id=report_id, **values) > 0

    def settle_all(self, milestone_id: int, *, by: int, now: datetime) -> None:
        self._sql.change("settle_reports_of", milestone_id=milestone_id, by=by, at=now)

    def list_waiting(self, *, many: int) -> list[Report]:
        """Return unanswered completion reports and postponement requests, oldest first."""
        return self._sql.list_of("list_waiting_reports", _report, many=many)

    def list_everybody(self) -> list[Reader]:
        """Return the organisers and confirmed organisations' representatives who can sign in."""
        found: list[Reader] = []
        while rows := self._sql.all(
            "list_everybody", after=found[-1].person_id if found else 0, many=_PAGE
        ):
            found += map(reader, rows)
        return found

    def _milestones(self, rows: Sequence[Any]) -> list[Milestone]:
        ids = json.dumps([row["id"] for row in rows])
        needs: dict[int, list[int]] = {}
        for link in self._sql.all("list_needs_of", ids=ids):
            needs.setdefault(link["milestone_id"], []).append(link["needs_id"])
        return [_milestone(row, tuple(needs.get(row["id"], ()))) for row in rows]


def _milestone(row: Any, needs: tuple[int, ...]) -> Milestone:  # noqa: ANN401 - untyped database row
    offsets = tuple(int(part) for part in row["offsets"].split(",") if part)
    return record(Milestone, row, offsets=offsets, needs=needs)


def _report(row: Any) -> Report:  # noqa: ANN401 - untyped database row
    return record(Report, row, by=row["by_person_id"])
