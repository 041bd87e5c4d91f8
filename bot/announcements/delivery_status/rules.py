"""What became of each copy of an announcement, and who was told of it outside the bot."""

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
"""How often a campaign is looked at, to report that nothing of it waits any more."""


class Fate(StrEnum):
    """What became of a copy.

    NOBODY means that none was sent: nobody acts for the organisation, or they have muted the topic.
    """

    DELIVERED = "delivered"
    TWICE = "twice"
    WAITING = "waiting"
    BLOCKED = "blocked"
    NEVER_STARTED = "never-started"
    CANCELLED = "cancelled"
    FAILED = "failed"
    NOBODY = "nobody"


class How(StrEnum):
    """How an organisation was told outside the bot, on buttons of earlier versions."""

    PHONE = "phone"
    MAIL = "mail"


@dataclass(frozen=True)
class Told:
    """A note that an organisation was told outside the bot."""

    source: str
    at: datetime


@dataclass(frozen=True)
class Copy:
    organisation: str
    person: str
    fate: Fate
    door: str = ""
    at: datetime | None = None
    acknowledged_at: datetime | None = None
    told: Told | None = None


@dataclass(frozen=True)
class Line:
    """One organisation of a report; `told` says how it was told outside the bot, if it was."""

    name: str
    progress: Progress
    told: str = ""


@dataclass(frozen=True)
class Unreached:
    """An organisation that owes an answer; `source` says how it was told outside the bot, if so."""

    organisation_id: int
    name: str
    source: str = ""


@dataclass(frozen=True)
class Holder:
    """Somebody who keeps a text that was taken back or corrected: the bot cannot change it there.

    `is_told` says that a message about it has reached them. A group or channel has no telephone.
    """

    name: str
    organisation: str
    phone: str
    is_chat: bool
    is_told: bool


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
    """Return what to call the state of a message, of which `maybe` attempts may have arrived."""
    if state == "sent":
        return Fate.TWICE if maybe else Fate.DELIVERED
    return _BY_STATE.get(state) or _BY_REASON.get(why, Fate.FAILED)


class _Person(Protocol):
    @property
    def person_id(self) -> int: ...


P = TypeVar("P", bound=_Person)


def concerned(announcement: Announcement, office: Sequence[P]) -> Sequence[P]:
    """Return who sent it, or the whole office when that person has left it."""
    return [person for person in office if person.person_id == announcement.by] or office


def check_was_sent(announcement: Announcement) -> None:
    if announcement.sent_at is None:
        raise Refusal("announcements-not-sent")


def check_may_acknowledge(announcement: Announcement) -> None:
    """Raise Refusal if the announcement asks for no acknowledgement or was withdrawn."""
    if not announcement.asks_acknowledgement:
        raise Refusal("press-out-of-date")
    if announcement.state is State.WITHDRAWN:
        raise Refusal("acknowledgements-withdrawn")
