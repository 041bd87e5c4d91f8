"""Repository for milestones, their prerequisites and their reports."""

from __future__ import annotations

import json
from collections import defaultdict
from collections.abc import Collection, Iterable, Sequence
from dataclasses import asdict, replace
from datetime import date, datetime
from typing import Any

from bot.refusal import Refusal
from bot.roadmap.milestones.rules import (
    MILESTONE_REMINDERS_JOB,
    Milestone,
    MilestoneDetails,
    MilestoneReport,
    MilestoneStatus,
)
from bot.roadmap.planning.rules import MAX_MILESTONES
from storage.sql import Repository, from_row


class RoadmapRepository(Repository):
    def add(self, milestone: Milestone, *, project_id: int | None = None) -> int | None:
        """Save a milestone under a new id and return it; None if its template code is in use."""
        columns = asdict(milestone) | {"offsets": ",".join(map(str, milestone.offsets))}
        needs = columns.pop("needs")
        id_ = self._sql.insert("insert_milestone", **columns, project_id=project_id)
        for needs_id in needs if id_ else ():
            self._sql.change("insert_milestone_prerequisite", milestone_id=id_, needs_id=needs_id)
        return id_

    def get(self, milestone_id: int) -> Milestone:
        row = self._sql.one("get_milestone", id=milestone_id)
        if row is None:
            raise Refusal("milestone-missing")
        return self._milestones_from_rows([row])[0]

    def get_details(self, milestone_id: int) -> MilestoneDetails:
        """Return a milestone with its owner's name, prerequisites and reports."""
        milestone = self.get(milestone_id)
        organisation = self._sql.one("get_organisation", id=milestone.organisation_id)
        prerequisites = self.list_by_ids(milestone.needs)
        reports = self._sql.list_of(
            "list_milestone_reports", _report_from_row, milestone_id=milestone_id
        )
        return MilestoneDetails(
            milestone, organisation["short_name"], tuple(prerequisites), tuple(reports)
        )

    def list_all(self) -> list[Milestone]:
        """Return the milestones that are not cancelled, by due date."""
        return self._milestones_from_rows(self._sql.all("list_milestones", limit=MAX_MILESTONES))

    def list_by_ids(self, ids: Iterable[int]) -> list[Milestone]:
        """Return these milestones in id order, skipping unknown ids."""
        rows = self._sql.all("list_milestones_by_ids", ids=json.dumps(list(ids)))
        return self._milestones_from_rows(rows)

    def list_for_project(self, project_id: int) -> list[Milestone]:
        """Return a joint project's milestones that are not cancelled, by due date."""
        return self.list_by_project([project_id])[project_id]

    def list_by_project(self, project_ids: Sequence[int]) -> dict[int, list[Milestone]]:
        """Map each of these project ids to the result of `list_for_project`."""
        rows = self._sql.all("list_project_milestones", ids=json.dumps(project_ids))
        by_project: dict[int, list[Milestone]] = {project_id: [] for project_id in project_ids}
        for row, milestone in zip(rows, self._milestones_from_rows(rows), strict=True):
            by_project[row["project_id"]].append(milestone)
        return by_project

    def update_status(
        self, milestone_id: int, status: MilestoneStatus, *, done_on: date | None = None
    ) -> None:
        """Set the status and clear the reminder."""
        self._sql.change("update_milestone_status", id=milestone_id, status=status, done_on=done_on)

    def reschedule(self, milestone_id: int, due: date) -> None:
        """Set a due date and the status "postponed"."""
        self._sql.change("update_milestone_due_date", id=milestone_id, due=due)

    def reassign(self, milestone_id: int, organisation_id: int) -> bool:
        """Change the owner; False if it is the same or the milestone is done or cancelled."""
        params = {"id": milestone_id, "organisation_id": organisation_id}
        return self._sql.change("update_milestone_owner", **params) > 0

    def schedule_reminder(self, milestone_id: int, at: datetime | None) -> None:
        """Set or clear a milestone's reminder time, and move the shared job to the earliest."""
        self._sql.change("update_milestone_reminder", id=milestone_id, remind_at=at)
        earliest = self._sql.value("find_next_milestone_reminder")
        if earliest is not None:
            self._sql.change("upsert_job", kind=MILESTONE_REMINDERS_JOB, key="", due_at=earliest)

    def list_with_reminder_due(self, now: datetime) -> list[Milestone]:
        """Return the milestones whose reminder time has come, earliest first."""
        rows = self._sql.all("list_milestones_with_reminder_due", now=now)
        return self._milestones_from_rows(rows)

    def list_open_for_organisations(self, organisation_ids: Collection[int]) -> list[Milestone]:
        """Return the organisations' milestones not yet reported, done or cancelled, by due date."""
        ids = json.dumps(list(organisation_ids))
        rows = self._sql.all("list_open_milestones_for_organisations", ids=ids)
        return self._milestones_from_rows(rows)

    def add_report(self, report: MilestoneReport) -> int | None:
        """Save a report and return its id; None if one of the same kind is pending."""
        settled_by = report.by if report.settled_at else None
        return self._sql.insert("insert_milestone_report", **asdict(report), settled_by=settled_by)

    def resolve_report(
        self, report_id: int, *, is_accepted: bool, actor_id: int, now: datetime, answer: str = ""
    ) -> bool:
        """Accept or reject a report; False if it has already been answered."""
        params = {"is_accepted": is_accepted, "by": actor_id, "at": now, "answer": answer}
        return self._sql.change("resolve_milestone_report", id=report_id, **params) > 0

    def reject_pending_reports(self, milestone_id: int, *, actor_id: int, now: datetime) -> None:
        self._sql.change(
            "reject_pending_milestone_reports", milestone_id=milestone_id, by=actor_id, at=now
        )

    def list_pending_reports(self, *, limit: int) -> list[MilestoneReport]:
        """Return unanswered completion reports and postponement requests, oldest first."""
        return self._sql.list_of("list_pending_milestone_reports", _report_from_row, limit=limit)

    def _milestones_from_rows(self, rows: Sequence[Any]) -> list[Milestone]:
        ids = json.dumps([row["id"] for row in rows])
        prerequisite_ids: dict[int, list[int]] = defaultdict(list)
        for link in self._sql.all("list_milestone_prerequisites", ids=ids):
            prerequisite_ids[link["milestone_id"]].append(link["needs_id"])
        has_projects = any(row["project_id"] for row in rows)
        titles = dict(self._sql.all("list_milestone_project_titles")) if has_projects else {}
        milestones = [
            _milestone_from_row(row, tuple(prerequisite_ids[row["id"]]), titles.get(row["id"]))
            for row in rows
        ]
        if not any(each.code and each.done_on for each in milestones):
            return milestones
        undated = {row["id"] for row in self._sql.all("list_milestones_presumed_done")}
        return [replace(each, done_on=None) if each.id in undated else each for each in milestones]


def _milestone_from_row(row: Any, needs: tuple[int, ...], project_title: str | None) -> Milestone:  # noqa: ANN401 - untyped database row
    offsets = tuple(int(part) for part in row["offsets"].split(",") if part)
    return from_row(Milestone, row, offsets=offsets, needs=needs, project_title=project_title)


def _report_from_row(row: Any) -> MilestoneReport:  # noqa: ANN401 - untyped database row
    return from_row(MilestoneReport, row, by=row["by_person_id"])
