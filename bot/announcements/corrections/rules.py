"""Rules and models for correcting and withdrawing a sent announcement."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime, timedelta

from bot.announcements.overview.rules import Announcement, AnnouncementState
from bot.refusal import Refusal

POLL_INTERVAL = timedelta(seconds=5)
"""How often to check for copies that were in flight during a correction or withdrawal."""

DELETION_WINDOW = timedelta(hours=47)
"""Telegram allows deleting a message for 48 hours; one hour is left for queueing."""


@dataclass(frozen=True)
class Correction:
    """A replacement text for a sent announcement."""

    id: int
    announcement_id: int
    based_on: int
    """The version of the announcement that it was written for."""
    html: str
    made_at: datetime | None = None
    """When it was applied; None until then."""


@dataclass(frozen=True)
class CorrectionProgress:
    """Copies by outcome of the latest correction. Field names are part of locale keys."""

    edited: int = 0
    separate: int = 0
    """Copies that could not be edited and were followed by a new message."""
    waiting: int = 0
    unchanged: int = 0
    """Copies left with the old text because the recipient could not be reached."""


@dataclass(frozen=True)
class AcknowledgedDelivery:
    """A queued correction for a person who has already acknowledged the announcement."""

    delivery_id: int
    language: str
    acknowledged_at: datetime
    is_separate: bool
    """True for a new message, False for an edit of the original."""


def check_may_be_corrected(announcement: Announcement) -> None:
    """Raise Refusal if the announcement is unsent or withdrawn."""
    if announcement.state is AnnouncementState.WITHDRAWN:
        raise Refusal("corrections-withdrawn")
    if announcement.state is not AnnouncementState.SENT:
        raise Refusal("corrections-not-sent")


def check_text_differs(announcement: Announcement, html: str) -> None:
    """Raise Refusal if `html` equals the announcement's current text."""
    if html == announcement.html:
        raise Refusal("corrections-same")


def check_may_be_applied(announcement: Announcement, correction: Correction) -> None:
    """Raise Refusal if it is applied or outdated, or the announcement cannot be corrected."""
    check_may_be_corrected(announcement)
    if correction.made_at is not None:
        raise Refusal("corrections-made-already")
    if correction.based_on != announcement.version:
        raise Refusal("corrections-stale")


@dataclass(frozen=True)
class WithdrawalProgress:
    """Copies by outcome of a withdrawal. Field names are part of locale keys."""

    deleted: int = 0
    replaced: int = 0
    """Copies that could not be deleted and now show a placeholder."""
    waiting: int = 0
    unchanged: int = 0
    """Copies that could be neither deleted nor edited."""


def check_may_be_withdrawn(announcement: Announcement) -> None:
    """Raise Refusal if the announcement is unsent or already withdrawn."""
    if announcement.state is AnnouncementState.WITHDRAWN:
        raise Refusal("withdrawals-already-withdrawn")
    if announcement.state is not AnnouncementState.SENT:
        raise Refusal("announcements-not-sent")
