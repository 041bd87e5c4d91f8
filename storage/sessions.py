"""Web sessions and used sign-in links. Only the SHA-256 of each token is stored."""

from __future__ import annotations

from datetime import datetime, timedelta
from hashlib import sha256

from bot.address import Address
from storage.sql import Repository

_TOUCH_INTERVAL = timedelta(hours=1)


class SessionRepository(Repository):
    """Server-side sessions, which a person can end singly or all at once."""

    def add(self, address: Address, token: str, now: datetime, ttl: timedelta) -> bool:
        """Start a session for the owner of an address, valid for `ttl`.

        Returns False if the session exists or the address is not registered, as before consent.
        """
        params = {"token_sha256": _hash_token(token), "now": now, "expires_at": now + ttl}
        return self._sql.change("insert_session", **params, **address._asdict()) > 0

    def is_active(self, address: Address, token: str, now: datetime) -> bool:
        """Return whether the token belongs to an unexpired session of this address."""
        params = {"token_sha256": _hash_token(token), "now": now, **address._asdict()}
        return bool(self._sql.value("is_session_active", **params))

    def touch(self, token: str, now: datetime) -> None:
        """Update the session's last-seen time, at most hourly. Its expiry is not extended."""
        self._sql.change(
            "touch_session", token_sha256=_hash_token(token), now=now, before=now - _TOUCH_INTERVAL
        )

    def end(self, token: str, until: datetime) -> None:
        """Sign out one browser: delete its session and mark the token as used up to `until`.

        The mark also covers a visitor who has not consented yet and so has no stored session.
        """
        self.mark_token_used(token, until)
        self._sql.change("delete_session", token_sha256=_hash_token(token))

    def end_all(self, person_id: int) -> int:
        """Delete all sessions of a person and return how many there were."""
        return self._sql.change("delete_sessions_for_person", person_id=person_id)

    def is_signed_in(self, person_id: int, now: datetime) -> bool:
        """Return whether the person has any unexpired web session."""
        return bool(self._sql.value("is_person_signed_in", person_id=person_id, now=now))

    def mark_token_used(self, token: str, expires_at: datetime) -> bool:
        """Record a single-use token as used until `expires_at`; False if it already was."""
        digest = _hash_token(token)
        return self._sql.change("insert_used_token", token_sha256=digest, expires_at=expires_at) > 0

    def is_token_used(self, token: str) -> bool:
        """Return whether the token is from a used sign-in link or a signed-out browser."""
        return bool(self._sql.value("is_token_used", token_sha256=_hash_token(token)))

    def delete_expired(self, now: datetime) -> None:
        """Delete expired sessions and the records of used tokens that have expired."""
        self._sql.change("delete_expired_sessions", now=now)
        self._sql.change("delete_expired_used_tokens", now=now)


def _hash_token(token: str) -> str:
    return sha256(token.encode()).hexdigest()
