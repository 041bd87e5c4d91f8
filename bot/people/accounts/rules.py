"""People, their sign-in methods (identities), and the rules for linking and removing them."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta

from bot.refusal import Refusal

LINK_CODE_MINUTES = 15
LINK_CODE_TTL = timedelta(minutes=LINK_CODE_MINUTES)
LINK_CODE_DIGITS = 8
LINK_CODE_ATTEMPTS = 5
LINK_CODE_LIMIT_WINDOW = timedelta(hours=1)
LINK_CODES_PER_REQUESTER = 5
LINK_CODES_PER_MAILBOX = 3
LINK_CODES_FOR_ALL_OUTSIDERS = 60
NEW_METHOD_PROBATION = timedelta(days=1)


@dataclass(frozen=True)
class Person:
    """A user who has given consent, or a contact entered by someone else."""

    id: int
    ref: str
    """Random pseudonym used in the journal; it survives erasure."""
    name: str | None
    """None if it was never given, and after erasure."""
    language: str
    """Either "ru" or "en"."""

    @property
    def person_id(self) -> int:
        """Alias of `id` that satisfies the `Recipient` protocol."""
        return self.id


@dataclass(frozen=True)
class RoleFacts:
    """The facts about a person from which their current roles are derived."""

    person: Person
    is_organiser: bool
    votes: bool | None
    """Whether any active organisation of theirs has a voting right; None if they have none."""
    has_applied: bool
    is_secretary: bool = False
    is_guest: bool = False
    may_serve_meetings: bool = False
    """Whether they were given a role at any meeting. It counts only while they keep access."""
    is_unreachable: bool = False
    """Whether delivery to the address has been failing."""


@dataclass(frozen=True)
class Identity:
    """A sign-in method: a person's address on one channel."""

    channel: str
    address: str
    verified_at: datetime
    unreachable_since: datetime | None
    """When delivery to the address began to fail; None while it works."""
    is_preferred: bool = False
    linkable_until: datetime | None = None
    """Until when the owner, signed in with this address, expects to link a Telegram account."""


@dataclass(frozen=True)
class LinkCode:
    """A code that was sent to `email`. Only the address that asked for it can enter it."""

    email: str
    sha256: str
    attempts_left: int


def parse_link_code(text: str) -> str:
    """Return the digits in the text; raise Refusal unless there are `LINK_CODE_DIGITS`."""
    digits = "".join(filter(str.isdecimal, text))
    if len(digits) != LINK_CODE_DIGITS:
        raise Refusal("link-code-format", digits=LINK_CODE_DIGITS)
    return digits


def notification_channel(identities: Sequence[Identity]) -> str:
    """Return the channel that receives notifications, or "" if there is none.

    Reachable channels come first; among those the preferred one, then the earliest listed.
    """
    ranked = sorted(
        identities,
        key=lambda identity: (bool(identity.unreachable_since), not identity.is_preferred),
    )
    return ranked[0].channel if ranked else ""


def protected_channels(
    identities: Sequence[Identity], signed_in_on: str, now: datetime
) -> set[str]:
    """Return the channels whose sign-in method cannot be removed or replaced from `signed_in_on`.

    On its first day a method cannot displace an older one, so that someone who was tricked into
    linking a stranger's address has time to remove it.
    """
    linked_at = {identity.channel: identity.verified_at for identity in identities}
    if now >= linked_at[signed_in_on] + NEW_METHOD_PROBATION:
        return set()
    return {channel for channel, at in linked_at.items() if at < linked_at[signed_in_on]}
