"""When an announcement may be stopped, and when it is stopped automatically."""

from __future__ import annotations

from dataclasses import dataclass

from bot.announcements.card.rules import Announcement, State
from bot.announcements.sending.rules import Progress
from bot.refusal import Refusal

REFUSALS_OF_A_POISON = 3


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
