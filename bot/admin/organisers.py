"""Organisers as the console appoints and removes them."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from datetime import datetime

from bot.address import EMAIL, TELEGRAM, Address
from bot.people.onboarding.views import appointed
from bot.people.privacy.rules import Person
from bot.people.staff.rules import CODE_LIVES, check_may_leave, new_code
from bot.people.staff.views import stepped_down
from bot.refusal import Refusal
from bot.ui.app_context import AppContext
from bot.ui.request import Context
from bot.ui.screen import Screen
from storage.store import Store

CONSOLE = "console"
Act = Callable[[Context, Sequence[str]], dict[str, str]]
"""What the console asks for; the words are the address of a person, where one is concerned."""


def appoint(store: Store, address: Address, *, by: str, now: datetime) -> bool:
    """Make somebody an organiser: now if they have agreed, else as soon as they do."""
    person = _find(store, address)
    if person is None:
        return store.organisers.appoint(address, now)
    if not store.organisers.add(person.id, now):
        return False
    store.journal.append("organiser added", by=by, about={"organiser": person.ref}, now=now)
    return True


def add(context: Context, who: Sequence[str]) -> dict[str, str]:
    """Return the name of whoever it is, if they are known; refuse an organiser."""
    address = Address(*who)
    if not appoint(context.store, address, by=CONSOLE, now=context.now):
        raise Refusal("organisers-already")
    person = _find(context.store, address)
    if person:
        _tell(context, person, appointed())
    return {"name": person.name if person else ""}


def remove(context: Context, who: Sequence[str]) -> dict[str, str]:
    """End the role; refuse for the last organiser, and for others."""
    store, now, address = context.store, context.now, Address(*who)
    if store.organisers.withdraw_appointment(address):
        return {}
    organisers, person = store.organisers.list_all(), _find(store, address)
    if person is None or person.id not in {each.person_id for each in organisers}:
        raise Refusal("organisers-none-such")
    check_may_leave(organisers, person.id)
    store.organisers.remove(person.id, now)
    _tell(context, person, stepped_down())
    store.journal.append("organiser removed", by=CONSOLE, about={"organiser": person.ref}, now=now)
    return {}


def make_code(context: Context, _who: Sequence[str]) -> dict[str, str]:
    """Make a new code for the first organiser; refuse once one exists."""
    if context.store.organisers.has_any():
        raise Refusal("organisers-exist")
    code = new_code()
    context.store.organisers.keep_code(code, context.now)
    until = (context.now + CODE_LIVES).astimezone(context.app.zone)
    shown = f"{until:%d.%m.%Y %H:%M} {context.app.zone.key}"
    return {"code": code, "link": way_of(context.app, code), "valid_until": shown}


def way_of(app_context: AppContext, code: str) -> str:
    """Say where the first organiser goes with their code, by each door that there is."""
    ways = {TELEGRAM: "send it to the bot", EMAIL: f"open {app_context.page_with(code)}"}
    return " or ".join(ways[door] for door in app_context.channels)


def _find(store: Store, address: Address) -> Person | None:
    """Return who has come by an address; one that somebody merely named as theirs is nobody's."""
    return store.people.find_by_address(address) if store.doors.is_open(address) else None


def _tell(context: Context, person: Person, said: Screen) -> None:
    """Plan a message; the running bot sends it."""
    about = f"{person.ref}:{context.now.isoformat()}"
    context.notify(person, said, kind="organiser", key=about)


ACTS: Mapping[str, Act] = {
    "organisers add": add,
    "organisers remove": remove,
    "organisers code": make_code,
}
