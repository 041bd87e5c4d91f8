"""Organisers, who run the cluster's work in the bot, and the one-time code of the first."""

from __future__ import annotations

import re
import secrets
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from hashlib import sha256

from bot.refusal import Refusal

CODE_LIVES = timedelta(minutes=30)
CODE_BYTES = 16
_CODE = re.compile("[A-Za-z0-9_-]{22}")
_LINK = re.compile(r"(?:\S+\?start=)?([A-Za-z0-9_-]{22})")

GIVEN = ("secretary", "guest")
"""The roles that organisers give; what each may do stands in `bot/ui/permissions.py`."""

_ME = (["я"], ["меня"], ["себя"], ["i"], ["me"], ["myself"])


@dataclass(frozen=True)
class Organiser:
    person_id: int
    ref: str
    name: str
    language: str
    since: datetime


def new_code() -> str:
    """Return a one-time code of 128 random bits that fits a deep link."""
    return secrets.token_urlsafe(CODE_BYTES)


def looks_like_code(text: str) -> bool:
    """Tell whether a text has the shape of a code, so that it may travel in a press."""
    return bool(_CODE.fullmatch(text))


def code_in(text: str) -> str:
    """Return the code that somebody sends as a message, alone or in its link; "" without one."""
    found = _LINK.fullmatch(text.strip())
    return found[1] if found else ""


def code_hash(code: str) -> str:
    """Return the SHA-256 of a code, which is all that is kept of it."""
    return sha256(code.encode()).hexdigest()


def check_may_leave(organisers: Sequence[Organiser], person_id: int) -> None:
    """Refuse to let the last organiser go."""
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
    """A person whom organisers may name; `is_here` where they come to the bot themselves."""

    person_id: int
    name: str
    language: str
    organisation: str
    is_here: bool


def matching(people: Sequence[Somebody], text: str, *, me: int = 0) -> list[Somebody]:
    """Return those whose name or organisation has every word of a text; «я» is whoever writes."""
    words = _plain(text).replace(",", " ").replace(".", " ").split()
    if words in _ME:
        return [person for person in people if person.person_id == me]
    return [p for p in people if all(w in _plain(f"{p.name} {p.organisation}") for w in words)]


def _plain(text: str) -> str:
    return text.casefold().replace("ё", "е")


def find(people: Sequence[Somebody], person_id: int) -> Somebody:
    """Return one of them; a person may have erased their data meanwhile."""
    found = next((person for person in people if person.person_id == person_id), None)
    if found is None:
        raise Refusal("roles-nobody")
    return found
