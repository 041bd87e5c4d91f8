"""What the handlers of projects and needs share: the viewer, checks and the project's card."""

from __future__ import annotations

from collections.abc import Callable

from bot.cooperation.projects import views
from bot.cooperation.projects.rules import Project, Viewer
from bot.people.organisations.rules import Basis, Organisation
from bot.people.representatives.rules import find_representative
from bot.refusal import Refusal
from bot.roadmap.milestones.services import list_possible_owners
from bot.ui.callbacks import Callback
from bot.ui.permissions import Permission
from bot.ui.request import Request
from bot.ui.screen import Screen, Text


def load_viewer(request: Request) -> Viewer:
    organisations, own_ids = request.store.organisations, []
    for organisation in organisations.list_for_person(request.actor.id):
        people = organisations.list_representatives(organisation.id)
        mandate = find_representative(people, request.actor.id)
        if organisation.is_confirmed and mandate and mandate.authority.basis is not Basis.CONTACT:
            own_ids.append(organisation.id)
    return Viewer(tuple(own_ids), request.has_permission(Permission.MANAGE_COOPERATION))


def get_participant(request: Request, organisation_id: int) -> Organisation:
    """Return the organisation; raise Refusal unless it is active."""
    organisation = request.store.organisations.get(organisation_id)
    if not organisation.is_confirmed:
        raise Refusal("directory-missing")
    return organisation


def get_open_project(request: Request, project_id: int) -> Project:
    """Return the project; raise Refusal if it is closed."""
    project = request.store.projects.get(project_id)
    if not project.is_open:
        raise Refusal("project-closed")
    return project


def choose_organisation_screen(
    request: Request, question: Text, link: Callable[[int], Callback]
) -> Screen:
    """List the organisations that the user acts for, their own first."""
    viewer = load_viewer(request)
    choices = [each for each in list_possible_owners(request) if viewer.acts_for(each.id)]
    choices.sort(key=lambda organisation: organisation.id not in viewer.own_ids)
    return views.organisations_screen(question, choices, link)


def show_project_card(request: Request, project_id: int) -> Screen:
    store, viewer = request.store, load_viewer(request)
    project = store.projects.get(project_id)
    needs = store.needs.list_for_owner(project.lead_id)
    return views.project_screen(
        project,
        viewer,
        [need for need in needs if need.project_id == project.id],
        milestones=store.roadmap.list_for_project(project.id),
        own_names={id_: store.organisations.get(id_).details.short_name for id_ in viewer.own_ids},
        today=request.today,
    )
