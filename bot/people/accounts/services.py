"""Linking and removing sign-in methods. Nothing else gives an existing person an address."""

from __future__ import annotations

import secrets
from datetime import timedelta

from bot.address import EMAIL, TELEGRAM, Address, canonical_mailbox
from bot.home.menu.views import notice_screen
from bot.people.accounts import rules, views
from bot.people.accounts.rules import Person
from bot.people.start_and_consent.rules import CONSENT_VERSIONS, Consent, hash_consent_text
from bot.people.start_and_consent.views import consent_text
from bot.refusal import Refusal
from bot.ui.i18n import Language
from bot.ui.permissions import Role, is_outsider, load_actor
from bot.ui.request import Context, JobContext, Request
from bot.ui.screen import Linkified, Screen, Text, screen

SIGN_IN_NOTICE = "sign-in method added"
ERASE_RECIPIENT_JOB = "erase temporary recipient"
TEMPORARY_RECIPIENT_TTL = timedelta(days=1)


def send_link_code(request: Request, email: Address) -> None:
    """Email a code, or the reason why there is none; the user cannot tell which.

    Raises:
        Refusal: If too many codes were requested.
    """
    new_address = _choose_new_address(request, email)
    _charge_limits(request, email, is_expected=new_address == request.actor.address)
    code = "".join(secrets.choice("0123456789") for _ in range(rules.LINK_CODE_DIGITS))
    requester = views.address_text(request.actor.address, request.sender.name)
    if new_address:
        notice = views.link_code_notice(requester, email.value, code)
    else:
        notice = views.address_in_use_notice(requester, email.value)
    _notify_address(request, email, notice, mentions_id=request.actor.id)
    request.store.accounts.add_link_code(request.actor.address, email.value, code, request.now)


def _charge_limits(request: Request, email: Address, *, is_expected: bool) -> None:
    """Count a request for a code; raise Refusal if it is over a limit.

    Outsiders cannot use up a limit that applies to people with a role. This includes an owner of
    `email` who `is_expected` to ask from a new Telegram account.
    """
    own_address, hash_address = request.actor.address, request.app.hash_address
    mailbox = hash_address(canonical_mailbox(email.value))
    limits = [("link code from", hash_address(own_address.value), rules.LINK_CODES_PER_REQUESTER)]
    if is_outsider(request.store, email if is_expected else own_address):
        limits.append(("outsider link code to", mailbox, rules.LINK_CODES_PER_MAILBOX))
        limits.append(("outsider link code", "", rules.LINK_CODES_FOR_ALL_OUTSIDERS))
    elif not is_expected:
        limits.append(("link code to", mailbox, rules.LINK_CODES_PER_MAILBOX))
    events = request.store.rate_limits
    if any(events.count(kind, key, request.now) >= limit for kind, key, limit in limits):
        raise Refusal("link-too-many")
    for kind, key, _ in limits:
        events.add(kind, key, request.now + rules.LINK_CODE_LIMIT_WINDOW)


def _choose_new_address(request: Request, email: Address) -> Address | None:
    """Return which of `email` and the user's address joins the other's account; None if neither.

    Only an unused address moves, and only to an account whose owner asked for it while signed in.
    So a code that was given away never opens an existing account by itself.
    """
    people, own_address = request.store.people, request.actor.address
    owner = people.find_by_address(email)
    is_expected = owner is not None and any(
        identity.linkable_until and request.now < identity.linkable_until
        for identity in people.list_identities(owner.id)
    )
    if is_expected and own_address.channel == TELEGRAM and _is_unused(request, own_address):
        return own_address
    return email if _is_unused(request, email) else None


def _is_unused(request: Request, address: Address) -> bool:
    """Return whether the address leads to no role, application or other sign-in method."""
    store = request.store
    facts = store.people.find_role_facts(address)
    if facts is None:
        return not store.organisers.is_appointed(address)
    return (
        load_actor(store, address, facts).roles == {Role.PERSON}
        and not store.organisations.list_for_person(facts.person.id)
        and len(store.people.list_identities(facts.person.id)) == 1
    )


def build_consent(context: Context, channel: str, language: Language) -> Consent:
    """Return a consent, given now, to the channel's current text."""
    text = consent_text(context.app, channel)
    sha256 = hash_consent_text(context.app.renderer.translator.to_plain_text(text, language))
    return Consent(CONSENT_VERSIONS[channel], language, sha256, context.now, channel)


def link(request: Request, email: Address) -> Screen:
    """Put the user's address and `email`, whose code they entered, into one account.

    The unused account is erased, and an earlier address on the same channel is removed. Every
    address concerned is notified. Earlier sign-in links of the new one end. Returns the receipt.

    Raises:
        Refusal: If the addresses can no longer be linked.
    """
    people, own_address = request.store.people, request.actor.address
    new_address = _choose_new_address(request, email)
    if new_address is None:
        raise Refusal("link-code-expired")
    user, owner = people.get(request.actor.id), _get_recipient(request, email)
    if new_address == email:
        person, unused, consent = user, owner, build_consent(request, EMAIL, request.language)
    else:
        person, unused, consent = owner, user, people.list_consents(user.id)[0]
    preferred = rules.notification_channel(people.list_identities(person.id))
    people.erase(unused.id, request.now)
    unlink(request, person, new_address.channel)
    people.add_verified_identity(person.id, new_address, request.now)
    request.store.accounts.revoke_emailed_credentials(
        new_address, request.now - timedelta.resolution
    )
    people.record_consent(person.id, consent)
    people.set_preferred_channel(person.id, preferred)
    request.store.accounts.set_linkable_until(email, None)
    request.audit("sign-in method added", person=person.ref, channel=new_address.channel)
    notice = notice_screen(
        "link-done",
        views.account_button(),
        email=Linkified(email.value),
        requester=views.address_text(own_address, request.sender.name),
    )
    notify_other_addresses(request, person, notice)
    if new_address.channel == own_address.channel == EMAIL:  # the session is of the old address
        return screen(notice.blocks[0], Text.of("link-sign-in-again", email=email.value))
    return notice


def unlink(request: Request, person: Person, channel: str) -> None:
    """Remove the person's sign-in method on a channel, if any, and send it a last notice."""
    for identity in request.store.people.list_identities(person.id):
        if identity.channel == channel:
            address = Address(channel, identity.address)
            request.store.accounts.unlink_channel(person.id, channel, request.now)
            request.audit("sign-in method removed", person=person.ref, channel=channel)
            _notify_address(request, address, views.unlinked_notice(address), mentions_id=person.id)


def notify_other_addresses(request: Request, person: Person, notice: Screen) -> None:
    """Queue a notice for each of the person's addresses except the one that gets the reply."""
    for identity in request.store.people.list_identities(person.id):
        address = Address(identity.channel, identity.address)
        if address != request.actor.address:
            _notify_address(request, address, notice, mentions_id=person.id)


def _notify_address(
    request: Request, address: Address, notice: Screen, *, mentions_id: int
) -> None:
    recipient, key = _get_recipient(request, address), request.app.new_ref()
    request.notify(recipient, notice, kind=SIGN_IN_NOTICE, key=key, mentions_id=mentions_id)
    request.store.emails.prefer_channel(recipient.id, address.channel, SIGN_IN_NOTICE, key)


def _get_recipient(request: Request, address: Address) -> Person:
    """Return the address's owner, or a temporary nameless one: the outbox writes only to people."""
    people, now = request.store.people, request.now
    person = people.find_by_address(address)
    if person is None:
        person = people.add(
            ref=request.app.new_ref(), name=None, language=request.language, now=now
        )
        people.add_verified_identity(person.id, address, now)
    if not people.list_consents(person.id):
        request.store.jobs.schedule(ERASE_RECIPIENT_JOB, person.ref, now + TEMPORARY_RECIPIENT_TTL)
    return person


def erase_temporary_recipient(job: JobContext) -> None:
    """Erase the person whose ref is `job.key`, unless they have registered meanwhile."""
    person = job.store.people.find_by_ref(job.key)
    if person and not job.store.people.list_consents(person.id):
        job.store.people.erase(person.id, job.now)
