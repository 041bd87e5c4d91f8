"""Console commands that list, add and remove organisers."""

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
"""Takes the person's (channel, address), if any, and returns the values to print."""


def appoint(store: Store, address: Address, *, by: str, now: datetime) -> bool:
    """Make the owner of an address an organiser: now, or when they first sign in and consent.

    Returns False if they already are an organiser or are already appointed.
    """
    person = _find(store, address)
    if person is None:
        return store.organisers.appoint(address, now)
    if not store.organisers.add(person.id, now):
        return False
    store.journal.append("organiser added", by=by, about={"organiser": person.ref}, now=now)
    return True


def add(context: Context, who: Sequence[str]) -> dict[str, str]:
    """Appoint the person at (channel, address), and notify them if they are registered.

    Returns `{"name": ...}`, with "" for somebody not yet registered. Raises Refusal if they are
    already appointed.
    """
    address = Address(*who)
    if not appoint(context.store, address, by=CONSOLE, now=context.now):
        raise Refusal("organisers-already")
    person = _find(context.store, address)
    if person:
        _tell(context, person, appointed())
    return {"name": person.name if person else ""}


def remove(context: Context, who: Sequence[str]) -> dict[str, str]:
    """Remove and notify the organiser at (channel, address), or cancel their appointment.

    Returns an empty dict. Raises Refusal if they are not an organiser or are the last one.
    """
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
    """Save a new one-time code whose user becomes the first organiser.

    Returns the keys code, link (how to use it) and valid_until. Raises Refusal if an organiser
    exists.
    """
    if context.store.organisers.has_any():
        raise Refusal("organisers-exist")
    code = new_code()
    context.store.organisers.keep_code(code, context.now)
    until = (context.now + CODE_LIVES).astimezone(context.app.zone)
    shown = f"{until:%d.%m.%Y %H:%M} {context.app.zone.key}"
    return {"code": code, "link": way_of(context.app, code), "valid_until": shown}


def way_of(app_context: AppContext, code: str) -> str:
    """Return an English phrase on how to use the first organiser's code in each channel."""
    ways = {TELEGRAM: "send it to the bot", EMAIL: f"open {app_context.page_with(code)}"}
    return " or ".join(ways[door] for door in app_context.channels)


def _find(store: Store, address: Address) -> Person | None:
    """Return who has signed in with the address; an unverified claim does not count."""
    return store.people.find_by_address(address) if store.doors.is_open(address) else None


def _tell(context: Context, person: Person, said: Screen) -> None:
    about = f"{person.ref}:{context.now.isoformat()}"
    context.notify(person, said, kind="organiser", key=about)


ACTS: Mapping[str, Act] = {
    "organisers add": add,
    "organisers remove": remove,
    "organisers code": make_code,
}
