"""People's own addresses, the codes that prove them, and joining two records of one person."""

from __future__ import annotations

import json
from collections.abc import Iterable
from dataclasses import asdict
from datetime import datetime

from bot.features.people.accounts.rules import RemovedAddress, SignInCode
from bot.lib.address import EMAIL, TELEGRAM, Address
from bot.lib.mailboxes import is_same_mailbox
from storage.people.fingerprints import FingerprintRepository
from storage.sql import Repository

ADDRESS_REMOVED = "address removed"
"""The journal action from which a restore learns what to remove again."""


class AccountRepository(Repository):
    def verify_address(self, person_id: int, address: Address, now: datetime) -> None:
        """Record that a person proved an address, which is theirs already or nobody's.

        They have joined, so invitations that were made for their listings end. An email address
        takes the place of any that their listings have as plain text, and of one that they have
        asked staff for.
        """
        if address.channel == EMAIL:
            self._sql.change("clear_proofs_of_person", person_id=person_id)
            self._sql.change("clear_unconfirmed_emails_of_person", person_id=person_id)
        self._sql.change("delete_invitations_of_person", person_id=person_id)
        params = {"person_id": person_id, "now": now, **address._asdict()}
        self._sql.change("save_verified_identity", **params)

    def remove_address(self, person_id: int, channel: str) -> RemovedAddress | None:
        """Delete a person's address with its sessions; return it if it was a verified one.

        An email address also goes from any listing that has passed from them to somebody else.
        """
        if channel == EMAIL:
            FingerprintRepository(self._sql).keep_former_emails(person_id)
            self._sql.change("erase_unconfirmed_copies_of_email", id=person_id)
        params = {"person_id": person_id, "channel": channel}
        removed = self._sql.find("find_verified_identity", RemovedAddress, **params)
        deleted_count = self._sql.change("delete_identity", **params)
        if deleted_count and channel == TELEGRAM:
            self._sql.change("delete_cards_for_person", person_id=person_id)
        return removed

    def list_removed_addresses(self) -> list[RemovedAddress]:
        """Return the addresses that their owners have removed or replaced, from the journal."""
        addresses = []
        for row in self._sql.all("list_address_removals", pattern=f'%"{ADDRESS_REMOVED}"%'):
            entry = json.loads(row["entry"])
            if entry["action"] == ADDRESS_REMOVED:
                details = entry["details"]
                verified_at = datetime.fromisoformat(details["verified_at"])
                addresses.append(RemovedAddress(details["identity"], verified_at))
        return addresses

    def repeat_removals(self, addresses: Iterable[RemovedAddress]) -> None:
        """Delete again, after a restore, the addresses that were removed since the backup."""
        for address in addresses:
            if row := self._sql.one("find_removed_identity", **asdict(address)):
                self.remove_address(row["person_id"], row["channel"])

    def absorb(self, person_id: int, *, into_id: int, now: datetime) -> None:
        """Join two records of one person, moving what `person_id` has to `into_id`.

        That includes addresses, consent, staff rights, correspondence and roles at meetings, but
        not listings. The two records must not have addresses on the same channel.
        """
        ids = {"source_id": person_id, "target_id": into_id}
        self._sql.change("absorb_identities", **ids)
        self._sql.change("absorb_consent", **ids)
        self._sql.change("absorb_organiser", **ids)
        self._sql.change("absorb_applications", **ids)
        self._sql.change("absorb_invitations", **ids)
        self._sql.change("absorb_inbox_items", **ids)
        self._sql.change("absorb_ballot_comments", **ids)
        self._sql.change("absorb_deliveries", **ids)
        self._sql.change("absorb_cards", **ids)
        self._sql.change("absorb_offices", **ids)
        self._sql.change("absorb_guest_places", **ids)
        self._sql.change("absorb_attendance", **ids)
        self._sql.change("absorb_unsigned_minutes", **ids)
        self._sql.change("mark_signed_in", id=into_id, at=now)
        self._sql.change("mark_person_absorbed", **ids)
        self._sql.change("end_absorbed_consent", source_id=person_id, now=now)
        self._sql.change("end_absorbed_organiser", source_id=person_id, now=now)
        self._sql.change("cancel_absorbed_deliveries", source_id=person_id, now=now)

    def add_code(self, requester: str, code: SignInCode, expires_at: datetime) -> None:
        params = {"requester": requester, "expires_at": expires_at}
        self._sql.change("insert_sign_in_code", **params, **asdict(code))

    def list_codes(self, requester: str, now: datetime) -> list[SignInCode]:
        """Return the codes that a requester can still enter, oldest first."""
        return self._sql.list_of("list_sign_in_codes", SignInCode, requester=requester, now=now)

    def spend_attempt(self, requester: str) -> None:
        """Count a wrong guess against each of the requester's codes."""
        self._sql.change("spend_sign_in_code_attempt", requester=requester)

    def delete_codes_of(self, requester: str) -> None:
        self._sql.change("delete_sign_in_codes_of", requester=requester)

    def delete_codes_sent_to(self, email: str) -> None:
        self._sql.change("delete_sign_in_codes_sent_to", email=email)

    def end_codes_and_notices(self, address: Address) -> None:
        """Delete the codes for any spelling of a mailbox, and its queued account messages."""
        for row in self._sql.all("list_sign_in_code_emails"):
            if is_same_mailbox(row["email"], address.value):
                self.delete_codes_sent_to(row["email"])
        self._sql.change("delete_account_messages_to", **address._asdict())

    def list_emails_by_code_hash(self) -> dict[str, str]:
        rows = self._sql.all("list_all_sign_in_codes")
        return {row["code_hash"]: row["email"] for row in rows}

    def delete_code(self, code_hash: str) -> None:
        self._sql.change("delete_sign_in_code", code_hash=code_hash)

    def delete_expired_codes(self, now: datetime) -> None:
        self._sql.change("delete_expired_sign_in_codes", now=now)

    def revoke_all_credentials(self) -> None:
        """End everyone's sessions, codes and open invitations."""
        self._sql.change("delete_all_sessions")
        self._sql.change("delete_all_sign_in_codes")
        self._sql.change("delete_all_account_messages")
        self._sql.change("delete_open_invitations")
