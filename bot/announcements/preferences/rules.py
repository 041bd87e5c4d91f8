"""What a person wants to be told, and when."""

from __future__ import annotations

from dataclasses import dataclass

from bot.announcements.composing.rules import Topic


@dataclass(frozen=True)
class Preferences:
    """Whether normal announcements wait for the end of quiet hours, and the topics not wanted.

    Notices of meetings, ballots, cancellations and withdrawals come in any case.
    """

    keeps_quiet_hours: bool = True
    muted: tuple[Topic, ...] = ()
