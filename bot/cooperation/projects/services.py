"""What links, needs and projects share: whom the user acts for, checks and a project's card."""

from __future__ import annotations

from collections.abc import Iterable

from bot.cooperation import callbacks
from bot.cooperation.links.rules import Party
from bot.cooperation.projects import views
from bot.cooperation.projects.rules import Project, Viewer
from bot.people.models import Organisation
from bot.refusal import Refusal
from bot.ui.request import Request
from bot.ui.screen import Screen


def load_viewer(request: Request) -> Viewer:
    return Viewer(tuple(request.list_acting_ids()), request.actor.is_organiser)


def notify_organisations(
    request: Request, organisation_ids: Iterable[int], notice: Screen, *, kind: str, key: str
) -> None:
    """Queue a notice for everybody listed for those that are participants, except the user."""
    for organisation_id in organisation_ids:
        if request.store.organisations.get(organisation_id).is_participant:
            request.notify_representatives(
                organisation_id, notice, kind=kind, key=key, exclude_id=request.actor.id
            )


def get_participant(request: Request, organisation_id: int) -> Organisation:
    """Return the organisation; raise Refusal unless it is active."""
    organisation = request.store.organisations.get(organisation_id)
    if not organisation.is_participant:
        raise Refusal("directory-missing")
    return organisation


def get_open_project(request: Request, project_id: int) -> Project:
    """Return the project; raise Refusal if it is closed."""
    project = request.store.projects.get(project_id)
    if not project.is_open:
        raise Refusal("project-closed")
    return project


def list_managed_parties(request: Request) -> list[Party]:
    """Return the organisations that the user acts for, their own first."""
    viewer = load_viewer(request)
    parties = [party for party in request.store.links.list_parties() if viewer.acts_for(party.id)]
    return sorted(parties, key=lambda party: party.id not in viewer.own_ids)


def show_project_card(request: Request, project_id: int) -> Screen:
    store, viewer = request.store, load_viewer(request)
    project = store.projects.get(project_id)
    needs = store.needs.list_for_owners([project.lead_id])
    return views.project_screen(
        project,
        viewer,
        [need for need in needs if need.project_id == project.id],
        milestones=store.roadmap.list_for_project(project.id),
        own_names={id_: store.organisations.get(id_).details.short_name for id_ in viewer.own_ids},
        today=request.today,
    )


def show_project(request: Request, callback: callbacks.ProjectCallback) -> Screen:
    return show_project_card(request, callback.project_id)
