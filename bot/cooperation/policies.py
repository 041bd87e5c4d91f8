"""Who may see and change joint projects and the roles in them."""

from __future__ import annotations

from bot.cooperation.projects.services import load_viewer
from bot.ui.permissions import Permission
from bot.ui.policies import Condition, Policy
from bot.ui.request import Request


def _can_edit_project(request: Request, project_id: int) -> bool:
    return load_viewer(request).acts_for(request.store.projects.get(project_id).lead_id)


def _can_see_project_role(request: Request, role_id: int) -> bool:
    return load_viewer(request).may_see(request.store.projects.get_role(role_id))


def _is_project_role_party(request: Request, role_id: int) -> bool:
    return load_viewer(request).is_party(request.store.projects.get_role(role_id))


POLICIES = {
    "project": Policy(
        any_object={Permission.SEE_COOPERATION, Permission.FIND_PARTNERS},
        only_if={Permission.EDIT_PROJECTS: Condition(_can_edit_project, "project-not-yours")},
    ),
    "project_role": Policy(
        only_if={
            Permission.SEE_COOPERATION: Condition(_can_see_project_role),
            Permission.EDIT_PROJECTS: Condition(_is_project_role_party),
        }
    ),
}
