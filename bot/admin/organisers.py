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
from bot.ui.app_context import House
from bot.ui.request import Occasion
from bot.ui.screen import Screen
from storage.store import Store

CONSOLE = "console"
Act = Callable[[Occasion, Sequence[str]], dict[str, str]]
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


def add(occasion: Occasion, who: Sequence[str]) -> dict[str, str]:
    """Return the name of whoever it is, if they are known; refuse an organiser."""
    address = Address(*who)
    if not appoint(occasion.store, address, by=CONSOLE, now=occasion.now):
        raise Refusal("organisers-already")
    person = _find(occasion.store, address)
    if person:
        _tell(occasion, person, appointed())
    return {"name": person.name if person else ""}


def remove(occasion: Occasion, who: Sequence[str]) -> dict[str, str]:
    """End the role; refuse for the last organiser, and for others."""
    store, now, address = occasion.store, occasion.now, Address(*who)
    if store.organisers.withdraw_appointment(address):
        return {}
    organisers, person = store.organisers.list_all(), _find(store, address)
    if person is None or person.id not in {each.person_id for each in organisers}:
        raise Refusal("organisers-none-such")
    check_may_leave(organisers, person.id)
    store.organisers.remove(person.id, now)
    _tell(occasion, person, stepped_down())
    store.journal.append("organiser removed", by=CONSOLE, about={"organiser": person.ref}, now=now)
    return {}


def make_code(occasion: Occasion, _who: Sequence[str]) -> dict[str, str]:
    """Make a new code for the first organiser; refuse once one exists."""
    if occasion.store.organisers.has_any():
        raise Refusal("organisers-exist")
    code = new_code()
    occasion.store.organisers.keep_code(code, occasion.now)
    until = (occasion.now + CODE_LIVES).astimezone(occasion.house.zone)
    shown = f"{until:%d.%m.%Y %H:%M} {occasion.house.zone.key}"
    return {"code": code, "link": way_of(occasion.house, code), "valid_until": shown}


def way_of(house: House, code: str) -> str:
    """Say where the first organiser goes with their code, by each door that there is."""
    ways = {TELEGRAM: "send it to the bot", EMAIL: f"open {house.page_with(code)}"}
    return " or ".join(ways[door] for door in house.doors)


def _find(store: Store, address: Address) -> Person | None:
    """Return who has come by an address; one that somebody merely named as theirs is nobody's."""
    return store.people.find_by_address(address) if store.doors.is_open(address) else None


def _tell(occasion: Occasion, person: Person, said: Screen) -> None:
    """Plan a message; the running bot sends it."""
    about = f"{person.ref}:{occasion.now.isoformat()}"
    occasion.tell(person, said, kind="organiser", about=about)


ACTS: Mapping[str, Act] = {
    "organisers add": add,
    "organisers remove": remove,
    "organisers code": make_code,
}
