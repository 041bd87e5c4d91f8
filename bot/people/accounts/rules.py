"""People, their sign-in methods (identities), and the rules for linking and merging them."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import timedelta

from bot.address import EMAIL, TELEGRAM, Address
from bot.people.privacy.rules import Identity
from bot.refusal import Refusal

CODE_LIVES = timedelta(minutes=30)


def is_nameless(name: str, address: Address) -> bool:
    """Return whether `name` is just the part of the email address before the "@"."""
    return address.value.startswith(f"{name}@")


def preferred(identities: Sequence[Identity]) -> str:
    """Return the verified channel that receives notifications, or "" if there is none.

    Reachable channels come first; among those the preferred one, then the earliest listed.
    """
    open_ones = [each for each in identities if each.verified_at]
    first = sorted(
        open_ones, key=lambda each: (bool(each.unreachable_since), not each.is_preferred)
    )
    return first[0].channel if first else ""


def check_may_prefer(identities: Sequence[Identity], channel: str) -> None:
    """Raise Refusal unless one of the identities is on this channel and verified."""
    if not any(each.channel == channel and each.verified_at for each in identities):
        raise Refusal("door-not-open")


def check_may_join(
    one: Sequence[Identity], other: Sequence[Identity], *, parts: Sequence[int]
) -> None:
    """Raise Refusal if two accounts share a verified channel or neither can be given up.

    `priorities` ranks each account's role in the cluster; a tie above 0 prevents the merge.
    """
    doors = [{each.channel for each in known if each.verified_at} for known in (one, other)]
    if min(parts) == max(parts) > 0 or doors[0] & doors[1]:
        raise Refusal("door-two-people")


def missing(identities: Sequence[Identity], doors: Sequence[str]) -> list[str]:
    """Return the enabled channels on which the person has no identity."""
    known = {each.channel for each in identities}
    return [door for door in (TELEGRAM, EMAIL) if door in doors and door not in known]
