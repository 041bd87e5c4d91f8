"""Who may acknowledge an announcement."""

from __future__ import annotations

from bot.announcements.card.rules import Announcement, State
from bot.refusal import Refusal


def check_may_acknowledge(announcement: Announcement) -> None:
    """Raise Refusal if the announcement asks for no acknowledgement or was withdrawn."""
    if not announcement.asks_acknowledgement:
        raise Refusal("press-out-of-date")
    if announcement.state is State.WITHDRAWN:
        raise Refusal("acknowledgements-withdrawn")
