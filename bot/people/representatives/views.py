"""Screens for a representative's card and details, ended mandates and vote handovers."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date

from bot.home.menu.views import menu_button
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
    short_name = organisation.name
    heading = Heading(
        Text.of("organisation-hand-over-sure", name=successor.name, organisation=short_name)
    )
    text = Text("organisation-hand-over-sure-note")
    return screen(
        heading, text, buttons=[yes.as_primary(), back_to_organisation_button(organisation.id)]
    )


def vote_handed_over_notice(organisation: Organisation, successor: Representative) -> Screen:
    """Announce the organisation's new voting representative."""
    short_name = organisation.name
    heading = Heading(Text.of("organisation-handed-over", organisation=short_name))
    text = Text.of("organisation-handed-over-note", name=successor.name)
    return screen(heading, text, buttons=[organisation_button(organisation)])


def no_representatives_notice(organisation: Organisation) -> Screen:
    """Tell the organisers that an organisation has lost its last representative."""
    heading = Heading(Text.of("organisation-nobody-left", name=organisation.name))
    return screen(heading, Text("organisation-nobody-left-note"), buttons=[menu_button()])


def edit_own_details_button(representative_id: int) -> Button:
    return Button(Text("amendment-details"), callbacks.ChoosePersonalDetail(representative_id))


def edit_details_button(representative_id: int) -> Button:
    return Button(
        Text("amendment-their-details"), callbacks.ChoosePersonalDetail(representative_id)
    )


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
    heading = Heading(Text("amendment-details-by-organiser"))
    text = Text("amendment-details-by-organiser-note")
    edit = edit_own_details_button(holder.id)
    return screen(heading, text, current_value_text(detail, value), buttons=[edit, menu_button()])


def representatives_replaced_notice(organisation: Organisation, application: Application) -> Screen:
    """Return the notice that the applicant now represents the organisation."""
    heading = Heading(
        Text.of(
            "review-assigned",
            name=application.answers["name"],
            organisation=organisation.name,
        )
    )
    text = Text.of("review-assigned-note", position=application.answers.get("position") or None)
    return screen(heading, text, buttons=[menu_button()])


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

    `verifier_name` is who verified their authority, or "". "Back" leads a colleague to the list of
    representatives, and anyone else to the participant's card.
    """
    verified = Text.of("mandate-verified", name=verifier_name, at=representative.verified_at)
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
        verified if verifier_name else None,
        buttons=[*actions, back],
        source=callbacks.ShowMandate(organisation.id, representative.id),
    )


def hand_over_button(recipient: Representative) -> Button:
    callback = callbacks.AskToHandOverVote(recipient.organisation_id, recipient.id)
    return Button(Text("mandate-hand-over"), callback)


def end_mandate_button(holder: Representative) -> Button:
    label = Text("mandate-end-contact" if holder.is_contact else "mandate-end")
    return Button(
        label, callbacks.StartEndingMandate(holder.organisation_id, holder.id)
    ).as_destructive()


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
    name = organisation.name
    heading = Heading(Text.of("mandate-ended", name=mandate.name, organisation=name))
    text = Text.of("mandate-ended-note", reason=mandate.reason)
    restore = Button(Text("mandate-give-back"), callbacks.RestoreMandate(mandate.id))
    return screen(heading, text, buttons=[restore if can_restore else None, menu_button()])


def own_mandate_ended_notice(organisation: Organisation, mandate: EndedMandate) -> Screen:
    heading = Heading(Text.of("mandate-yours-ended", organisation=organisation.name))
    text = Text.of("mandate-yours-ended-note", reason=mandate.reason)
    return screen(heading, text, buttons=[menu_button()])


def mandate_restored_notice(
    organisation: Organisation, mandate: EndedMandate, people: Sequence[Representative]
) -> Screen:
    """Say who is back, who belongs to the organisation now, and who is its main representative."""
    name = organisation.name
    heading = Heading(Text.of("mandate-given-back", name=mandate.name, organisation=name))
    text = Text("mandate-given-back-note")
    lines = [
        Text.of("mandate-main" if person.is_voting else "mandate-has-access", name=person.name)
        for person in people
        if person.has_account
    ]
    return screen(heading, text, Table(lines, Row), buttons=[menu_button()])


def readmission_offer(organisation: Organisation, mandate: EndedMandate) -> Screen:
    name = organisation.name
    heading = Heading(Text.of("mandate-came-earlier", name=mandate.name, organisation=name))
    restore = Button(Text("mandate-readmit"), callbacks.RestoreMandate(mandate.id))
    return screen(heading, Text("mandate-came-earlier-note"), buttons=[restore, menu_button()])


def outgoing_handover_screen(organisation: Organisation, handover: Handover) -> Screen:
    """Say that the offered vote awaits the colleague's answer, with a withdraw button."""
    name = organisation.name
    heading = Heading(Text.of("handover-offered", name=handover.to_name, organisation=name))
    withdraw = Button(Text("handover-undo"), callbacks.WithdrawHandover(handover.id))
    return screen(heading, Text("handover-offered-note"), buttons=[withdraw, menu_button()])


def incoming_handover_screen(organisation: Organisation, handover: Handover) -> Screen:
    """Ask a colleague to accept or decline the organisation's vote."""
    name = organisation.name
    heading = Heading(Text.of("handover-asks", name=handover.from_name, organisation=name))
    text = Text("handover-asks-note")
    accept = Button(Text("handover-take"), callbacks.AcceptHandover(handover.id))
    decline = Button(Text("handover-decline"), callbacks.DeclineHandover(handover.id))
    return screen(heading, text, buttons=[accept.as_primary(), decline, menu_button()])


def handover_declined_notice(organisation: Organisation, handover: Handover) -> Screen:
    heading = Heading(Text.of("handover-declined", organisation=organisation.name))
    text = Text.of("handover-declined-note", name=handover.to_name, giver=handover.from_name)
    return screen(heading, text, buttons=[menu_button()])


def handover_withdrawn_notice(organisation: Organisation, handover: Handover) -> Screen:
    heading = Heading(Text.of("handover-undone", organisation=organisation.name))
    text = Text.of("handover-undone-note", giver=handover.from_name)
    return screen(heading, text, buttons=[menu_button()])


def handover_task(organisation: Organisation, handover: Handover) -> Task:
    """Return the recipient's task of answering an offer of the organisation's vote."""
    text = Text.of("task-handover", name=organisation.name)
    return Task(None, text, Button(Text("task-handover-open"), callbacks.ShowHandover(handover.id)))
