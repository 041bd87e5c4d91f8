"""Sessions and a person's own addresses. Nothing else gives a signed-in person an address."""

from __future__ import annotations

import secrets
from dataclasses import replace
from datetime import datetime, timedelta

from bot.features.people.accounts import codes, rules, views
from bot.features.people.listings.services import call_listing_hooks, move_listings_and_tasks
from bot.features.people.models import Person
from bot.framework.i18n import Language
from bot.framework.permissions import is_outsider, load_actor
from bot.framework.request import Context, Request
from bot.framework.screen import Screen, Text
from bot.lib.address import EMAIL, TELEGRAM, Address, canonical_mailbox, email_address
from bot.lib.refusal import Refusal
from storage.people.accounts import ADDRESS_REMOVED

NOTICE_TTL = timedelta(days=2)
"""How long a notice about an account is retried while its channel is down."""

CODES_PER_REQUESTER = 5
CODES_PER_ADDRESS = 12
CODES_PER_MAILBOX = 3
CODES_FOR_ALL_OUTSIDERS = 60
CODE_LIMIT_WINDOW = timedelta(hours=1)


def as_current_actor(request: Request, address: Address | None = None) -> Request:
    """Return the request with the roles that the user has after what the handler has changed."""
    address = address or request.actor.address
    facts = request.store.people.find_role_facts(address)
    if facts is None:
        return request
    actor = load_actor(address, facts)
    return replace(request, actor=actor, language=Language(facts.person.language))


def check_not_shared(context: Context, address: Address) -> None:
    """Raise Refusal for a shared mailbox: each of its readers could act as the person."""
    owner = context.store.people.find_by_address(address)
    if owner and owner.is_shared_mailbox:
        raise Refusal("account-shared-mailbox", email=address.value)


def open_session(context: Context, session: str, address: Address) -> bool:
    """Start a session for a proven address; return False if its owner has yet to consent.

    `session` is the hash of the browser's token. The person's other address is told.
    """
    facts, sessions = context.store.people.find_role_facts(address), context.store.sessions
    if facts is None:
        sessions.add(session, None, context.now + rules.SESSION_TTL_BEFORE_CONSENT)
        return False
    sessions.add(session, address, context.now + rules.SESSION_TTL)
    _tell_other_address(context, facts.person, address, views.new_session_notice(address))
    return True


def create_website_link(request: Request) -> str:
    """Return a URL that signs the user in once, within `WEBSITE_LINK_TTL`."""
    token, expires_at = secrets.token_urlsafe(24), request.now + rules.WEBSITE_LINK_TTL
    request.store.sessions.add_link(rules.hash_text(token), request.actor.address, expires_at)
    return f"{request.app.public_url}{rules.WEBSITE_LINK_PATH}{token}"


def requester_of(request: Request) -> str:
    """Return what the user's codes are bound to: their browser or their Telegram account."""
    return request.sender.session or request.app.hash_address(request.actor.address.value)


def send_code(request: Request, email: str) -> bool:
    """Queue a code that will make `email` the user's address.

    Returns False if a limit that anybody can use up was reached. An address that the cluster knows
    gets its code even then, and the caller must not reveal which was the case.

    Raises:
        Refusal: If this user, or all users for this address, asked too often.
    """
    address, own_address = email_address(email), request.actor.address
    hash_address = request.app.hash_address
    if not _charge(
        request,
        ("code from", hash_address(own_address.value), CODES_PER_REQUESTER),
        ("code to address", hash_address(address.value), CODES_PER_ADDRESS),
    ):
        raise Refusal("code-too-many")
    shared_limits = [
        ("code to mailbox", hash_address(canonical_mailbox(address.value)), CODES_PER_MAILBOX)
    ]
    if is_outsider(request.store, own_address):
        shared_limits.append(("code from outsider", "", CODES_FOR_ALL_OUTSIDERS))
    is_within_limits = _charge(request, *shared_limits)
    code = codes.issue_code(request, requester_of(request), address.value)
    if is_within_limits or request.store.people.find_by_address(address):
        requester = views.address_text(own_address, request.sender.name)
        purpose = Text.of("code-email-to-add", requester=requester)
        message = views.code_email(request.app.cluster_name, code, purpose)
        _queue(request, address, message, request.language, request.now + rules.CODE_TTL)
    return is_within_limits


def _charge(context: Context, *limits: tuple[str, str, int]) -> bool:
    """Count an event against each (kind, key, limit); count nothing if one of them is reached."""
    events = context.store.rate_limits
    if any(events.count(kind, key, context.now) >= limit for kind, key, limit in limits):
        return False
    for kind, key, _ in limits:
        events.add(kind, key, context.now + CODE_LIMIT_WINDOW)
    return True


def add_proven_email(request: Request, email: str) -> Request:
    """Make `email` the user's address, and them and its owner, if any, one person.

    The user's earlier email address goes, and so does the owner's Telegram account if the user has
    one. Returns the request as the resulting person.

    Raises:
        Refusal: If it is a shared mailbox.
    """
    store, address = request.store, email_address(email)
    check_not_shared(request, address)
    person, owner = store.people.get(request.actor.id), store.people.find_by_address(address)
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
        call_listing_hooks(request)
    store.accounts.verify_address(person.id, address, request.now)
    if is_session_on_old_email:
        store.sessions.attach(request.sender.session, address, request.now + rules.SESSION_TTL)
    joined = as_current_actor(request, address if is_session_on_old_email else None)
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
    listed = [each for each in (user, owner) if store.listings.list_for_person(each.id)]
    organiser_ids = store.organisers.list_ids()
    with_role = [each for each in (user, owner) if each in listed or each.id in organiser_ids]
    kept, absorbed = (owner, user) if with_role == [owner] else (user, owner)
    named_by_staff = [
        each
        for each in listed
        if any(own.listed_by in organiser_ids for own in store.listings.list_for_person(each.id))
    ]
    sources = (*named_by_staff, *with_role, kept, absorbed)
    name = next((each.name for each in sources if each.name), None)
    typed_names = {  # a member who listed the address must not learn whose it is
        each.organisation_id: each.name
        for each in store.listings.list_for_person(owner.id)
        if each.listed_by not in organiser_ids and each.name != name
    }
    own_ids = store.organisations.list_ids_for_person(user.id)
    move_listings_and_tasks(request, absorbed.id, kept.id)
    for listing in store.listings.list_for_person(kept.id):
        if listing.organisation_id in typed_names.keys() - own_ids:
            store.listings.set_name(listing.id, typed_names[listing.organisation_id])
    store.accounts.absorb(absorbed.id, into_id=kept.id, now=request.now)
    store.people.rename(kept.id, name)
    store.people.set_language(kept.id, user.language)
    request.audit("accounts joined", person=kept.ref, absorbed=absorbed.ref)
    return store.people.get(kept.id)


def list_addresses(context: Context, person_id: int) -> dict[str, Address]:
    """Return, by channel, the addresses that the person has proved."""
    identities = context.store.people.list_identities(person_id)
    return {
        each.channel: Address(each.channel, each.address) for each in identities if each.verified_at
    }


def remove_address(request: Request, person: Person, channel: str) -> None:
    """Delete the person's address on a channel, if any, with its sessions, and tell it so."""
    address = list_addresses(request, person.id).get(channel)
    removed = request.store.accounts.remove_address(person.id, channel)
    if not (address and removed):
        return
    request.audit(
        ADDRESS_REMOVED,
        person=person.ref,
        identity=removed.identity_id,
        verified_at=removed.verified_at.isoformat(),
    )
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
        body = context.app.renderer.render(message, Language(language)).as_permanent().to_json()
        context.store.account_messages.add(to, body, now=context.now, expires_at=expires_at)
