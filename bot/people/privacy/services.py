"""Erasing a person: on request, and again if a restored backup brings them back."""

from __future__ import annotations

from bot.people import activity, callbacks
from bot.people.listings.services import end_listing, tell_organisation
from bot.people.models import Act, Listing, Person
from bot.ui.request import Context
from bot.ui.screen import Button, Text, screen
from storage.people.privacy import PrivacyRepository


def erase_person(context: Context, person: Person) -> None:
    """End a person's listings and roles and erase their data, with the accounts joined to them.

    Each of their organisations is told. The caller must see to it that an organiser remains.
    The message `data-what-remains` promises what this does, and has to change with it.
    """
    store, privacy = context.store, context.store.use(PrivacyRepository)
    for account in privacy.list_accounts(person.id):
        listings = store.listings.list_for_person(account.id)
        for listing in listings:
            end_listing(context, listing)
            _tell_colleagues(context, listing)
        if store.organisers.remove(account.id, context.now):
            activity.record(context, Act.ORGANISER_REMOVED, person_id=account.id)
        scans = [each.power.scan for each in listings if each.power and each.power.scan]
        privacy.erase(account.id, context.now, scans=scans)
        context.audit("person erased", person=account.ref)


def _tell_colleagues(context: Context, listing: Listing) -> None:
    """The notice is stored, so it cannot have the name."""
    organisation = context.store.organisations.get(listing.organisation_id)
    text = Text.of("erase-notice", organisation=organisation.name, role=str(listing.role))
    card = Button(Text("record-open"), callbacks.ShowOrganisation(organisation.id))
    if organisation.is_participant:
        tell_organisation(context, organisation.id, screen(text, buttons=[card]))
