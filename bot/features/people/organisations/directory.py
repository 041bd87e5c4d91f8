"""The list of participants, which staff edit in its rows."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.features.home.views import menu_button
from bot.features.people import callbacks
from bot.features.people.labels import CLUSTER_ROLE_LABELS
from bot.features.people.models import Organisation, OrganisationStatus
from bot.features.people.organisations import forms, services, views
from bot.features.people.organisations.handlers import add_from_answers, show_organisation
from bot.features.people.organisations.rules import CLUSTER_ROLES
from bot.framework.feature import MenuSection
from bot.framework.forms.engine import Answers
from bot.framework.permissions import Permission
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import Button, Column, Heading, Row, Screen, Table, Text, screen
from bot.lib.refusal import Refusal

_COLUMNS = [
    Column(Text("directory-organisation")),
    Column(Text("label-organisation_cluster_role")),
    Column(Text("label-organisation_status")),
    Column(Text("listing-role-main"), is_main=False),
]


routes = Routes(Permission.MANAGE, section=callbacks.ShowDirectory)
routes.tab(
    MenuSection.PARTICIPANTS,
    callbacks.ShowDirectory(),
    "menu-participants",
    1,
    permission=Permission.READ,
)


@routes.page(
    callbacks.ShowDirectory,
    permission=Permission.READ,
    path="/participants",
    command="participants",
)
def show_directory(request: Request) -> Screen:
    """List the participants. Staff also see the former ones, at the end."""
    is_staff = request.actor.is_organiser
    people = request.store.listings.list_by_organisation()
    everybody = request.store.organisations.list_all()
    organisations = [organisation for organisation in everybody if organisation.is_participant]
    columns = list(_COLUMNS)
    buttons = []
    if is_staff:
        organisations += [
            organisation for organisation in everybody if not organisation.is_participant
        ]
        columns.append(Column(Text("directory-joined"), is_main=False))
        buttons = _staff_buttons(is_empty=not organisations)
    buttons += [Button(Text("activity-log"), callbacks.ShowActivity()), menu_button()]

    def to_row(organisation: Organisation) -> Row:
        listings = people.get(organisation.id, ())
        if is_staff:
            return views.staff_row(organisation, listings)
        return views.member_row(organisation, listings)

    return screen(
        Heading(Text("directory-list")),
        _describe_totals(organisations),
        Table(organisations, to_row, columns=columns),
        buttons=buttons,
        source=callbacks.ShowDirectory(),
    )


def _describe_totals(organisations: Sequence[Organisation]) -> Text:
    if not organisations:
        return Text("directory-none")
    statuses = [organisation.status for organisation in organisations]
    return Text.of(
        "directory-totals",
        voting=statuses.count(OrganisationStatus.VOTES),
        observing=statuses.count(OrganisationStatus.OBSERVES),
    )


def _staff_buttons(*, is_empty: bool) -> list[Button]:
    import_list = Button(Text("directory-import"), callbacks.ImportList())
    add = Button(Text("organisation-new"), callbacks.NewOrganisation())
    applications = Button(Text("directory-applications"), callbacks.ShowApplications())
    if is_empty:
        return [import_list.as_primary(), add, applications]
    not_joined = Button(Text("not-joined"), callbacks.ShowNotJoined())
    export = Button(Text("directory-export"), callbacks.ExportParticipants())
    return [import_list, add, not_joined, applications, export]


@routes.page(
    callbacks.ShowMyOrganisation,
    permission=Permission.READ,
    path="/my-organisation",
    command="organisation",
)
def show_my_organisation(request: Request) -> Screen:
    organisations = request.list_own_organisations()
    if not organisations:
        raise Refusal("organisation-not-listed")
    if len(organisations) == 1:
        return show_organisation(request, organisations[0])

    def to_row(organisation: Organisation) -> Row:
        return Row(organisation.name, link=callbacks.ShowOrganisation(organisation.id))

    return screen(
        Heading(Text("organisation-which")),
        Table(organisations, to_row),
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
    label = CLUSTER_ROLE_LABELS[cluster_role]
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
