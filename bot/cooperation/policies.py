"""Who may see and change introductions, links, surveys of links and joint projects."""

from __future__ import annotations

from bot.cooperation.projects.services import load_viewer
from bot.ui.permissions import Permission
from bot.ui.policies import Condition, Policy, has_permission
from bot.ui.request import Request


def _is_addressee(request: Request, contact_request_id: int) -> bool:
    contact_request = request.store.contact_requests.get(contact_request_id)
    return request.may_act_for(contact_request.organisation_id)


def _is_link_side(request: Request, link_id: int) -> bool:
    return request.store.links.get(link_id).has_side_in(request.list_acting_ids())


def _can_see_link(request: Request, link_id: int) -> bool:
    link = request.store.links.get(link_id)
    own_ids = [own.id for own in request.list_own_organisations()]
    return link.is_confirmed or request.actor.is_organiser or link.has_side_in(own_ids)


def _can_edit_project(request: Request, project_id: int) -> bool:
    return load_viewer(request).acts_for(request.store.projects.get(project_id).lead_id)


def _can_see_project_role(request: Request, role_id: int) -> bool:
    role = request.store.projects.get_role(role_id)
    own_ids = {own.id for own in request.list_own_organisations()}
    is_listed_for_party = bool(own_ids & {role.lead_id, role.organisation_id})
    return is_listed_for_party or load_viewer(request).may_see(role)


def _is_project_role_party(request: Request, role_id: int) -> bool:
    return load_viewer(request).is_party(request.store.projects.get_role(role_id))


POLICIES = {
    "link": Policy(
        any_object={Permission.MANAGE},
        only_if={
            Permission.READ: Condition(_can_see_link, "links-missing"),
            Permission.ACT_AS_MEMBER: Condition(_is_link_side, "links-missing"),
            Permission.SEE_NON_RESPONDERS: has_permission(Permission.MANAGE),
        },
    ),
    "link_survey": Policy(
        any_object={Permission.MANAGE},
        only_if={Permission.SEE_NON_RESPONDERS: has_permission(Permission.MANAGE)},
    ),
    "contact_request": Policy(
        only_if={Permission.REQUEST_CONTACTS: Condition(_is_addressee, "contact-none")}
    ),
    "project": Policy(
        any_object={Permission.READ, Permission.ACT_AS_MEMBER},
        only_if={Permission.EDIT_PROJECTS: Condition(_can_edit_project, "project-not-yours")},
    ),
    "project_role": Policy(
        only_if={
            Permission.READ: Condition(_can_see_project_role),
            Permission.EDIT_PROJECTS: Condition(_is_project_role_party),
        }
    ),
}
