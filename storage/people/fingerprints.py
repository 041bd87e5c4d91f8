"""Keyed hashes by which names and contacts are recognised once they are no longer stored."""

from __future__ import annotations

import hmac
import json
from collections.abc import Callable, Collection, Iterable
from functools import cache
from typing import Literal

from bot.lib.parsing.contact_search import list_keys, name_key
from storage.sql import Repository

Kind = Literal["name", "contact"]


class FingerprintRepository(Repository):
    """The fingerprints of people's former details, and of erased people's contacts.

    The key is the cluster's random value, which every backup has. That of the stopped addresses
    will not do: a restore takes it from the erasure log, after it has repeated the erasures.
    """

    def load_hasher(self) -> Callable[[str], str]:
        """Return the function that gives the fingerprint of a text."""
        key = str(self._sql.value("get_fingerprint_key")).encode()
        return cache(lambda text: hmac.digest(key, text.encode(), "sha256").hex())

    def keep_former_contacts(self, person_id: int, contacts: Iterable[str | None]) -> None:
        """Remember the telephones and addresses that a person's card is about to lose."""
        keys: set[str] = set()
        for contact in filter(None, contacts):
            keys |= list_keys(contact)
        self._keep_former(person_id, "contact", keys)

    def keep_former_emails(self, person_id: int) -> None:
        """Remember all of a person's addresses, because they are about to give one up."""
        details = self._sql.all("list_personal_details", ids=json.dumps([person_id]))
        emails = [detail["value"] for detail in details if detail["kind"] == "email"]
        self.keep_former_contacts(person_id, emails)

    def keep_former_name(self, person_id: int, name: str) -> None:
        self._keep_former(person_id, "name", [name_key(name)])

    def _keep_former(self, person_id: int, kind: Kind, keys: Collection[str]) -> None:
        values = json.dumps(sorted(map(self.load_hasher(), keys)))
        self._sql.change("insert_former_details", id=person_id, kind=kind, values=values)

    def list_former(self, person_ids: Collection[int], kind: Kind) -> set[str]:
        rows = self._sql.all("list_former_details", ids=json.dumps([*person_ids]), kind=kind)
        return {row["fingerprint"] for row in rows}

    def keep_erased(self, fingerprints: Collection[str]) -> None:
        """Remember the fingerprints of an erased person's contacts, but not whose they were."""
        self._sql.change("insert_erased_contacts", values=json.dumps(sorted(fingerprints)))

    def list_erased(self) -> set[str]:
        return {row["fingerprint"] for row in self._sql.all("list_erased_contacts")}
