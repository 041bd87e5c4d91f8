"""Phone contacts of non-responders, response sources and the reminder rate limit."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime, timedelta

from bot.refusal import Refusal

SOURCES = ("phone", "letter", "paper")
"""Standard ways of receiving a response outside the bot. Free text is allowed too."""

LONGEST_SOURCE = 60

REMINDS_EVERY = timedelta(hours=1)
"""Minimum time between manual reminders about the same subject."""


@dataclass(frozen=True)
class Contact:
    """The person to phone at an organisation."""

    organisation_id: int
    name: str
    """The organisation's short name."""
    person: str
    """The person's name. Like `phone`, "" if the organisation has no representative."""
    phone: str
    is_lost: bool
    """True if the bot cannot message any of the organisation's representatives."""


def check_may_remind(people: int, reminded_at: datetime | None, now: datetime) -> None:
    """Raise Refusal if there are no recipients or the last reminder is under an hour old."""
    if not people:
        raise Refusal("silent-nobody-to-remind")
    if reminded_at is not None and now - reminded_at < REMINDS_EVERY:
        raise Refusal("silent-reminded", at=reminded_at, next=reminded_at + REMINDS_EVERY)
