"""Handlers by which organisations join and leave projects. Both sides agree to every role."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from dataclasses import replace
from functools import partial

from bot.cooperation import callbacks
from bot.cooperation.needs.views import project_button
from bot.cooperation.picker import OrganisationPicker
from bot.cooperation.projects import forms, views
from bot.cooperation.projects.rules import DAILY_QUOTA, Ending, ProjectRole, RoleState
from bot.cooperation.projects.services import (
    get_open_project,
    get_participant,
    load_viewer,
    notify_organisations,
    show_project,
    show_project_card,
)
from bot.refusal import Refusal
from bot.ui.feature import Feature, FormRoute, FreeMessage, Route, Task, always_send, id_from_key
from bot.ui.forms.engine import Draft
from bot.ui.forms.services import open_form
from bot.ui.forms.subjects import ids_by_type, pack_ids, unpack_ids
from bot.ui.permissions import Permission
from bot.ui.request import Context, Request
from bot.ui.screen import Screen, Text

ROLE_PROPOSED = "project role proposed"
PROJECT_CHANGED = "project changed"


def show_roles(request: Request, callback: callbacks.ShowProjectRoles) -> Screen:
    return views.roles_screen(request.store.projects.get(callback.project_id), load_viewer(request))


def show_role(request: Request, callback: callbacks.ShowProjectRole) -> Screen:
    role = request.store.projects.get_role(callback.project_role_id)
    return views.role_screen(role, load_viewer(request))


def choose_invitee(
    request: Request, callback: callbacks.ChooseProjectInvitee, message: FreeMessage | None = None
) -> Screen:
    project = get_open_project(request, callback.project_id)
    parties = request.store.links.list_parties()
    return OrganisationPicker(
        question=Text("project-choose-invitee"),
        choices=[party for party in parties if not project.find_role(party.id)],
        link=partial(callbacks.InviteToProject, project.id),
        choose=start_proposal,
        source=callback,
        back=project_button(project.id).as_back(),
    ).show(request, message)


def _check_may_propose(request: Request, subject: int) -> None:
    project_id, organisation_id = unpack_ids(subject)
    organisation = get_participant(request, organisation_id)
    if get_open_project(request, project_id).find_role(organisation.id):
        raise Refusal("project-role-exists", name=organisation.details.short_name)


def _check_may_ask_to_join(request: Request, subject: int) -> None:
    project_id, organisation_id = unpack_ids(subject)
    if organisation_id not in load_viewer(request).own_ids:
        raise Refusal("organisation-contact-only")
    _check_may_propose(request, subject)
    if not request.store.projects.get(project_id).has_active_lead:
        raise Refusal("project-no-lead")


def start_proposal(
    request: Request, callback: callbacks.InviteToProject | callbacks.AskToJoinProject
) -> Screen:
    """Ask for the role in an invitation or in a request to join."""
    subject = pack_ids(callback.project_id, callback.organisation_id)
    if isinstance(callback, callbacks.InviteToProject):
        _check_may_propose(request, subject)
        return open_form(request, forms.INVITATION_FORM, subject_id=subject)
    _check_may_ask_to_join(request, subject)
    return open_form(request, forms.JOIN_FORM, subject_id=subject)


def submit_proposal(request: Request, draft: Draft) -> Screen:
    """Save an invitation or a request to join, and ask the other side."""
    is_invitation = draft.form == forms.INVITATION_FORM.name
    project_id, organisation_id = unpack_ids(draft.subject)
    state = RoleState.INVITED if is_invitation else RoleState.REQUESTED
    role = request.store.projects.add_role(
        project_id, organisation_id, description=draft.answers["text"], state=state
    )
    sender_id = role.lead_id if is_invitation else organisation_id
    request.use_daily_quota(ROLE_PROPOSED, f"{sender_id}:{role.asked_id}", DAILY_QUOTA)
    _audit(request, role)
    notice = views.role_notice(role)
    request.notify_representatives(role.asked_id, notice, kind=ROLE_PROPOSED, key=str(role.id))
    organisations = request.store.organisations
    if bool(organisations.filter_answering([role.asked_id], request.app.channels)):
        key = "project-asked"
    elif is_invitation and load_viewer(request).manages_all:
        key = "project-unheard-organiser"
    else:
        key = f"project-unheard-{state}"
    receipt = Text.of(key, name=role.organisation_name if is_invitation else role.lead_name)
    return show_project_card(request, project_id).prepend(receipt)


def answer_proposal(request: Request, callback: callbacks.ProjectRoleCallback) -> Screen:
    role, viewer = request.store.projects.get_role(callback.project_role_id), load_viewer(request)
    if not viewer.may_answer(role):
        raise Refusal("project-role-outdated")
    is_confirmed = isinstance(callback, callbacks.ConfirmProjectRole)
    state = RoleState.CONFIRMED if is_confirmed else RoleState.DECLINED
    return _change_state(request, replace(role, state=state), event=state)


def _get_role_to_end(request: Request, role_id: int) -> tuple[ProjectRole, Ending]:
    role, viewer = request.store.projects.get_role(role_id), load_viewer(request)
    if not viewer.may_end(role):
        raise Refusal("project-role-outdated")
    return role, viewer.ending_of(role)


def ask_to_end_role(request: Request, callback: callbacks.AskToEndProjectRole) -> Screen:
    return views.confirm_end_screen(*_get_role_to_end(request, callback.project_role_id))


def end_role(request: Request, callback: callbacks.EndProjectRole) -> Screen:
    role, ending = _get_role_to_end(request, callback.project_role_id)
    return _change_state(request, replace(role, state=RoleState.ENDED), event=ending)


def make_lead(request: Request, callback: callbacks.MakeProjectLead) -> Screen:
    """Hand the project over; the former lead stays a participant."""
    projects = request.store.projects
    role = projects.get_role(callback.project_role_id)
    if not load_viewer(request).may_make_lead(role):
        raise Refusal("project-role-outdated")
    projects.update(replace(projects.get(role.project_id), lead_id=role.organisation_id))
    key = request.audit(
        "project handed over", project=role.project_id, organisation=role.organisation_id
    )
    _notify_parties(request, role, views.role_notice(projects.get_role(role.id)), key)
    return show_project_card(request, role.project_id)


def _change_state(request: Request, role: ProjectRole, *, event: RoleState | Ending) -> Screen:
    role = request.store.projects.update_role(role)
    _notify_parties(request, role, views.role_notice(role, event), _audit(request, role))
    return views.role_screen(role, load_viewer(request))


def _audit(request: Request, role: ProjectRole) -> str:
    ids = {"project": role.project_id, "organisation": role.organisation_id}
    return request.audit("project role", **ids, state=role.state)


def _notify_parties(request: Request, role: ProjectRole, notice: Screen, key: str) -> None:
    parties = (role.lead_id, role.organisation_id)
    notify_organisations(request, parties, notice, kind=PROJECT_CHANGED, key=key)


def list_organisation_tasks(
    context: Context, organisation_ids: Collection[int]
) -> Iterator[tuple[int, Task]]:
    for role in context.store.projects.list_roles_to_answer(organisation_ids):
        yield role.asked_id, views.role_task(role)


def list_tasks(request: Request) -> list[Task]:
    """List the proposals to answer. Organisers stand in for a lead that cannot be reached."""
    projects, viewer = request.store.projects, load_viewer(request)
    roles = projects.list_roles_to_answer(viewer.own_ids)
    if viewer.manages_all:
        asked = projects.list_requests()
        lead_ids = {role.lead_id for role in asked}
        answering_ids = request.store.organisations.filter_answering(lead_ids, request.app.channels)
        roles += [role for role in asked if role.lead_id not in answering_ids]
    return [*map(views.role_task, dict.fromkeys(roles))]


def is_proposal_pending(context: Context, person_id: int, key: str) -> bool:
    role = context.store.projects.get_role(id_from_key(key))
    return role.is_pending and context.is_listed_for(person_id, role.asked_id)


def _show_subject(request: Request, subject: int) -> Screen:
    return show_project_card(request, unpack_ids(subject)[0])


_role_route = partial(Route, permission=Permission.EDIT_PROJECTS, refresh=show_role)
_proposal_form = partial(
    FormRoute,
    submit=submit_proposal,
    refresh=_show_subject,
    subject=ids_by_type("project", "organisation"),
)

FEATURE = Feature(
    routes=(
        Route(callbacks.ShowProjectRoles, show_roles, Permission.READ),
        Route(callbacks.ShowProjectRole, show_role, Permission.READ),
        Route(callbacks.ChooseProjectInvitee, choose_invitee, Permission.EDIT_PROJECTS),
        Route(callbacks.InviteToProject, start_proposal, Permission.EDIT_PROJECTS, show_project),
        Route(callbacks.AskToJoinProject, start_proposal, Permission.ACT_AS_MEMBER, show_project),
        _role_route(callbacks.ConfirmProjectRole, answer_proposal, edit_in_place=True),
        _role_route(callbacks.DeclineProjectRole, answer_proposal, edit_in_place=True),
        Route(callbacks.AskToEndProjectRole, ask_to_end_role, Permission.EDIT_PROJECTS),
        _role_route(callbacks.EndProjectRole, end_role),
        _role_route(callbacks.MakeProjectLead, make_lead),
    ),
    forms=(
        _proposal_form(
            forms.INVITATION_FORM, Permission.EDIT_PROJECTS, precondition=_check_may_propose
        ),
        _proposal_form(
            forms.JOIN_FORM, Permission.ACT_AS_MEMBER, precondition=_check_may_ask_to_join
        ),
    ),
    text_handlers={callbacks.ChooseProjectInvitee: choose_invitee},
    tasks=(list_tasks,),
    organisation_tasks=(list_organisation_tasks,),
    before_send={ROLE_PROPOSED: is_proposal_pending, PROJECT_CHANGED: always_send},
)
