"""Screens and notices about suspension, exclusion, withdrawal and readmission."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from bot.people import callbacks
from bot.people.organisations.rules import Organisation, OrganisationStatus
from bot.people.second_approval.rules import ProposalKind
from bot.ui.screen import (
    Button,
    Heading,
    Row,
    Screen,
    Table,
    Text,
    screen,
)


def membership_button(
    organisation: Organisation, proposed: Collection[ProposalKind]
) -> Button | None:
    """Return the organiser's button to suspend, resume or readmit, according to the status."""
    if {ProposalKind.SUSPENSION, ProposalKind.RESUMPTION, ProposalKind.READMISSION} & {*proposed}:
        return None
    if organisation.is_confirmed:
        suspend = callbacks.SuspendMembership(organisation.id)
        return Button(Text("membership-suspend"), suspend).as_destructive()
    if organisation.status is OrganisationStatus.SUSPENDED:
        return Button(Text("membership-resume"), callbacks.ResumeMembership(organisation.id))
    return Button(Text("membership-propose-return"), callbacks.ProposeReadmission(organisation.id))


def leave_cluster_button(organisation_id: int) -> Button:
    leave = callbacks.AskToLeaveCluster(organisation_id)
    return Button(Text("membership-leave"), leave).as_destructive()


def confirm_leave_cluster_screen(organisation: Organisation) -> Screen:
    yes = Button(Text("membership-leave-yes"), callbacks.LeaveCluster(organisation.id))
    back = Button(Text("form-back"), callbacks.ShowOrganisation(organisation.id)).as_back()
    heading = Heading(Text.of("membership-leave-sure", name=organisation.name))
    text = Text("membership-leave-sure-note")
    return screen(heading, text, buttons=[yes.as_destructive(), back])


def inactive_organisations_screen(organisations: Sequence[Organisation]) -> Screen:
    def to_row(organisation: Organisation) -> Row:
        status = Text(f"organisation-status-{organisation.status}")
        link = callbacks.ShowParticipant(organisation.id)
        return Row(organisation.name, [status], link)

    columns = ("directory-organisation", "organisation-status")
    return screen(
        Heading(Text("membership-absent-list")),
        Table(organisations, to_row, columns) if organisations else Text("membership-none-absent"),
        buttons=[Button(Text("form-back"), callbacks.ShowDirectory()).as_back()],
        source=callbacks.ShowInactiveOrganisations(),
    )
