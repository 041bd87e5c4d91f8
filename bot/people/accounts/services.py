"""Matching a sender to an existing person, and linking or replacing a Telegram account."""

from __future__ import annotations

from bot.address import EMAIL, TELEGRAM, Address
from bot.people.accounts import views
from bot.people.accounts.rules import Person
from bot.ui.request import Request
from bot.ui.screen import Screen


def suggest_existing_account(request: Request) -> Screen | None:
    """Offer to link an unknown email sender to the representative who lists that address.

    Returns None if ordinary onboarding applies: nobody lists the address, it belongs to a contact
    who has never signed in, or it is already linked.
    """
    owner = find_email_owner(request)
    if owner is None:
        return None
    addresses = [identity.address for identity in request.store.people.list_identities(owner.id)]
    if not addresses or request.sender.address.value in addresses:
        return None
    has_telegram = TELEGRAM in request.app.channels
    return views.existing_account_screen(owner.name, request.language, has_telegram=has_telegram)


def find_contact_for_sender(request: Request) -> Person | None:
    """Return the contact listed with the sender's email address, if they never signed in."""
    owner = find_email_owner(request)
    if owner is None or request.store.people.list_identities(owner.id):
        return None
    return owner


def find_email_owner(request: Request) -> Person | None:
    """Return the person who lists the sender's email address in their details, if any."""
    if request.sender.address.channel != EMAIL:
        return None
    return request.store.accounts.find_email_owner(request.sender.address.value)


def unlink_old_telegram(request: Request, person: Person) -> bool:
    """Make room for the sender's Telegram account by unlinking the one that `person` has.

    The old account becomes a separate person without roles, so that it can be notified and can
    write to the organisers. Returns False if there is nothing to replace.
    """
    people = request.store.people
    addresses = {
        identity.channel: identity.address for identity in people.list_identities(person.id)
    }
    if request.actor.address.channel != TELEGRAM or TELEGRAM not in addresses:
        return False
    old_address = Address(TELEGRAM, addresses[TELEGRAM])
    old_account = people.add(
        ref=request.app.new_ref(),
        name=f"Telegram {old_address.value}",
        language=person.language,
        now=request.now,
    )
    people.move_identity(person.id, old_address, to_person_id=old_account.id, now=request.now)
    entry_hash = request.audit("door closed", person=person.ref, door=TELEGRAM)
    notice = views.telegram_replaced_notice(request.sender.name)
    request.notify(
        old_account, notice, kind="telegram replaced", key=entry_hash, mentions_id=person.id
    )
    return True


def finish_telegram_linking(request: Request, person: Person, *, replaced: bool) -> None:
    """Use up the link code and confirm the new Telegram account by email.

    An account that `replaced` another receives messages, unless the person has chosen email.
    """
    store = request.store
    store.accounts.invalidate_link_codes(person.id, request.now)
    identities = store.people.list_identities(person.id)
    if replaced and not any(identity.is_preferred for identity in identities):
        store.people.set_preferred_channel(person.id, TELEGRAM)
    notice, key = views.telegram_linked_notice(request.sender.name), f"{person.ref}:{request.now}"
    request.notify(person, notice, kind="door opened", key=key)
    store.emails.prefer_email(person.id, kind="door opened", key=key)
