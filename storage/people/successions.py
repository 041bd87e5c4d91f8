"""Who is not the owner of an email address, because one of them has succeeded the other."""

from __future__ import annotations

from datetime import datetime

from bot.features.people.models import AddressClaim
from storage.sql import Repository


class SuccessionRepository(Repository):
    """Every `email` is in its stored spelling; see `PersonRepository.as_stored`."""

    def add_successor(self, listing_id: int, email: str) -> None:
        """Record that a listing's holder has succeeded the owner of an address, who keeps it."""
        self._sql.change("insert_successor", listing_id=listing_id, email=email)

    def add_predecessor(self, person_id: int, email: str) -> None:
        """Record that an address has passed from this person to its present owner."""
        self._sql.change("insert_predecessor", person_id=person_id, email=email)

    def copy(self, source_id: int, target_id: int) -> None:
        """Let the listing `target_id` have the predecessors of the one that it continues."""
        self._sql.change("copy_successions", source_id=source_id, target_id=target_id)

    def find_listing_id(self, person_id: int, email: str) -> int | None:
        """Return the listing by which a person has succeeded or preceded an address's owner."""
        found: int | None = self._sql.value("find_succession", person_id=person_id, email=email)
        return found

    def delete(self, person_id: int, email: str) -> None:
        self._sql.change("delete_successions", person_id=person_id, email=email)

    def add_claim(self, listing_id: int, email: str, now: datetime) -> None:
        self._sql.change("mark_succession_proved", listing_id=listing_id, email=email, now=now)

    def drop_claim(self, person_id: int) -> None:
        self._sql.change("clear_proofs_of_person", person_id=person_id)

    def list_claims(self) -> list[AddressClaim]:
        return self._sql.list_of("list_address_claims", AddressClaim)
