"""Addresses whose owners have stopped our mail, kept as keyed hashes that outlive erasure."""

from __future__ import annotations

import hmac
import re
import secrets
from collections.abc import Iterable
from datetime import datetime

from bot.lib.mailboxes import list_usual_spellings, mailbox_key
from storage.mailboxes import MailboxRepository
from storage.sql import Repository, to_micros

_LOG_ENTRY = re.compile(r"stop:(?P<key>\w{64}):(?P<hash>\w{64}):(?P<stopped_at>\d{1,18})")
"""A stop as the erasure log has it. The time is in microseconds since the Unix epoch."""


class EmailStopRepository(Repository):
    """The list of stopped addresses. Pass every address in lower case.

    The key is generated with the first stop and kept in the database, so that stops survive a
    restore on another machine and a change of any secret. A stop is the hash of `mailbox_key`;
    a stored one may be that of the address as written, so its usual spellings are looked up too.
    """

    def add(self, address: str, now: datetime) -> None:
        """Stop the mail to a mailbox, also whenever it is listed again, in any spelling."""
        self._sql.change("insert_email_stop_key", key=secrets.token_hex())
        self._sql.change("insert_email_stop", hash=self._hash(mailbox_key(address)), at=now)
        for stored in MailboxRepository(self._sql).list_spellings(address):
            self.apply(stored)

    def apply(self, address: str) -> None:
        """Close the identity with this address if it was stopped. Call it for each new address."""
        if not self._sql.value("find_email_stop_key"):  # nobody has ever stopped the mail
            return
        for spelling in list_usual_spellings(address):
            self._sql.change("close_stopped_address", address=address, hash=self._hash(spelling))

    def lift(self, address: str) -> None:
        """Reopen a mailbox that was stopped or has bounced, once its owner has proved it."""
        for stored in {address, *MailboxRepository(self._sql).list_spellings(address)}:
            for spelling in list_usual_spellings(stored):
                self._sql.change("delete_email_stop", hash=self._hash(spelling))
            self._sql.change("reopen_address", address=stored)

    def list_log_entries(self) -> list[str]:
        """Return an entry of the erasure log for each stop.

        Each entry includes the key, because a backup from before the first stop has none.
        """
        rows = self._sql.all("list_email_stops")
        return [f"stop:{row['key']}:{row['address_hash']}:{row['stopped_at']}" for row in rows]

    def repeat_logged(self, entries: Iterable[str], since: datetime) -> int:
        """Add the stops among the erasure log's entries, and return how many were new.

        Those before `since` are skipped: a backup of that time has them unless they were lifted.
        """
        count = 0
        for entry in sorted(entries):
            stop = _LOG_ENTRY.fullmatch(entry)
            if stop is None:
                continue
            stopped_at = int(stop["stopped_at"])
            if stopped_at >= to_micros(since):
                self._sql.change("insert_email_stop_key", key=stop["key"])
                count += self._sql.change("insert_email_stop", hash=stop["hash"], at=stopped_at)
        if count:
            for row in self._sql.all("list_email_addresses"):
                self.apply(row["address"])
        return count

    def _hash(self, address: str) -> str:
        key = self._sql.value("find_email_stop_key") or ""
        return hmac.new(key.encode(), address.encode(), "sha256").hexdigest()
