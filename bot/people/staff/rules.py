"""Organisers and other roles, finding people by name, and one-time link codes."""

from __future__ import annotations

import re
import secrets
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from hashlib import sha256

from bot.refusal import Refusal

CODE_LIVES = timedelta(minutes=30)
"""How long the code that creates the first organiser is valid."""
CODE_BYTES = 16
_CODE = re.compile("[A-Za-z0-9_-]{22}")
_LINK = re.compile(r"(?:\S+\?start=)?([A-Za-z0-9_-]{22})")

GIVEN = ("secretary", "guest")
"""Roles that organisers grant. Their permissions are in `bot/ui/permissions.py`."""

_ME = (["я"], ["меня"], ["себя"], ["i"], ["me"], ["myself"])


@dataclass(frozen=True)
class Organiser:
    person_id: int
    ref: str
    name: str
    language: str
    since: datetime


def new_code() -> str:
    """Return 128 random bits as 22 URL-safe characters, for a one-time deep link."""
    return secrets.token_urlsafe(CODE_BYTES)


def looks_like_code(text: str) -> bool:
    """Return whether text is exactly 22 URL-safe characters, and so fits in a callback."""
    return bool(_CODE.fullmatch(text))


def code_in(text: str) -> str:
    """Return the code if the whole text is a code or a `?start=<code>` link, else ""."""
    found = _LINK.fullmatch(text.strip())
    return found[1] if found else ""


def code_hash(code: str) -> str:
    """Return the hexadecimal SHA-256 that is stored in place of a code."""
    return sha256(code.encode()).hexdigest()


def check_may_leave(organisers: Sequence[Organiser], person_id: int) -> None:
    """Raise Refusal if the person is the only organiser."""
    if [o.person_id for o in organisers] == [person_id]:
        raise Refusal("organisers-last")


@dataclass(frozen=True)
class RoleHolder:
    person_id: int
    role: str
    name: str
    since: datetime


@dataclass(frozen=True)
class Somebody:
    """A person who can be picked for a role."""

    person_id: int
    name: str
    language: str
    organisation: str
    """Short name of a participant that they represent, or ""."""
    is_here: bool
    """False for a contact person who has no sign-in method."""


def matching(people: Sequence[Somebody], text: str, *, me: int = 0) -> list[Somebody]:
    """Return people whose name and organisation contain every query word, ignoring case.

    A query such as «я» or "me" selects the person `actor_id`.
    """
    words = _plain(text).replace(",", " ").replace(".", " ").split()
    if words in _ME:
        return [person for person in people if person.person_id == me]
    return [p for p in people if all(w in _plain(f"{p.name} {p.organisation}") for w in words)]


def _plain(text: str) -> str:
    return text.casefold().replace("ё", "е")


def find(people: Sequence[Somebody], person_id: int) -> Somebody:
    """Return the person with this id; raise Refusal if absent, as after an erasure."""
    found = next((person for person in people if person.person_id == person_id), None)
    if found is None:
        raise Refusal("roles-nobody")
    return found
