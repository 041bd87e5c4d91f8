"""Joint projects and the roles of organisations in them."""

from __future__ import annotations

import json
from collections import defaultdict
from collections.abc import Collection, Mapping
from functools import partial

from bot.cooperation.projects.rules import Project, ProjectRole, RoleState
from storage.sql import Repository, from_row


class ProjectRepository(Repository):
    def add(self, lead_id: int, *, title: str, goal: str) -> int:
        """Save a project with its lead as the only participant, and return its id."""
        project_id = int(self._sql.value("insert_project", lead_id=lead_id, title=title, goal=goal))
        self.add_role(project_id, lead_id, description=None, state=RoleState.CONFIRMED)
        return project_id

    def update(self, project: Project) -> None:
        """Save everything but the roles."""
        self._sql.change("update_project", **vars(project))

    def get(self, project_id: int) -> Project:
        roles = self._sql.list_of("list_project_roles", ProjectRole, project_id=project_id)
        convert = partial(from_row, Project, roles=tuple(roles))
        return self._sql.get("get_project", convert, "project-missing", id=project_id)

    def list_all(self) -> list[Project]:
        """Return all projects with their participants: by priority, then by age, closed last."""
        roles: dict[int, list[ProjectRole]] = defaultdict(list)
        for role in self._sql.list_of("list_roles_of_all_projects", ProjectRole):
            roles[role.project_id].append(role)
        rows = self._sql.all("list_projects")
        return [from_row(Project, row, roles=tuple(roles[row["id"]])) for row in rows]

    def replace_priorities(self, priorities: Mapping[int, int]) -> None:
        """Save {project id: priority}; every other project loses its priority."""
        self._sql.change("clear_project_priorities")
        for project_id, priority in priorities.items():
            self._sql.change("update_project_priority", id=project_id, priority=priority)

    def add_role(
        self, project_id: int, organisation_id: int, *, description: str | None, state: RoleState
    ) -> ProjectRole:
        """Save a role for an organisation that has no current one in the project."""
        ids = {"project_id": project_id, "organisation_id": organisation_id}
        return self.get_role(
            self._sql.value("insert_project_role", **ids, description=description, state=state)
        )

    def update_role(self, role: ProjectRole) -> ProjectRole:
        """Save the description and state, and return the role as stored."""
        self._sql.change("update_project_role", **vars(role))
        return self.get_role(role.id)

    def get_role(self, role_id: int) -> ProjectRole:
        return self._sql.get("get_project_role", ProjectRole, "project-missing", id=role_id)

    def list_roles_to_answer(self, organisation_ids: Collection[int]) -> list[ProjectRole]:
        """Return the organisations' invitations, then the requests to join their projects."""
        ids = json.dumps(list(organisation_ids))
        return self._sql.list_of("list_project_roles_to_answer", ProjectRole, ids=ids)

    def list_requests(self) -> list[ProjectRole]:
        """Return the unanswered requests to join any project."""
        return self._sql.list_of("list_project_requests", ProjectRole)
