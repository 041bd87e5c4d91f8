"""Introductions: one organisation's request for the contact details of another."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime, timedelta

from bot.refusal import Refusal

CONTACT_REQUEST_COOLDOWN = timedelta(days=30)
"""Minimum time between contact requests from one organisation to the same other one."""


REACHABILITY_CHECK_DELAY = timedelta(minutes=15)
"""Time allowed for delivery attempts before checking if a request reached anyone."""


@dataclass(frozen=True)
class ContactRequest:
    """One organisation's request for contact details of another.

    It can be passed as a `Recipient` to notify the requester.
    """

    id: int
    asker_id: int
    """Person id of the sender."""
    name: str | None
    """The requester's name; `language` and `position` are also the requester's."""
    language: str
    position: str | None
    from_organisation_id: int
    from_organisation_name: str
    organisation_id: int
    """The organisation that receives the request."""
    organisation_name: str
    words: str
    """The requester's message, or ""."""
    asked_at: datetime
    answered_by: int | None
    """Person id of the representative who answered last."""
    answered_at: datetime | None
    is_accepted: bool
    is_valid: bool
    """True while both are participants and the requester still represents theirs."""

    @property
    def person_id(self) -> int:
        """The requester, who is notified of the response."""
        return self.asker_id

    @property
    def is_pending(self) -> bool:
        return self.is_valid and self.answered_at is None


def request_in_cooldown(
    last_request: ContactRequest | None, now: datetime
) -> ContactRequest | None:
    """Return `last_request` if it was made within CONTACT_REQUEST_COOLDOWN, else None."""
    is_recent = last_request and now < last_request.asked_at + CONTACT_REQUEST_COOLDOWN
    return last_request if is_recent else None


def check_can_request_contact(last_request: ContactRequest | None, now: datetime) -> None:
    """Raise Refusal if the previous request was made within CONTACT_REQUEST_COOLDOWN."""
    if recent := request_in_cooldown(last_request, now):
        raise Refusal(
            "contact-asked-already", organisation=recent.organisation_name, at=recent.asked_at
        )


def check_can_answer_request(contact_request: ContactRequest) -> None:
    """Raise Refusal if a request is accepted or no longer valid. A declined one passes."""
    if contact_request.is_accepted:
        raise Refusal("contact-made-already", name=contact_request.from_organisation_name)
    if not contact_request.is_valid:
        raise Refusal("contact-over", organisation=contact_request.from_organisation_name)
