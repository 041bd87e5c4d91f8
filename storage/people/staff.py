"""Organisers, their appointments and setup codes; secretaries and guests."""

from __future__ import annotations

from datetime import datetime

from bot.address import Address
from bot.people.accounts.rules import (
    SETUP_CODE_TTL,
    Organiser,
    hash_link_code,
)
from storage.sql import Repository


class OrganiserRepository(Repository):
    """Organisers, addresses appointed in advance, and the first organiser's setup code."""

    def list_all(self) -> list[Organiser]:
        """Return the current organisers, longest-serving first."""
        return self._sql.list_of("list_organisers", Organiser)

    def list_ids(self) -> list[int]:
        """Return the person ids of `list_all`."""
        return [organiser.person_id for organiser in self.list_all()]

    def has_any(self) -> bool:
        return bool(self._sql.value("has_organiser"))

    def add(self, person_id: int, now: datetime) -> bool:
        """Make a person an organiser and void all setup codes; False if already one."""
        added = self._sql.change("insert_organiser", person_id=person_id, since=now) > 0
        self._sql.change("void_setup_codes", at=now)
        return added

    def remove(self, person_id: int, now: datetime) -> bool:
        """End a person's organiser role; return False if they do not have it."""
        return self._sql.change("end_organiser", person_id=person_id, at=now) > 0

    def appoint(self, address: Address, now: datetime) -> bool:
        """Arrange for whoever signs in with an address and consents to be an organiser.

        Returns False if it is already appointed.
        """
        return self._sql.change("insert_appointment", **address._asdict(), at=now) > 0

    def delete_appointment(self, address: Address) -> bool:
        """Delete a withdrawn or used appointment; return whether there was one."""
        return self._sql.change("delete_appointment", **address._asdict()) > 0

    def is_appointed(self, address: Address) -> bool:
        return bool(self._sql.value("is_appointed", **address._asdict()))

    def list_appointments(self) -> list[Address]:
        """Return the appointed addresses whose owners have not signed in yet."""
        return [Address(*row) for row in self._sql.all("list_appointments")]

    def save_setup_code(self, code: str, now: datetime) -> None:
        """Save the hash of a code valid for SETUP_CODE_TTL, and void all earlier codes."""
        self._sql.change("void_setup_codes", at=now)
        hashed, expires_at = hash_link_code(code), now + SETUP_CODE_TTL
        self._sql.change("insert_setup_code", sha256=hashed, made_at=now, expires_at=expires_at)

    def redeem_setup_code(self, code: str, now: datetime) -> bool:
        """Mark a code as used; False if it is wrong, used, expired or an organiser exists."""
        return self._sql.change("redeem_setup_code", sha256=hash_link_code(code), at=now) > 0
