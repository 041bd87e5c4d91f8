"""Screens for a representative's card and details, ended mandates and vote handovers."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, datetime

from bot.home.inquiries.views import ask_button
from bot.home.menu.views import menu_button
from bot.people import callbacks
from bot.people.applications.rules import Application
from bot.people.organisations.rules import Basis, Detail, Organisation, Representative
from bot.people.organisations.views import label_of, needs_button, people_of, stands_now
from bot.people.representatives.rules import EndedMandate, Handover
from bot.ui.feature import Task
from bot.ui.parsing.contacts import shown_phone
from bot.ui.screen import Button, Screen, Text, in_rows, screen


def details_button(representative_id: int) -> Button:
    return Button(Text("amendment-details"), callbacks.CorrectDetails(representative_id))


def their_details_button(representative_id: int) -> Button:
    return Button(Text("amendment-their-details"), callbacks.CorrectDetails(representative_id))


def details_of(holder: Representative, details: Sequence[Detail]) -> Screen:
    """Ask which of a representative's personal details to edit."""
    buttons = [
        Button(label_of(detail), callbacks.CorrectDetail(holder.id, detail)) for detail in details
    ]
    back = Button(Text("form-back"), callbacks.OpenMandate(holder.organisation_id, holder.id))
    return screen(Text("amendment-which-detail"), buttons=[*in_rows(buttons), [back]])


def written(detail: Detail, holder: Representative) -> Text:
    """Return the current value of a personal detail, formatting a phone number."""
    value: str = getattr(holder, detail)
    if detail is Detail.PHONE and value:
        return shown_phone(value)
    return Text.of("as-is", text=value)


def done(*, is_own: bool) -> Text:
    return Text("amendment-details-done" if is_own else "amendment-their-details-done")


def corrected_by_organiser(holder: Representative, detail: Detail, value: str) -> Screen:
    """Return the notice to a representative that an organiser changed a detail of theirs."""
    head, own = Text("amendment-details-by-organiser"), details_button(holder.id)
    return screen(head, stands_now(detail, value), buttons=[[own], [menu_button()]])


def welcome(organisation: Organisation, *, votes_from: datetime | None = None) -> Screen:
    """Welcome the first representative of an admitted organisation.

    `votes_from` is when its proposed voting rights begin unless approved earlier.
    """
    p = organisation.particulars
    key = "admission-welcome-votes" if organisation.votes else "admission-welcome-observes"
    vote = Text.of("admission-welcome-vote-waits", at=votes_from) if votes_from else Text(key)
    text = Text.of("admission-welcome", name=p.short_name)
    role = [Text(f"welcome-{p.cluster_role}")] if p.cluster_role else []
    needs = [] if p.needs else [[needs_button(organisation)]]
    return screen(text, *role, vote, buttons=[*needs, *_next(organisation)])


def welcome_colleague(organisation: Organisation) -> Screen:
    """Welcome a representative who has joined an existing participant."""
    text = Text.of("admission-welcome-colleague", name=organisation.particulars.short_name)
    return screen(text, buttons=_next(organisation))


def colleague_joined(organisation: Organisation, application: Application) -> Screen:
    """Return the notice to existing representatives that an applicant has joined them."""
    text = Text.of(
        "admission-colleague-joined",
        basis=application.answers["basis"],
        name=application.answers["name"],
        position=application.answers["position"],
        organisation=organisation.particulars.short_name,
    )
    return screen(text, buttons=_to(organisation))


def replacement_proposed(
    organisation: Organisation, application: Application, effective_at: datetime
) -> Screen:
    """Warn the current representatives that an applicant is about to replace them."""
    text = Text.of(
        "admission-replacement-proposed",
        name=application.answers["name"],
        organisation=organisation.particulars.short_name,
        at=effective_at,
    )
    return screen(text, buttons=[[ask_button()], [menu_button()]])


def entrusted(organisation: Organisation, application: Application) -> Screen:
    """Return the notice that the applicant now represents the organisation."""
    text = Text.of(
        "admission-entrusted",
        name=application.answers["name"],
        position=application.answers["position"],
        organisation=organisation.particulars.short_name,
    )
    return screen(text, buttons=[[menu_button()]])


def acts_for_several(name: str, served: Sequence[Organisation]) -> Screen:
    """Return the notice that the person `name` represents all of these organisations."""
    lines = tuple(Text.of("as-is", text=f"— {one.particulars.short_name}") for one in served)
    text = Text.of("admission-acts-for-several", name=name, lines=lines)
    return screen(text, buttons=[[menu_button()]])


def _next(organisation: Organisation) -> list[list[Button]]:
    return [*_to(organisation), [ask_button()]]


def _to(organisation: Organisation) -> list[list[Button]]:
    return [[Button(Text("menu-organisation"), callbacks.OpenCard(organisation.id)), menu_button()]]


def mandate(
    organisation: Organisation,
    representative: Representative,
    others: Sequence[Organisation],
    *,
    today: date,
    is_colleague: bool,
    verifier: str = "",
    acts: Sequence[Sequence[Button]] = (),
) -> Screen:
    """Return a representative's card, listing the other organisations they represent.

    `verifier_name` is who verified their authority, or "". "Back" leads a colleague to the list of
    representatives, and anyone else to the participant's card.
    """
    where = organisation.id
    home = (
        callbacks.OpenRepresentatives(where) if is_colleague else callbacks.OpenParticipant(where)
    )
    back = [Button(Text("form-back"), home)]
    return screen(
        Text.of("organisation-people", name=organisation.particulars.short_name),
        *people_of([representative], today=today),
        *([_checked(representative, verifier)] if verifier else []),
        *([_serves(others)] if others else []),
        buttons=[*acts, back],
    )


def _checked(held: Representative, verifier: str) -> Text:
    return Text.of("mandate-verified", name=verifier, at=held.verified_at)


def hand_over_button(to: Representative) -> Button:
    return Button(Text("mandate-hand-over"), callbacks.AskToHandOver(to.organisation_id, to.id))


def end_button(holder: Representative) -> Button:
    is_contact = holder.authority.basis is Basis.CONTACT
    label = Text("mandate-end-contact" if is_contact else "mandate-end")
    return Button(label, callbacks.EndMandate(holder.organisation_id, holder.id))


def whose(organisation: Organisation, representative: Representative) -> Text:
    """Name the representative and organisation whose mandate is about to be ended."""
    name = organisation.particulars.short_name
    return Text.of("mandate-whose", name=representative.name, organisation=name)


def sure_to_end(
    organisation: Organisation,
    holder: Representative,
    left: Sequence[Representative],
    *,
    reason: str,
) -> Text:
    """Say whose mandate ends, why, and who will act or vote afterwards.

    `remaining` are the other representatives, longest-serving first.
    """
    name = organisation.particulars.short_name
    return Text.of(
        "mandate-end-sure",
        name=holder.name,
        organisation=name,
        then=_after(organisation, holder, left),
        reason=reason,
    )


def _after(
    organisation: Organisation, holder: Representative, left: Sequence[Representative]
) -> Text:
    if not left:
        return Text(
            "mandate-end-leaves-no-vote" if organisation.votes else "mandate-end-leaves-none"
        )
    if holder.is_voting:
        return Text.of("mandate-end-passes-vote", name=left[0].name)
    return Text.of("mandate-end-leaves", count=len(left))


def _serves(others: Sequence[Organisation]) -> Text:
    names = ", ".join(one.particulars.short_name for one in others)
    return Text.of("mandate-serves", names=names)


def ended(organisation: Organisation, mandate_: EndedMandate, *, may_give_back: bool) -> Screen:
    """Say whose mandate ended and why, with an undo button if `can_restore`."""
    text = Text.of(
        "mandate-ended",
        name=mandate_.name,
        organisation=organisation.particulars.short_name,
        reason=mandate_.reason,
    )
    back = [Button(Text("mandate-give-back"), callbacks.GiveBack(mandate_.id))]
    return screen(text, buttons=[*([back] if may_give_back else []), [menu_button()]])


def your_mandate_ended(organisation: Organisation, mandate_: EndedMandate) -> Screen:
    name = organisation.particulars.short_name
    text = Text.of("mandate-yours-ended", organisation=name, reason=mandate_.reason)
    return screen(text, buttons=[[menu_button()]])


def given_back(organisation: Organisation, mandate_: EndedMandate) -> Screen:
    name = organisation.particulars.short_name
    text = Text.of("mandate-given-back", name=mandate_.name, organisation=name)
    return screen(text, buttons=[[menu_button()]])


def offered(organisation: Organisation, handover: Handover) -> Screen:
    """Say that the offered vote awaits the colleague's answer, with a withdraw button."""
    text = Text.of(
        "handover-offered", name=handover.taker, organisation=organisation.particulars.short_name
    )
    back = Button(Text("handover-take-back"), callbacks.TakeOfferBack(handover.id))
    return screen(text, buttons=[[back], [menu_button()]])


def asks(organisation: Organisation, handover: Handover) -> Screen:
    """Ask a colleague to accept or decline the organisation's vote."""
    text = Text.of(
        "handover-asks", name=handover.giver, organisation=organisation.particulars.short_name
    )
    take = Button(Text("handover-take"), callbacks.TakeVote(handover.id))
    decline = Button(Text("handover-decline"), callbacks.DeclineVote(handover.id))
    return screen(text, buttons=[[take], [decline], [menu_button()]])


def declined(organisation: Organisation, handover: Handover) -> Screen:
    name = organisation.particulars.short_name
    text = Text.of(
        "handover-declined", name=handover.taker, giver=handover.giver, organisation=name
    )
    return screen(text, buttons=[[menu_button()]])


def taken_back(organisation: Organisation, handover: Handover) -> Screen:
    name = organisation.particulars.short_name
    text = Text.of("handover-taken-back", giver=handover.giver, organisation=name)
    return screen(text, buttons=[[menu_button()]])


def waits(organisation: Organisation, handover: Handover) -> Task:
    """Return the recipient's task of answering an offer of the organisation's vote."""
    text = Text.of("desk-handover", name=organisation.particulars.short_name)
    return Task(None, text, Button(Text("desk-handover-open"), callbacks.OpenOffer(handover.id)))
