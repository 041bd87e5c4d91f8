"""Outbox messages as emails: their Message-IDs, threading and bounces."""

from __future__ import annotations

import re
from dataclasses import dataclass
from datetime import datetime, timedelta
from hashlib import sha256

from bot.framework.records.models import EmailFault, Subject
from storage.outbox import DeliveryState
from storage.sql import Repository

REFUSAL_SHOWN_FOR = timedelta(days=7)

_MESSAGE_ID_PATTERN = re.compile(r"(\d{1,15})\.[0-9a-f]{20}", re.ASCII)


@dataclass(frozen=True)
class OutboxEmail:
    """An outbox message with the details of its recipient that an email needs."""

    id: int
    person_id: int
    body: str
    """The rendered screen as JSON."""
    ref: str
    """The recipient's random pseudonymous ref."""
    language: str
    subject_type: str | None
    subject_id: int | None
    """With `subject_type`, the record that it is about."""

    @property
    def message_id(self) -> str:
        """The local part of the Message-ID: the same for every attempt, and unguessable."""
        secret = sha256(f"{self.ref}:{self.id}".encode()).hexdigest()
        return f"{self.id}.{secret[:20]}"


@dataclass(frozen=True)
class EmailRecipient:
    """A person who has an email address, with what the links and footer of an email need."""

    person_id: int
    ref: str
    language: str
    address: str
    is_stopped: bool
    has_signed_in: bool


@dataclass(frozen=True)
class ClosedAddress:
    """A listed email address to which nothing is sent any more."""

    listing_id: int
    organisation: str
    address: str
    is_stopped: bool
    """Whether its owner stopped the mail; otherwise it has bounced."""


@dataclass(frozen=True)
class RefusedAddress:
    """A listed email address that is still written to, although its latest email did not arrive."""

    listing_id: int
    organisation_id: int
    organisation: str
    address: str
    reason: str
    """An `EmailFault`."""
    reply: str
    """The mail server's words, or "" if there were none."""


class EmailRepository(Repository):
    """Email-specific operations on the outbox."""

    def find(self, delivery_id: int) -> OutboxEmail | None:
        """Return an outbox message, whatever its state or channel, or None if it is unknown."""
        return self._sql.find("find_outbox_email", OutboxEmail, id=delivery_id)

    def find_recipient(self, person_id: int) -> EmailRecipient | None:
        """Return a person with their email address; None if unknown, erased or without one."""
        return self._sql.find("find_email_recipient", EmailRecipient, person_id=person_id)

    def list_closed_addresses(self) -> list[ClosedAddress]:
        """Return the closed addresses, once for each listing with a participant, oldest first."""
        return self._sql.list_of("list_closed_addresses", ClosedAddress)

    def list_refused_addresses(self, now: datetime) -> list[RefusedAddress]:
        """Return each listing's latest refusal, unless it is older than REFUSAL_SHOWN_FOR."""
        since = now - REFUSAL_SHOWN_FOR
        refusals = self._sql.list_of("list_refused_addresses", RefusedAddress, since=since)
        return list({refusal.listing_id: refusal for refusal in refusals}.values())

    def is_broadcast_waiting(self, now: datetime) -> bool:
        """Return whether a broadcast is due to a listed person whose address takes emails."""
        return self._sql.value("is_emailed_broadcast_waiting", now=now) is not None

    def find_by_message_id(self, message_id: str) -> OutboxEmail | None:
        """Return our email with this Message-ID local part; None if unknown or forged."""
        match = _MESSAGE_ID_PATTERN.fullmatch(message_id)
        if match is None:
            return None
        email = self.find(int(match[1]))
        if email is None or email.message_id != message_id:
            return None
        return email

    def find_thread_parent(self, email: OutboxEmail) -> tuple[str, str]:
        """Return (message id, subject) of the email that this one replies to, or ("", "").

        An answer to an emailed item of the inbox replies to it. Any other email replies to our
        first one to the same person about the same meeting, ballot or the like, with "" as the
        subject.
        """
        if not email.subject_type:
            return "", ""
        params = {
            "subject_type": email.subject_type,
            "subject_id": email.subject_id,
            "person_id": email.person_id,
        }
        inbox_item = self._sql.one("find_answered_email", **params)
        if inbox_item:
            latest_id = inbox_item["email_ids"].split()[-1]  # "-" if that email had no id
            return latest_id.removeprefix("-"), inbox_item["email_subject"]
        first = self._sql.find("find_first_email_about", OutboxEmail, **params, id=email.id)
        if first is None:
            return "", ""
        return first.message_id, ""

    def prefer_channel(self, person_id: int, channel: str, kind: str, key: str) -> None:
        """Send a queued message on this channel if possible, whatever the recipient prefers."""
        self._sql.change(
            "route_delivery", person_id=person_id, preferred_channel=channel, kind=kind, key=key
        )

    def prefer_channel_about(self, person_id: int, channel: str, subject: Subject) -> None:
        """Prefer a channel for all of a person's queued messages about a record."""
        params = {"person_id": person_id, "channel": channel}
        self._sql.change("route_deliveries_about", **params, **subject._asdict())

    def route_by_telegram(self, delivery_id: int) -> bool:
        """Prefer Telegram for a message; False if it already was or cannot reach the person."""
        return self._sql.change("route_delivery_by_telegram", id=delivery_id) > 0

    def mark_bounced(
        self, email: OutboxEmail, now: datetime, *, fallback_channel: str, is_address_gone: bool
    ) -> bool:
        """Requeue a bounced email for `fallback_channel`, or fail it if that is "".

        `is_address_gone` selects the stored reason. Returns False if the message is not recorded as
        sent by email, as after an earlier bounce.
        """
        state = DeliveryState.READY if fallback_channel else DeliveryState.FAILED
        reason = "unreachable" if is_address_gone else EmailFault.BOUNCED
        changed = self._sql.change(
            "mark_email_bounced",
            id=email.id,
            state=state,
            reason=reason,
            preferred_channel=fallback_channel,
            now=now,
        )
        return changed > 0
