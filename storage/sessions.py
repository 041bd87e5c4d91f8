"""Browser sessions, and the chat's links that start one. Each is named by its token's SHA-256."""

from __future__ import annotations

from datetime import datetime

from bot.features.people.accounts.rules import Session
from bot.lib.address import Address
from storage.sql import Repository


class SessionRepository(Repository):
    """Sessions and sign-in links. Deleting an address also deletes those that act under it."""

    def add(self, session: str, address: Address | None, expires_at: datetime) -> None:
        """Start a session: without an address if its owner has not consented yet."""
        self._insert(session, address or Address("", ""), expires_at, is_link=False)

    def add_before_consent(self, session: str, address: Address, expires_at: datetime) -> None:
        """Start a session without rights, which ends if the proved address leaves its owner."""
        self.add(session, None, expires_at)
        self._sql.change("tie_session_to_listed_address", token=session, **address._asdict())

    def add_link(self, link: str, address: Address, expires_at: datetime) -> None:
        self._insert(link, address, expires_at, is_link=True)

    def _insert(self, token: str, address: Address, expires_at: datetime, *, is_link: bool) -> None:
        params = {"token": token, "expires_at": expires_at, "is_link": int(is_link)}
        self._sql.change("insert_session", **params, **address._asdict())

    def find(self, session: str, now: datetime) -> Session | None:
        """Return an unexpired session."""
        row = self._sql.one("find_session", token=session, now=now, is_link=0)
        if row is None:
            return None
        if not row["address"]:
            return Session(None)
        return Session(Address(row["channel"], row["address"]))

    def find_link(self, link: str, now: datetime) -> Address | None:
        """Return the address that an unused, unexpired link signs in."""
        row = self._sql.one("find_session", token=link, now=now, is_link=1)
        if row is None or not row["address"]:
            return None
        return Address(row["channel"], row["address"])

    def attach(self, session: str, address: Address, expires_at: datetime) -> None:
        """Let a session act under a stored address. Does nothing if there is no such session."""
        params = {"token": session, "expires_at": expires_at}
        self._sql.change("attach_session", **params, **address._asdict())

    def detach(self, session: str) -> None:
        """Let a session outlive its address, to be attached to another in the same transaction."""
        self._sql.change("detach_session", token=session)

    def end(self, session_or_link: str) -> None:
        self._sql.change("delete_session", token=session_or_link)

    def end_all(self, person_id: int) -> None:
        """End a person's sessions and unused links."""
        self._sql.change("delete_sessions_for_person", person_id=person_id)

    def is_signed_in(self, person_id: int, now: datetime) -> bool:
        """Return whether the person has an unexpired session or link."""
        return bool(self._sql.value("is_person_signed_in", person_id=person_id, now=now))

    def delete_expired(self, now: datetime) -> None:
        self._sql.change("delete_expired_sessions", now=now)
