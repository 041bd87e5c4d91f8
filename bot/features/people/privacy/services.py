"""Erasing a person: on request, and again if a restored backup brings them back."""

from __future__ import annotations

from bot.features.people import activity, callbacks
from bot.features.people.listings.rules import is_same_name
from bot.features.people.listings.services import end_listing, tell_organisation
from bot.features.people.models import Act, Listing, Person
from bot.framework.request import Context
from bot.framework.screen import Button, Text, screen


def erase_person(context: Context, person: Person) -> None:
    """End a person's listings and roles and erase their data, with the accounts joined to them.

    Each of their organisations is told. The caller must see to it that an organiser remains.
    The message `data-what-remains` promises what this does, and has to change with it.
    """
    store, privacy = context.store, context.store.privacy
    accounts = privacy.list_accounts(person.id)
    for account in [*accounts, *_list_records_before_invitation(context, person, accounts)]:
        listings = store.listings.list_for_person(account.id)
        for listing in listings:
            end_listing(context, listing)
            _tell_colleagues(context, listing)
        if store.organisers.remove(account.id, context.now):
            activity.record(context, Act.ORGANISER_REMOVED, person_id=account.id)
        scans = [scan for each in listings for scan in each.scans]
        privacy.erase(account.id, context.now, scans=scans)
        context.audit("person erased", person=account.ref)


def _list_records_before_invitation(
    context: Context, person: Person, accounts: list[Person]
) -> list[Person]:
    """An invitation leaves behind the record that staff had entered, with its name and address."""
    invitations = context.store.invitations
    replaced = {each for account in accounts for each in invitations.list_replaced(account.id)}
    return [
        each
        for each in sorted(replaced - {*accounts}, key=lambda each: each.id)
        if is_same_name(each.name or "", person.name or "")
        and not context.store.listings.count_places(each.id)
    ]


def _tell_colleagues(context: Context, listing: Listing) -> None:
    """The notice is stored, so it cannot have the name."""
    organisation = context.store.organisations.get(listing.organisation_id)
    text = Text.of("erase-notice", organisation=organisation.name, role=str(listing.role))
    card = Button(Text("record-open"), callbacks.ShowOrganisation(organisation.id))
    if organisation.is_participant:
        tell_organisation(context, organisation.id, screen(text, buttons=[card]))
