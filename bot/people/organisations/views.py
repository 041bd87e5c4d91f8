"""An organisation's card, representatives and history, and screens for amendments."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import asdict, replace
from datetime import date, datetime

from bot.home.menu.views import menu_button
from bot.people import callbacks
from bot.people.applications.views import another_button
from bot.people.organisations.rules import (
    Amendment,
    Authority,
    Basis,
    Change,
    Detail,
    Field,
    Organisation,
    Representative,
    value_of,
)
from bot.ui.feature import Task
from bot.ui.parsing.contacts import shown_phone
from bot.ui.screen import Button, Screen, Tappable, Text, in_rows, screen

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
"""In display order; empty fields are left out."""

LONGEST, REMEMBERED_LENGTH = 500, 60


def needs_button(organisation: Organisation) -> Button:
    return Button(Text("organisation-needs"), callbacks.TellNeeds(organisation.id))


def several(organisations: Sequence[Organisation]) -> Screen:
    """Ask a person who represents several organisations which one to open."""
    buttons = [
        [Button(Text.of("as-is", text=o.particulars.short_name), callbacks.OpenCard(o.id))]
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
    """Show an organisation's details and status to its own people."""
    vote = [Text("proposal-open-vote")] if awaits_vote else []
    people = Button(
        Text.of("organisation-representatives", count=representatives),
        callbacks.OpenRepresentatives(organisation.id),
    )
    history = Button(Text("organisation-history"), callbacks.OpenHistory(organisation.id))
    rows = [[people, history], [needs_button(organisation)], *acts, [menu_button()]]
    return screen(*card_of(organisation), *vote, *waiting, buttons=rows)


def card_of(organisation: Organisation) -> tuple[Text, ...]:
    """Return a heading with name, status and voting right, and a list of the non-empty fields."""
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
    """Return one paragraph with specialisation, offers, needs and address; [] if all empty."""
    p = organisation.particulars
    told = (("specialisation", p.specialisation), ("offers", p.offers), ("needs", p.needs))
    lines = tuple(_line(label, said) for label, said in (*told, ("address", p.address)) if said)
    return [Text.of("lines", lines=lines)] if lines else []


def representatives(
    organisation: Organisation, found: Sequence[Representative], *, today: date
) -> Screen:
    people = people_of(found, today=today)
    head = Text.of("organisation-people", name=organisation.particulars.short_name)
    return screen(head, *people, buttons=[*mandate_buttons(found), [_back(organisation.id)]])


def mandate_buttons(found: Sequence[Representative]) -> list[list[Button]]:
    """Return a row per representative, with a button that opens their mandate."""
    return [
        [Button(Text.of("as-is", text=r.name), callbacks.OpenMandate(r.organisation_id, r.id))]
        for r in found
    ]


def people_of(found: Sequence[Representative], *, today: date) -> tuple[Text, ...]:
    """Return a paragraph per person with position, contact details and authority."""
    return tuple(_person(r, today) for r in found)


def change(one: Change, turn: str) -> tuple[datetime, Text]:
    """Return (time, line) for a membership change; `label` comes from `classify_changes`."""
    by = Text.of("organisation-turn-by", name=one.doer) if one.doer else ""
    why = Text.of("organisation-turn-why", reason=one.reason) if one.reason else ""
    what = Text(f"organisation-turn-{turn}")
    return one.at, Text.of("organisation-turn", at=one.at, what=what, by=by, why=why)


def history(organisation: Organisation, events: Sequence[tuple[datetime, Text]]) -> Screen:
    lines = tuple(line for _, line in events)
    head = Text.of("organisation-history-of", name=organisation.particulars.short_name)
    return screen(head, Text.of("lines", lines=lines), buttons=[[_back(organisation.id)]])


def sure_to_hand_over(organisation: Organisation, to: Representative) -> Screen:
    """Ask the voting representative to confirm handing the vote to a colleague."""
    yes = Button(Text("organisation-hand-over-yes"), callbacks.HandOver(organisation.id, to.id))
    text = Text.of(
        "organisation-hand-over-sure",
        name=to.name,
        organisation=organisation.particulars.short_name,
    )
    return screen(text, buttons=[[yes], [_back(organisation.id)]])


def vote_handed_over(organisation: Organisation, to: Representative) -> Screen:
    """Announce the organisation's new voting representative."""
    text = Text.of(
        "organisation-handed-over", name=to.name, organisation=organisation.particulars.short_name
    )
    return screen(
        text, buttons=[[Button(Text("menu-organisation"), callbacks.OpenCard(organisation.id))]]
    )


def vote_given(organisation: Organisation) -> Screen:
    text = Text.of("organisation-vote-given", name=organisation.particulars.short_name)
    return screen(
        text, buttons=[[Button(Text("menu-organisation"), callbacks.OpenCard(organisation.id))]]
    )


def nobody_left(organisation: Organisation) -> Screen:
    """Tell the organisers that an organisation has lost its last representative."""
    text = Text.of("organisation-nobody-left", name=organisation.particulars.short_name)
    return screen(text, buttons=[[menu_button()]])


def authority(held: Authority) -> Text:
    """Name the basis of an authority, with number and dates for a power of attorney."""
    if held.basis is not Basis.PROXY:
        return Text(f"basis-{held.basis}")
    if held.number:
        return Text.of(
            "authority-proxy", number=held.number, issued=held.issued, until=held.valid_until
        )
    return Text.of("authority-proxy-unnumbered", issued=held.issued, until=held.valid_until)


def ground_of(held: Authority) -> Text:
    """Word the basis on which a person acted for the minutes, without the expiry date."""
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
    """Return the organisation's name and the person's details there, for /mydata."""
    name = Text.of("as-is", text=organisation.particulars.full_name)
    return Text.of("lines", lines=(name, _person(representative, today)))


def _line(label: str, value: object) -> Text:
    return Text.of("form-line", label=Text(f"label-{label}"), value=value)


def _back(organisation_id: int) -> Button:
    return Button(Text("form-back"), callbacks.OpenCard(organisation_id))


def correct_button(organisation_id: int) -> Button:
    return Button(Text("amendment-correct"), callbacks.CorrectCard(organisation_id))


def shown(field: Field | Detail, value: str) -> object:
    """Return a localised Text for an empty value or a fixed choice, else the value itself."""
    if not value:
        return Text("amendment-nothing")
    if field in {Field.LEGAL_FORM, Field.CLUSTER_ROLE}:
        return Text(f"{field.replace('_', '-')}-{value}")
    return value


def lines_of(organisation: Organisation, *, is_over: bool) -> Screen:
    """Ask which field of the organisation's card to edit."""
    where = organisation.id
    buttons = [Button(label_of(field), callbacks.CorrectLine(where, field)) for field in Field]
    key = "amendment-which-over" if is_over else "amendment-which"
    text = Text.of(key, name=organisation.particulars.short_name)
    back = (
        Button(Text("form-back"), callbacks.OpenParticipant(where))
        if is_over
        else _to_card(organisation)
    )
    return screen(text, buttons=[*in_rows(buttons), [back]])


def choices_of(organisation: Organisation, field: Field, choices: Sequence[str]) -> Screen:
    """Show a field's current value and a button for each other choice."""
    where, now = organisation.id, value_of(organisation.particulars, field)
    buttons = [
        Button(Text(f"{field.replace('_', '-')}-{each}"), callbacks.SetLine(where, field, each))
        for each in choices
        if each != now
    ]
    back = Button(Text("form-back"), callbacks.CorrectCard(where))
    return screen(stands_now(field, now), buttons=[*in_rows(buttons), [back]])


def stands_now(of: Field | Detail, value: str) -> Text:
    """Show a field's label and current value before a new one is asked for."""
    said = shown_phone(value) if of is Detail.PHONE and value else shown(of, value)
    if said == value and value:
        return Text.of("amendment-now-copied", label=label_of(of), value=Tappable(value))
    return Text.of("amendment-now", label=label_of(of), value=said)


def heading(of: Field | Detail) -> Text:
    """Return the heading that names the field being edited."""
    return Text.of("amendment-line", label=label_of(of))


def label_of(key: Field | Detail) -> Text:
    return Text(f"label-{key}")


def difference(amendment: Amendment) -> Text:
    """Show the field with its old and requested values."""
    return _compared("amendment-difference", amendment)


def change_amendments(amendment: Amendment) -> Text:
    """Show the field with its old and new values, in the past tense."""
    return _compared("amendment-change", amendment)


def _compared(key: str, amendment: Amendment, *, longest: int = LONGEST) -> Text:
    return Text.of(
        key,
        label=label_of(amendment.field),
        was=_cut(shown(amendment.field, amendment.was), longest),
        becomes=_cut(shown(amendment.field, amendment.becomes), longest),
    )


def _cut(value: object, longest: int) -> object:
    is_long = isinstance(value, str) and len(value) > longest
    return f"{str(value)[:longest].rstrip()}…" if is_long else value


def waiting(found: Sequence[Amendment]) -> list[Text]:
    """Return one paragraph listing the amendments that await review, or []."""
    lines = tuple(difference(each) for each in found if each.settled_at is None)
    return [Text.of("amendment-waiting", lines=lines)] if lines else []


def done(organisation: Organisation, amendment: Amendment) -> Text:
    name = organisation.particulars.short_name
    return Text.of("amendment-done", name=name, difference=change_amendments(amendment))


def with_way_back(card: Screen, amendment: Amendment) -> Screen:
    back = Button(Text("amendment-put-back"), callbacks.PutBack(amendment.id))
    return replace(card, buttons=((back,), *card.buttons))


def done_by_organiser(organisation: Organisation, amendment: Amendment) -> Screen:
    """Tell the representatives what an organiser changed on their card."""
    told = Text.of(
        "amendment-by-organiser",
        name=organisation.particulars.short_name,
        difference=change_amendments(amendment),
    )
    return screen(told, buttons=[[_to_card(organisation)]])


def sent(organisation: Organisation, amendment: Amendment) -> Screen:
    """Say that an organiser will review the change and that the old value stands until then."""
    text = Text.of("amendment-sent", difference=difference(amendment))
    return screen(text, buttons=[[_to_card(organisation)], [menu_button()]])


def card_amendments(organisation: Organisation, amendment: Amendment) -> Screen:
    """Show organisers an amendment, with its decision or the accept and refuse buttons."""
    name = organisation.particulars.short_name
    said = [
        Text.of("amendment-asks", name=name, author=amendment.author),
        difference(amendment),
        *_verdict(amendment),
    ]
    accept = Button(Text("amendment-accept"), callbacks.AcceptAmendments(amendment.id))
    refuse = Button(Text("amendment-refuse"), callbacks.Refuse(amendment.id))
    acts = [] if amendment.settled_at else [[accept, refuse]]
    onward = Button(Text("amendment-open-card"), callbacks.OpenParticipant(organisation.id))
    return screen(*said, buttons=[*acts, [onward], [menu_button()]])


def _verdict(amendment: Amendment) -> list[Text]:
    if amendment.settled_at is None:
        return []
    verdict = "accepted" if amendment.is_accepted else "refused"
    how = {"name": amendment.settler, "at": amendment.settled_at, "reason": amendment.reason}
    return [Text(f"amendment-was-{verdict}", how)]


def accepted(organisation: Organisation, amendment: Amendment) -> Screen:
    return screen(done(organisation, amendment), buttons=[[_to_card(organisation)]])


def refused(organisation: Organisation, amendment: Amendment) -> Screen:
    text = Text.of(
        "amendment-turned-down", difference=difference(amendment), reason=amendment.reason
    )
    again = Button(Text("amendment-correct"), callbacks.CorrectCard(organisation.id))
    return screen(text, buttons=[[again], [menu_button()]])


def remembered(amendment: Amendment) -> tuple[datetime, Text]:
    """Return (time, line) for an accepted amendment, with long values shortened."""
    at = amendment.settled_at or amendment.proposed_at
    said = _compared("amendment-change", amendment, longest=REMEMBERED_LENGTH)
    by = amendment.author or Text("organisation-somebody")
    return at, Text.of("amendment-remembered", at=at, difference=said, name=by)


def to_check(organisation: Organisation, amendment: Amendment) -> Task:
    name, label = organisation.particulars.short_name, label_of(amendment.field)
    text = Text.of("desk-amendment", name=name, label=label)
    return Task(
        None, text, Button(Text("desk-amendment-open"), callbacks.OpenAmendment(amendment.id))
    )


def own_amendments(amendment: Amendment) -> Text:
    at = amendment.proposed_at
    return Text.of("kept-amendment", at=at, difference=difference(amendment))


def _to_card(organisation: Organisation) -> Button:
    return Button(Text("menu-organisation"), callbacks.OpenCard(organisation.id))
