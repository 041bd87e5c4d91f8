"""Organisers and other roles, finding people by name, and one-time link codes."""

from __future__ import annotations

import re
import secrets
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from hashlib import sha256

from bot.refusal import Refusal
from bot.text_folding import fold_case

SETUP_CODE_TTL = timedelta(minutes=30)
"""How long the code that creates the first organiser is valid."""
CODE_BYTES = 16
_CODE_PATTERN = re.compile("[A-Za-z0-9_-]{22}")
_CODE_OR_LINK_PATTERN = re.compile(r"(?:\S+\?start=)?([A-Za-z0-9_-]{22})")


_SELF_REFERENCES = (["я"], ["меня"], ["себя"], ["i"], ["me"], ["myself"])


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


def check_not_last_organiser(organisers: Sequence[Organiser], person_id: int) -> None:
    """Raise Refusal if the person is the only organiser."""
    if [organiser.person_id for organiser in organisers] == [person_id]:
        raise Refusal("organisers-last")


@dataclass(frozen=True)
class RoleHolder:
    person_id: int
    role: str
    name: str | None
    since: datetime


@dataclass(frozen=True)
class RoleCandidate:
    """A person who can be picked for a role."""

    person_id: int
    name: str
    language: str
    organisation: str
    """Short name of a participant that they represent, or ""."""
    has_account: bool
    """False for a contact person who has no sign-in method."""


def search_candidates(
    people: Sequence[RoleCandidate], query: str, *, actor_id: int = 0
) -> list[RoleCandidate]:
    """Return people whose name and organisation contain every query word, ignoring case.

    A query such as «я» or "me" selects the person `actor_id`.
    """
    words = fold_case(query).replace(",", " ").replace(".", " ").split()
    if words in _SELF_REFERENCES:
        return [person for person in people if person.person_id == actor_id]
    return [
        person
        for person in people
        if all(word in fold_case(f"{person.name} {person.organisation}") for word in words)
    ]


def get_candidate(people: Sequence[RoleCandidate], person_id: int) -> RoleCandidate:
    """Return the person with this id; raise Refusal if absent, as after an erasure."""
    candidate = next((person for person in people if person.person_id == person_id), None)
    if candidate is None:
        raise Refusal("roles-nobody")
    return candidate
