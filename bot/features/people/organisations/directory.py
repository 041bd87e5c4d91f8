"""The list of participants, which staff edit in its rows."""

from __future__ import annotations

from dataclasses import replace

from bot.features.home.views import menu_button
from bot.features.people import callbacks
from bot.features.people.models import Organisation, OrganisationStatus
from bot.features.people.organisations import forms, services, views
from bot.features.people.organisations.handlers import add_from_answers, show_organisation
from bot.features.people.organisations.rules import CLUSTER_ROLES
from bot.framework.forms.engine import Answers
from bot.framework.permissions import Permission
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import Button, Heading, Row, Screen, Table, Text, screen
from bot.lib.refusal import Refusal

_COLUMNS = (
    "directory-organisation",
    "label-organisation_cluster_role",
    "label-organisation_status",
    "listing-role-main",
)


routes = Routes(Permission.MANAGE, section=callbacks.ShowDirectory)


@routes.page(
    callbacks.ShowDirectory,
    permission=Permission.READ,
    path="/participants",
    command="participants",
    menu=("menu-participants", 6),
)
def show_directory(request: Request) -> Screen:
    """Staff also see former participants, at the end."""
    is_staff, people = request.actor.is_organiser, request.store.listings.list_by_organisation()
    organisations = sorted(_list_visible(request), key=lambda each: not each.is_participant)
    row = views.staff_row if is_staff else views.member_row
    totals = Text.of(
        "directory-totals",
        voting=sum(each.votes for each in organisations),
        observing=sum(each.status is OrganisationStatus.OBSERVES for each in organisations),
    )
    table = Table(
        organisations,
        lambda each: row(each, people.get(each.id, ())),
        columns=(*_COLUMNS, "directory-joined") if is_staff else _COLUMNS,
    )
    import_list = Button(Text("directory-import"), callbacks.ImportList())
    staff_buttons = [
        import_list if organisations else import_list.as_primary(),
        Button(Text("organisation-new"), callbacks.NewOrganisation()),
        Button(Text("not-joined"), callbacks.ShowNotJoined()) if organisations else None,
        Button(Text("directory-applications"), callbacks.ShowApplications()),
        Button(Text("directory-export"), callbacks.ExportParticipants()) if organisations else None,
    ]
    return screen(
        Heading(Text("directory-list")),
        totals if organisations else Text("directory-none"),
        table,
        buttons=[
            *(staff_buttons if is_staff else []),
            Button(Text("activity-log"), callbacks.ShowActivity()),
            menu_button(),
        ],
        source=callbacks.ShowDirectory(),
    )


def _list_visible(request: Request) -> list[Organisation]:
    organisations = request.store.organisations.list_all()
    return [each for each in organisations if each.is_participant or request.actor.is_organiser]


@routes.page(
    callbacks.ShowMyOrganisation,
    permission=Permission.READ,
    path="/my-organisation",
    command="organisation",
)
def show_my_organisation(request: Request) -> Screen:
    own = request.list_own_organisations()
    if not own:
        raise Refusal("organisation-not-listed")
    if len(own) == 1:
        return show_organisation(request, own[0])
    return screen(
        Heading(Text("organisation-which")),
        Table(own, lambda each: Row(each.name, link=callbacks.ShowOrganisation(each.id))),
        buttons=[menu_button()],
        source=callbacks.ShowMyOrganisation(),
    )


@routes.form(callbacks.NewOrganisation, forms.ORGANISATION_FORM, refresh=show_directory)
def submit_organisation(request: Request, answers: Answers) -> Screen:
    return add_from_answers(request, answers)


@routes.button(callbacks.SetStatus, refresh=show_directory)
def set_status(request: Request, organisation: Organisation, status: OrganisationStatus) -> Screen:
    if status is not organisation.status:
        services.set_status(request, organisation, status)
    done = Text.of("directory-changed", name=organisation.name, value=views.status_badge(status))
    return show_directory(request).prepend(done)


@routes.button(callbacks.SetClusterRole, refresh=show_directory)
def set_cluster_role(
    request: Request, organisation: Organisation, cluster_role: callbacks.ClusterRole
) -> Screen:
    if cluster_role not in CLUSTER_ROLES:
        raise Refusal("button-expired")
    details = replace(organisation.details, cluster_role=cluster_role)
    services.update_details(request, organisation, details)
    label = Text(f"cluster-role-{cluster_role}")
    done = Text.of("directory-changed", name=organisation.name, value=label)
    return show_directory(request).prepend(done)


routes.menu_entry(
    callbacks.ShowMyOrganisation(),
    "menu-organisation",
    8,
    permission=Permission.READ,
    is_hidden=lambda request: not request.list_own_organisations(),
)

FEATURE = routes.feature()
