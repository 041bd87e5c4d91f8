"""Sign-in methods and the codes that link a Telegram account."""

from __future__ import annotations

from datetime import datetime

from bot.address import Address
from bot.people.accounts.rules import LINK_CODE_TTL, Person
from bot.people.staff.rules import hash_link_code
from storage.sql import Repository


class AccountRepository(Repository):
    def find_email_owner(self, email: str) -> Person | None:
        """Return the one representative or contact who lists this lower-case address.

        Returns None if nobody or several people do.
        """
        return self._sql.find("find_person_by_listed_email", Person, email=email)

    def get_listed_email(self, person_id: int) -> str:
        """Return the newest email address in a person's current mandates, or ""."""
        return str(self._sql.value("find_listed_email", person_id=person_id) or "")

    def is_verified(self, address: Address) -> bool:
        """Return whether the address is someone's verified sign-in method."""
        return bool(self._sql.value("is_identity_verified", **address._asdict()))

    def mark_verified(self, address: Address, now: datetime) -> None:
        """Mark an address as verified, provided its owner has given consent on that channel."""
        self._sql.change("mark_identity_verified", **address._asdict(), now=now)

    def unlink_channel(self, person_id: int, channel: str, now: datetime) -> bool:
        """Delete a sign-in method and withdraw its consent.

        Returns False if it does not exist or the person has no other verified one.
        """
        params = {"person_id": person_id, "channel": channel}
        is_removed = self._sql.change("delete_identity_unless_last", **params) > 0
        if is_removed:
            self._sql.change("withdraw_channel_consent", **params, at=now)
        return is_removed

    def add_link_code(self, person_id: int, code: str, now: datetime) -> None:
        """Save the hash of a new account link code and invalidate the person's earlier ones."""
        self.invalidate_link_codes(person_id, now)
        sha256 = hash_link_code(code)
        expiry = now + LINK_CODE_TTL
        self._sql.change("insert_link_code", sha256=sha256, person_id=person_id, expires_at=expiry)

    def find_link_code_owner(self, code: str, now: datetime) -> Person | None:
        """Return who created a link code; None if it is unknown, used or expired."""
        return self._sql.find("find_link_code_owner", Person, sha256=hash_link_code(code), now=now)

    def invalidate_link_codes(self, person_id: int, now: datetime) -> None:
        self._sql.change("invalidate_link_codes", person_id=person_id, now=now)
