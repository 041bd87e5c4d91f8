"""Adding, changing, deleting and merging organisations. Every change takes effect at once."""

from __future__ import annotations

from dataclasses import replace

from bot.features.people import activity
from bot.features.people.listings import services as listings
from bot.features.people.listings.rules import find_main
from bot.features.people.members import members_have_changed
from bot.features.people.models import (
    Act,
    ListingRole,
    Organisation,
    OrganisationDetails,
    OrganisationStatus,
)
from bot.features.people.organisations import rules
from bot.features.people.organisations.sameness import OrganisationIndex
from bot.features.people.organisations.views import people_buttons
from bot.framework.records.models import Action, Subject
from bot.framework.request import Context, Request
from bot.framework.screen import Block, Heading, Text, screen
from bot.lib.refusal import Refusal


def find(context: Context, organisation_id: int) -> Organisation | None:
    """Return None for a deleted organisation; raise a Refusal that says where a merged one is."""
    organisations = context.store.organisations
    organisation = organisations.find(organisation_id)
    if organisation is None:
        return None
    if organisation.merged_into_id:
        survivor = organisations.get(organisation.merged_into_id)
        raise Refusal("organisation-is-merged", name=organisation.name, survivor=survivor.name)
    if organisation.deleted_at:
        return None
    return organisation


def load_index(context: Context) -> OrganisationIndex:
    """Return what finds "the same organisation" among present, former and merged ones."""
    organisations = context.store.organisations
    return OrganisationIndex(
        [*organisations.list_all(), *organisations.list_merged()],
        organisations.list_former_names(),
        context.store.listings.list_by_organisation(),
    )


def add_organisation(
    context: Context, details: OrganisationDetails, status: OrganisationStatus
) -> int:
    """Add an organisation and return its id. The caller must first check `load_index`."""
    organisation_id = context.store.organisations.add(details, status)
    if context.actor_id:
        subject = Subject("organisation", organisation_id)
        context.store.changes.add(subject, Action.CREATED, context.actor_id, context.now)
    activity.record(context, Act.ORGANISATION_ADDED, organisation_id=organisation_id, value=status)
    members_have_changed(context)
    return organisation_id


def save_details(request: Request, old: Organisation, details: OrganisationDetails) -> None:
    """Store the details without a history; raise Refusal if another organisation has the INN."""
    if details.inn and details.inn != old.details.inn:
        other = request.store.organisations.find_by_inn(details.inn)
        if other:
            raise Refusal("organisation-inn-taken", name=other.name)
    request.store.organisations.update_details(old.id, details)
    if details.short_name != old.name:
        activity.record(request, Act.ORGANISATION_RENAMED, organisation_id=old.id, value=old.name)


def update_details(request: Request, old: Organisation, details: OrganisationDetails) -> None:
    """Store the details and add each change to the history, which the edit form does by itself."""
    old_values = vars(old.details)
    changed = {key: value for key, value in vars(details).items() if value != old_values[key]}
    if not changed:
        return
    save_details(request, old, details)
    for key, value in changed.items():
        request.store.changes.add(
            Subject.of(old),
            Action.EDITED,
            request.actor.id,
            request.now,
            field=f"organisation_{key}",
            old_value=old_values[key],
            new_value=value,
        )
    request.audit("organisation edited", organisation=old.id, fields=" ".join(changed))


def set_status(
    context: Context, organisation: Organisation, status: OrganisationStatus, reason: str = ""
) -> None:
    """Change the status and tell the organisation. The rolls of open ballots stay as they are.

    Raises:
        Refusal: If it would become a former member while it is in the hall of a running meeting.
    """
    check_may_take_status(context, organisation, status)
    context.store.organisations.update_status(organisation.id, status, reason or None)
    if status is organisation.status:
        return
    activity.record(context, Act.STATUS_CHANGED, organisation_id=organisation.id, value=status)
    members_have_changed(context)
    blocks: list[Block] = [
        Heading(Text.of("status-notice", name=organisation.name, status=str(status))),
        Text.of("status-notice-body", status=str(status)),
    ]
    if reason:
        blocks.append(Text.of("record-reason", reason=reason))
    notice = screen(*blocks).introduced_for_email(Text("email-status-changed"))
    listings.tell_organisation(context, organisation.id, notice, kind=listings.STATUS_CHANGED)


def check_may_take_status(
    context: Context, organisation: Organisation, status: OrganisationStatus
) -> None:
    """Refuse to make a former member of one that is in the hall: it could not press its votes."""
    if status is not OrganisationStatus.FORMER or not organisation.is_participant:
        return
    for meeting in context.store.meetings.list_running(context.now):
        seats = context.store.seats.list_for(meeting.id, [organisation.id])
        if any(seat.is_in_hall for seat in seats):
            raise Refusal("status-is-in-hall", name=organisation.name, title=meeting.title)


def list_with_duplicates(context: Context, organisation_id: int) -> list[int]:
    """Return an organisation's id, and those of all that were merged into it or into them."""
    merged = context.store.organisations.list_merged()
    ids = [organisation_id]
    for survivor_id in ids:  # the list grows while it is read
        ids += [each.id for each in merged if each.merged_into_id == survivor_id]
    return ids


def delete(request: Request, organisation: Organisation) -> None:
    for listing in request.store.listings.list_for(organisation.id):
        listings.end_listing(request, listing)
        request.store.files.delete_unused(listing.scans)
    for organisation_id in list_with_duplicates(request, organisation.id):
        request.store.organisations.erase_values(organisation_id)
    request.store.organisations.delete(organisation.id, request.now)
    activity.record(request, Act.ORGANISATION_DELETED, organisation_id=organisation.id)
    members_have_changed(request)


def check_can_merge(context: Context, duplicate: Organisation, survivor: Organisation) -> None:
    """Raise Refusal while either is on the roll of an open ballot or a running meeting."""
    if duplicate.id == survivor.id or not survivor.is_participant:
        raise Refusal("button-expired")
    for organisation in (duplicate, survivor):
        if title := context.store.organisations.find_running_title(organisation.id, context.now):
            raise Refusal("merge-not-now", title=title)


def merge(request: Request, duplicate: Organisation, survivor: Organisation) -> list[Text]:
    """Move the duplicate's people, links, projects and open tasks; fill in the details.

    The survivor keeps its status and its main representative. Returns lines for the receipt.
    """
    store = request.store
    check_can_merge(request, duplicate, survivor)
    has_main = find_main(store.listings.list_for(survivor.id)) is not None
    for listing in store.listings.list_for(duplicate.id):
        role = ListingRole.REPRESENTATIVE if listing.is_main and has_main else listing.role
        listings.move_listing(request, replace(listing, role=role), survivor.id, listing.person_id)
    store.organisations.merge(duplicate.id, survivor.id, request.now)
    notes = []
    for hook in request.app.features.on_merged:
        if note := hook(request, duplicate.id, survivor.id):
            notes.append(note)
    update_details(request, survivor, rules.fill_missing(survivor.details, duplicate.details))
    activity.record(
        request, Act.ORGANISATIONS_MERGED, organisation_id=duplicate.id, other_id=survivor.id
    )
    members_have_changed(request)
    notice = screen(
        Heading(Text.of("merge-notice", name=duplicate.name, survivor=survivor.name)),
        Text("merge-notice-body"),
        buttons=people_buttons(survivor.id),
    ).introduced_for_email(Text("email-merged"))
    listings.tell_organisation(request, survivor.id, notice)
    return notes
