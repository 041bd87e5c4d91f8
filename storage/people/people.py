"""People, their identities and consents."""

from __future__ import annotations

import json
from collections.abc import Collection
from dataclasses import asdict
from datetime import datetime
from typing import Any

from bot.features.people.accounts.rules import Consent, Identity, RoleFacts
from bot.features.people.models import Person
from bot.lib.address import EMAIL, TELEGRAM, Address
from storage.email_stops import EmailStopRepository
from storage.mailboxes import MailboxRepository
from storage.people.fingerprints import FingerprintRepository
from storage.sql import Repository, from_row


class PersonRepository(Repository):
    def find_role_facts(self, address: Address) -> RoleFacts | None:
        """Return an address's owner and their roles; None unless they proved it and consented."""
        return self._sql.find("find_role_facts", _role_facts_from_row, **address._asdict())

    def get_role_facts(self, person_id: int) -> RoleFacts:
        """Return a person's roles, even if they have never signed in. The id must exist."""
        return _role_facts_from_row(self._sql.one("get_role_facts", id=person_id))

    def get(self, person_id: int) -> Person:
        """Return a person, even an erased one. The id must exist."""
        return from_row(Person, self._sql.one("get_person", id=person_id))

    def find(self, person_id: int) -> Person | None:
        return self._sql.find("get_person", Person, id=person_id)

    def find_by_address(self, address: Address) -> Person | None:
        """Return whoever has this address, or else another spelling of the same mailbox."""
        stored = self.as_stored(address)
        return self._sql.find("find_person_by_address", Person, **stored._asdict())

    def was_ever_listed(self, address: Address) -> bool:
        """Return whether its owner is or was an organisation's person, an organiser or a guest."""
        stored = self.as_stored(address)
        return self._sql.value("was_address_ever_listed", **stored._asdict()) is not None

    def as_stored(self, address: Address) -> Address:
        """Return the spelling under which somebody has this mailbox, or else the address itself.

        Two stored people may have two spellings of one mailbox. Each of them keeps their own.
        """
        if address.channel != EMAIL:
            return address
        spellings = MailboxRepository(self._sql).list_spellings(address.value)
        if not spellings or address.value in spellings:
            return address
        return Address(EMAIL, spellings[0])

    def are_all_known(self, channel: str, addresses: set[str]) -> bool:
        """Return whether `find_by_address` would find somebody for each of the addresses."""
        params = {"channel": channel, "addresses": json.dumps(list(addresses))}
        known_count = int(self._sql.value("count_known_addresses", **params))
        return known_count == len(addresses)

    def list_identities(self, person_id: int) -> list[Identity]:
        """Return a person's addresses, proven or not, oldest first."""
        return self._sql.list_of("list_identities", Identity, person_id=person_id)

    def find_by_ref(self, ref: str) -> Person | None:
        """Return the person with this journal pseudonym; None if unknown or erased."""
        return self._sql.find("find_person_by_ref", Person, ref=ref)

    def list_erased_refs(self, since: datetime) -> list[str]:
        """Return the journal pseudonyms of the people erased at or after `since`."""
        return [row["ref"] for row in self._sql.all("list_erased_person_refs", since=since)]

    def add_with_identity(
        self, address: Address, *, ref: str, name: str | None, language: str, now: datetime
    ) -> Person | None:
        """Create a person with a verified address; None if the address is taken."""
        if self.find_by_address(address):
            return None
        person = self.add(ref=ref, name=name, language=language, now=now)
        self.add_verified_identity(person.id, address, now)
        return person

    def add(
        self,
        *,
        ref: str,
        name: str | None,
        language: str,
        now: datetime,
        is_shared_mailbox: bool = False,
    ) -> Person:
        """Create a person without any address."""
        params = {"ref": ref, "name": name, "language": language, "created_at": now}
        row = self._sql.one("insert_person", **params, is_shared_mailbox=int(is_shared_mailbox))
        return from_row(Person, row)

    def add_address(self, person_id: int, address: Address) -> None:
        """Give a person an address that others have listed, taking it from any earlier holder.

        It is unreachable from the start if its owner has ever stopped the mail.
        """
        self._sql.change("release_address", **self.as_stored(address)._asdict())
        self._sql.change(
            "insert_identity", person_id=person_id, verified_at=None, **address._asdict()
        )
        EmailStopRepository(self._sql).apply(address.value)

    def add_verified_identity(self, person_id: int, address: Address, now: datetime) -> bool:
        """Add a sign-in method; False if it is taken or the person has one on that channel."""
        params = {"person_id": person_id, "verified_at": now, **address._asdict()}
        return self._sql.change("insert_identity", **params) > 0

    def record_consent(self, person_id: int, consent: Consent) -> None:
        """Save a consent in place of any earlier one. From now on the person has signed in."""
        self._sql.change("withdraw_all_consents", person_id=person_id, at=consent.agreed_at)
        self._sql.change("insert_consent", person_id=person_id, **asdict(consent))
        self._sql.change("mark_signed_in", id=person_id, at=consent.agreed_at)

    def rename(self, person_id: int, name: str | None) -> None:
        """Set the name. If that changes it, minutes forget the full name that went with it."""
        if old_name := self.get(person_id).name:
            FingerprintRepository(self._sql).keep_former_name(person_id, old_name)
        self._sql.change("update_person_name", id=person_id, name=name)

    def find_full_name(self, person_id: int) -> str | None:
        full_name: str | None = self._sql.value("find_person_full_name", id=person_id)
        return full_name

    def set_full_name(self, person_id: int, full_name: str | None) -> None:
        """Remember the name for minutes. The person's own name stays as it is."""
        self._sql.change("update_person_full_name", id=person_id, full_name=full_name)

    def set_language(self, person_id: int, language: str) -> None:
        self._sql.change("update_person_language", id=person_id, language=language)

    def mark_unreachable(self, person_id: int, now: datetime, *, channel: str = TELEGRAM) -> None:
        """Record that delivery on a channel fails, keeping the time of the first failure."""
        self._sql.change("mark_identity_unreachable", person_id=person_id, channel=channel, at=now)

    def mark_reachable(self, person_id: int, *, channel: str = TELEGRAM) -> bool:
        """Clear a channel's delivery failure; return whether there was one."""
        return self._sql.change("mark_identity_reachable", person_id=person_id, channel=channel) > 0

    def find_command_menu_hash(self, address: Address) -> str | None:
        """Return the hash of the command menu last set in a chat; None if it is unknown."""
        menu_hash: str | None = self._sql.value("find_command_menu_hash", **address._asdict())
        return menu_hash

    def save_command_menu_hash(self, address: Address, menu_hash: str) -> None:
        self._sql.change("save_command_menu_hash", menu_hash=menu_hash, **address._asdict())

    def forget_command_menus(self) -> None:
        """Have every chat's menu set again. After a restore, Telegram may have later ones."""
        self._sql.change("forget_command_menus")

    def is_reachable(self, person_id: int, channels: Collection[str]) -> bool:
        """Return whether messages can reach the person on any of these channels."""
        as_json = json.dumps([*channels])
        return bool(self._sql.value("is_person_reachable", person_id=person_id, channels=as_json))


def _role_facts_from_row(row: Any) -> RoleFacts:  # noqa: ANN401 - untyped database row
    return from_row(RoleFacts, row, person=from_row(Person, row))
