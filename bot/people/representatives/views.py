"""Screens for a representative's card and details, ended mandates and vote handovers."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date

from bot.home.menu.views import notice_screen
from bot.people import callbacks
from bot.people.applications.rules import Application
from bot.people.organisations.rules import Organisation, Representative, RepresentativeField
from bot.people.organisations.views import (
    back_to_organisation_button,
    current_value_text,
    field_label,
    organisation_button,
    person_title,
    representative_facts,
)
from bot.people.representatives.rules import EndedMandate, Handover
from bot.ui.feature import Task
from bot.ui.parsing.phone_and_email import phone_text
from bot.ui.screen import (
    Button,
    Facts,
    Heading,
    Row,
    Screen,
    Table,
    Text,
    screen,
)


def confirm_handover_screen(organisation: Organisation, successor: Representative) -> Screen:
    """Ask the voting representative to confirm handing the vote to a colleague."""
    yes = Button(
        Text("organisation-hand-over-yes"), callbacks.HandOverVote(organisation.id, successor.id)
    )
    heading = Heading(
        Text.of("organisation-hand-over-sure", name=successor.name, organisation=organisation.name)
    )
    text = Text("organisation-hand-over-sure-note")
    return screen(
        heading, text, buttons=[yes.as_primary(), back_to_organisation_button(organisation.id)]
    )


def vote_handed_over_notice(organisation: Organisation, successor: Representative) -> Screen:
    """Announce the organisation's new voting representative."""
    names = {"organisation": organisation.name, "name": successor.name}
    return notice_screen("organisation-handed-over", organisation_button(organisation), **names)


def edit_own_details_button(representative_id: int) -> Button:
    return Button(Text("amendment-details"), callbacks.ChoosePersonalDetail(representative_id))


def choose_detail_screen(holder: Representative, details: Sequence[RepresentativeField]) -> Screen:
    """Ask which of a representative's personal details to edit."""
    buttons = [
        Button(field_label(detail), callbacks.EditPersonalDetail(holder.id, detail)).as_option()
        for detail in details
    ]
    back = Button(
        Text("form-back"), callbacks.ShowMandate(holder.organisation_id, holder.id)
    ).as_back()
    heading = Heading(Text("amendment-which-detail"))
    return screen(heading, Text("amendment-which-detail-note"), buttons=[*buttons, back])


def detail_value_text(detail: RepresentativeField, holder: Representative) -> Text:
    """Return the current value of a personal detail, formatting a phone number."""
    value: str | None = getattr(holder, detail)
    if detail is RepresentativeField.PHONE and value:
        return phone_text(value)
    return Text.of("as-is", text=value)


def detail_edited_notice(holder: Representative, detail: RepresentativeField, value: str) -> Screen:
    """Return the notice to a representative that an organiser changed a detail of theirs."""
    notice = notice_screen("amendment-details-by-organiser", edit_own_details_button(holder.id))
    return notice.append(current_value_text(detail, value))


def representatives_replaced_notice(organisation: Organisation, application: Application) -> Screen:
    """Return the notice that the applicant now represents the organisation."""
    name, position = application.answers["name"], application.answers.get("position") or None
    return notice_screen(
        "review-assigned", name=name, organisation=organisation.name, position=position
    )


def representative_screen(
    organisation: Organisation,
    representative: Representative,
    other_organisations: Sequence[Organisation],
    *,
    today: date,
    is_colleague: bool,
    verifier_name: str = "",
    actions: Sequence[Button | None] = (),
) -> Screen:
    """Return a representative's card, listing the other organisations they represent.

    `verifier_name` is who verified their authority, if known. "Back" leads a colleague to the list
    of representatives, and anyone else to the participant's card.
    """
    verified = Text.of(
        "mandate-verified", name=verifier_name or None, at=representative.verified_at
    )
    other_names = ", ".join(other.name for other in other_organisations)
    facts = {
        "directory-organisation": organisation.name,
        **representative_facts(representative, today),
        "mandate-serves": other_names or None,
    }
    back_to = callbacks.ShowRepresentatives if is_colleague else callbacks.ShowParticipant
    back = Button(Text("form-back"), back_to(organisation.id)).as_back()
    return screen(
        Heading(person_title(representative)),
        Facts(facts),
        verified if representative.verified_at else None,
        buttons=[*actions, back],
        source=callbacks.ShowMandate(organisation.id, representative.id),
    )


def end_mandate_warning(
    organisation: Organisation,
    holder: Representative,
    remaining: Sequence[Representative],
    *,
    reason: str,
) -> Text:
    """Say whose mandate ends, why, and who will act or vote afterwards.

    `remaining` are the other representatives, longest-serving first.
    """
    name = organisation.name
    if not remaining:
        key = "mandate-end-leaves-no-vote" if organisation.votes else "mandate-end-leaves-none"
        then = Text(key)
    elif holder.is_voting:
        then = Text.of("mandate-end-passes-vote", name=remaining[0].name)
    else:
        then = Text.of("mandate-end-leaves", count=len(remaining))
    return Text.of(
        "mandate-end-sure", name=holder.name, organisation=name, then=then, reason=reason
    )


def mandate_ended_notice(
    organisation: Organisation, mandate: EndedMandate, *, can_restore: bool
) -> Screen:
    """Say whose mandate ended and why, with an undo button if `can_restore`."""
    names = {"name": mandate.name, "organisation": organisation.name}
    notice = notice_screen("mandate-ended", **names, reason=mandate.reason)
    restore = Button(Text("mandate-give-back"), callbacks.RestoreMandate(mandate.id))
    return notice.prepend_buttons(restore) if can_restore else notice


def mandate_restored_notice(
    organisation: Organisation, mandate: EndedMandate, people: Sequence[Representative]
) -> Screen:
    """Say who is back, who belongs to the organisation now, and who is its main representative."""
    notice = notice_screen("mandate-given-back", name=mandate.name, organisation=organisation.name)
    lines = [
        Text.of("mandate-main" if person.is_voting else "mandate-has-access", name=person.name)
        for person in people
        if person.has_account
    ]
    return notice.append(Table(lines, Row))


def readmission_offer(organisation: Organisation, mandate: EndedMandate) -> Screen:
    restore = Button(Text("mandate-readmit"), callbacks.RestoreMandate(mandate.id))
    return notice_screen(
        "mandate-came-earlier", restore, name=mandate.name, organisation=organisation.name
    )


def outgoing_handover_screen(organisation: Organisation, handover: Handover) -> Screen:
    """Say that the offered vote awaits the colleague's answer, with a withdraw button."""
    withdraw = Button(Text("handover-undo"), callbacks.WithdrawHandover(handover.id))
    return notice_screen(
        "handover-offered", withdraw, name=handover.to_name, organisation=organisation.name
    )


def incoming_handover_screen(organisation: Organisation, handover: Handover) -> Screen:
    """Ask a colleague to accept or decline the organisation's vote."""
    accept = Button(Text("handover-take"), callbacks.AcceptHandover(handover.id)).as_primary()
    decline = Button(Text("handover-decline"), callbacks.DeclineHandover(handover.id))
    return notice_screen(
        "handover-asks", accept, decline, name=handover.from_name, organisation=organisation.name
    )


def handover_task(organisation: Organisation, handover: Handover) -> Task:
    """Return the recipient's task of answering an offer of the organisation's vote."""
    text = Text.of("task-handover", name=organisation.name)
    return Task(None, text, Button(Text("task-handover-open"), callbacks.ShowHandover(handover.id)))
