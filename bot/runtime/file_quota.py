"""How much a person may store through any channel, and how long outsiders' files are kept."""

from __future__ import annotations

from datetime import datetime, timedelta

from bot.framework.permissions import is_outsider
from bot.lib.address import Address
from storage.store import Store

DAILY_BYTES = 400 * 1024 * 1024
OUTSIDER_DAILY_BYTES = 40 * 1024 * 1024
UNVERIFIED_DAILY_BYTES = 10 * 1024 * 1024
ALL_OUTSIDERS_BYTES = 1024 * 1024 * 1024
"""The most that all outsiders together may have stored at any one time.

Anybody can create accounts, so a quota for each person is not enough.
"""

QUOTA_WINDOW = timedelta(days=1)


def remaining_bytes(
    store: Store, sender: Address, now: datetime, *, is_unverified: bool = False, owner_id: int = 0
) -> int:
    """Return how much more the sender may store. Their unverified email is counted separately.

    `owner_id` identifies a sender who may have no account, such as a listed contact.
    """
    person = store.people.get(owner_id) if owner_id else store.people.find_by_address(sender)
    if person is None:
        return 0
    used = store.files.count_owned_bytes(person.id, now - QUOTA_WINDOW, is_unverified=is_unverified)
    daily_limit = UNVERIFIED_DAILY_BYTES if is_unverified else DAILY_BYTES
    remaining = daily_limit - used
    if not is_outsider(store, sender):
        return remaining
    remaining_for_all_outsiders = ALL_OUTSIDERS_BYTES - store.files.count_outsider_bytes()
    return min(remaining, OUTSIDER_DAILY_BYTES - used, remaining_for_all_outsiders)


def purge_outsider_files(store: Store, now: datetime) -> None:
    """Delete outsiders' files that nothing refers to.

    The files of somebody who has since got a role stop counting as an outsider's and are kept.
    """
    for owner_id in store.files.list_outsider_ids():
        identities = store.people.list_identities(owner_id)
        addresses = [Address(identity.channel, identity.address) for identity in identities]
        if not all(is_outsider(store, address) for address in addresses):
            store.files.clear_outsider_flag(owner_id)
    store.files.delete_unused_from_outsiders(before=now - QUOTA_WINDOW)
