"""Counts of recent events, by the kind of limit and a key.

The key says who or what is limited. An erasure does not reset these counts, so a person's address
is hashed before it serves as a key; hence the name `address_hash`. Other keys, such as a group's
code, are stored as they are.
"""

from __future__ import annotations

from datetime import datetime

from storage.sql import Repository


class RateLimitRepository(Repository):
    def add(self, kind: str, address_hash: str, until: datetime) -> None:
        """Count one event against the limit named `kind` until the given time."""
        self._sql.change("insert_rate_limit_event", kind=kind, hash=address_hash, until=until)

    def count(self, kind: str, address_hash: str, now: datetime) -> int:
        params = {"kind": kind, "hash": address_hash, "now": now}
        return int(self._sql.value("count_rate_limit_events", **params))

    def count_expiring(self, kind: str, key: str, *, after: datetime, until: datetime) -> int:
        params = {"kind": kind, "hash": key, "after": after, "until": until}
        return int(self._sql.value("count_expiring_rate_limit_events", **params))

    def delete_latest(self, kind: str, key: str) -> None:
        self._sql.change("delete_latest_rate_limit_event", kind=kind, hash=key)

    def delete_expired(self, now: datetime) -> None:
        self._sql.change("delete_expired_rate_limit_events", now=now)
