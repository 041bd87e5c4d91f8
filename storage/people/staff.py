"""Organisers, their appointments and setup codes; secretaries and guests."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from bot.address import Address
from bot.people.staff.rules import CODE_LIVES, Organiser, RoleHolder, Somebody, code_hash
from storage.people.people import Reader, reader
from storage.sql import Repository, record

if TYPE_CHECKING:
    from datetime import datetime


_organiser = partial(record, Organiser)


class Organisers(Repository):
    """Organisers, addresses appointed in advance, and the first organiser's setup code."""

    def list_all(self) -> list[Organiser]:
        """Return the current organisers, longest-serving first."""
        return self._sql.list_of("list_organisers", _organiser)

    def has_any(self) -> bool:
        return bool(self._sql.value("has_organiser"))

    def add(self, person_id: int, now: datetime) -> bool:
        """Make a person an organiser and void all setup codes; False if already one."""
        added = self._sql.change("add_organiser", person_id=person_id, since=now) > 0
        self._sql.change("kill_codes", at=now)
        return added

    def remove(self, person_id: int, now: datetime) -> bool:
        """End a person's organiser role; return False if they do not have it."""
        return self._sql.change("end_organiser", person_id=person_id, at=now) > 0

    def appoint(self, address: Address, now: datetime) -> bool:
        """Arrange for whoever signs in with an address and consents to be an organiser.

        Any unverified claim to the address is deleted. Returns False if it is already appointed.
        """
        self._sql.change("drop_unproved_address", **address._asdict())
        return self._sql.change("appoint", **address._asdict(), at=now) > 0

    def withdraw_appointment(self, address: Address) -> bool:
        """Delete a withdrawn or used appointment; return whether there was one."""
        return self._sql.change("withdraw_appointment", **address._asdict()) > 0

    def is_appointed(self, address: Address) -> bool:
        return bool(self._sql.value("is_appointed", **address._asdict()))

    def list_appointments(self) -> list[Address]:
        """Return the appointed addresses whose owners have not signed in yet."""
        return [Address(*row) for row in self._sql.all("list_appointments")]

    def keep_code(self, code: str, now: datetime) -> None:
        """Save the hash of a code valid for SETUP_CODE_TTL, and void all earlier codes."""
        self._sql.change("kill_codes", at=now)
        hashed, until = code_hash(code), now + CODE_LIVES
        self._sql.change("keep_code", sha256=hashed, made_at=now, expires_at=until)

    def use_code(self, code: str, now: datetime) -> bool:
        """Mark a code as used; False if it is wrong, used, expired or an organiser exists."""
        return self._sql.change("use_code", sha256=code_hash(code), at=now) > 0


class Roles(Repository):
    """The cluster-wide secretary and guest roles."""

    def list_all(self) -> list[RoleHolder]:
        """Return the current secretaries, then the guests, each sorted by name."""
        return self._sql.list_of("list_role_holders", partial(record, RoleHolder))

    def list_secretaries(self) -> list[Reader]:
        return self._sql.list_of("list_secretaries", reader)

    def give(self, person_id: int, role: str, *, by: int, now: datetime) -> bool:
        """Grant a role; return False if the person already has it."""
        values = {"person_id": person_id, "role": role, "given_by": by, "since": now}
        return self._sql.change("give_role", **values) > 0

    def take(self, person_id: int, role: str, now: datetime) -> bool:
        """End a role; return False if the person does not have it."""
        return self._sql.change("take_role", person_id=person_id, role=role, at=now) > 0

    def list_people(self) -> list[Somebody]:
        """Return everybody who has a name and is not erased, sorted by name."""
        people = self._sql.list_of("list_somebody", partial(record, Somebody))
        return sorted(people, key=lambda person: person.name.casefold())
