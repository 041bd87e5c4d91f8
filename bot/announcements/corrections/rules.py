"""When an announcement that is out may be corrected, and what becomes of its copies."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime, timedelta

from bot.announcements.overview.rules import Announcement, State
from bot.refusal import Refusal

LOOKS_EVERY = timedelta(seconds=5)
"""How often copies are looked for that arrived with the earlier text."""

DELETABLE_FOR = timedelta(hours=47)
"""Telegram lets a message be deleted for 48 hours; the call may have to wait for its turn."""


@dataclass(frozen=True)
class Correction:
    """A text that is to replace the one of the version `based_on`; `made_at` says that it has."""

    id: int
    announcement_id: int
    based_on: int
    html: str
    made_at: datetime | None = None


@dataclass(frozen=True)
class Corrected:
    """What became of the copies since the text was corrected: edited, or followed by a new message.

    `kept` counts people who have the earlier text and cannot be reached.
    """

    edited: int = 0
    separate: int = 0
    waiting: int = 0
    kept: int = 0


@dataclass(frozen=True)
class Marked:
    """A correction on its way to somebody who has acknowledged the announcement, and when."""

    delivery_id: int
    language: str
    acknowledged_at: datetime
    is_separate: bool


def check_may_be_corrected(announcement: Announcement) -> None:
    if announcement.state is State.WITHDRAWN:
        raise Refusal("corrections-withdrawn")
    if announcement.state is not State.SENT:
        raise Refusal("corrections-not-sent")


def check_is_another(announcement: Announcement, html: str) -> None:
    """Refuse a text that changes nothing."""
    if html == announcement.html:
        raise Refusal("corrections-same")


def check_may_be_made(announcement: Announcement, correction: Correction) -> None:
    """Refuse a correction that was made already, or written before somebody else's."""
    check_may_be_corrected(announcement)
    if correction.made_at is not None:
        raise Refusal("corrections-made-already")
    if correction.based_on != announcement.version:
        raise Refusal("corrections-overtaken")


@dataclass(frozen=True)
class TakenBack:
    """What became of the copies: young ones are deleted, in the others a note replaces the words.

    `kept` counts copies that stand as they were.
    """

    deleted: int = 0
    replaced: int = 0
    waiting: int = 0
    kept: int = 0


def check_may_be_withdrawn(announcement: Announcement) -> None:
    if announcement.state is State.WITHDRAWN:
        raise Refusal("withdrawals-already-withdrawn")
    if announcement.state is not State.SENT:
        raise Refusal("announcements-not-sent")
