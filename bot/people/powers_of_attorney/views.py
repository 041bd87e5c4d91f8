"""Screens, notices and tasks for authority claims and expiring powers of attorney."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, datetime

from bot.home.menu.views import menu_button
from bot.people import callbacks
from bot.people.organisations.rules import Basis, Organisation, Representative
from bot.people.organisations.views import authority
from bot.people.powers_of_attorney.rules import Power
from bot.ui.feature import Task
from bot.ui.pagination import numbered
from bot.ui.parsing.contacts import shown_phone
from bot.ui.screen import Button, Screen, Text, screen


def state_button(organisation_id: int, held: Basis = Basis.PROXY) -> Button:
    """Return the button to the authority form, worded as a renewal for a proxy holder."""
    key = "power-renew" if held is Basis.PROXY else "power-state"
    return Button(Text(key), callbacks.StatePower(organisation_id))


def state_for(organisation_id: int, name: str) -> Button:
    """Return a button to the authority form that names one of several organisations."""
    return Button(Text.of("power-renew-for", name=name), callbacks.StatePower(organisation_id))


def welcome_contact(organisation: Organisation) -> Screen:
    """Welcome a contact person, who has no authority yet, with a button to claim it."""
    key = "power-welcome-contact" if organisation.votes else "power-welcome-contact-observes"
    text = Text.of(key, name=organisation.particulars.short_name)
    card = Button(Text("menu-organisation"), callbacks.OpenCard(organisation.id))
    return screen(
        text, buttons=[[state_button(organisation.id, Basis.CONTACT)], [card, menu_button()]]
    )


def sent(organisation: Organisation, power: Power) -> Screen:
    """Confirm a submitted authority claim and say when it takes effect."""
    when = "now" if power.began_at else "later" if power.holds_from else "checked"
    text = Text.of(
        f"power-sent-{when}",
        name=organisation.particulars.short_name,
        authority=authority(power.stated),
        at=power.holds_from or power.stated_at,
    )
    return screen(text, buttons=[[menu_button()]])


def card(organisation: Organisation, holder: Representative, power: Power) -> Screen:
    """Show a claim and its status to a reviewer, with accept and reject while pending."""
    said = Text.of(
        "power-card",
        name=holder.name,
        position=holder.position,
        organisation=organisation.particulars.short_name,
        phone=shown_phone(holder.phone) if holder.phone else Text("power-no-phone"),
        authority=authority(power.stated),
    )
    accept = Button(Text("power-accept"), callbacks.AcceptPower(power.id))
    refuse = Button(Text("power-refuse"), callbacks.RefusePower(power.id))
    scan = Button(Text("admission-scan"), callbacks.OpenPowerScan(power.id))
    acts = [] if power.settled_at else [[accept, refuse]]
    scans = [[scan]] if power.stated.scan else []
    return screen(said, _standing(power), buttons=[*acts, *scans, [menu_button()]])


def _standing(power: Power) -> Text:
    if power.settled_at is not None:
        verdict = "accepted" if power.is_accepted else "refused"
        how = {"name": power.settler, "at": power.settled_at, "reason": power.reason}
        return Text(f"power-was-{verdict}", how)
    if power.began_at is not None:
        return Text("power-holds-already")
    if power.holds_from is not None:
        return Text.of("power-holds-from", at=power.holds_from)
    return Text("power-waits")


def scan(power: Power) -> Screen:
    """Return a screen with the claim's scanned power of attorney attached."""
    back = Button(Text("form-back"), callbacks.OpenPower(power.id))
    return Screen((Text("power-scan"),), ((back,),), document=power.stated.scan)


def accepted(organisation: Organisation, power: Power) -> Screen:
    name, held = organisation.particulars.short_name, authority(power.stated)
    text = Text.of("power-accepted", name=name, authority=held)
    return screen(text, buttons=[[menu_button()]])


def refused(organisation: Organisation, power: Power) -> Screen:
    """Return the notice that gives the reason for rejection and offers a new claim."""
    name = organisation.particulars.short_name
    text = Text.of("power-refused", name=name, reason=power.reason)
    return screen(text, buttons=[[state_button(organisation.id)], [menu_button()]])


def holds_now(organisation: Organisation) -> Screen:
    """Return the notice to a contact that their claim took effect without review."""
    text = Text.of("power-holds", name=organisation.particulars.short_name)
    return screen(text, buttons=[[menu_button()]])


def ends(organisation: Organisation, holder: Representative) -> Screen:
    """Warn the holder that their power of attorney expires, with a button to renew it."""
    name, until = organisation.particulars.short_name, holder.authority.valid_until
    text = Text.of("power-ends", name=name, until=until)
    return screen(text, buttons=[[state_button(organisation.id)], [menu_button()]])


def colleague_ends(organisation: Organisation, holder: Representative) -> Screen:
    """Warn the head or voting representative that `holder`'s power of attorney expires."""
    name, until = organisation.particulars.short_name, holder.authority.valid_until
    text = Text.of("power-colleague-ends", name=holder.name, organisation=name, until=until)
    people = Button(Text("power-people"), callbacks.OpenRepresentatives(organisation.id))
    return screen(text, buttons=[[people], [menu_button()]])


def ending(found: Sequence[tuple[Organisation, Representative]], *, today: date) -> Screen:
    """List expired and expiring powers of attorney, each linking to its holder."""
    if not found:
        return screen(Text("power-none-ending"), buttons=[[menu_button()]])
    lines = [_line(organisation, holder, today=today) for organisation, holder in found]
    callbacks_ = [
        callbacks.OpenMandate(organisation.id, holder.id) for organisation, holder in found
    ]
    said, rows = numbered(lines, callbacks_, first=1)
    return screen(Text("power-ending"), said, buttons=[*rows, [menu_button()]])


def _line(organisation: Organisation, holder: Representative, *, today: date) -> Text:
    until = holder.authority.valid_until or today
    return Text.of(
        "power-ending-line",
        name=holder.name,
        organisation=organisation.particulars.short_name,
        until=until,
        state="over" if until < today else "soon",
    )


def own_ending(organisation: Organisation, until: datetime) -> Task:
    """Return the task of replacing one's expiring power of attorney."""
    text = Text.of("desk-power-ends", name=organisation.particulars.short_name)
    return Task(until, text, state_button(organisation.id))


def own_missing(organisation: Organisation) -> Task:
    """Return a contact person's task of stating their authority."""
    text = Text.of("desk-power-missing", name=organisation.particulars.short_name)
    return Task(None, text, state_button(organisation.id, Basis.CONTACT))


def to_check(holder: Representative, power: Power) -> Task:
    text = Text.of("desk-power-check", name=holder.name)
    return Task(None, text, Button(Text("desk-power-open"), callbacks.OpenPower(power.id)))


def some_end(many: int) -> Task:
    """Return the organisers' task that counts expired and expiring powers of attorney."""
    text = Text.of("desk-powers-end", count=many)
    return Task(None, text, Button(Text("desk-powers-open"), callbacks.OpenEnding()))


def own(power: Power) -> Text:
    return Text.of("kept-power", at=power.stated_at, authority=authority(power.stated))
