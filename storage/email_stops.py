"""Addresses whose owners have stopped our mail, kept as keyed hashes that outlive erasure."""

from __future__ import annotations

import hmac
import re
import secrets
from collections.abc import Iterable
from datetime import datetime

from storage.sql import Repository, to_micros

_LOG_ENTRY = re.compile(r"stop:(\w{64}):(\w{64}):(\d{1,18})")


class EmailStopRepository(Repository):
    """Addresses are in lower case.

    The key is generated with the first stop and kept in the database, so that stops survive a
    restore on another machine and a change of any secret.
    """

    def add(self, address: str, now: datetime) -> None:
        """Stop the mail to an address, also whenever it is listed again."""
        self._sql.change("insert_email_stop_key", key=secrets.token_hex())
        self._sql.change("insert_email_stop", hash=self._hash(address), at=now)
        self.apply(address)

    def apply(self, address: str) -> None:
        """Close the identity with this address if it was stopped. Call it for every new one."""
        self._sql.change("close_stopped_address", address=address, hash=self._hash(address))

    def lift(self, address: str) -> None:
        """Open an address that was stopped or has bounced: its owner has proved it."""
        self._sql.change("delete_email_stop", hash=self._hash(address))
        self._sql.change("reopen_address", address=address)

    def list_log_entries(self) -> list[str]:
        """Return each stop as a word for the erasure log, with the key, which a backup may lack."""
        return ["stop:{}:{}:{}".format(*row) for row in self._sql.all("list_email_stops")]

    def repeat_logged(self, entries: Iterable[str], since: datetime) -> int:
        """Add the stops among the erasure log's entries, and return how many were new.

        Those before `since` are skipped: a backup of that time has them unless they were lifted.
        """
        count = 0
        for match in filter(None, map(_LOG_ENTRY.fullmatch, sorted(entries))):
            key, address_hash, stopped_at = match[1], match[2], int(match[3])
            if stopped_at >= to_micros(since):
                self._sql.change("insert_email_stop_key", key=key)
                count += self._sql.change("insert_email_stop", hash=address_hash, at=stopped_at)
        for row in self._sql.all("list_email_addresses") if count else ():
            self.apply(row["address"])
        return count

    def _hash(self, address: str) -> str:
        key = self._sql.value("find_email_stop_key") or ""
        return hmac.new(key.encode(), address.encode(), "sha256").hexdigest()
