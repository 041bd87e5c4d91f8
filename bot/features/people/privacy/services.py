"""Erasing a person: on request, and again if a restored backup brings them back."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.features.home.weekly_note import WEEKLY_NOTE
from bot.features.people import activity
from bot.features.people.applications.models import EMAIL_KEY, PHONE_KEY
from bot.features.people.listings.losses import tell_of_erasure
from bot.features.people.listings.services import end_silently, tell_organisation
from bot.features.people.models import Act, Listing, Organisation, Person
from bot.features.people.organisations.contact_line import PersonalDetail
from bot.features.people.organisations.views import people_buttons
from bot.features.people.privacy.traces import Traces, list_contact_keys
from bot.framework.records.models import Subject
from bot.framework.request import Context
from bot.framework.screen import Heading, Text, screen
from bot.lib.parsing.contact_search import name_key


def erase_person(context: Context, person: Person) -> list[Text]:
    """End a person's listings and roles and erase their data, with the accounts joined to them.

    Each of their organisations is told, and so are they if staff did it. The caller must see to it
    that an organiser remains. Staff get a task if texts are left that they must judge.
    The message `data-what-remains` promises what this does, and has to change with it.

    Returns:
        A line for the receipt about each contact for partners that has been cleared.
    """
    store = context.store
    privacy = store.privacy
    records = _list_records(context, person)
    traces = _load_traces(context, records)
    was_known = store.listings.has_been_listed(person.id) or store.listings.count_places(person.id)
    cleared = _erase_from_contact_lines(context, traces)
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
    if was_known:  # a stranger could take any surname, and give staff work by erasing it
        _erase_from_texts(context, traces)
    # Organisers hold the person's messages and applications.
    staff = [(organiser_id, None) for organiser_id in store.organisers.list_ids()]
    store.cards.mark_stale_for_many_rights(staff, context.now)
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
    return _list_naming(context, _load_traces(context, _list_records(context, person)))


def _list_naming(context: Context, traces: Traces) -> list[Organisation]:
    organisations = context.store.organisations.get_many(traces.organisation_ids).values()
    return [
        organisation
        for organisation in organisations
        if traces.is_own_contact_line(organisation.details.partner_contact or "")
    ]


def _load_traces(context: Context, records: Sequence[Person]) -> Traces:
    store = context.store
    ids = [record.id for record in records]
    details = store.privacy.list_details(ids)
    for person_id in ids:
        details += _list_application_contacts(context, person_id)
    organisation_ids = set(store.privacy.list_organisation_ids(ids))
    others = store.privacy.list_details_of_others(ids)
    fingerprint = store.fingerprints.load_hasher()
    own_fingerprints = set(map(fingerprint, list_contact_keys(details)))
    return Traces(
        details=details,
        own_fingerprints=own_fingerprints | store.fingerprints.list_former(ids, "contact"),
        others=[detail for _organisation_id, detail in others],
        colleagues=[detail for listed_for, detail in others if listed_for in organisation_ids],
        organisation_ids=organisation_ids,
        fingerprint=fingerprint,
    )


def _list_application_contacts(context: Context, person_id: int) -> list[PersonalDetail]:
    details = []
    if application := context.store.applications.find_latest(person_id):
        for kind, key in (("phone", PHONE_KEY), ("email", EMAIL_KEY)):
            if value := application.answers.get(key):
                details.append(PersonalDetail(kind, value))
    return details


def _erase_from_contact_lines(context: Context, traces: Traces) -> list[Organisation]:
    """Clear the contacts for partners that name a person, and such values in their history."""
    store = context.store
    cleared = _list_naming(context, traces)
    for organisation in cleared:
        without_contact = replace(organisation.details, partner_contact=None)
        store.organisations.update_details(organisation.id, without_contact)
        context.audit("organisation edited", organisation=organisation.id, fields="partner_contact")
        context.redraw_cards(organisation)

    for organisation_id in traces.organisation_ids:
        for change in store.changes.list_for(Subject("organisation", organisation_id)):
            lines = filter(None, (change.old_value, change.new_value))
            is_contact_line = change.field == "organisation_partner_contact"
            if is_contact_line and any(map(traces.is_own_contact_line, lines)):
                store.privacy.erase_change(change.id)
    return cleared


def _erase_from_texts(context: Context, traces: Traces) -> None:
    """Take a person's contacts out of the texts that may be changed, and note what is left."""
    store = context.store
    left = []
    changed = set()
    for stored in store.texts.list_all():
        text = traces.clear(stored)
        if text != stored.text:
            store.texts.replace(stored.place, text)
            changed.add(stored.subject)
            left.append(replace(stored, text=text or ""))
        else:
            left.append(stored)
    for subject in changed:
        context.redraw_cards(subject)
    store.texts.add_findings(traces.list_findings(left))
    store.privacy.rewrite_import_quotes(traces.remove_from)
    listed_fingerprints = set(map(traces.fingerprint, traces.listed_keys))
    store.fingerprints.keep_erased(traces.own_fingerprints - listed_fingerprints)


def _list_records(context: Context, person: Person) -> list[Person]:
    """Return a person's accounts, and the earlier records that their organisations had of them.

    Taking an invitation, or mending an address, leaves such a record with its name and address.
    It counts only if it never signed in, has no listing or role, and bore one of their names.
    """
    privacy = context.store.privacy
    records = privacy.list_accounts(person.id)
    ids = [account.id for account in records]
    fingerprint = context.store.fingerprints.load_hasher()
    own_names = context.store.fingerprints.list_former(ids, "name")
    for detail in privacy.list_details(ids):
        if detail.kind == "name":
            own_names.add(fingerprint(name_key(detail.value)))
    for unused in privacy.list_unused_records(privacy.list_organisation_ids(ids)):
        is_namesake = unused.name and fingerprint(name_key(unused.name)) in own_names
        if is_namesake and unused.id not in ids:
            records.append(unused)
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
