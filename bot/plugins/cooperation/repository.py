"""Links between participants, and joint projects with their participants."""

from __future__ import annotations

import json
from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import asdict
from typing import Any

from bot.features.people.models import OrganisationStatus
from bot.features.people.organisations.rules import name_sort_key
from bot.features.roadmap.models import ActionItem
from bot.framework.records.models import SearchEntry, Void
from bot.plugins.cooperation.models import Link, Project
from storage.sql import Repository, from_row


class LinkRepository(Repository):
    def add(self, link: Link) -> int:
        return int(self._sql.value("insert_link", **asdict(link)))

    def update(self, link: Link) -> None:
        self._sql.change("update_link", **asdict(link))

    def delete(self, link_id: int) -> None:
        self._sql.change("delete_link", id=link_id)

    def find(self, link_id: int) -> Link | None:
        return self._sql.find("find_link", Link, id=link_id)

    def list_with(self, first_id: int, second_id: int) -> list[Link]:
        """Return two organisations' links that have not ended, also those with a former member."""
        return self._sql.list_of("list_links_of_two", Link, first_id=first_id, second_id=second_id)

    def list_current(self) -> list[Link]:
        """Return the links between participants that have not ended, by their sides' names."""
        return sorted(
            self._sql.list_of("list_current_links", Link),
            key=lambda link: (name_sort_key(link.supplier_name), name_sort_key(link.customer_name)),
        )

    def list_old_subjects(self) -> list[tuple[int, str]]:
        """Return (link id, subject) for each subject that an edit has replaced."""
        return [(link_id, subject) for link_id, subject in self._sql.all("list_old_link_subjects")]


class ProjectRepository(Repository):
    def add(self, project: Project) -> int:
        project_id = int(self._sql.value("insert_project", **_columns(project)))
        self._add_participants(project_id, project)
        return project_id

    def update(self, project: Project) -> None:
        self._sql.change("update_project", **_columns(project))
        self._sql.change("delete_present_project_participants", id=project.id)
        self._add_participants(project.id, project)

    def _add_participants(self, project_id: int, project: Project) -> None:
        ids = json.dumps(list(project.ticked))
        self._sql.change("insert_project_participants", id=project_id, ids=ids)

    def delete(self, project_id: int) -> None:
        self._sql.change("delete_project_participants", id=project_id)
        self._sql.change("delete_project", id=project_id)

    def list_milestones(self, project_id: int) -> list[ActionItem]:
        """Return a project's milestones by due date, except cancelled ones."""
        return self._sql.list_of("list_project_milestones", ActionItem, project_id=project_id)

    def has_milestones(self, project_id: int) -> bool:
        """Return whether a project has any milestone, even a cancelled one."""
        return bool(self._sql.value("has_project_milestones", id=project_id))

    def find(self, project_id: int) -> Project | None:
        projects = self._to_projects(self._sql.all("find_project", id=project_id))
        return projects[0] if projects else None

    def list_all(self) -> list[Project]:
        """Return all projects by priority, then oldest first; closed ones come last."""
        return self._to_projects(self._sql.all("list_projects"))

    def list_without_lead(self) -> list[Project]:
        """Return the open projects whose lead has left the cluster, without their participants."""
        rows = self._sql.all("list_projects_without_lead")
        return [from_row(Project, row, ticked={}, former={}) for row in rows]

    def list_ids_with_changed_partners(self) -> set[int]:
        """Return the projects that somebody has joined or left since they were created."""
        return {row[0] for row in self._sql.all("list_projects_with_changed_partners")}

    def _to_projects(self, rows: Sequence[Any]) -> list[Project]:
        """Build projects from their rows, loading all their participants with one query."""
        ticked: dict[int, dict[int, str]] = defaultdict(dict)
        former: dict[int, dict[int, str]] = defaultdict(dict)
        ids = json.dumps([row["id"] for row in rows])
        participants = self._sql.all("list_project_participants", ids=ids)
        for participant in sorted(participants, key=lambda row: name_sort_key(row["short_name"])):
            names = former if participant["status"] == OrganisationStatus.FORMER else ticked
            names[participant["project_id"]][participant["id"]] = participant["short_name"]
        return [
            from_row(Project, row, ticked=ticked[row["id"]], former=former[row["id"]])
            for row in rows
        ]

    def list_search_entries(self) -> Iterator[SearchEntry]:
        for project_id, title, *lines, void in self._sql.all("list_searched_projects"):
            yield SearchEntry(project_id, title, lines, void=Void.from_column(void), names=title)


def _columns(project: Project) -> dict[str, object]:
    return {
        name: value for name, value in vars(project).items() if name not in {"ticked", "former"}
    }
