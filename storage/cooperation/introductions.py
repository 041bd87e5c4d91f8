"""Storage of contact requests (table `acquaintances`)."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime

from bot.cooperation.introductions.rules import ContactRequest
from storage.sql import Repository


class ContactRequestRepository(Repository):
    """Contact requests and their outcomes. The shared details are not copied here."""

    def add(
        self, requester_id: int, message: str, now: datetime, *, from_id: int, to_id: int
    ) -> ContactRequest:
        """Save a person's request from organisation `from_id` to organisation `to_id`."""
        sides = {"from_organisation_id": from_id, "organisation_id": to_id}
        details = {"asker_id": requester_id, "words": message, "asked_at": now}
        return self.get(self._sql.value("insert_contact_request", **sides, **details))

    def get(self, contact_request_id: int) -> ContactRequest:
        return self._sql.get(
            "get_contact_request", ContactRequest, "contact-none", id=contact_request_id
        )

    def find_latest(self, *, from_id: int, to_id: int) -> ContactRequest | None:
        """Return the latest request from organisation `from_id` to organisation `to_id`."""
        sides = {"from_organisation_id": from_id, "organisation_id": to_id}
        return self._sql.find("find_latest_contact_request", self._load, **sides)

    def list_pending_for_person(self, person_id: int) -> list[ContactRequest]:
        """Return pending requests to the organisations a person represents, oldest first."""
        rows = self._sql.all("list_unanswered_contact_requests", person_id=person_id)
        return [request for request in map(self._load, rows) if request.is_pending]

    def _load(self, row: Mapping[str, int]) -> ContactRequest:
        return self.get(row["id"])

    def save_response(
        self, contact_request_id: int, *, responder_id: int, is_accepted: bool, now: datetime
    ) -> bool:
        """Record a person's response; return False if the request was already accepted."""
        params = {"by": responder_id, "at": now, "is_accepted": is_accepted}
        return self._sql.change("answer_contact_request", id=contact_request_id, **params) > 0
