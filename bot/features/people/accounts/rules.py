"""Emailed codes, sessions and consent: their lifetimes, limits and formats."""

from __future__ import annotations

import re
import secrets
import unicodedata
from dataclasses import dataclass
from datetime import datetime, timedelta
from hashlib import sha256

from bot.features.people.models import Person
from bot.lib.address import Address
from bot.lib.vocabulary.people import LABELLED_SIGN_IN_CODE

CODE_DIGITS = 8
CODE_ATTEMPTS = 5
CODE_MINUTES = 20
CODE_TTL = timedelta(minutes=CODE_MINUTES)

WEBSITE_LINK_MINUTES = 5
WEBSITE_LINK_TTL = timedelta(minutes=WEBSITE_LINK_MINUTES)
WEBSITE_LINK_PATH = "/login/link/"

SESSION_TTL = timedelta(days=30)
SESSION_TTL_BEFORE_CONSENT = timedelta(days=1)

CONSENT_VERSION = "2027-06"
"""The version of the consent text in `locales/`. Any change needs a new one (152-FZ, art. 9)."""

CODE_BYTES = 16
_CODE_OR_LINK_PATTERN = re.compile(r"(?:\S+\?start=)?([A-Za-z0-9_-]{22})")

_LABELLED_CODE = re.compile(LABELLED_SIGN_IN_CODE, re.IGNORECASE)
_BARE_CODE = re.compile(
    r"[0-9]{4} ?[0-9]{4}|(?!(?:19|20)..-20)[0-9]{4}-[0-9]{4}"
    r"|[0-9]{2}(?:[ -][0-9]{2}){3}|[0-9](?: [0-9]){7}"
)
"""A code in equal groups. Amounts, dates and ranges of years are written otherwise."""
_SPACED_NUMBER = re.compile(r"[0-9]+(?:[ \t–-]+[0-9]+)*")


@dataclass(frozen=True)
class RoleFacts:
    """The facts about a person from which their current roles are derived."""

    person: Person
    is_organiser: bool
    votes: bool | None
    """Whether any participant for which they are listed votes; None if there is none."""
    has_applied: bool
    is_guest: bool = False
    """Whether they are a guest of any meeting."""
    is_unreachable: bool = False
    """Whether delivery to the address has been failing."""


@dataclass(frozen=True)
class Identity:
    """A person's address on one channel."""

    channel: str
    address: str
    verified_at: datetime | None
    """When its owner proved it; None for an address that others have only listed."""
    unreachable_since: datetime | None
    """When delivery to the address began to fail; None while it works."""


@dataclass(frozen=True)
class Consent:
    """A person's consent to one version of the text."""

    version: str
    language: str
    sha256: str
    """The hash of the exact text that was shown."""
    agreed_at: datetime


@dataclass(frozen=True)
class SignInCode:
    """A code that was emailed and can still be entered."""

    email: str
    code_hash: str
    attempts_left: int


@dataclass(frozen=True)
class Session:
    """A browser that has proved an address."""

    address: Address | None
    """The address that the browser acts under; None until its owner has consented."""


@dataclass(frozen=True)
class RemovedAddress:
    """Identifies a row of `identities` in the journal, which never holds an address."""

    identity_id: int
    verified_at: datetime


def generate_link_code() -> str:
    """Return 128 random bits as 22 URL-safe characters, for a one-time deep link."""
    return secrets.token_urlsafe(CODE_BYTES)


def extract_link_code(text: str) -> str:
    """Return the code if the whole text is a code or a `?start=<code>` link, else ""."""
    match = _CODE_OR_LINK_PATTERN.fullmatch(text.strip())
    return match[1] if match else ""


def hash_text(text: str) -> str:
    """Return the SHA-256 of a token or a consent text as 64 hexadecimal digits."""
    return sha256(text.encode()).hexdigest()


def find_code(text: str) -> str:
    """Return the code in a text, which may have spaces in it and words around it; "" if none."""
    text = _normalise(text)
    if labelled := _LABELLED_CODE.search(text):
        return labelled[1]
    joined = [re.sub(r"\D", "", number) for number in _SPACED_NUMBER.findall(text)]
    candidates = [*re.findall("[0-9]+", text), *joined]
    for digits in candidates:
        if len(digits) == CODE_DIGITS:
            return str(digits)
    return ""


def is_bare_code(text: str) -> bool:
    """Return whether the text is a code and nothing else, or quotes the email that gave one."""
    text = _normalise(text)
    bare = " ".join(text.split()).strip(" .,!?*'\"«»")
    return bool(_LABELLED_CODE.search(text) or _BARE_CODE.fullmatch(bare))


def _normalise(text: str) -> str:
    for char in set(text):
        if unicodedata.category(char) == "Cf":
            text = text.replace(char, "")
    return unicodedata.normalize("NFKC", text)


def mask_codes(text: str) -> str:
    """Replace each code that is quoted from our email, and its repetitions, with an ellipsis.

    Codes are recognised by wording, not looked up: the result would tell which guess was right.
    """
    for code in _LABELLED_CODE.findall(text):
        text = re.sub("[ -]?".join(code), "…", text)
    return text
