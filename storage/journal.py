"""The journal of formal acts: append-only, chained by hashes, with refs in place of names."""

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
    """How many entries of the chain hold, the hash of the last one, and the first broken entry."""

    entries: int
    head: str
    broken: int | None


class Journal(Repository):
    """The chain: hash = sha256(previous hash || canonical entry)."""

    def append(self, act: str, *, by: str, about: Mapping[str, str | int], now: datetime) -> str:
        """Add one formal act and return its hash.

        `by` is a person's ref, "settings" or "console".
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
    """Return the entry as JSON: the same bytes for the same facts."""
    return json.dumps(entry, sort_keys=True, separators=(",", ":"), ensure_ascii=False)


def chained(previous: str, entry: str) -> str:
    """Return the hash that follows `previous` for an entry."""
    return sha256(previous.encode() + entry.encode()).hexdigest()


def _holds(number: int, entry: str, previous: str, link: str, *, after: tuple[int, str]) -> bool:
    return (
        (number - 1, previous) == after
        and link == chained(previous, entry)
        and json.loads(entry)["number"] == number
    )
