"""Web sessions and used sign-in links. Only the SHA-256 of each token is stored."""

from __future__ import annotations

from datetime import timedelta
from hashlib import sha256
from typing import TYPE_CHECKING

from storage.sql import Repository

if TYPE_CHECKING:
    from datetime import datetime

    from bot.address import Address

LASTS = timedelta(days=30)
_NOTED = timedelta(hours=1)


class Sessions(Repository):
    """Server-side sessions, which a person can end singly or all at once."""

    def open(self, address: Address, token: str, now: datetime) -> bool:
        """Start a session for the owner of an address, valid for SESSION_TTL.

        Returns False if the session exists or the address is not registered, as before consent.
        """
        row = {"token_sha256": _hashed(token), "now": now, "expires_at": now + LASTS}
        return self._sql.change("open_session", **row, **address._asdict()) > 0

    def is_open(self, address: Address, token: str, now: datetime) -> bool:
        """Return whether the token belongs to an unexpired session of this address."""
        asked = {"token_sha256": _hashed(token), "now": now, **address._asdict()}
        return bool(self._sql.value("has_session", **asked))

    def note(self, token: str, now: datetime) -> None:
        """Update the session's last-seen time, at most hourly. Its expiry is not extended."""
        self._sql.change("note_session", token_sha256=_hashed(token), now=now, before=now - _NOTED)

    def end(self, token: str, now: datetime) -> None:
        """Sign out one browser: delete its session and mark the token as used.

        The mark also covers a visitor who has not consented yet and so has no stored session.
        """
        self.spend(token, now + LASTS)
        self._sql.change("end_session", token_sha256=_hashed(token))

    def end_all(self, person_id: int) -> int:
        """Delete all sessions of a person and return how many there were."""
        return self._sql.change("end_sessions_of", person_id=person_id)

    def is_anywhere(self, person_id: int, now: datetime) -> bool:
        """Return whether the person has any unexpired web session."""
        return bool(self._sql.value("is_logged_in", person_id=person_id, now=now))

    def spend(self, link: str, until: datetime) -> bool:
        """Record a single-use token as used until `expires_at`; False if it already was."""
        return self._sql.change("spend_link", token_sha256=_hashed(link), expires_at=until) > 0

    def is_spent(self, token: str) -> bool:
        """Return whether the token is from a used sign-in link or a signed-out browser."""
        return bool(self._sql.value("is_spent", token_sha256=_hashed(token)))

    def forget_old(self, now: datetime) -> None:
        """Delete expired sessions and the records of used tokens that have expired."""
        self._sql.change("forget_sessions", now=now)
        self._sql.change("forget_links", now=now)


def _hashed(token: str) -> str:
    return sha256(token.encode()).hexdigest()
