"""Addresses whose owners have stopped our mail, kept as keyed hashes that outlive erasure."""

from __future__ import annotations

import hmac
import secrets
from datetime import datetime

from storage.sql import Repository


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

    def _hash(self, address: str) -> str:
        key = self._sql.value("find_email_stop_key") or ""
        return hmac.new(key.encode(), address.encode(), "sha256").hexdigest()
