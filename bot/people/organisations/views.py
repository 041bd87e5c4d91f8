"""The card of an organisation, those who act for it, and its history."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import asdict
from datetime import date, datetime

from bot.home.menu.views import menu_button
from bot.people.applications.applying.views import another_button
from bot.people.organisations.rules import Authority, Basis, Change, Organisation, Representative
from bot.ui.presses import Press
from bot.ui.screen import Button, Screen, Tappable, Text, screen
from bot.ui.typed.contacts import shown_phone


class OpenMine(Press, tag="go"):
    """My organisation, or my application for one."""


class OpenCard(Press, tag="gc"):
    organisation_id: int


class OpenRepresentatives(Press, tag="gr"):
    organisation_id: int


class OpenMandate(Press, tag="gm"):
    """One representative, and what can be done about the mandate."""

    organisation_id: int
    representative_id: int


class OpenHistory(Press, tag="gh"):
    organisation_id: int


class AskToHandOver(Press, tag="gq"):
    organisation_id: int
    representative_id: int


class HandOver(Press, tag="gv"):
    organisation_id: int
    representative_id: int


class TellNeeds(Press, tag="gn"):
    """Say what the organisation needs from others."""

    organisation_id: int


def needs_button(organisation: Organisation) -> Button:
    return Button(Text("organisation-needs"), TellNeeds(organisation.id))


def several(organisations: Sequence[Organisation]) -> Screen:
    buttons = [
        [Button(Text.of("as-is", text=o.particulars.short_name), OpenCard(o.id))]
        for o in organisations
    ]
    return screen(
        Text("organisation-which"), buttons=[*buttons, [another_button()], [menu_button()]]
    )


def card(
    organisation: Organisation,
    representatives: int,
    *,
    awaits_vote: bool,
    waiting: Sequence[Text] = (),
    acts: Sequence[Sequence[Button]] = (),
) -> Screen:
    """Show an organisation to its representatives; `acts` are what the reader may do about it."""
    vote = [Text("proposal-open-vote")] if awaits_vote else []
    people = Button(
        Text.of("organisation-representatives", count=representatives),
        OpenRepresentatives(organisation.id),
    )
    history = Button(Text("organisation-history"), OpenHistory(organisation.id))
    rows = [[people, history], [needs_button(organisation)], *acts, [menu_button()]]
    return screen(*card_of(organisation), *vote, *waiting, buttons=rows)


_ON_CARD = (
    "full_name",
    "inn",
    "ogrn",
    "kpp",
    "legal_form",
    "cluster_role",
    "specialisation",
    "offers",
    "needs",
    "address",
)
"""What stands on a card, in this order: what nobody has said yet is left out."""


def card_of(organisation: Organisation) -> tuple[Text, ...]:
    """Return the paragraphs with what the register says of an organisation."""
    p = organisation.particulars
    said = {**asdict(p), "legal_form": Text(f"legal-form-{p.legal_form}")}
    if p.cluster_role:
        said["cluster_role"] = Text(f"cluster-role-{p.cluster_role}")
    lines = tuple(_line(key, said[key]) for key in _ON_CARD if said[key])
    vote = Text("organisation-votes" if organisation.votes else "organisation-observes")
    head = Text.of(
        "organisation-card",
        name=p.short_name,
        status=Text(f"organisation-status-{organisation.status}"),
        vote=vote,
    )
    return head, Text.of("lines", lines=lines)


def business_of(organisation: Organisation) -> list[Text]:
    """Return the paragraph that a possible partner looks for, or none if nothing is known."""
    p = organisation.particulars
    told = (("specialisation", p.specialisation), ("offers", p.offers), ("needs", p.needs))
    lines = tuple(_line(label, said) for label, said in (*told, ("address", p.address)) if said)
    return [Text.of("lines", lines=lines)] if lines else []


def representatives(
    organisation: Organisation, found: Sequence[Representative], *, today: date
) -> Screen:
    """List the representatives; a button with the name leads to what can be done about each."""
    people = people_of(found, today=today)
    head = Text.of("organisation-people", name=organisation.particulars.short_name)
    return screen(head, *people, buttons=[*mandate_buttons(found), [_back(organisation.id)]])


def mandate_buttons(found: Sequence[Representative]) -> list[list[Button]]:
    """Return a button for each representative."""
    return [
        [Button(Text.of("as-is", text=r.name), OpenMandate(r.organisation_id, r.id))] for r in found
    ]


def people_of(found: Sequence[Representative], *, today: date) -> tuple[Text, ...]:
    """Return a paragraph for each representative."""
    return tuple(_person(r, today) for r in found)


def change(one: Change, turn: str) -> tuple[datetime, Text]:
    """Return a turn in the life of an organisation as an event of its history."""
    by = Text.of("organisation-turn-by", name=one.doer) if one.doer else ""
    why = Text.of("organisation-turn-why", reason=one.reason) if one.reason else ""
    what = Text(f"organisation-turn-{turn}")
    return one.at, Text.of("organisation-turn", at=one.at, what=what, by=by, why=why)


def history(organisation: Organisation, events: Sequence[tuple[datetime, Text]]) -> Screen:
    lines = tuple(line for _, line in events)
    head = Text.of("organisation-history-of", name=organisation.particulars.short_name)
    return screen(head, Text.of("lines", lines=lines), buttons=[[_back(organisation.id)]])


def sure_to_hand_over(organisation: Organisation, to: Representative) -> Screen:
    yes = Button(Text("organisation-hand-over-yes"), HandOver(organisation.id, to.id))
    text = Text.of(
        "organisation-hand-over-sure",
        name=to.name,
        organisation=organisation.particulars.short_name,
    )
    return screen(text, buttons=[[yes], [_back(organisation.id)]])


def vote_handed_over(organisation: Organisation, to: Representative) -> Screen:
    """Tell every representative who votes from now on."""
    text = Text.of(
        "organisation-handed-over", name=to.name, organisation=organisation.particulars.short_name
    )
    return screen(text, buttons=[[Button(Text("menu-organisation"), OpenCard(organisation.id))]])


def vote_given(organisation: Organisation) -> Screen:
    """Tell the representatives that their organisation votes from now on."""
    text = Text.of("organisation-vote-given", name=organisation.particulars.short_name)
    return screen(text, buttons=[[Button(Text("menu-organisation"), OpenCard(organisation.id))]])


def nobody_left(organisation: Organisation) -> Screen:
    """Tell the organisers that an organisation has no representative any more."""
    text = Text.of("organisation-nobody-left", name=organisation.particulars.short_name)
    return screen(text, buttons=[[menu_button()]])


def authority(held: Authority) -> Text:
    if held.basis is not Basis.PROXY:
        return Text(f"basis-{held.basis}")
    if held.number:
        return Text.of(
            "authority-proxy", number=held.number, issued=held.issued, until=held.valid_until
        )
    return Text.of("authority-proxy-unnumbered", issued=held.issued, until=held.valid_until)


def ground_of(held: Authority) -> Text:
    """Say on what ground somebody acted that day; until when it holds does not matter there."""
    if held.basis is Basis.PROXY and held.number:
        return Text.of("minutes-acts-by-number", number=held.number, issued=held.issued)
    return Text.of(f"minutes-acts-as-{held.basis}", issued=held.issued)


def _person(representative: Representative, today: date) -> Text:
    if representative.authority.basis is Basis.CONTACT:
        return _contact(representative)
    until = representative.authority.valid_until
    return Text.of(
        "organisation-person",
        name=representative.name,
        position=representative.position,
        role=Text("representative-main" if representative.is_voting else "representative-deputy"),
        phone=shown_phone(representative.phone),
        email=Tappable(representative.email),
        authority=authority(representative.authority),
        door=representative.door,
        state=_state(representative, is_over=until is not None and until < today),
    )


def _state(held: Representative, *, is_over: bool) -> Text | str:
    """Say whether an authority has run out, or waits for a check."""
    if is_over:
        return Text("authority-expired")
    return Text("authority-unchecked") if held.is_unchecked else ""


def _contact(named: Representative) -> Text:
    reached = [shown_phone(named.phone)] if named.phone else []
    if named.email:
        reached.append(Text.of("as-is", text=Tappable(named.email)))
    source = [Text.of("organisation-contact-source", source=named.source)] if named.source else []
    head = Text.of("organisation-contact", name=named.name, position=named.position)
    return Text.of("lines", lines=(head, *reached, *source))


def own(organisation: Organisation, representative: Representative, *, today: date) -> Text:
    """Say for whom a person acts, for the file of what is kept about them."""
    name = Text.of("as-is", text=organisation.particulars.full_name)
    return Text.of("lines", lines=(name, _person(representative, today)))


def _line(label: str, value: object) -> Text:
    return Text.of("form-line", label=Text(f"label-{label}"), value=value)


def _back(organisation_id: int) -> Button:
    return Button(Text("form-back"), OpenCard(organisation_id))
