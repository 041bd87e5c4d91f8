"""Models and rules for delivery reports and read acknowledgements."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum
from typing import Protocol, TypeVar

from bot.announcements.overview.rules import Announcement, State
from bot.announcements.sending.rules import Progress
from bot.refusal import Refusal

LOOKS_EVERY = timedelta(seconds=15)
"""How often to check whether a broadcast has finished and its report is due."""


class Fate(StrEnum):
    """The outcome of an announcement for one recipient."""

    DELIVERED = "delivered"
    TWICE = "twice"
    WAITING = "waiting"
    BLOCKED = "blocked"
    NEVER_STARTED = "never-started"
    CANCELLED = "cancelled"
    FAILED = "failed"
    NOBODY = "nobody"
    """Nothing was sent: the organisation has no representative, or all muted the topic."""


class How(StrEnum):
    """How an organisation was notified outside the bot; needed to decode old buttons."""

    PHONE = "phone"
    MAIL = "mail"


@dataclass(frozen=True)
class Told:
    """A record that staff notified an organisation outside the bot."""

    source: str
    """How it was notified, for example "phone"."""
    at: datetime


@dataclass(frozen=True)
class Copy:
    """One row of the delivery spreadsheet."""

    organisation: str
    person: str
    fate: Fate
    door: str = ""
    """The channel that delivered the message; "" if it was not delivered."""
    at: datetime | None = None
    acknowledged_at: datetime | None = None
    told: Told | None = None


@dataclass(frozen=True)
class Line:
    """The delivery counts of one organisation."""

    name: str
    progress: Progress
    told: str = ""
    """How staff notified it outside the bot; "" if they did not."""


@dataclass(frozen=True)
class Unreached:
    """An organisation that has not received, or not acknowledged, an announcement."""

    organisation_id: int
    name: str
    source: str = ""
    """How staff notified it outside the bot; "" if they did not."""


@dataclass(frozen=True)
class Holder:
    """A person or group chat whose copy could not be corrected or withdrawn."""

    name: str
    organisation: str
    phone: str
    """Empty if unknown, and for a group chat."""
    is_chat: bool
    is_told: bool
    """Whether the withdrawal notice was delivered to them."""


_BY_STATE = {
    "ready": Fate.WAITING,
    "sending": Fate.WAITING,
    "cancelled": Fate.CANCELLED,
}
_BY_REASON = {
    "blocked": Fate.BLOCKED,
    "unreachable": Fate.BLOCKED,
    "never started": Fate.NEVER_STARTED,
}


def fate(state: str, why: str, *, maybe: int) -> Fate:
    """Map the state of an outbox message to the status shown in reports.

    A sent message counts as possibly duplicated if an earlier attempt had an unknown outcome.
    """
    if state == "sent":
        return Fate.TWICE if maybe else Fate.DELIVERED
    return _BY_STATE.get(state) or _BY_REASON.get(why, Fate.FAILED)


class _Person(Protocol):
    @property
    def person_id(self) -> int: ...


P = TypeVar("P", bound=_Person)


def concerned(announcement: Announcement, office: Sequence[P]) -> Sequence[P]:
    """Return only the announcement's sender, or all of `staff` if they are not among them."""
    return [person for person in office if person.person_id == announcement.by] or office


def check_was_sent(announcement: Announcement) -> None:
    """Raise Refusal if sending never started. A withdrawn announcement passes."""
    if announcement.sent_at is None:
        raise Refusal("announcements-not-sent")


def check_may_acknowledge(announcement: Announcement) -> None:
    """Raise Refusal if the announcement asks for no acknowledgement or was withdrawn."""
    if not announcement.asks_acknowledgement:
        raise Refusal("press-out-of-date")
    if announcement.state is State.WITHDRAWN:
        raise Refusal("acknowledgements-withdrawn")
