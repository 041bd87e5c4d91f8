"""A list that was read: its sender sees what it would change, and it is loaded when they say so."""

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
    """Keep what a file says, and show its sender what it would change."""
    if upload.sent_by is None or not context.store.uploads.note_read(upload.id, listing):
        return
    sender = context.store.people.get(upload.sent_by)
    said = show(context, context.store.uploads.get(upload.id))
    context.notify(sender, said, kind="list read", key=str(upload.id))


def show(context: Context, upload: Upload) -> Screen:
    """Show where a list stands now."""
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
    """Compare a list with the participants of now."""
    organisations = context.store.organisations
    unnamed = context.app.plain(Text("list-heading-name"))
    people = {
        where: [replace(one, name="") if one.name == unnamed else one for one in team]
        for where, team in organisations.list_people().items()
    }
    known = {o.particulars.inn: (o, people.get(o.id, [])) for o in organisations.list_all()}
    return rules.planned(listing.entries, known)


def load(context: Context, found: Plan, *, renews: bool, source: str) -> dict[int, Entry]:
    """Let new organisations in without a vote, and change cards if told so; all or nothing.

    Return the new ones by their ids.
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
    """Change a card and its contacts; those who act for the organisation are told."""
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
    """Let a card say of a person what the list does."""
    people = context.store.organisations.list_representatives(where)
    known = rules.person_meant(said, people, is_only=is_only)
    if known is None:
        _name_contact(context, where, said, source)
    elif known.authority.basis is Basis.CONTACT:
        _correct_contact(context, known, said, source)
    else:
        context.store.amendments.correct_details(known, said)


def _correct_contact(context: Context, known: Representative, said: Contact, source: str) -> None:
    """Correct a contact, who stays the same person for every invitation."""
    organisations = context.store.organisations
    told = {key: said.get(key, getattr(known, key)) for key in ("position", "phone", "email")}
    organisations.correct_contact(known.id, **told, source=source)
    if "name" in said:
        context.store.people.rename(known.person_id, said["name"])
    if context.actor_id:
        organisations.note_who_named(known.id, context.actor_id)


def _name_contact(context: Context, where: int, said: Contact, source: str) -> None:
    """Put a contact on a card: somebody who has not come to the bot, and may never come."""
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
    """Return the organisations for which a vote is to be proposed."""
    return [id_ for id_, entry in new.items() if not entry.observes]


def is_undecided(context: Context, _person_id: int, key: str) -> bool:
    """Tell whether a list still waits for the word of whoever sent it."""
    return context.store.uploads.get(int(key)).state is UploadState.READ
