"""Passing an email address from one person to their successor (product rule 4).

Only the address moves. Its old holder keeps their record, with their messages, rights and Telegram
account. The successor has another record, so a code sent to the address no longer leads to theirs.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass

from bot.features.home.views import person_name
from bot.features.people.accounts.services import delete_address
from bot.features.people.listings import losses, services
from bot.features.people.models import Listing, Person
from bot.framework.i18n import refusal_text
from bot.framework.request import Context, Request
from bot.framework.screen import Heading, Text, screen
from bot.lib.address import TELEGRAM, Address, email_address
from bot.lib.refusal import Refusal


@dataclass(frozen=True)
class _Holding:
    """An email address with the person who is about to lose it."""

    address: Address
    holder: Person
    cut_off: list[Listing]
    """The listings that they keep but can no longer use, for want of a Telegram account."""


def _find_holding(context: Context, email: str | None, ending: Listing | None) -> _Holding | None:
    store = context.store
    if not email:
        return None
    address = store.people.as_stored(email_address(email))
    holder = store.people.find_by_address(address)
    if holder is None:
        return None
    channels = [identity.channel for identity in store.people.list_identities(holder.id)]
    cut_off = []
    if TELEGRAM not in channels:
        cut_off = [each for each in store.listings.list_for_person(holder.id) if each != ending]
    return _Holding(address, holder, cut_off)


def find_refusal(context: Context, email: str | None) -> Refusal | None:
    """Return why an address cannot be passed, if it is an organiser's."""
    holding = _find_holding(context, email, None)
    if holding and holding.holder.id in context.store.organisers.list_ids():
        name = person_name(holding.holder.name)
        return Refusal("address-of-organiser", name=name, email=email)
    return None


def list_warnings(context: Context, email: str | None, ending: Listing | None = None) -> list[Text]:
    """Return what a review says of `passing_address`. Only staff may be shown it."""
    holding = _find_holding(context, email, ending)
    if holding is None:
        return []
    if refusal := find_refusal(context, email):
        return [refusal_text(refusal)]
    name = person_name(holding.holder.name)
    warnings = [Text.of("address-leaves", name=name, email=holding.address.value)]
    if holding.cut_off:
        organisations = _list_names(context, holding.cut_off)
        warnings.append(Text.of("address-cuts-off", name=name, organisations=organisations))
    return warnings


def name_cut_off(context: Context, email: str) -> str:
    """Name the organisations that an address's holder could no longer act for without it."""
    holding = _find_holding(context, email, None)
    return _list_names(context, holding.cut_off) if holding else ""


def _list_names(context: Context, listings: list[Listing]) -> str:
    ids = [listing.organisation_id for listing in listings]
    organisations = context.store.organisations.get_many(ids)
    return ", ".join(organisations[each].name for each in ids)


@contextmanager
def passing_address(
    request: Request, email: str | None, ending: Listing | None = None
) -> Iterator[None]:
    """Take an address from its holder, so that the block can give it to somebody else.

    The sessions, codes and emailed links of the address end, and mail that is queued for the holder
    no longer goes there. They are told, and so are the organisations that they can no longer act
    for. Nothing happens if `email` is None or nobody's.

    Args:
        ending: A listing that the block ends.

    Raises:
        Refusal: If it is an organiser's address.
    """
    store = request.store
    if refusal := find_refusal(request, email):
        raise refusal
    holding = _find_holding(request, email, ending)
    if holding is None:
        yield
        return
    holder = holding.holder
    address = holding.address
    can_be_emailed = store.people.is_reachable(holder.id, [address.channel])
    store.accounts.end_codes_and_notices(address)
    delete_address(request, holder, address.channel)
    request.audit("address passed", person=holder.ref)
    yield
    store.successions.add_predecessor(holder.id, store.people.as_stored(address).value)

    details = []
    if ending and ending.person_id == holder.id:
        organisations = _list_names(request, [ending])
        details.append(Text.of("address-passed-replaced", organisations=organisations))
    if holding.cut_off:
        organisations = _list_names(request, holding.cut_off)
        details.append(Text.of("address-passed-cut-off", organisations=organisations))
    losses.tell_of_passed_address(request, holder, address, details, can_be_emailed=can_be_emailed)
    for listing in holding.cut_off:
        _tell_colleagues(request, listing)


def _tell_colleagues(context: Context, listing: Listing) -> None:
    """Say that somebody cannot sign in, but not where their address has gone."""
    organisation = context.store.organisations.get(listing.organisation_id)
    name = person_name(listing.name)
    heading = Heading(
        Text.of("address-colleague-cut-off", name=name, organisation=organisation.name),
        summary=Text("address-colleague-cut-off-body"),
    )
    person_id = listing.person_id
    services.tell_organisation(
        context, organisation.id, screen(heading), mentions_id=person_id, told_ids=[person_id]
    )
