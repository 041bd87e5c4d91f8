"""Who helps the organisers, and who is invited without an organisation."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from bot.people.staff.rules import RoleHolder, Somebody
from storage.people.persons import Reader, reader
from storage.sql import Records, record

if TYPE_CHECKING:
    from datetime import datetime


class Roles(Records):
    """Secretaries and guests."""

    def list_all(self) -> list[RoleHolder]:
        """Return everybody who has such a role now, by role and name."""
        return self._sql.list_of("list_role_holders", partial(record, RoleHolder))

    def list_secretaries(self) -> list[Reader]:
        return self._sql.list_of("list_secretaries", reader)

    def give(self, person_id: int, role: str, *, by: int, now: datetime) -> bool:
        """Begin a role; False when the person has it."""
        values = {"person_id": person_id, "role": role, "given_by": by, "since": now}
        return self._sql.change("give_role", **values) > 0

    def take(self, person_id: int, role: str, now: datetime) -> bool:
        """End a role; False when the person has it no more."""
        return self._sql.change("take_role", person_id=person_id, role=role, at=now) > 0

    def list_people(self) -> list[Somebody]:
        """Return everybody who has a name, by it."""
        people = self._sql.list_of("list_somebody", partial(record, Somebody))
        return sorted(people, key=lambda person: person.name.casefold())
