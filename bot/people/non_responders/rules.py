"""Phone contacts of non-responders, response sources and the reminder rate limit."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime, timedelta

from bot.refusal import Refusal

RESPONSE_SOURCES = ("phone", "letter", "paper")
"""Standard ways of receiving a response outside the bot. Free text is allowed too."""

MAX_SOURCE_CHARS = 60

MANUAL_REMINDER_COOLDOWN = timedelta(hours=1)
"""Minimum time between manual reminders about the same subject."""


@dataclass(frozen=True)
class PhoneContact:
    """The person to phone at an organisation."""

    organisation_id: int
    name: str
    """The organisation's short name."""
    person: str | None
    """The person's name. Like `phone`, None if unknown or if there is nobody."""
    phone: str | None
    is_unreachable: bool
    """True if the bot cannot message any of the organisation's representatives."""
    email: str | None = None
    """Shown if there is no phone number."""


def check_can_remind(
    recipient_count: int, last_reminded_at: datetime | None, now: datetime
) -> None:
    """Raise Refusal if there are no recipients or the last reminder is under an hour old."""
    if not recipient_count:
        raise Refusal("pending-nobody-to-remind")
    if last_reminded_at is not None and now - last_reminded_at < MANUAL_REMINDER_COOLDOWN:
        raise Refusal(
            "pending-reminded",
            at=last_reminded_at,
            next=last_reminded_at + MANUAL_REMINDER_COOLDOWN,
        )
