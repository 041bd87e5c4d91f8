"""Sign-in methods and the codes that link them."""

from __future__ import annotations

from datetime import datetime

from bot.address import TELEGRAM, Address
from bot.people.accounts import rules
from bot.people.accounts.rules import hash_link_code
from storage.sql import Repository


class AccountRepository(Repository):
    def is_verified(self, address: Address) -> bool:
        """Return whether the address is someone's verified sign-in method."""
        return bool(self._sql.value("is_identity_verified", **address._asdict()))

    def unlink_channel(self, person_id: int, channel: str, now: datetime) -> None:
        """Delete a sign-in method with its consent, sessions, codes and open invitations."""
        self._sql.change("delete_identity", person_id=person_id, channel=channel)
        self._sql.change("withdraw_channel_consent", person_id=person_id, channel=channel, at=now)
        if channel == TELEGRAM:
            self._sql.change("delete_live_cards_for_person", person_id=person_id)

    def list_withdrawn_consents(self) -> list[dict[str, object]]:
        """Return `{id, agreed_at, ref, channel, address}`, with the present address, or ""."""
        return [dict(row) for row in self._sql.all("list_withdrawn_consents")]

    def repeat_unlinking(self, consent: dict[str, object], now: datetime) -> None:
        """Delete the sign-in method behind a consent that was withdrawn in a later database."""
        if person_id := self._sql.value("find_owner_of_removed_identity", **consent):
            self.unlink_channel(person_id, str(consent["channel"]), now)

    def set_linkable_until(self, address: Address, until: datetime | None) -> None:
        self._sql.change("update_linkable_until", **address._asdict(), until=until)

    def add_link_code(self, requester: Address, email: str, code: str, now: datetime) -> None:
        """Save a code's hash in place of the requester's last."""
        self._sql.change("delete_link_codes", until=now - rules.LINK_CODE_TTL)
        self.spend_attempts(requester, rules.LINK_CODE_ATTEMPTS)
        params = {"email": email, "sha256": hash_link_code(code), **requester._asdict()}
        self._sql.change("insert_link_code", **params, attempts=rules.LINK_CODE_ATTEMPTS, now=now)

    def find_link_code(self, requester: Address, now: datetime) -> rules.LinkCode | None:
        """Return the code that an address asked for; None if it is expired or out of attempts."""
        since = now - rules.LINK_CODE_TTL
        return self._sql.find("find_link_code", rules.LinkCode, **requester._asdict(), since=since)

    def spend_attempts(self, requester: Address, count: int) -> None:
        self._sql.change("spend_link_code_attempts", **requester._asdict(), count=count)

    def revoke_emailed_credentials(self, address: Address, now: datetime) -> None:
        """End the sign-in links and link codes sent to an address so far."""
        self._sql.change("revoke_emailed_credentials", **address._asdict(), now=now)

    def is_credential_revoked(self, address: Address, issued_at: datetime) -> bool:
        return bool(self._sql.value("is_credential_revoked", **address._asdict(), at=issued_at))

    def revoke_all_credentials(self, now: datetime) -> None:
        """End everyone's sessions, one-time codes, unfinished invitations and handovers."""
        self._sql.change("delete_all_sessions")
        self._sql.change("delete_link_codes", until=now)
        self._sql.change("void_setup_codes", at=now)
        self._sql.change("delete_open_invitations")
