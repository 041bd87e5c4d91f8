"""When an announcement may be sent or stopped, its progress, and the chats it is posted in."""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import datetime, timedelta
from enum import StrEnum

from bot.announcements.composing.rules import Importance, Reach
from bot.announcements.corrections.rules import CorrectionProgress, WithdrawalProgress
from bot.announcements.overview.rules import Announcement, AnnouncementState, check_is_unsent
from bot.refusal import Refusal
from bot.work_calendar import WorkCalendar

MAX_SEND_DELAY = timedelta(hours=12)
"""A scheduled announcement that is later than this goes back to its sender unsent."""

NEGLIGIBLE_DELAY = timedelta(minutes=10)
"""A delay up to this long is not mentioned to the sender or the recipients."""

RATE_WINDOW = timedelta(minutes=1)
"""The period over which the current sending rate is measured."""

_SECOND = timedelta(seconds=1)
_ALMOST_A_MINUTE = timedelta(minutes=1) - timedelta(microseconds=1)

REJECTIONS_TO_STOP = 3


def held_until(
    importance: Importance, send_at: datetime, calendar: WorkCalendar
) -> datetime | None:
    """Return the end of the quiet hours that delay sending, or None if there is no delay.

    Urgent announcements are never delayed.
    """
    if importance is Importance.URGENT or not calendar.is_quiet(send_at):
        return None
    return calendar.next_sending_time(send_at)


@dataclass(frozen=True)
class DeliveryProgress:
    """Delivery counts of an announcement, overall or for one organisation.

    `informed`, `organisations` and `noted` are filled only in the overall counts of an announcement
    that asks for acknowledgement.
    """

    people: int
    """All recipients, excluding group chats."""
    sent: int = 0
    by_email: int = 0
    """The part of `sent` that went by email."""
    waiting: int = 0
    blocked: int = 0
    never_started: int = 0
    """Recipients who have never started the bot."""
    cancelled: int = 0
    maybe_duplicated: int = 0
    """Messages with an attempt of unknown outcome, which may have arrived twice."""
    recently_finished: int = 0
    """Messages that reached a final state within RATE_WINDOW."""
    acknowledged: int = 0
    """People who confirmed having read it."""
    informed: int = 0
    """Organisations that acknowledged it or were notified outside the bot."""
    organisations: int = 0
    noted: int = 0
    """The part of `informed` that staff notified outside the bot."""
    withdrawal: WithdrawalProgress = field(default_factory=WithdrawalProgress)
    correction: CorrectionProgress = field(default_factory=CorrectionProgress)

    @property
    def percent(self) -> int:
        """Share of messages no longer queued, rounded down so that 100 means finished."""
        return 100 * (self.people - self.waiting) // self.people if self.people else 100

    @property
    def failed(self) -> int:
        """Number of undelivered messages that no other count explains."""
        counted = self.sent + self.waiting + self.blocked + self.never_started + self.cancelled
        return self.people - counted


def check_may_be_scheduled(announcement: Announcement) -> None:
    """Raise Refusal if the announcement was already sent or has no audience."""
    check_is_unsent(announcement)
    if announcement.audience is None:
        raise Refusal("sending-no-audience")


def check_may_be_sent(announcement: Announcement, reach: Reach, *, version: int) -> None:
    """Raise Refusal if it was sent, is no longer at `version`, or would reach nobody."""
    check_may_be_scheduled(announcement)
    if announcement.version != version:
        raise Refusal("sending-changed")
    if not reach.people:
        raise Refusal("sending-nobody")


def delivery_delay(announcement: Announcement, now: datetime, calendar: WorkCalendar) -> timedelta:
    """Return how much later than scheduled the announcement arrives if it is sent now.

    Both times allow for quiet hours, so a delay within the same quiet period is zero.
    """
    due_at, importance = announcement.due_at or now, announcement.importance
    scheduled_arrival = held_until(importance, due_at, calendar) or due_at
    return (held_until(importance, now, calendar) or now) - scheduled_arrival


def estimate_finish_time(
    progress: DeliveryProgress, *, started_at: datetime, now: datetime
) -> datetime | None:
    """Return when sending will finish at the current rate, rounded up to a minute.

    Returns None if nothing is queued or nothing finished within RATE_WINDOW.
    """
    if not progress.recently_finished or not progress.waiting:
        return None
    window = min(RATE_WINDOW, max(now - started_at, _SECOND))
    end = now + window * progress.waiting / progress.recently_finished
    return (end + _ALMOST_A_MINUTE).replace(second=0, microsecond=0)


@dataclass(frozen=True)
class Rejections:
    """The number of messages rejected for their content, and the latest reason."""

    count: int
    reason: str = ""


def check_may_be_stopped(announcement: Announcement, progress: DeliveryProgress) -> None:
    """Raise Refusal unless the announcement is being sent and has queued messages."""
    if announcement.stopped_at:
        raise Refusal("stop-stopped-before")
    if announcement.state is not AnnouncementState.SENT or not progress.waiting:
        raise Refusal("stop-nothing-pending")


def should_stop_after_rejections(announcement: Announcement, rejections: Rejections) -> bool:
    """Return whether an active broadcast has reached REJECTIONS_TO_STOP rejected messages."""
    is_active = announcement.state is AnnouncementState.SENT and not announcement.stopped_at
    return is_active and rejections.count >= REJECTIONS_TO_STOP


class ChatKind(StrEnum):
    GROUP = "group"
    CHANNEL = "channel"


class ChatStatus(StrEnum):
    OFFERED = "offered"
    """The bot was added; an organiser has yet to link or decline the chat."""
    LINKED = "linked"
    DECLINED = "declined"
    LEFT = "left"
    """The bot was removed or may no longer post."""


@dataclass(frozen=True)
class GroupChat:
    """A Telegram group or channel."""

    id: int
    """Id of the `people` row that represents the chat in the outbox; not its Telegram id."""
    title: str
    kind: ChatKind
    status: ChatStatus
    added_by_name: str | None = None
    """Who made the bot an administrator. Filled only when the chat is loaded by id."""


@dataclass(frozen=True)
class ChatPost:
    """An announcement's post in one chat."""

    chat: GroupChat
    state: str
    """The outbox state of the message, or "" if none was queued."""
