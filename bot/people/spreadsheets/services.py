"""Previewing and applying an import of participants."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace

from bot.people.organisations.rules import Authority, Basis, OrganisationStatus, Representative
from bot.people.spreadsheets import rules, views
from bot.people.spreadsheets.rules import (
    Contact,
    Entry,
    Listing,
    Plan,
    Renewal,
    Upload,
    UploadState,
    particulars_of,
)
from bot.refusal import Refusal
from bot.ui.request import Context
from bot.ui.screen import Screen, Text


def take_in(context: Context, upload: Upload, listing: Listing) -> None:
    """Save a parsed upload and send the uploader its preview or errors.

    Does nothing if the upload is no longer queued.
    """
    if upload.sent_by is None or not context.store.uploads.note_read(upload.id, listing):
        return
    sender = context.store.people.get(upload.sent_by)
    said = show(context, context.store.uploads.get(upload.id))
    context.notify(sender, said, kind="list read", key=str(upload.id))


def show(context: Context, upload: Upload) -> Screen:
    """Return the screen for an upload's state: being parsed, errors, preview or outcome."""
    if upload.state is UploadState.SENT:
        return views.reading()
    if upload.state is not UploadState.READ:
        return views.settled(upload)
    listing = upload.listing
    if listing.fault:
        return views.faulty(listing)
    if listing.flaws:
        return views.flawed(upload, listing)
    return views.checked(upload, listing, plan(context, listing))


def plan(context: Context, listing: Listing) -> Plan:
    """Compare a parsed sheet with the stored organisations, without changing anything."""
    organisations = context.store.organisations
    unnamed = context.app.plain(Text("list-heading-name"))
    people = {
        where: [replace(one, name="") if one.name == unnamed else one for one in team]
        for where, team in organisations.list_people().items()
    }
    known = {o.particulars.inn: (o, people.get(o.id, [])) for o in organisations.list_all()}
    return rules.planned(listing.entries, known)


def load(context: Context, found: Plan, *, renews: bool, source: str) -> dict[int, Entry]:
    """Add the plan's new organisations without voting rights, and journal the import.

    With `update_existing`, also update existing ones and notify their representatives. `source` is
    a readable note on where the data came from, saved with the records.

    Returns:
        The added entries by new organisation id.

    Raises:
        Refusal: If one of the new organisations has been registered in the meantime.
    """
    new = {_enter(context, entry, source): entry for entry in found.new}
    renewed = found.renewed if renews else ()
    link = context.audit("participants loaded", new=len(new), renewed=len(renewed))
    for renewal in renewed:
        _renew(context, renewal, source, link)
    return new


def _enter(context: Context, entry: Entry, source: str) -> int:
    organisations = context.store.organisations
    organisation_id = organisations.enter(particulars_of(entry), votes=False)
    if organisation_id is None:
        raise Refusal("list-changed-meanwhile")
    organisations.record_change(
        organisation_id,
        OrganisationStatus.CONFIRMED,
        by_ref=context.actor_ref,
        now=context.now,
        reason=source,
    )
    for said in entry.contacts:
        _name_contact(context, organisation_id, said, source)
    return organisation_id


def _renew(context: Context, renewal: Renewal, source: str, link: str) -> None:
    where, contacts = renewal.organisation.id, renewal.entry.contacts
    context.store.organisations.correct(where, rules.renewed_by(renewal))
    for said in contacts:
        _renew_contact(context, where, said, source, is_only=len(contacts) == 1)
    about = f"{where}:{link}"
    context.notify_representatives(
        where, views.card_renewed(renewal), kind="card renewed", key=about
    )


def _renew_contact(
    context: Context, where: int, said: Contact, source: str, *, is_only: bool
) -> None:
    people = context.store.organisations.list_representatives(where)
    known = rules.person_meant(said, people, is_only=is_only)
    if known is None:
        _name_contact(context, where, said, source)
    elif known.authority.basis is Basis.CONTACT:
        _correct_contact(context, known, said, source)
    else:
        context.store.amendments.correct_details(known, said)


def _correct_contact(context: Context, known: Representative, said: Contact, source: str) -> None:
    """Update a contact in place, so that their invitations stay valid."""
    organisations = context.store.organisations
    told = {key: said.get(key, getattr(known, key)) for key in ("position", "phone", "email")}
    organisations.correct_contact(known.id, **told, source=source)
    if "name" in said:
        context.store.people.rename(known.person_id, said["name"])
    if context.actor_id:
        organisations.note_who_named(known.id, context.actor_id)


def _name_contact(context: Context, where: int, said: Contact, source: str) -> None:
    """Add a contact person who has no account."""
    unnamed = said.get("position") or context.app.plain(Text("list-heading-name"))
    store, language = context.store, context.app.default_language
    person = store.people.name_contact(
        ref=context.app.new_ref(),
        name=said.get("name", unnamed),
        language=language,
        now=context.now,
    )
    number = store.organisations.add_representative(
        where,
        person.id,
        position=said.get("position", ""),
        phone=said.get("phone", ""),
        email=said.get("email", ""),
        authority=Authority(Basis.CONTACT),
        now=context.now,
        source=source,
    )
    if number and context.actor_id:
        store.organisations.note_who_named(number, context.actor_id)


def voting(new: Mapping[int, Entry]) -> Sequence[int]:
    """Return the ids of the added organisations that are not meant to be observers."""
    return [id_ for id_, entry in new.items() if not entry.observes]


def is_undecided(context: Context, _person_id: int, key: str) -> bool:
    """Return whether the upload with id `key` is parsed but not imported or discarded."""
    return context.store.uploads.get(int(key)).state is UploadState.READ
