"""Who may see and change introductions, links, surveys of links and joint projects."""

from __future__ import annotations

from bot.cooperation.projects.services import load_viewer
from bot.people.policies import is_own_organisation
from bot.ui.permissions import Permission
from bot.ui.policies import Condition, Policy, has_permission
from bot.ui.request import Request


def _is_addressee(request: Request, contact_request_id: int) -> bool:
    contact_request = request.store.contact_requests.get(contact_request_id)
    return is_own_organisation(request, contact_request.organisation_id)


def _is_link_side(request: Request, link_id: int) -> bool:
    return request.store.links.get(link_id).has_side_in(request.list_acting_ids())


def _can_see_link(request: Request, link_id: int) -> bool:
    is_public = request.store.links.get(link_id).is_participant
    return is_public or request.actor.is_organiser or _is_link_side(request, link_id)


def _is_impartial_organiser(request: Request, link_id: int) -> bool:
    own_ids = request.store.organisations.list_ids_for_person(request.actor.id)
    link = request.store.links.get(link_id)
    return request.actor.is_organiser and link.is_impartial(request.actor.id, own_ids)


_IMPARTIAL_ORGANISER = Condition(_is_impartial_organiser, "links-record-not-yours")


def _can_edit_project(request: Request, project_id: int) -> bool:
    return load_viewer(request).acts_for(request.store.projects.get(project_id).lead_id)


def _can_see_project_role(request: Request, role_id: int) -> bool:
    return load_viewer(request).may_see(request.store.projects.get_role(role_id))


def _is_project_role_party(request: Request, role_id: int) -> bool:
    return load_viewer(request).is_party(request.store.projects.get_role(role_id))


POLICIES = {
    "link": Policy(
        only_if={
            Permission.READ: Condition(_can_see_link, "links-missing"),
            Permission.ACT_AS_MEMBER: Condition(_is_link_side, "links-missing"),
            Permission.SEE_NON_RESPONDERS: _IMPARTIAL_ORGANISER,
            Permission.MANAGE: _IMPARTIAL_ORGANISER,
        }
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
