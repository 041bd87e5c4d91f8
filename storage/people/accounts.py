"""Sign-in methods and the codes that link a Telegram account."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from bot.people.accounts.rules import CODE_LIVES
from bot.people.privacy.rules import Person
from bot.people.staff.rules import code_hash
from storage.sql import Repository, record

if TYPE_CHECKING:
    from datetime import datetime

    from bot.address import Address

_person = partial(record, Person)


class Doors(Repository):
    def find_owner(self, email: str) -> Person | None:
        """Return the one representative or contact who lists this lower-case address.

        Returns None if nobody or several people do.
        """
        return self._sql.find("find_owner_of_email", _person, email=email)

    def own_email(self, person_id: int) -> str:
        """Return the newest email address in a person's current mandates, or ""."""
        return str(self._sql.value("find_own_email", person_id=person_id) or "")

    def is_open(self, address: Address) -> bool:
        """Return whether the address is someone's verified sign-in method."""
        return bool(self._sql.value("is_door_open", **address._asdict()))

    def verify(self, address: Address, now: datetime) -> None:
        """Mark an address as verified, provided its owner has given consent on that channel."""
        self._sql.change("verify_address", **address._asdict(), now=now)

    def close(self, person_id: int, channel: str, now: datetime) -> bool:
        """Delete a sign-in method and withdraw its consent.

        Returns False if it does not exist or the person has no other verified one.
        """
        door = {"person_id": person_id, "channel": channel}
        is_closed = self._sql.change("close_door", **door) > 0
        if is_closed:
            self._sql.change("replace_consent", **door, at=now)
        return is_closed

    def keep_code(self, person_id: int, code: str, now: datetime) -> None:
        """Save the hash of a new account link code and invalidate the person's earlier ones."""
        self._sql.change("use_door_codes_of", person_id=person_id, now=now)
        kept = {"sha256": code_hash(code), "person_id": person_id, "expires_at": now + CODE_LIVES}
        self._sql.change("keep_door_code", **kept)

    def find_by_code(self, code: str, now: datetime) -> Person | None:
        """Return who created a link code; None if it is unknown, used or expired."""
        return self._sql.find("find_by_door_code", _person, sha256=code_hash(code), now=now)

    def use_codes(self, person_id: int, now: datetime) -> None:
        self._sql.change("use_door_codes_of", person_id=person_id, now=now)
