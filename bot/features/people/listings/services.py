"""Listing people for organisations. Nothing here changes the address of an existing person.

The one exception is a shared mailbox, which was never that person's own. See also `passing`.
"""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from datetime import date, datetime, time, timedelta

from bot.features.people import activity, callbacks
from bot.features.people.listings import losses, rules
from bot.features.people.members import members_have_changed
from bot.features.people.models import Act, Listing, ListingDetails, ListingRole, Person
from bot.framework.messages import MessageKind
from bot.framework.permissions import Permission
from bot.framework.records.models import Action, Subject
from bot.framework.request import Context, Request
from bot.framework.screen import Heading, Marker, Screen, Text, screen
from bot.lib.address import email_address
from bot.lib.refusal import Refusal

POWER_WARNING_JOB = "warn of power of attorney"
POWER_WARNING_PERIOD = timedelta(days=14)

MAX_LISTING_CHANGES_PER_DAY = 30
"""How many people an organisation may list itself, and how many roles it may change.

Everybody who is listed gets the cluster's emails, so this limits what strangers can be sent.
"""

ORGANISATION_CHANGED = MessageKind("organisation changed")
STATUS_CHANGED = MessageKind("status changed", permission=Permission.PUBLIC)
"""It also goes to an organisation that has just left."""


def find_other_holder(context: Context, name: str | None, email: str | None) -> Person | None:
    """Return whoever has this address under another name. Only staff may be told."""
    holder = _find_holder(context, name, email)
    if holder and holder.name and name and not rules.is_same_name(holder.name, name):
        return holder
    return None


def _find_holder(context: Context, name: str | None, email: str | None) -> Person | None:
    """Return the person who has this address, if any.

    A record that never signed in and has no place any more counts only under the same name: with
    another name, the address was probably a mistake or has passed to somebody else.
    """
    if not email:
        return None
    store = context.store
    holder = store.people.find_by_address(email_address(email))
    if holder is None or holder.has_signed_in or store.listings.count_places(holder.id):
        return holder
    if name and rules.is_same_name(holder.name, name):
        return holder
    return None


def find_or_add_person(context: Context, name: str | None, email: str | None) -> Person:
    """Return the holder of the address, whose name stays as it is, or else a new person."""
    return _find_holder(context, name, email) or _add_person(context, name, email)


def _add_person(
    context: Context, name: str | None, email: str | None, *, is_shared_mailbox: bool = False
) -> Person:
    people = context.store.people
    person = people.add(
        ref=context.app.new_ref(),
        name=name,
        language=context.app.default_language,
        now=context.now,
        is_shared_mailbox=is_shared_mailbox,
    )
    if email:
        people.add_address(person.id, email_address(email))
    return person


def list_person(
    request: Request,
    organisation_id: int,
    role: ListingRole | None,
    details: ListingDetails,
    *,
    is_shared_mailbox: bool = False,
    is_imported: bool = False,
) -> int:
    """List the holder of an address, or a new person, and return the listing's id.

    A member is shown the name that they typed, whoever holds the address.

    Args:
        role: None for the main representative if there is none, and else a representative.
        is_shared_mailbox: Staff's answer for an address that `find_other_holder` knows.
        is_imported: Whether it is a row of a spreadsheet. The holder of a shared address may then
            be the row above, and is told only if the cluster has written to them before.

    Raises:
        Refusal: If an organiser's address is said to be shared, or a member has listed too many
            people today.
    """
    request.use_daily_quota("listing", str(organisation_id), MAX_LISTING_CHANGES_PER_DAY)
    holder = _find_same_card(request, organisation_id, details)
    holder = holder or _find_holder(request, details.name, details.email)
    is_staff = request.actor.is_organiser
    if holder and is_staff and details.name:
        if is_shared_mailbox or holder.is_shared_mailbox:
            # The mailbox is listed as a contact, and the named person without an address.
            mailbox = holder
            if not holder.is_shared_mailbox:
                mailbox = share_mailbox(request, holder, details.email, is_imported=is_imported)
            add_listing(request, organisation_id, mailbox.id, ListingRole.CONTACT, ListingDetails())
            holder = None
            details = replace(details, email=None)
        elif holder.name is None:
            request.store.people.rename(holder.id, details.name)
    person = holder or _add_person(request, details.name, details.email)
    shown_name = details.name if holder and not is_staff else None
    return add_listing(request, organisation_id, person.id, role, details, shown_name=shown_name)


def _find_same_card(
    context: Context, organisation_id: int, details: ListingDetails
) -> Person | None:
    """Return whoever is listed here already with this name and, as plain text, this address."""
    for listing in context.store.listings.list_for(organisation_id):
        has_address = details.email and listing.unconfirmed_email == details.email
        if has_address and rules.is_same_name(listing.name, details.name):
            return context.store.people.get(listing.person_id)
    return None


def share_mailbox(
    request: Request, holder: Person, email: str | None, *, is_imported: bool = False
) -> Person:
    """Give the address to a nameless contact of the holder's organisations, and return it."""
    store = request.store
    if holder.id in store.organisers.list_ids():
        raise Refusal("listing-mailbox-of-organiser", name=holder.name)
    listings = store.listings.list_for_person(holder.id)
    organisation_ids = [listing.organisation_id for listing in listings]
    loses_vote = any(losses.is_to_be_told(request, listing) for listing in listings)
    if is_imported and holder.id not in store.listings.list_contacted_ids(organisation_ids):
        loses_vote = False

    mailbox = _add_person(request, None, email, is_shared_mailbox=True)
    for organisation_id in organisation_ids:
        add_listing(request, organisation_id, mailbox.id, ListingRole.CONTACT, ListingDetails())
    if holder.has_signed_in or loses_vote:
        losses.tell_of_shared_mailbox(request, holder, mailbox, email)
    return mailbox


def add_listing(
    context: Context,
    organisation_id: int,
    person_id: int,
    role: ListingRole | None,
    details: ListingDetails,
    *,
    shown_name: str | None = None,
) -> int:
    """List a known person and return the listing's id. They are sent nothing.

    A new main representative makes the present one an ordinary representative, who is told.
    Somebody who is already listed there keeps their listing, with the higher role and any missing
    details.
    `details.name` and `details.email` are not used.
    """
    repository = context.store.listings
    colleagues = repository.list_for(organisation_id)
    role = role or rules.default_role(colleagues)
    main = rules.find_main(colleagues)
    if role is ListingRole.MAIN and main and main.person_id != person_id:
        set_role(context, main, ListingRole.REPRESENTATIVE)
        losses.tell_of_demotion(context, main)
    if existing := rules.find_listing(colleagues, person_id):
        save_details(context, existing.id, rules.fill_missing(existing.details, details))
        set_role(context, existing, rules.higher_role(existing.role, role))
        return existing.id
    listing_id = repository.add(
        organisation_id,
        person_id,
        role,
        replace(details, name=shown_name),
        listed_by=context.actor_id or None,
        now=context.now,
    )
    if context.actor_id:
        subject = Subject("listing", listing_id)
        context.store.changes.add(subject, Action.CREATED, context.actor_id, context.now)
    _keep_power(context, listing_id, details)
    listing = repository.get(listing_id)
    activity.record(context, Act.PERSON_LISTED, listing=listing, value=role)
    members_have_changed(context)
    return listing_id


def save_details(context: Context, listing_id: int, details: ListingDetails) -> None:
    """Overwrite the position, the telephone and the power of attorney.

    The power of attorney decides whether a vote is the organisation's own, so members see in the
    activity log that it was changed.
    """
    old = context.store.listings.get(listing_id)
    context.store.listings.update_details(listing_id, details)
    _keep_power(context, listing_id, details)
    new = context.store.listings.get(listing_id)
    context.redraw_cards(Subject("organisation", new.organisation_id), only_pages=True)
    if new.power == old.power:
        return
    activity.record(context, Act.POWER_CHANGED, listing=new)
    if _has_expired_power(context, new) and not _has_expired_power(context, old):
        losses.tell_of_expired_power(context, new)


def _has_expired_power(context: Context, listing: Listing) -> bool:
    return listing.power is not None and listing.power.is_expired(context.today)


def _keep_power(context: Context, listing_id: int, details: ListingDetails) -> None:
    """Keep the scan, and arrange the warning that the power of attorney ends."""
    power = details.power
    if power is None:
        return
    if power.scan:
        context.store.files.mark_shared(power.scan)
    if power.valid_until and not power.is_expired(context.today):
        due_at = max(_warning_time(context, power.valid_until), context.now)
        context.store.jobs.schedule(POWER_WARNING_JOB, str(listing_id), due_at, is_automatic=True)


def _warning_time(context: Context, last_day: date) -> datetime:
    return datetime.combine(last_day - POWER_WARNING_PERIOD, time(10), context.app.zone)


def has_typed_name(context: Context, listing: Listing) -> bool:
    """Return whether a listing shows a name that a member typed for somebody else's address.

    Staff who act on such a card mean the person whom it names, so the real one must be left alone.
    """
    own_name = context.store.people.get(listing.person_id).name
    return not rules.is_same_name(listing.name, own_name)


def may_know_holder(request: Request, listing: Listing) -> bool:
    """Return False for a member whose organisation has listed somebody else's address itself."""
    is_listed_by_staff = listing.listed_by in request.store.organisers.list_ids()
    return is_listed_by_staff or request.actor.is_organiser or listing.person_id == request.actor.id


def renames_person(request: Request, listing: Listing) -> bool:
    """Return whether a name that the user enters on this card becomes the person's everywhere."""
    store = request.store
    is_only_here = not listing.has_signed_in and store.listings.count_places(listing.person_id) == 1
    is_own = listing.person_id == request.actor.id
    may_rename = request.actor.is_organiser or is_only_here
    return is_own or (may_rename and not has_typed_name(request, listing))


def rename(request: Request, listing: Listing, name: str | None) -> None:
    """Correct a name. A member changes only what their own card shows of somebody known.

    Minutes forget the full name that was typed for the old one, unless the user could have listed
    a stranger's address only to do that.
    """
    store = request.store
    if may_know_holder(request, listing):
        store.people.set_full_name(listing.person_id, None)
    if renames_person(request, listing):
        if store.people.get(listing.person_id).is_shared_mailbox and name:
            raise Refusal("listing-mailbox-has-no-name")
        store.people.rename(listing.person_id, name)
        store.listings.set_name(listing.id, None)
    else:
        store.listings.set_name(listing.id, name)
    activity.record(request, Act.PERSON_RENAMED, listing=listing)


def set_role(context: Context, listing: Listing, role: ListingRole) -> None:
    """Change a role, and tell its holder if they lose the vote by it.

    A new main representative makes the present one an ordinary one.
    """
    if role is listing.role:
        return
    colleagues = context.store.listings.list_for(listing.organisation_id)
    if role is ListingRole.MAIN and (main := rules.find_main(colleagues)):
        set_role(context, main, ListingRole.REPRESENTATIVE)
    context.store.listings.set_role(listing.id, role)
    if listing.is_contact:  # who gave the vote, and when, decides whether it is the organisation's
        context.store.listings.renew(listing.id, context.actor_id or None, context.now)
    activity.record(context, Act.ROLE_CHANGED, listing=listing, value=role)
    if role is ListingRole.CONTACT:
        losses.tell_of_becoming_contact(context, listing)
    members_have_changed(context)


def change_role(request: Request, listing: Listing, role: ListingRole) -> None:
    """Change a role as `set_role` does, and tell the rest of the organisation."""
    if role is listing.role:
        return
    request.use_daily_quota(
        "role change", str(listing.organisation_id), MAX_LISTING_CHANGES_PER_DAY
    )
    told_ids = []
    if role is ListingRole.CONTACT and losses.is_to_be_told(request, listing):
        told_ids.append(listing.person_id)
    set_role(request, listing, role)
    text = Text.of(
        "listing-role-notice",
        organisation=request.store.organisations.get(listing.organisation_id).name,
        name=listing.name_or_email,
        role=str(role),
    )
    tell_organisation(
        request,
        listing.organisation_id,
        screen(Heading(text)),
        mentions_id=listing.person_id,
        told_ids=told_ids,
    )


def end_listing(context: Context, listing: Listing) -> None:
    """End a listing, and tell its holder."""
    end_silently(context, listing)
    losses.tell_of_end(context, listing)


def end_silently(context: Context, listing: Listing) -> None:
    context.store.listings.end(listing.id, context.now)
    activity.record(context, Act.LISTING_ENDED, listing=listing)
    members_have_changed(context)


def replace_person(
    request: Request,
    listing: Listing,
    role: ListingRole,
    details: ListingDetails,
    *,
    is_shared_mailbox: bool = False,
    is_successor: bool = False,
    is_told: bool = True,
) -> int:
    """End a listing and open one for another address or person; return the new one's id.

    An address may have been mistyped, so whoever never signed in is told only if somebody else
    takes their place. If this only mends their address, their tasks follow.

    Args:
        is_successor: Whether the user has said that this is another person. A proof of the old
            address then cannot join the two.
        is_told: False if the old holder hears of it from `passing.passing_address`.
    """
    repository = request.store.listings
    is_same_name = rules.is_same_name(listing.name, details.name)
    was_contacted = listing.person_id in repository.list_contacted_ids([listing.organisation_id])
    is_replaced = is_successor or (was_contacted and not is_same_name)
    end_silently(request, listing)
    if is_told and (listing.has_signed_in or is_replaced):
        losses.tell_of_end(request, listing)
    listing_id = list_person(
        request, listing.organisation_id, role, details, is_shared_mailbox=is_shared_mailbox
    )
    request.store.files.delete_unused(listing.scans)
    request.store.successions.copy(listing.id, listing_id)
    if is_successor and listing.shown_email:
        old_address = request.store.people.as_stored(email_address(listing.shown_email))
        request.store.successions.add_successor(listing_id, old_address.value)
    is_mended = is_same_name and not (listing.has_signed_in or has_typed_name(request, listing))
    if (
        is_mended
        and not is_successor
        and request.actor.is_organiser
        and not repository.list_for_person(listing.person_id)
    ):
        repository.move_tasks(listing.person_id, repository.get(listing_id).person_id, request.now)
    return listing_id


def move_listing(context: Context, listing: Listing, organisation_id: int, person_id: int) -> int:
    """End a listing without a message, and open the same one for another organisation or person.

    If that person has only Telegram, the card's address stays on it as plain text.
    """
    end_silently(context, listing)
    keeps_name = person_id == listing.person_id and has_typed_name(context, listing)
    shown_name = listing.name if keeps_name else None
    new_id = add_listing(
        context,
        organisation_id,
        person_id,
        listing.role,
        listing.details,
        shown_name=shown_name,
    )
    context.store.listings.keep_unconfirmed_email(new_id, listing.shown_email)
    context.store.successions.copy(listing.id, new_id)
    # Cards in chats follow it. Otherwise they would be redrawn as those of a deleted record.
    page = context.app.renderer.codec.encode(callbacks.ShowListing(new_id))
    context.store.cards.move_pages(Subject.of(listing), new_id, page, context.now)
    return new_id


def hand_over(context: Context, listing: Listing, person_id: int) -> int:
    """Move a listing to the account of the person whom it stood for; return the new one's id.

    Nobody is told, and the addresses of both records stay where they are.
    """
    store = context.store
    has_own_name = store.people.get(person_id).name and store.listings.has_been_listed(person_id)
    if listing.name and not has_own_name:  # all they had was an account's display name
        store.people.rename(person_id, listing.name)
    return move_listing(context, listing, listing.organisation_id, person_id)


def move_listings_and_tasks(context: Context, source_id: int, target_id: int) -> None:
    """Move all that a person is listed for or has to do. Addresses and staff rights stay."""
    for listing in context.store.listings.list_for_person(source_id):
        move_listing(context, listing, listing.organisation_id, target_id)
    context.store.listings.move_tasks(source_id, target_id, context.now)


def tell_organisation(
    context: Context,
    organisation_id: int,
    notice: Screen,
    *,
    kind: MessageKind = ORGANISATION_CHANGED,
    mentions_id: int | None = None,
    told_ids: Collection[int] = (),
) -> None:
    """Tell its people of a change. Those who have had no message yet wait for their welcome.

    Args:
        told_ids: The people who have had a message of their own about it.
    """
    store = context.store
    contacted_ids = store.listings.list_contacted_ids([organisation_id]) - set(told_ids)
    people = store.listings.list_for(organisation_id)
    context.notify_all(
        [listing for listing in people if listing.person_id in contacted_ids],
        notice.marked(Marker.ORGANISATION),
        kind=kind,
        key=context.app.new_ref(),
        about=Subject("organisation", organisation_id),
        mentions_id=mentions_id,
        exclude_id=context.actor_id,
    )
