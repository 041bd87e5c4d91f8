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
    """One recorded action."""

    number: int
    """Its position in the journal, from 1."""
    at: datetime
    action: str
    details: Mapping[str, Any]
    """Ids, names of fields and hashes; nothing that may have to be erased."""
    actor_ref: str
    """See `JournalRepository.append`."""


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
        if last is None:
            number = 1
            previous_hash = GENESIS_HASH
        else:
            number = last["id"] + 1
            previous_hash = last["hash"]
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
            ballot_id=_find_ballot_id(details),
        )
        return entry_hash

    def list_for_ballot(self, ballot_id: int) -> list[JournalEntry]:
        """Return the entries with this `ballot` detail, oldest first."""
        return self._sql.list_of("list_ballot_journal_entries", _parse_entry, ballot_id=ballot_id)

    def list_typed_decisions(self) -> list[JournalEntry]:
        """Return the entries that registered a typed resolution. Scans the journal."""
        return self._sql.list_of("list_typed_decision_journal_entries", _parse_entry)

    def find_last_restore_hash(self) -> str | None:
        """Return the hash of the latest "database restored" entry. Scans the journal."""
        entry_hash: str | None = self._sql.value("find_last_restore_hash")
        return entry_hash

    def find_actor_ref(self, action: str, **details: int) -> str:
        """Return who last did this, or ""; see `find_last`."""
        entry = self.find_last(action, **details)
        return entry.actor_ref if entry else ""

    def find_last(self, action: str, **details: int) -> JournalEntry | None:
        """Return the latest entry of this action with exactly these details. Scans back to it."""
        pattern = f'{{"action":"{action}",%"details":{canonical_json(dict(details))},%'
        return self._sql.find("find_last_journal_entry_like", _parse_entry, pattern=pattern)

    def list_ballot_ids(self) -> list[int]:
        """Return the ids of all ballots, including those that only the journal still knows."""
        return [row[0] for row in self._sql.all("list_journal_ballot_ids")]

    def verify(self) -> JournalVerification:
        """Check the numbering and hashes of the entries, up to the first invalid one."""
        last_valid = 0
        head_hash = GENESIS_HASH
        while rows := self._sql.all(
            "list_journal_entries", after=last_valid, limit=_VERIFY_BATCH_SIZE
        ):
            for row in rows:
                if not _continues_chain(row, last_valid, head_hash):
                    return JournalVerification(last_valid, head_hash, first_broken=last_valid + 1)
                last_valid = row["id"]
                head_hash = row["hash"]
        return JournalVerification(last_valid, head_hash, first_broken=None)


def _continues_chain(row: Any, previous_number: int, previous_hash: str) -> bool:  # noqa: ANN401 - untyped database row
    if row["id"] != previous_number + 1 or row["previous_hash"] != previous_hash:
        return False
    if row["hash"] != chain_hash(previous_hash, row["entry"]):
        return False
    # The hash does not cover these two columns, and changing one would hide the entry.
    entry = json.loads(row["entry"])
    is_same_number: bool = row["id"] == entry["number"]
    return is_same_number and row["ballot_id"] == _find_ballot_id(entry["details"])


def _find_ballot_id(details: Mapping[str, str | int | None]) -> str | int | None:
    """Return the ballot that an entry is about; None if its detail is missing or 0."""
    return details.get("ballot") or None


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
