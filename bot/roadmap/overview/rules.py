"""Filters over the whole roadmap: overdue, upcoming and by phase."""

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
"""How far ahead the default roadmap view looks."""

MOST = 200
"""Keeps the roadmap small enough to read as one table."""


def overdue(milestones: Sequence[Milestone], today: date) -> list[Milestone]:
    """Return the milestones past their due date that are not reported, done or cancelled."""
    return [m for m in milestones if standing(m, today) == OVERDUE]


def due_on(milestones: Sequence[Milestone], day: date) -> list[Milestone]:
    """Return the unfinished milestones due on this day."""
    return [m for m in milestones if m.status in UNFINISHED and m.due == day]


def coming(milestones: Sequence[Milestone], today: date) -> list[Milestone]:
    """Return the unfinished milestones due after today and within UPCOMING_DAYS."""
    last = today + timedelta(SOON)
    return [m for m in milestones if m.status in UNFINISHED and today < m.due <= last]


def farther(milestones: Sequence[Milestone], today: date) -> list[Milestone]:
    """Return the unfinished milestones due more than UPCOMING_DAYS from today."""
    last = today + timedelta(SOON)
    return [m for m in milestones if m.status in UNFINISHED and m.due > last]


def formalisation(milestones: Sequence[Milestone]) -> Milestone | None:
    """Return the roadmap's goal: the last milestone due in the formalisation phase."""
    last = [m for m in milestones if m.phase is Phase.FORMALISATION]
    return max(last, key=lambda m: (m.due, m.id), default=None)


def of_phase(milestones: Sequence[Milestone], phase: Phase) -> list[Milestone]:
    return [m for m in milestones if m.phase is phase]


def done(milestones: Sequence[Milestone]) -> int:
    return sum(m.status is MilestoneStatus.DONE for m in milestones)
