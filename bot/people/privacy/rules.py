"""Consent to the processing of personal data."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime
from hashlib import sha256

from bot.address import EMAIL, TELEGRAM

CONSENT_VERSIONS = {TELEGRAM: "2026-11", EMAIL: "2026-12"}
"""Version of the consent text, by channel.

Any change to the text in `locales/` needs a new version (152-FZ, art. 9).
"""


@dataclass(frozen=True)
class Person:
    """A user who has given consent, or a contact entered by someone else."""

    id: int
    ref: str
    """Random pseudonym used in the journal; it survives erasure."""
    name: str
    language: str
    """Either "ru" or "en"."""

    @property
    def person_id(self) -> int:
        """Alias of `id` that satisfies the `Recipient` protocol."""
        return self.id


@dataclass(frozen=True)
class Identity:
    """A sign-in method: a person's address on one channel."""

    channel: str
    address: str
    verified_at: datetime | None
    """None until the person has signed in with the address and given consent there."""
    unreachable_since: datetime | None
    """When delivery to the address began to fail; None while it works."""
    is_preferred: bool = False


@dataclass(frozen=True)
class Standing:
    """The facts about a person from which their current roles are derived."""

    person: Person
    is_organiser: bool
    votes: bool | None
    """Whether any active organisation of theirs has a voting right; None if they have none."""
    has_applied: bool
    is_secretary: bool = False
    is_guest: bool = False
    serves_meetings: bool = False
    """Whether they hold a role at any meeting."""


@dataclass(frozen=True)
class Consent:
    """A person's consent to one version of the text, given on one channel."""

    version: str
    language: str
    sha256: str
    """Hash of the exact text that was shown."""
    agreed_at: datetime
    channel: str = TELEGRAM


def fingerprint(text: str) -> str:
    """Return the SHA-256 of the text as 64 hexadecimal digits."""
    return sha256(text.encode()).hexdigest()
