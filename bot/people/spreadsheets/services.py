"""Previewing and applying an import of participants."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from bot.people.callbacks import LayoutPart
from bot.people.organisations.rules import (
    Authority,
    Basis,
    ContactOrigin,
    OrganisationStatus,
    Representative,
)
from bot.people.organisations.views import source_text
from bot.people.second_approval.services import is_founding
from bot.people.spreadsheets import rules, views
from bot.people.spreadsheets.rules import ContactFields, Entry, ParsedSheet, Upload, UploadState
from bot.refusal import Refusal
from bot.ui.feature import id_from_key
from bot.ui.request import Context
from bot.ui.screen import Screen


def save_parse_result(context: Context, upload: Upload, sheet: ParsedSheet) -> None:
    """Save a parsed upload and send the uploader its preview or errors.

    Does nothing if the upload is no longer queued.
    """
    if upload.sent_by is None or not context.store.uploads.mark_parsed(upload.id, sheet):
        return
    sender = context.store.people.get(upload.sent_by)
    notice = upload_status_screen(context, context.store.uploads.get(upload.id))
    context.notify(sender, notice, kind="list read", key=f"{upload.id}:{upload.revision}")


def upload_status_screen(context: Context, upload: Upload) -> Screen:
    """Return the screen for an upload's state: being parsed, unusable, preview or outcome."""
    if upload.state is UploadState.QUEUED:
        return views.parsing_screen(upload.id)
    if upload in context.store.uploads.list_awaiting_vote_decision():
        return views.with_vote_question(views.upload_outcome_screen(upload), upload.id)
    if upload.state is not UploadState.PARSED:
        return views.upload_outcome_screen(upload)
    sheet = upload.sheet
    if sheet.fault == "no_columns" and sheet.columns:
        return views.layout_screen(upload.id, sheet, LayoutPart.NAME_COLUMN)
    if sheet.fault:
        return views.unreadable_file_screen(upload.id, sheet)
    needs_approval = not is_founding(context)
    plan = plan_import(context, sheet)
    return views.import_preview_screen(upload, sheet, plan, needs_approval=needs_approval)


def plan_import(context: Context, sheet: ParsedSheet) -> rules.ImportPlan:
    """Compare a parsed sheet with the stored organisations, without changing anything."""
    organisations = context.store.organisations
    people_by_organisation = organisations.list_representatives_by_organisation()
    existing = [
        (organisation, people_by_organisation.get(organisation.id, []))
        for organisation in organisations.list_all()
    ]
    return rules.build_import_plan(sheet.entries, existing, context.store.mandates.list_former())


def apply_import(
    context: Context, import_plan: rules.ImportPlan, *, update_existing: bool, origin: ContactOrigin
) -> dict[int, Entry]:
    """Add the plan's new organisations without voting rights, and journal the import.

    With `update_existing`, also update existing ones and notify their representatives.

    Returns:
        The added entries by new organisation id.

    Raises:
        Refusal: If one of the new organisations has been registered in the meantime.
    """
    source = f"{origin}:{context.today}"
    reason = context.app.in_default_language(source_text(source))
    added = {_add_organisation(context, entry, source, reason): entry for entry in import_plan.new}
    updates = import_plan.updates if update_existing else ()
    entry_hash = context.audit("participants loaded", new=len(added), renewed=len(updates))
    for update in updates:
        _update_organisation(context, update, source, entry_hash)
    return added


def _add_organisation(context: Context, entry: Entry, source: str, reason: str) -> int:
    organisations = context.store.organisations
    organisation_id = organisations.add(rules.details_from_entry(entry), votes=False)
    if organisation_id is None:
        raise Refusal("sheet-conflict")
    organisations.update_status(
        organisation_id,
        OrganisationStatus.CONFIRMED,
        actor_ref=context.actor_ref,
        now=context.now,
        reason=reason,
    )
    for contact in entry.contacts:
        _add_contact(context, organisation_id, contact, source)
    return organisation_id


def _update_organisation(
    context: Context, update: rules.OrganisationUpdate, source: str, entry_hash: str
) -> None:
    organisation_id = update.organisation.id
    context.store.organisations.update_details(organisation_id, rules.updated_details(update))
    for planned in update.contacts:
        existing, contact = planned.person, planned.values
        if existing is None:
            _add_contact(context, organisation_id, contact, source)
        elif planned.is_replacement:
            context.store.mandates.end_for_good(existing, context.now)
            context.audit("mandate ended", organisation=organisation_id, person=existing.ref)
            _add_contact(context, organisation_id, contact, source)
        elif existing.is_contact:
            _update_contact(context, existing, contact, source)
        else:
            context.store.organisations.update_representative(existing, contact)
    key = f"{organisation_id}:{entry_hash}"
    context.notify_representatives(
        organisation_id, views.card_updated_notice(update), kind="card renewed", key=key
    )


def _update_contact(
    context: Context, existing: Representative, contact: ContactFields, source: str
) -> None:
    """Update a contact in place, so that their invitations stay valid."""
    organisations = context.store.organisations
    organisations.update_representative(existing, contact, source=source)
    if "name" in contact:
        context.store.people.rename(existing.person_id, contact["name"])
    old_email = (existing.email or "").lower()
    keeps_address = old_email and old_email == contact.get("email", old_email).lower()
    if context.actor_id and not keeps_address:  # whoever entered an address answers for it
        organisations.set_contact_added_by(existing.id, context.actor_id)


def _add_contact(
    context: Context, organisation_id: int, contact: ContactFields, source: str
) -> None:
    """Add a contact person who has no account."""
    store, language = context.store, context.app.default_language
    ref, name = context.app.new_ref(), contact.get("name")
    person = store.people.add(ref=ref, name=name, language=language, now=context.now)
    representative_id = store.organisations.add_representative(
        organisation_id,
        person.id,
        position=contact.get("position"),
        phone=contact.get("phone"),
        email=contact.get("email"),
        authority=Authority(Basis.CONTACT),
        now=context.now,
        source=source,
    )
    if representative_id and context.actor_id:
        store.organisations.set_contact_added_by(representative_id, context.actor_id)


def list_voting_ids(added: Mapping[int, Entry]) -> Sequence[int]:
    """Return the ids of the added organisations that are not meant to be observers."""
    return [organisation_id for organisation_id, entry in added.items() if not entry.is_observer]


def is_upload_undecided(context: Context, _person_id: int, key: str) -> bool:
    """Return whether the upload in `key` is parsed but not imported or discarded."""
    return context.store.uploads.get(id_from_key(key)).state is UploadState.PARSED
