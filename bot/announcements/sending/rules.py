"""When an announcement may be sent, and how far its campaign has come."""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import datetime, timedelta, tzinfo

from bot.announcements.composing.rules import Reach, opening
from bot.announcements.corrections.rules import Corrected, TakenBack
from bot.announcements.overview.rules import Announcement, State, check_is_unsent
from bot.refusal import Refusal

SENT_LATE_WITHIN = timedelta(hours=12)
"""A planned announcement is still sent when the bot was away this long; later people decide."""

HARDLY_LATE = timedelta(minutes=10)
"""Of a shorter delay nobody is told."""

LATELY = timedelta(minutes=1)
"""The present pace of a campaign is the number of messages settled within this time."""

_SECOND = timedelta(seconds=1)
_ALMOST_A_MINUTE = timedelta(minutes=1) - timedelta(microseconds=1)

REFUSALS_OF_A_POISON = 3


@dataclass(frozen=True)
class Progress:
    """What became of the messages; `unsure` counts those that may have arrived twice.

    `by_mail` counts those of the `sent` that went as letters.
    `lately` counts messages that were settled within the last minute, `acknowledged` counts people.
    `informed` of the `organisations` know of it, `noted` of them on the word of an organiser: these
    are known for a whole campaign, not for one organisation of it.
    """

    people: int
    sent: int = 0
    by_mail: int = 0
    waiting: int = 0
    blocked: int = 0
    never_started: int = 0
    cancelled: int = 0
    unsure: int = 0
    lately: int = 0
    acknowledged: int = 0
    informed: int = 0
    organisations: int = 0
    noted: int = 0
    taken: TakenBack = field(default_factory=TakenBack)
    corrected: Corrected = field(default_factory=Corrected)

    @property
    def percent(self) -> int:
        """How much is done, rounded down: 100 only at the very end."""
        return 100 * (self.people - self.waiting) // self.people if self.people else 100

    @property
    def failed(self) -> int:
        """Messages that did not arrive for another reason."""
        known = self.sent + self.waiting + self.blocked + self.never_started + self.cancelled
        return self.people - known


def check_may_be_planned(announcement: Announcement) -> None:
    check_is_unsent(announcement)
    if announcement.audience is None:
        raise Refusal("sending-no-audience")


def check_may_be_sent(announcement: Announcement, reach: Reach, *, version: int) -> None:
    """Refuse one that was sent, has changed since it was looked at, or would reach nobody."""
    check_may_be_planned(announcement)
    if announcement.version != version:
        raise Refusal("sending-changed")
    if not reach.people:
        raise Refusal("sending-nobody")


def lateness(announcement: Announcement, now: datetime, zone: tzinfo) -> timedelta:
    """Return how much later a planned announcement reaches people if it goes now.

    Either way it may have to wait for the end of quiet hours.
    """
    due_at, importance = announcement.due_at or now, announcement.importance
    planned = opening(importance, due_at, zone) or due_at
    return (opening(importance, now, zone) or now) - planned


def expected_end(progress: Progress, *, began: datetime, now: datetime) -> datetime | None:
    """Return the minute by which the last message will have gone at the present pace.

    None while there is no pace.
    """
    if not progress.lately or not progress.waiting:
        return None
    watched = min(LATELY, max(now - began, _SECOND))
    end = now + watched * progress.waiting / progress.lately
    return (end + _ALMOST_A_MINUTE).replace(second=0, microsecond=0)


@dataclass(frozen=True)
class Refused:
    """How many messages Telegram has refused, and its reason."""

    times: int
    reason: str = ""


def check_may_be_stopped(announcement: Announcement, progress: Progress) -> None:
    if announcement.stopped_at:
        raise Refusal("pauses-stopped-before")
    if announcement.state is not State.SENT or not progress.waiting:
        raise Refusal("pauses-nothing-waits")


def is_poison(announcement: Announcement, refused: Refused) -> bool:
    """Tell whether Telegram has rejected an announcement often enough to stop sending it."""
    is_going_on = announcement.state is State.SENT and not announcement.stopped_at
    return is_going_on and refused.times >= REFUSALS_OF_A_POISON
