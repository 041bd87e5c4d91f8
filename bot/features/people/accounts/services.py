"""Sessions and a person's own addresses. Nothing else gives a signed-in person an address."""

from __future__ import annotations

import secrets
from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from typing import NamedTuple

from bot.features.people.accounts import codes, rules, views
from bot.features.people.applications.models import EMAIL_KEY
from bot.features.people.listings.services import move_listings_and_tasks
from bot.features.people.members import members_have_changed
from bot.features.people.models import Person
from bot.framework import email_pace
from bot.framework.i18n import Language
from bot.framework.permissions import is_outsider, load_actor
from bot.framework.request import Context, Request
from bot.framework.screen import Screen, Text
from bot.lib.address import EMAIL, TELEGRAM, Address, email_address
from bot.lib.mailboxes import mailbox_key, rate_limit_key
from bot.lib.refusal import Refusal
from storage.people.accounts import ADDRESS_REMOVED

NOTICE_TTL = timedelta(days=2)
"""How long a notice about an account is retried while its channel is down."""

CODES_PER_REQUESTER = 5
CODES_PER_ADDRESS = 12
CODES_PER_MAILBOX = 3
CODES_FOR_ALL_OUTSIDERS = 60
CODE_LIMIT_WINDOW = timedelta(hours=1)


class _Limit(NamedTuple):
    """How many events of one kind, with one key, are allowed within CODE_LIMIT_WINDOW."""

    kind: str
    key: str
    max_events: int


def as_current_actor(request: Request, address: Address | None = None) -> Request:
    """Return the request with the roles that the user has after what the handler has changed."""
    address = address or request.actor.address
    facts = request.store.people.find_role_facts(address)
    if facts is None:
        return request
    actor = load_actor(address, facts)
    return replace(request, actor=actor, language=Language(facts.person.language))


def check_not_shared(context: Context, address: Address) -> None:
    """Raise Refusal for a mailbox that others read: each of them could act as the person.

    That is a shared mailbox, and one that its owner's successor has proved, until staff decide.
    """
    owner = context.store.people.find_by_address(address)
    if owner and owner.is_shared_mailbox:
        raise Refusal("account-shared-mailbox", email=address.value)
    for claim in context.store.successions.list_claims():
        if claim.is_successor and claim.email == address.value:
            raise Refusal("account-address-of-another", email=address.value)


def claim_if_of_another(context: Context, person_id: int, email: str) -> Refusal | None:
    """Give staff a task if a person has proved the address of their predecessor or successor.

    The refusal is returned, because raising it would roll the task back.
    """
    successions = context.store.successions
    stored = context.store.people.as_stored(email_address(email)).value
    listing_id = successions.find_listing_id(person_id, stored)
    if listing_id is None:
        return None
    successions.drop_claim(person_id)
    successions.add_claim(listing_id, stored, context.now)
    return Refusal("account-address-of-another", email=stored)


def open_session(context: Context, session: str, address: Address) -> bool:
    """Start a session for a proven address; return False if its owner has yet to consent.

    `session` is the hash of the browser's token. The person's other address is told.
    """
    sessions = context.store.sessions
    facts = context.store.people.find_role_facts(address)
    if facts is None:
        sessions.add_before_consent(
            session, address, context.now + rules.SESSION_TTL_BEFORE_CONSENT
        )
        return False
    sessions.add(session, address, context.now + rules.SESSION_TTL)
    _tell_other_address(context, facts.person, address, views.new_session_notice(address))
    return True


def create_website_link(request: Request, action: str = "") -> str:
    """Return a URL that signs the user in once, within `WEBSITE_LINK_TTL`.

    `action` is an encoded callback to press then. As a part of the token, it cannot be changed.
    """
    token = f"{secrets.token_urlsafe(24)}/{action}".rstrip("/")
    expires_at = request.now + rules.WEBSITE_LINK_TTL
    request.store.sessions.add_link(rules.hash_text(token), request.actor.address, expires_at)
    return f"{request.app.public_url}{rules.WEBSITE_LINK_PATH}{token}"


def requester_of(request: Request) -> str:
    """Return what the user's codes are bound to: their browser or their Telegram account."""
    return request.sender.session or request.app.hash_address(request.actor.address.value)


def send_code(request: Request, email: str) -> bool:
    """Queue a code that will make `email` the user's address.

    Returns False if a limit that anybody can use up was reached. An address that the cluster knows
    gets its code even then, and the caller must not reveal which was the case. The code goes to
    the spelling on the person's card, if there is one.

    Raises:
        Refusal: If this user, or all users for this address, asked too often.
    """
    address = email_address(email)
    own_address = request.actor.address
    hash_address = request.app.hash_address
    strict_limits = [
        _Limit("code from", hash_address(own_address.value), CODES_PER_REQUESTER),
        _Limit("code to address", hash_address(mailbox_key(email)), CODES_PER_ADDRESS),
    ]
    if not _count_if_allowed(request, strict_limits):
        raise Refusal("code-too-many")

    mailbox_hash = hash_address(rate_limit_key(address.value))
    shared_limits = [_Limit("code to mailbox", mailbox_hash, CODES_PER_MAILBOX)]
    if is_outsider(request.store, own_address):
        shared_limits.append(_Limit("code from outsider", "", CODES_FOR_ALL_OUTSIDERS))
    is_within_limits = _count_if_allowed(request, shared_limits)

    code = codes.issue_code(request, requester_of(request), address.value)
    if is_within_limits or request.store.people.find_by_address(address):
        requester = views.address_text(own_address, request.sender.name)
        purpose = Text.of("code-email-to-add", requester=requester)
        message = views.code_email(request.app.cluster_name, code, purpose)
        on_card = request.store.people.as_stored(address)
        _queue(request, on_card, message, request.language, request.now + rules.CODE_TTL)
    return is_within_limits and email_pace.has_room_for_unlisted(request)


def _count_if_allowed(context: Context, limits: Sequence[_Limit]) -> bool:
    """Count an event against each limit; if one is reached, count nothing and return False."""
    events = context.store.rate_limits
    for limit in limits:
        if events.count(limit.kind, limit.key, context.now) >= limit.max_events:
            return False
    for limit in limits:
        events.add(limit.kind, limit.key, context.now + CODE_LIMIT_WINDOW)
    return True


def add_proven_email(request: Request, email: str) -> Request:
    """Make `email` the user's address, and them and its owner, if any, one person.

    The user's earlier email address goes, and so does the owner's Telegram account if the user has
    one. Returns the request as the resulting person.

    Raises:
        Refusal: If it is a shared mailbox, or the address of the user's predecessor or successor.
    """
    store = request.store
    if refusal := claim_if_of_another(request, request.actor.id, email):
        raise refusal
    address = store.people.as_stored(email_address(email))
    check_not_shared(request, address)
    person = store.people.get(request.actor.id)
    owner = store.people.find_by_address(address)
    if owner and owner.id == person.id:
        store.accounts.verify_address(person.id, address, request.now)
        return request

    is_session_on_old_email = request.actor.address.channel == EMAIL
    if is_session_on_old_email:
        store.sessions.detach(request.sender.session)
    remove_address(request, person, EMAIL)
    if owner:
        if TELEGRAM in list_addresses(request, person.id):
            remove_address(request, owner, TELEGRAM)
        person = _join(request, person, owner)
        members_have_changed(request)
    store.accounts.verify_address(person.id, address, request.now)
    acting_address = request.actor.address
    if is_session_on_old_email:
        store.sessions.attach(request.sender.session, address, request.now + rules.SESSION_TTL)
        acting_address = address

    joined = as_current_actor(request, acting_address)
    joined.audit("address added", person=person.ref, channel=EMAIL)
    notice = views.address_added_notice(
        address, views.address_text(request.actor.address, request.sender.name)
    )
    _tell_other_address(joined, person, joined.actor.address, notice)
    return joined


def _join(request: Request, user: Person, owner: Person) -> Person:
    """Merge two records of one human; return the one that remains.

    That is the user's, unless only the other has a role, so that as little as possible moves.
    A name that staff listed wins, then one that goes with a role, then one from Telegram.
    """
    store = request.store
    organiser_ids = store.organisers.list_ids()
    with_role = []
    named_by_staff = []
    for person in (user, owner):
        listings = store.listings.list_for_person(person.id)
        if listings or person.id in organiser_ids:
            with_role.append(person)
        if any(listing.listed_by in organiser_ids for listing in listings):
            named_by_staff.append(person)

    if with_role == [owner]:
        survivor = owner
        absorbed = user
    else:
        survivor = user
        absorbed = owner
    name = _first_name_given([*named_by_staff, *with_role, survivor, absorbed])

    # A member who listed the address must not learn whose it is, so their card keeps its name.
    typed_names = {}
    for listing in store.listings.list_for_person(owner.id):
        if listing.listed_by not in organiser_ids and listing.name != name:
            typed_names[listing.organisation_id] = listing.name
    own_ids = store.organisations.list_ids_for_person(user.id)
    move_listings_and_tasks(request, absorbed.id, survivor.id)
    for listing in store.listings.list_for_person(survivor.id):
        if listing.organisation_id in typed_names and listing.organisation_id not in own_ids:
            store.listings.set_name(listing.id, typed_names[listing.organisation_id])

    store.accounts.absorb(absorbed.id, into_id=survivor.id, now=request.now)
    store.people.rename(survivor.id, name)
    store.people.set_language(survivor.id, user.language)
    request.audit("accounts joined", person=survivor.ref, absorbed=absorbed.ref)
    return store.people.get(survivor.id)


def _first_name_given(people: Sequence[Person]) -> str | None:
    for person in people:
        if person.name:
            return person.name
    return None


def list_addresses(context: Context, person_id: int) -> dict[str, Address]:
    """Return, by channel, the addresses that the person has proved."""
    addresses = {}
    for identity in context.store.people.list_identities(person_id):
        if identity.verified_at:
            addresses[identity.channel] = Address(identity.channel, identity.address)
    return addresses


def find_unconfirmed_email(context: Context, person_id: int) -> str | None:
    """Return the address on the card or pending application of somebody who has proved none."""
    for listing in context.store.listings.list_for_person(person_id):
        if listing.unconfirmed_email:
            return listing.unconfirmed_email
    application = context.store.applications.find_latest(person_id)
    if application and application.is_pending and EMAIL not in list_addresses(context, person_id):
        return application.answers.get(EMAIL_KEY)
    return None


def delete_address(context: Context, person: Person, channel: str) -> None:
    """Delete a person's address with its sessions, so that a restore does not bring it back."""
    if removed := context.store.accounts.remove_address(person.id, channel):
        context.audit(
            ADDRESS_REMOVED,
            person=person.ref,
            identity=removed.identity_id,
            verified_at=removed.verified_at.isoformat(),
        )


def remove_address(request: Request, person: Person, channel: str) -> None:
    """Delete the person's address on a channel, if any, with its sessions, and tell it so."""
    address = list_addresses(request, person.id).get(channel)
    delete_address(request, person, channel)
    if address is None:
        return
    gets_the_reply = address == request.actor.address and not request.sender.session
    if not gets_the_reply:
        notice = views.address_removed_notice(address)
        _queue(request, address, notice, person.language, request.now + NOTICE_TTL)


def _tell_other_address(context: Context, person: Person, used: Address, notice: Screen) -> None:
    for address in list_addresses(context, person.id).values():
        if address != used:
            _queue(context, address, notice, person.language, context.now + NOTICE_TTL)


def _queue(
    context: Context, to: Address, message: Screen, language: str, expires_at: datetime
) -> None:
    if to.channel in context.app.channels:
        rendered = context.app.renderer.render_message(message, Language(language))
        body = rendered.as_permanent().to_json()
        context.store.account_messages.add(to, body, now=context.now, expires_at=expires_at)
