"""By which doors a person comes, and where messages go."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import timedelta

from bot.address import EMAIL, TELEGRAM, Address
from bot.people.privacy.rules import Identity
from bot.refusal import Refusal

CODE_LIVES = timedelta(minutes=30)


def is_nameless(name: str, address: Address) -> bool:
    """Tell whether nothing is known of somebody but the address by which they came."""
    return address.value.startswith(f"{name}@")


def preferred(identities: Sequence[Identity]) -> str:
    """Return where messages go: the chosen door, else the first by which somebody has come.

    One by which nothing arrives comes last.
    """
    open_ones = [each for each in identities if each.verified_at]
    first = sorted(
        open_ones, key=lambda each: (bool(each.unreachable_since), not each.is_preferred)
    )
    return first[0].channel if first else ""


def check_may_prefer(identities: Sequence[Identity], channel: str) -> None:
    """Refuse a door that is closed, or by which nobody has come yet."""
    if not any(each.channel == channel and each.verified_at for each in identities):
        raise Refusal("door-not-open")


def check_may_join(
    one: Sequence[Identity], other: Sequence[Identity], *, parts: Sequence[int]
) -> None:
    """Refuse to make one of two people with equal parts, or who come by the same door."""
    doors = [{each.channel for each in known if each.verified_at} for known in (one, other)]
    if min(parts) == max(parts) > 0 or doors[0] & doors[1]:
        raise Refusal("door-two-people")


def missing(identities: Sequence[Identity], doors: Sequence[str]) -> list[str]:
    """Return which doors of the cluster a person has not opened."""
    known = {each.channel for each in identities}
    return [door for door in (TELEGRAM, EMAIL) if door in doors and door not in known]
