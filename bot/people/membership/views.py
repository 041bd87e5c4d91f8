"""Screens and notices about suspension, exclusion, withdrawal and readmission."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import datetime

from bot.home.menu.views import menu_button
from bot.people import callbacks
from bot.people.organisations.rules import Organisation, OrganisationStatus
from bot.people.second_approval.rules import Proposal, ProposalKind
from bot.people.second_approval.views import approval_buttons
from bot.ui.screen import (
    Button,
    Heading,
    Row,
    Screen,
    Table,
    Text,
    screen,
)


def exclusion_approval_notice(organisation: Organisation, proposal: Proposal) -> Screen:
    """Ask an organiser to confirm or drop a proposed exclusion."""
    heading = Heading(Text.of("exclusion-asks", name=organisation.name))
    text = Text.of("exclusion-asks-note", reason=proposal.reason)
    return screen(heading, text, buttons=approval_buttons(proposal))


def exclusion_warning_notice(organisation: Organisation, reason: str) -> Screen:
    """Warn representatives that their organisation's exclusion has been proposed."""
    heading = Heading(Text.of("exclusion-warning", name=organisation.name))
    return screen(heading, Text.of("exclusion-warning-note", reason=reason))


def excluded_notice(organisation: Organisation, reason: str) -> Screen:
    heading = Heading(Text.of("exclusion-done", name=organisation.name))
    return screen(heading, Text.of("exclusion-done-note", reason=reason), buttons=[menu_button()])


def application_history_entry(sent_at: datetime) -> tuple[datetime, Text]:
    """Return (time, line) saying that the organisation applied for membership."""
    event = Text("history-applied")
    return sent_at, Text.of("history", at=sent_at, what=event, by="", why="")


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


def confirm_suspension_text(organisation: Organisation, reason: str) -> Text:
    name = organisation.name
    return Text.of("membership-suspend-sure", name=name, reason=reason)


def suspension_warning_notice(organisation: Organisation, reason: str) -> Screen:
    heading = Heading(Text.of("suspension-warning", name=organisation.name))
    return screen(heading, Text.of("exclusion-warning-note", reason=reason))


def suspended_notice(organisation: Organisation, reason: str) -> Screen:
    heading = Heading(Text.of("membership-suspended", name=organisation.name))
    text = Text.of("membership-suspended-note", reason=reason)
    return screen(heading, text, buttons=[menu_button()])


def resumed_notice(organisation: Organisation) -> Screen:
    """Announce that the organisation's suspension has been lifted."""
    heading = Heading(Text.of("membership-resumed", name=organisation.name))
    return screen(heading, Text("membership-resumed-note"), buttons=[menu_button()])


def confirm_leave_cluster_screen(organisation: Organisation) -> Screen:
    yes = Button(Text("membership-leave-yes"), callbacks.LeaveCluster(organisation.id))
    back = Button(Text("form-back"), callbacks.ShowOrganisation(organisation.id)).as_back()
    heading = Heading(Text.of("membership-leave-sure", name=organisation.name))
    text = Text("membership-leave-sure-note")
    return screen(heading, text, buttons=[yes.as_destructive(), back])


def left_cluster_notice(organisation: Organisation, representative_name: str | None) -> Screen:
    heading = Heading(Text.of("membership-left", name=organisation.name))
    text = Text.of("membership-left-note", by=representative_name)
    return screen(heading, text, buttons=[menu_button()])


def readmission_approval_notice(organisation: Organisation, proposal: Proposal) -> Screen:
    """Ask an organiser to confirm or drop a proposed readmission."""
    heading = Heading(Text.of("membership-return-asks", name=organisation.name))
    return screen(heading, buttons=approval_buttons(proposal))


def readmitted_notice(organisation: Organisation) -> Screen:
    heading = Heading(Text.of("membership-returned", name=organisation.name))
    return screen(heading, Text("membership-returned-note"), buttons=[menu_button()])


def inactive_organisations_button() -> Button:
    return Button(Text("membership-absent"), callbacks.ShowInactiveOrganisations())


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
