"""The road map as a whole: what is due when, what is late, how far the goal is."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, timedelta

from bot.roadmap.milestones.rules import (
    OVERDUE,
    UNFINISHED,
    Milestone,
    MilestoneStatus,
    Phase,
    standing,
)

SOON = 14
"""How many days ahead "next" looks."""

MOST = 200
"""How many milestones a road map holds; it is a table that people read."""


def overdue(milestones: Sequence[Milestone], today: date) -> list[Milestone]:
    return [m for m in milestones if standing(m, today) == OVERDUE]


def due_on(milestones: Sequence[Milestone], day: date) -> list[Milestone]:
    """Return what is unfinished and due on a day."""
    return [m for m in milestones if m.status in UNFINISHED and m.due == day]


def coming(milestones: Sequence[Milestone], today: date) -> list[Milestone]:
    """Return what is unfinished and due within `SOON` days after today."""
    last = today + timedelta(SOON)
    return [m for m in milestones if m.status in UNFINISHED and today < m.due <= last]


def farther(milestones: Sequence[Milestone], today: date) -> list[Milestone]:
    """Return what is unfinished and due later than `coming` looks."""
    last = today + timedelta(SOON)
    return [m for m in milestones if m.status in UNFINISHED and m.due > last]


def formalisation(milestones: Sequence[Milestone]) -> Milestone | None:
    """Return the last milestone of the official formalisation, at which the whole road aims."""
    last = [m for m in milestones if m.phase is Phase.FORMALISATION]
    return max(last, key=lambda m: (m.due, m.id), default=None)


def of_phase(milestones: Sequence[Milestone], phase: Phase) -> list[Milestone]:
    return [m for m in milestones if m.phase is phase]


def done(milestones: Sequence[Milestone]) -> int:
    return sum(m.status is MilestoneStatus.DONE for m in milestones)
