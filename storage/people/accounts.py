"""By which doors a person comes: their addresses, and the codes that open another one."""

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
    """Addresses beside people, as their owners see them."""

    def find_owner(self, email: str) -> Person | None:
        """Return on whose card an address stands, if that is one person."""
        return self._sql.find("find_owner_of_email", _person, email=email)

    def own_email(self, person_id: int) -> str:
        """Return the address that a person has given of themselves, or nothing."""
        return str(self._sql.value("find_own_email", person_id=person_id) or "")

    def is_open(self, address: Address) -> bool:
        """Tell whether somebody has come by an address and is known by it."""
        return bool(self._sql.value("is_door_open", **address._asdict()))

    def verify(self, address: Address, now: datetime) -> None:
        """Note that somebody who has agreed to this door comes by an address."""
        self._sql.change("verify_address", **address._asdict(), now=now)

    def close(self, person_id: int, channel: str, now: datetime) -> bool:
        """Close a door, and end the consent to it; False for the last one."""
        door = {"person_id": person_id, "channel": channel}
        is_closed = self._sql.change("close_door", **door) > 0
        if is_closed:
            self._sql.change("replace_consent", **door, at=now)
        return is_closed

    def keep_code(self, person_id: int, code: str, now: datetime) -> None:
        """Keep the hash of a new code, which ends every earlier one."""
        self._sql.change("use_door_codes_of", person_id=person_id, now=now)
        kept = {"sha256": code_hash(code), "person_id": person_id, "expires_at": now + CODE_LIVES}
        self._sql.change("keep_door_code", **kept)

    def find_by_code(self, code: str, now: datetime) -> Person | None:
        """Return who made a code, while it is good."""
        return self._sql.find("find_by_door_code", _person, sha256=code_hash(code), now=now)

    def use_codes(self, person_id: int, now: datetime) -> None:
        self._sql.change("use_door_codes_of", person_id=person_id, now=now)
