"""The append-only audit journal, chained by hashes. It holds people's refs, not names."""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from hashlib import sha256
from typing import Any

from storage.sql import Repository

GENESIS_HASH = "0" * 64
_VERIFY_BATCH_SIZE = 1000


@dataclass(frozen=True)
class JournalEntry:
    number: int
    at: datetime
    action: str
    details: Mapping[str, Any]
    actor_ref: str


@dataclass(frozen=True)
class JournalVerification:
    """The result of verifying the hash chain."""

    valid_entries: int
    head_hash: str
    """The hash of the last valid entry."""
    first_broken: int | None
    """The number of the first invalid entry, from 1; None if the chain is intact."""


class JournalRepository(Repository):
    """Journal entries, each with hash = SHA-256(previous hash + canonical JSON)."""

    def append(
        self, action: str, *, actor_ref: str, details: Mapping[str, str | int | None], now: datetime
    ) -> str:
        """Append an entry and return its hash in hex.

        `actor_ref` is a person's pseudonymous ref, "system" for a job, or "console".
        """
        last = self._sql.one("find_last_journal_entry")
        number, previous_hash = (last["id"] + 1, last["hash"]) if last else (1, GENESIS_HASH)
        entry = canonical_json(
            {
                "number": number,
                "at": now.isoformat(),
                "action": action,
                "actor": actor_ref,
                "details": dict(details),
            }
        )
        entry_hash = chain_hash(previous_hash, entry)
        self._sql.change(
            "insert_journal_entry",
            id=number,
            entry=entry,
            previous_hash=previous_hash,
            hash=entry_hash,
            ballot_id=details.get("ballot") or None,
        )
        return entry_hash

    def list_for_ballot(self, ballot_id: int) -> list[JournalEntry]:
        """Return the entries with this `ballot` detail, oldest first."""
        return self._sql.list_of("list_ballot_journal_entries", _parse_entry, ballot_id=ballot_id)

    def find_last_restore_hash(self) -> str | None:
        """Return the hash of the latest "database restored" entry. Scans the journal."""
        entry_hash: str | None = self._sql.value("find_last_restore_hash")
        return entry_hash

    def list_ballot_ids(self) -> list[int]:
        """Return the ids of all ballots, including those that only the journal still knows."""
        return [row[0] for row in self._sql.all("list_journal_ballot_ids")]

    def verify(self, first: int = 1, last: int | None = None) -> JournalVerification:
        """Check the numbering and hashes of a range of entries, up to the first invalid one."""
        number = first - 1
        previous_hash = self._sql.value("find_journal_hash", id=number) or GENESIS_HASH
        while rows := self._sql.all("list_journal_entries", after=number, limit=_VERIFY_BATCH_SIZE):
            for row in rows:
                if (
                    row["id"] != number + 1
                    or row["previous_hash"] != previous_hash
                    or row["hash"] != chain_hash(previous_hash, row["entry"])
                    or not _has_columns_of_its_entry(row)
                ):
                    return JournalVerification(number, previous_hash, number + 1)
                number, previous_hash = row["id"], row["hash"]
                if number == last:
                    return JournalVerification(number, previous_hash, None)
        return JournalVerification(number, previous_hash, None)


def _has_columns_of_its_entry(row: Any) -> bool:  # noqa: ANN401 - untyped database row
    """Compare the columns that the hash does not cover. Changing one would hide the entry."""
    entry = json.loads(row["entry"])
    expected = {"id": entry["number"], "ballot_id": entry["details"].get("ballot") or None}
    return all(row[column] == value for column, value in expected.items())


def _parse_entry(row: Any) -> JournalEntry:  # noqa: ANN401 - untyped database row
    entry = json.loads(row["entry"])
    at = datetime.fromisoformat(entry["at"])
    return JournalEntry(row["id"], at, entry["action"], entry["details"], entry["actor"])


def canonical_json(entry: dict[str, object]) -> str:
    """Serialise an entry compactly with sorted keys, so equal entries hash equally."""
    return json.dumps(entry, sort_keys=True, separators=(",", ":"), ensure_ascii=False)


def chain_hash(previous_hash: str, entry: str) -> str:
    """Return the hex SHA-256 of the previous hash followed by the entry's JSON."""
    return sha256(previous_hash.encode() + entry.encode()).hexdigest()
