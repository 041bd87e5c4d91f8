"""Models and rules for delivery reports and read acknowledgements."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum

from bot.announcements.overview.rules import Announcement, AnnouncementState
from bot.announcements.sending.rules import DeliveryProgress
from bot.refusal import Refusal

MAX_RECENT_ANNOUNCEMENTS = 5
"""How many sent announcements are exported, or offered as the basis of an audience."""


POLL_INTERVAL = timedelta(seconds=15)
"""How often to check whether a broadcast has finished and its report is due."""


class DeliveryStatus(StrEnum):
    """The outcome of an announcement for one recipient."""

    DELIVERED = "delivered"
    MAYBE_DUPLICATED = "twice"
    WAITING = "waiting"
    BLOCKED = "blocked"
    NEVER_STARTED = "never-started"
    CANCELLED = "cancelled"
    FAILED = "failed"
    NO_RECIPIENT = "nobody"
    """Nothing was sent: the organisation has no representative, or all muted the topic."""


@dataclass(frozen=True)
class RecipientStatus:
    """One row of the delivery spreadsheet."""

    short_name: str
    """The name of the organisation."""
    person: str | None
    status: DeliveryStatus
    channel: str = ""
    """The channel that delivered the message; "" if it was not delivered."""
    settled_at: datetime | None = None
    """When delivery succeeded or was given up."""
    acknowledged_at: datetime | None = None
    source: str | None = None
    """How staff notified the organisation outside the bot, for example "phone"."""
    notified_at: datetime | None = None


@dataclass(frozen=True)
class OrganisationProgress:
    """The delivery counts of one organisation."""

    name: str
    progress: DeliveryProgress
    notified_via: str = ""
    """How staff notified it outside the bot; "" if they did not."""


@dataclass(frozen=True)
class PendingOrganisation:
    """An organisation that has not received, or not acknowledged, an announcement."""

    organisation_id: int
    name: str
    notified_via: str = ""
    """How staff notified it outside the bot; "" if they did not."""


@dataclass(frozen=True)
class StaleCopy:
    """A person or group chat whose copy could not be corrected or withdrawn."""

    name: str | None
    organisation: str
    phone: str | None
    """None if unknown, and for a group chat."""
    is_chat: bool
    is_notified: bool
    """Whether the withdrawal notice was delivered to them."""


_STATUS_BY_STATE = {
    "ready": DeliveryStatus.WAITING,
    "sending": DeliveryStatus.WAITING,
    "cancelled": DeliveryStatus.CANCELLED,
}
_STATUS_BY_FAILURE_REASON = {
    "blocked": DeliveryStatus.BLOCKED,
    "unreachable": DeliveryStatus.BLOCKED,
    "never started": DeliveryStatus.NEVER_STARTED,
}


def classify_delivery(
    state: str, failure_reason: str, *, uncertain_attempts: int
) -> DeliveryStatus:
    """Map the state of an outbox message to the status shown in reports.

    A sent message counts as possibly duplicated if an earlier attempt had an unknown outcome.
    """
    if state == "sent":
        return DeliveryStatus.MAYBE_DUPLICATED if uncertain_attempts else DeliveryStatus.DELIVERED
    failure = _STATUS_BY_FAILURE_REASON.get(failure_reason, DeliveryStatus.FAILED)
    return _STATUS_BY_STATE.get(state, failure)


def sender_or_all_staff(announcement: Announcement, staff_ids: set[int]) -> set[int]:
    """Return only the announcement's sender, or all of the staff if they are not among them."""
    return staff_ids & {announcement.sender_id} or staff_ids


def check_was_sent(announcement: Announcement) -> None:
    """Raise Refusal if sending never started. A withdrawn announcement passes."""
    if announcement.sent_at is None:
        raise Refusal("announcements-not-sent")


def check_may_acknowledge(announcement: Announcement) -> None:
    """Raise Refusal if the announcement asks for no acknowledgement or was withdrawn."""
    if not announcement.asks_acknowledgement:
        raise Refusal("button-expired")
    if announcement.state is AnnouncementState.WITHDRAWN:
        raise Refusal("acknowledgements-withdrawn")
