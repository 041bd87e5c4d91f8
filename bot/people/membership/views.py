"""Screens and notices about suspension, exclusion, withdrawal and readmission."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import datetime

from bot.home.menu.views import menu_button
from bot.people import callbacks
from bot.people.organisations.rules import Organisation, OrganisationStatus
from bot.people.second_approval.rules import Act, Proposal
from bot.people.second_approval.views import answers
from bot.ui.pagination import numbered
from bot.ui.screen import PAGE_SIZE, Button, Screen, Text, pages, screen


def asked(organisation: Organisation, proposal: Proposal) -> Screen:
    """Ask an organiser to confirm or drop a proposed exclusion."""
    name = organisation.particulars.short_name
    text = Text.of("exclusion-asks", name=name, reason=proposal.reason)
    return screen(text, buttons=answers(proposal))


def warning(organisation: Organisation, reason: str) -> Screen:
    """Warn representatives that their organisation's exclusion has been proposed."""
    name = organisation.particulars.short_name
    return screen(Text.of("exclusion-warning", name=name, reason=reason))


def excluded(organisation: Organisation, reason: str) -> Screen:
    name = organisation.particulars.short_name
    return screen(Text.of("exclusion-done", name=name, reason=reason), buttons=[[menu_button()]])


def applied(at: datetime) -> tuple[datetime, Text]:
    """Return (time, line) saying that the organisation applied for membership."""
    what = Text("organisation-turn-applied")
    return at, Text.of("organisation-turn", at=at, what=what, by="", why="")


def acts_on(organisation: Organisation, proposed: Collection[Act]) -> list[list[Button]]:
    """Return the organiser's button to suspend, resume or readmit, according to the status."""
    where, status = organisation.id, organisation.status
    if status is OrganisationStatus.CONFIRMED:
        return [[Button(Text("membership-suspend"), callbacks.Suspend(where))]]
    if status is OrganisationStatus.SUSPENDED:
        return [[Button(Text("membership-resume"), callbacks.Resume(where))]]
    back = [Button(Text("membership-propose-return"), callbacks.ProposeReturn(where))]
    return [] if Act.READMISSION in proposed else [back]


def leave_button(organisation: Organisation) -> list[Button]:
    """Return a row with the button to leave the cluster; [] for an inactive organisation."""
    leave = Button(Text("membership-leave"), callbacks.AskToLeave(organisation.id))
    return [leave] if organisation.is_confirmed else []


def sure_to_suspend(organisation: Organisation, reason: str) -> Text:
    name = organisation.particulars.short_name
    return Text.of("membership-suspend-sure", name=name, reason=reason)


def suspended(organisation: Organisation, reason: str) -> Screen:
    name = organisation.particulars.short_name
    text = Text.of("membership-suspended", name=name, reason=reason)
    return screen(text, buttons=[[menu_button()]])


def resumed(organisation: Organisation) -> Screen:
    """Announce that the organisation's suspension has been lifted."""
    text = Text.of("membership-resumed", name=organisation.particulars.short_name)
    return screen(text, buttons=[[menu_button()]])


def sure_to_leave(organisation: Organisation) -> Screen:
    yes = Button(Text("membership-leave-yes"), callbacks.LeaveCluster(organisation.id))
    back = Button(Text("form-back"), callbacks.OpenCard(organisation.id))
    text = Text.of("membership-leave-sure", name=organisation.particulars.short_name)
    return screen(text, buttons=[[yes], [back]])


def left(organisation: Organisation, by: str) -> Screen:
    text = Text.of("membership-left", name=organisation.particulars.short_name, by=by)
    return screen(text, buttons=[[menu_button()]])


def asked_to_return(organisation: Organisation, proposal: Proposal) -> Screen:
    """Ask an organiser to confirm or drop a proposed readmission."""
    text = Text.of("membership-return-asks", name=organisation.particulars.short_name)
    return screen(text, buttons=answers(proposal))


def returned(organisation: Organisation) -> Screen:
    text = Text.of("membership-returned", name=organisation.particulars.short_name)
    return screen(text, buttons=[[menu_button()]])


def absent_button() -> Button:
    return Button(Text("membership-absent"), callbacks.OpenAbsent(0))


def absent(found: Sequence[Organisation], page: int) -> Screen:
    """Show a page of suspended, excluded and withdrawn organisations.

    Pass more than `PAGE_SIZE` organisations to signal that there is a next page.
    """
    if not found:
        return screen(Text("membership-none-absent"), buttons=[[menu_button()]])
    shown = found[:PAGE_SIZE]
    lines = [
        Text.of(
            "membership-absent-line",
            name=each.particulars.short_name,
            status=Text(f"organisation-status-{each.status}"),
        )
        for each in shown
    ]
    callbacks_ = [callbacks.OpenParticipant(each.id) for each in shown]
    said, rows = numbered(lines, callbacks_, first=page * PAGE_SIZE + 1)
    turn = pages(page, is_more=len(found) > PAGE_SIZE, to=callbacks.OpenAbsent)
    return screen(Text("membership-absent-list"), said, buttons=[*rows, turn, [menu_button()]])
