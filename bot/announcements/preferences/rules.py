"""The model of a person's notification preferences."""

from __future__ import annotations

from dataclasses import dataclass

from bot.announcements.composing.rules import Topic


@dataclass(frozen=True)
class Preferences:
    """When a person receives announcements, and on which topics.

    Notices of meetings, ballots, cancellations and withdrawals are always delivered.
    """

    keeps_quiet_hours: bool = True
    """Whether normal announcements wait for the end of quiet hours."""
    muted_topics: tuple[Topic, ...] = ()
