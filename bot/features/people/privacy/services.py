"""Erasing a person: on request, and again if a restored backup brings them back."""

from __future__ import annotations

from bot.features.home.weekly_note import WEEKLY_NOTE
from bot.features.people import activity
from bot.features.people.listings.losses import tell_of_erasure
from bot.features.people.listings.rules import is_same_name
from bot.features.people.listings.services import end_silently, tell_organisation
from bot.features.people.models import Act, Listing, Person
from bot.features.people.organisations.views import people_buttons
from bot.framework.request import Context
from bot.framework.screen import Heading, Text, screen


def erase_person(context: Context, person: Person) -> None:
    """End a person's listings and roles and erase their data, with the accounts joined to them.

    Each of their organisations is told, and so are they if staff did it. The caller must see to it
    that an organiser remains.
    The message `data-what-remains` promises what this does, and has to change with it.
    """
    store = context.store
    privacy = store.privacy
    accounts = privacy.list_accounts(person.id)
    for account in [*accounts, *_list_records_before_invitation(context, person, accounts)]:
        listings = store.listings.list_for_person(account.id)
        scans = []
        for listing in listings:
            tell_of_erasure(context, listing)
            end_silently(context, listing)
            _tell_colleagues(context, listing)
            scans.extend(listing.scans)
        if store.organisers.remove(account.id, context.now):
            activity.record(context, Act.ORGANISER_REMOVED, person_id=account.id)
        privacy.erase(account.id, context.now, scans=scans)
        context.audit("person erased", person=account.ref)
    for organiser_id in store.organisers.list_ids():  # they hold their messages and applications
        store.cards.mark_stale_for_rights(organiser_id, None, context.now)
    store.outbox.erase_finished_bodies(WEEKLY_NOTE.name)  # any of them may quote the person


def _list_records_before_invitation(
    context: Context, person: Person, accounts: list[Person]
) -> list[Person]:
    """Return the records that staff had entered for this person before they took an invitation.

    Taking one moves only the listing, and leaves the old record with its name and address.
    """
    replaced: set[Person] = set()
    for account in accounts:
        replaced.update(context.store.invitations.list_replaced(account.id))
    records = []
    for record in sorted(replaced - set(accounts), key=lambda record: record.id):
        is_namesake = is_same_name(record.name, person.name)
        if is_namesake and not context.store.listings.count_places(record.id):
            records.append(record)
    return records


def _tell_colleagues(context: Context, listing: Listing) -> None:
    """Tell the organisation of an erasure, without the name, because the notice is stored."""
    organisation = context.store.organisations.get(listing.organisation_id)
    heading = Heading(
        Text.of("erase-notice", organisation=organisation.name),
        summary=Text.of("erase-notice-body", role=str(listing.role)),
    )
    buttons = people_buttons(organisation.id)
    if organisation.is_participant:
        tell_organisation(context, organisation.id, screen(heading, buttons=buttons))
