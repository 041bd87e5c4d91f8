"""People, their sign-in methods (identities), and the rules for linking and removing them."""

from __future__ import annotations

import re
import secrets
from dataclasses import dataclass
from datetime import datetime, timedelta
from hashlib import sha256

from bot.people.models import Person
from bot.refusal import Refusal

SETUP_CODE_TTL = timedelta(minutes=30)
"""How long the code that creates the first organiser is valid."""
CODE_BYTES = 16
_CODE_PATTERN = re.compile("[A-Za-z0-9_-]{22}")
_CODE_OR_LINK_PATTERN = re.compile(r"(?:\S+\?start=)?([A-Za-z0-9_-]{22})")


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
class RoleFacts:
    """The facts about a person from which their current roles are derived."""

    person: Person
    is_organiser: bool
    votes: bool | None
    """Whether any active organisation of theirs has a voting right; None if they have none."""
    has_applied: bool
    may_serve_meetings: bool = False
    """Whether they were given a role at any meeting. It counts only while they keep access."""
    is_unreachable: bool = False
    """Whether delivery to the address has been failing."""


@dataclass(frozen=True)
class Identity:
    """A sign-in method: a person's address on one channel."""

    channel: str
    address: str
    verified_at: datetime | None
    unreachable_since: datetime | None
    """When delivery to the address began to fail; None while it works."""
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


@dataclass(frozen=True)
class Organiser:
    person_id: int
    ref: str
    name: str | None
    language: str
    since: datetime


def generate_link_code() -> str:
    """Return 128 random bits as 22 URL-safe characters, for a one-time deep link."""
    return secrets.token_urlsafe(CODE_BYTES)


def looks_like_link_code(text: str) -> bool:
    """Return whether text is exactly 22 URL-safe characters, and so fits in a callback."""
    return bool(_CODE_PATTERN.fullmatch(text))


def extract_link_code(text: str) -> str:
    """Return the code if the whole text is a code or a `?start=<code>` link, else ""."""
    match = _CODE_OR_LINK_PATTERN.fullmatch(text.strip())
    return match[1] if match else ""


def hash_link_code(code: str) -> str:
    """Return the hexadecimal SHA-256 that is stored in place of a code."""
    return sha256(code.encode()).hexdigest()
