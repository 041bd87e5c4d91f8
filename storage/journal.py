"""The append-only audit journal, chained by hashes. It holds people's refs, not names."""

from __future__ import annotations

import json
from dataclasses import dataclass
from hashlib import sha256
from typing import TYPE_CHECKING

from storage.sql import Repository

if TYPE_CHECKING:
    from collections.abc import Mapping
    from datetime import datetime

BEGINNING = "0" * 64
_PAGE = 1000


@dataclass(frozen=True)
class Check:
    """The result of verifying the hash chain."""

    entries: int
    head: str
    """The hash of the last valid entry."""
    broken: int | None
    """The number of the first invalid entry, from 1; None if the chain is intact."""


class Journal(Repository):
    """Journal entries, each with hash = SHA-256(previous hash + canonical JSON)."""

    def append(self, act: str, *, by: str, about: Mapping[str, str | int], now: datetime) -> str:
        """Append an entry and return its hash in hex.

        `actor_ref` is a person's pseudonymous ref, or "clock", "settings" or "console".
        """
        last = self._sql.one("find_last_entry")
        number, previous = (last["id"] + 1, last["hash"]) if last else (1, BEGINNING)
        entry = canonical(
            {"number": number, "at": now.isoformat(), "act": act, "by": by, "about": dict(about)}
        )
        link = chained(previous, entry)
        self._sql.change("append_entry", id=number, entry=entry, previous=previous, hash=link)
        return link

    def verify(self) -> Check:
        """Check the numbering and hashes of all entries, stopping at the first invalid one."""
        number, previous = 0, BEGINNING
        while rows := self._sql.all("list_entries", after=number, many=_PAGE):
            for row in rows:
                if not _holds(
                    row["id"], row["entry"], row["previous"], row["hash"], after=(number, previous)
                ):
                    return Check(number, previous, number + 1)
                number, previous = row["id"], row["hash"]
        return Check(number, previous, None)


def canonical(entry: dict[str, object]) -> str:
    """Serialise an entry compactly with sorted keys, so equal entries hash equally."""
    return json.dumps(entry, sort_keys=True, separators=(",", ":"), ensure_ascii=False)


def chained(previous: str, entry: str) -> str:
    """Return the hex SHA-256 of the previous hash followed by the entry's JSON."""
    return sha256(previous.encode() + entry.encode()).hexdigest()


def _holds(number: int, entry: str, previous: str, link: str, *, after: tuple[int, str]) -> bool:
    return (
        (number - 1, previous) == after
        and link == chained(previous, entry)
        and json.loads(entry)["number"] == number
    )
