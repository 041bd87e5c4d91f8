"""The console command that erases someone who asked outside the bot."""

from __future__ import annotations

from contextlib import suppress

import click

from bot.address import Address
from bot.admin.checks import read_database
from bot.admin.erasure_log import REVIEWED_SUFFIX
from bot.admin.organisers import CONSOLE_ACTOR, check_has_successor
from bot.config.errors import FatalError
from bot.config.settings import Settings
from bot.people.privacy.erasure import erase_person
from bot.refusal import Refusal
from bot.registry import build_app_context
from bot.ui.i18n import Language
from bot.ui.parsing.person_names import matches_name
from bot.ui.parsing.phone_and_email import parse_phone
from bot.ui.request import Context
from bot.ui.screen import Text
from storage.store import Store

CANDIDATE_TEMPLATE = "{ref}  {details}"


def find_person(settings: Settings, query: str) -> dict[str, str]:
    """Return the "ref" and "details" of the person with this ref, address, telephone or name.

    Raises:
        FatalError: If nobody matches, or several do; the message lists them.
    """
    candidates = read_database(settings, lambda store: _list_candidates(store, query.strip()))
    if not candidates:
        raise FatalError(f'nobody matches "{query}": try a surname, telephone number or email')
    if len(candidates) > 1:
        lines = "\n".join(map(CANDIDATE_TEMPLATE.format_map, candidates))
        raise FatalError(f"several people match: repeat with a code from the first column\n{lines}")
    return candidates[0]


def _list_candidates(store: Store, query: str) -> list[dict[str, str]]:
    phone = None
    with suppress(Refusal):
        phone = parse_phone(query).partition(";")[0]

    def matches(detail: str) -> bool:
        is_equal = detail.casefold().partition(";")[0] in {query.casefold(), phone}
        return is_equal or ("@" not in detail and matches_name(query, detail))

    candidates = [
        {"ref": ref, "details": f"{name} (typed at check-in)"}
        for ref, name in store.privacy.list_typed_attendees().items()
        if ref == query or matches(name)
    ]
    for person_id, details in store.privacy.list_details().items():
        ref = store.people.get(person_id).ref
        if ref == query or any(map(matches, details)):
            employers = [
                o.details.short_name for o in store.organisations.list_for_person(person_id)
            ]
            candidates.append({"ref": ref, "details": ", ".join([*details, *employers])})
    for ref, address in _list_appointments(store).items():
        if ref == query or matches(address.value):
            candidates.append({"ref": ref, "details": f"{address.value} (appointed as organiser)"})
    return candidates


def _list_appointments(store: Store) -> dict[str, Address]:
    """Return the appointed organisers who have not signed in, by a code that serves as a ref."""
    return {":".join(address): address for address in store.organisers.list_appointments()}


def confirm(settings: Settings, details: str) -> None:
    """Say what will remain and ask the operator. Raises FatalError unless they agree."""
    translator = build_app_context(settings).renderer.translator
    click.echo(translator.to_plain_text(Text("erase-remains"), Language.EN), err=True)
    with suppress(click.Abort):
        if click.confirm(f"Erase {details}? This cannot be undone", err=True):
            return
    raise FatalError("nothing was erased: answer y, or pass --yes")


def erase_by_ref(context: Context, ref: str) -> dict[str, str]:
    """Erase a result of `find_person`. Raises Refusal if they are the only organiser."""
    if address := _list_appointments(context.store).get(ref):
        context.store.organisers.delete_appointment(address)
        return {}
    people, now = context.store.people, context.now
    if person := people.find_by_ref(ref):
        check_has_successor(context.store, person)
        # The erasure log is written from the rows of erased people.
        marker = people.add(ref=ref + REVIEWED_SUFFIX, name=None, language=person.language, now=now)
        people.erase(marker.id, now)
    erase_person(context, ref, actor_ref=CONSOLE_ACTOR, is_reviewed=True)
    return {}
