"""Console commands that list, add and remove organisers."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from datetime import datetime

from bot.address import EMAIL, TELEGRAM, Address
from bot.admin.checks import read_database
from bot.config.settings import Settings
from bot.people.accounts.rules import Person
from bot.people.staff.rules import SETUP_CODE_TTL, check_not_last_organiser, generate_link_code
from bot.people.staff.views import organiser_appointed_notice, stepped_down_receipt
from bot.refusal import Refusal
from bot.ui.app_context import AppContext
from bot.ui.request import Context
from bot.ui.screen import Screen
from storage.store import Store

CONSOLE_ACTOR = "console"
OrganiserCommand = Callable[[Context, Sequence[str]], dict[str, str]]
"""Takes the person's (channel, address), if any, and returns the values to print."""


def list_organisers(settings: Settings) -> list[dict[str, object]]:
    """Return the organisers, then those appointed who have not signed in yet.

    Each row has the keys who (their addresses), telegram_id, email, name and since.
    """
    return read_database(settings, _organiser_rows)


def _organiser_rows(store: Store) -> list[dict[str, object]]:
    rows = []
    for organiser in store.organisers.list_all():
        identities = store.people.list_identities(organiser.person_id)
        addresses = {identity.channel: identity.address for identity in identities}
        since = organiser.since.date().isoformat()
        rows.append(_organiser_row(addresses, organiser.name or "(no name)", since))
    for channel, address in store.organisers.list_appointments():
        rows.append(_organiser_row({channel: address}, "(has not logged in yet)", "-"))
    return rows


def _organiser_row(addresses: Mapping[str, str], name: str, since: str) -> dict[str, object]:
    """Return one row; `who` holds the addresses that `organisers remove` accepts."""
    telegram_id = int(addresses[TELEGRAM]) if TELEGRAM in addresses else None
    who = ", ".join(addresses.values())
    email = addresses.get(EMAIL)
    return {"who": who, "telegram_id": telegram_id, "email": email, "name": name, "since": since}


def appoint_organiser(store: Store, address: Address, *, actor_ref: str, now: datetime) -> bool:
    """Make the owner of an address an organiser: now, or when they first sign in and consent.

    Returns False if they already are an organiser or are already appointed.
    """
    person = _find_verified_owner(store, address)
    if person is None:
        return store.organisers.appoint(address, now)
    if not store.organisers.add(person.id, now):
        return False
    store.journal.append(
        "organiser added", actor_ref=actor_ref, details={"organiser": person.ref}, now=now
    )
    return True


def add_organiser(context: Context, address_parts: Sequence[str]) -> dict[str, str]:
    """Appoint the person at (channel, address), and notify them if they are registered.

    Returns `{"name": ...}`, with "" for somebody not yet registered. Raises Refusal if they are
    already appointed.
    """
    address = Address(*address_parts)
    if not appoint_organiser(context.store, address, actor_ref=CONSOLE_ACTOR, now=context.now):
        raise Refusal("organisers-already")
    person = _find_verified_owner(context.store, address)
    if person:
        _notify(context, person, organiser_appointed_notice())
    return {"name": (person.name or address.value) if person else ""}


def remove_organiser(context: Context, address_parts: Sequence[str]) -> dict[str, str]:
    """Remove and notify the organiser at (channel, address), or cancel their appointment.

    Returns an empty dict. Raises Refusal if they are not an organiser or are the last one.
    """
    store, now, address = context.store, context.now, Address(*address_parts)
    if store.organisers.delete_appointment(address):
        return {}
    organisers, person = store.organisers.list_all(), _find_verified_owner(store, address)
    if person is None or person.id not in {organiser.person_id for organiser in organisers}:
        raise Refusal("organisers-missing")
    check_has_successor(store, person)
    store.organisers.remove(person.id, now)
    _notify(context, person, stepped_down_receipt())
    store.journal.append(
        "organiser removed", actor_ref=CONSOLE_ACTOR, details={"organiser": person.ref}, now=now
    )
    return {}


def check_has_successor(store: Store, person: Person) -> None:
    """Raise Refusal, with advice for the console, if the person is the only organiser."""
    try:
        check_not_last_organiser(store.organisers.list_all(), person.id)
    except Refusal:
        raise Refusal("organisers-last-console") from None


def issue_first_organiser_code(context: Context, _address_parts: Sequence[str]) -> dict[str, str]:
    """Save a new one-time code whose user becomes the first organiser.

    Returns the keys code, link (how to use it) and valid_until. Raises Refusal if an organiser
    exists.
    """
    if context.store.organisers.has_any():
        raise Refusal("organisers-exist")
    code = generate_link_code()
    context.store.organisers.save_setup_code(code, context.now)
    expires_at = (context.now + SETUP_CODE_TTL).astimezone(context.app.zone)
    expiry_text = f"{expires_at:%d.%m.%Y %H:%M} {context.app.zone.key}"
    instructions = organiser_code_instructions(context.app, code)
    return {"code": code, "link": instructions, "valid_until": expiry_text}


def organiser_code_instructions(app_context: AppContext, code: str) -> str:
    """Return an English phrase on how to use the first organiser's code in each channel."""
    instructions = {
        TELEGRAM: "send it to the bot",
        EMAIL: f"open {app_context.web_start_link(code)}",
    }
    return " or ".join(instructions[channel] for channel in app_context.channels)


def _find_verified_owner(store: Store, address: Address) -> Person | None:
    """Return who has signed in with the address; a temporary recipient does not count."""
    return store.people.find_by_address(address) if store.accounts.is_verified(address) else None


def _notify(context: Context, person: Person, notice: Screen) -> None:
    key = f"{person.ref}:{context.now.isoformat()}"
    context.notify(person, notice, kind="organiser", key=key)


ORGANISER_COMMANDS: Mapping[str, OrganiserCommand] = {
    "organisers add": add_organiser,
    "organisers remove": remove_organiser,
    "organisers code": issue_first_organiser_code,
}
