"""The silent: whom to phone, how an answer came from outside, and how often to remind."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime, timedelta

from bot.refusal import Refusal

SOURCES = ("phone", "letter", "paper")
"""How an answer may have come; whoever enters it may say it in other words."""

LONGEST_SOURCE = 60

REMINDS_EVERY = timedelta(hours=1)
"""How often organisers may remind the silent of one thing."""


@dataclass(frozen=True)
class Contact:
    """Whom to phone at a participant.

    `person` and `phone` are "" where nobody acts for it any more. `is_lost` where the bot can write
    to none of its people.
    """

    organisation_id: int
    name: str
    person: str
    phone: str
    is_lost: bool


def check_may_remind(people: int, reminded_at: datetime | None, now: datetime) -> None:
    """Refuse when a reminder reaches nobody, and a second one within an hour."""
    if not people:
        raise Refusal("silent-nobody-to-remind")
    if reminded_at is not None and now - reminded_at < REMINDS_EVERY:
        raise Refusal("silent-reminded", at=reminded_at, next=reminded_at + REMINDS_EVERY)
