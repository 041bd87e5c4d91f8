"""Erasing a person: on request, and again if a restored backup brings them back."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.features.home.weekly_note import WEEKLY_NOTE
from bot.features.people import activity
from bot.features.people.applications.models import EMAIL_KEY, PHONE_KEY
from bot.features.people.listings.losses import tell_of_erasure
from bot.features.people.listings.rules import is_same_name
from bot.features.people.listings.services import end_silently, tell_organisation
from bot.features.people.models import Act, Listing, Organisation, Person
from bot.features.people.organisations.contact_line import PersonalDetail, is_in_line
from bot.features.people.organisations.views import people_buttons
from bot.framework.records.models import Subject
from bot.framework.request import Context
from bot.framework.screen import Heading, Text, screen


def erase_person(context: Context, person: Person) -> list[Text]:
    """End a person's listings and roles and erase their data, with the accounts joined to them.

    Each of their organisations is told, and so are they if staff did it. The caller must see to it
    that an organiser remains.
    The message `data-what-remains` promises what this does, and has to change with it.

    Returns:
        A line for the receipt about each contact for partners that has been cleared.
    """
    store = context.store
    privacy = store.privacy
    records = _list_records(context, person)
    cleared = _erase_from_contact_lines(context, person)
    for account in records:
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
    notes = []
    for organisation in cleared:
        note = Text.of("erase-contact-cleared", organisation=organisation.name)
        notes.append(note)
        if organisation.is_participant:
            notice = screen(Heading(note), Text("erase-contact-cleared-body"))
            tell_organisation(context, organisation.id, notice)
    return notes


def list_naming_organisations(context: Context, person: Person) -> list[Organisation]:
    """Return the organisations whose contact for partners the person's erasure would clear."""
    organisations, details = _load_places_and_details(context, person)
    return [each for each in organisations if _has_any(each.details.partner_contact, details)]


def _load_places_and_details(
    context: Context, person: Person
) -> tuple[list[Organisation], list[PersonalDetail]]:
    """Return where a person is or was listed, and their names, emails and telephones.

    Other organisations are left alone: anybody can take a stranger's surname and erase themselves.
    """
    store = context.store
    ids = [record.id for record in _list_records(context, person)]
    organisations = store.organisations.get_many(store.privacy.list_organisation_ids(ids))
    details = store.privacy.list_details(ids)
    # A listing that has ended keeps no telephone or unconfirmed address, but her application does.
    if application := store.applications.find_latest(person.id):
        for kind, key in (("phone", PHONE_KEY), ("email", EMAIL_KEY)):
            if value := application.answers.get(key):
                details.append(PersonalDetail(kind, value))
    return list(organisations.values()), details


def _has_any(line: str | None, details: Sequence[PersonalDetail]) -> bool:
    return any(is_in_line(detail, line or "") for detail in details)


def _erase_from_contact_lines(context: Context, person: Person) -> list[Organisation]:
    """Clear the contacts for partners that name a person, and such values in their history."""
    store = context.store
    cleared = list_naming_organisations(context, person)
    for organisation in cleared:
        without_contact = replace(organisation.details, partner_contact=None)
        store.organisations.update_details(organisation.id, without_contact)
        context.audit("organisation edited", organisation=organisation.id, fields="partner_contact")
        context.redraw_cards(organisation)

    organisations, details = _load_places_and_details(context, person)
    for organisation in organisations:
        for change in store.changes.list_for(Subject.of(organisation)):
            values = f"{change.old_value} | {change.new_value}"
            if change.field == "organisation_partner_contact" and _has_any(values, details):
                store.privacy.erase_change(change.id)
    return cleared


def _list_records(context: Context, person: Person) -> list[Person]:
    accounts = context.store.privacy.list_accounts(person.id)
    return [*accounts, *_list_records_before_invitation(context, person, accounts)]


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
