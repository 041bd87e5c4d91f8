"""Order, progress and dates of the whole roadmap."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, timedelta
from math import ceil

from bot.roadmap.milestones.rules import Milestone, MilestoneStatus, Phase

DEFAULT_DURATION = timedelta(days=14)


def by_urgency(milestones: Sequence[Milestone]) -> list[Milestone]:
    """Return the unfinished milestones, earliest due first, then the others, latest first."""
    by_due = sorted(milestones, key=lambda milestone: milestone.due)
    finished = [milestone for milestone in by_due if not milestone.is_unfinished]
    return [*unfinished(by_due), *reversed(finished)]


def start_date(milestone: Milestone, roadmap: Sequence[Milestone]) -> date:
    """Return the last earlier due date of a prerequisite, or assume DEFAULT_DURATION."""
    due_dates = (other.due for other in roadmap if other.id in milestone.needs)
    earlier = (due for due in due_dates if due < milestone.due)
    return max(earlier, default=milestone.due - DEFAULT_DURATION)


def month_starts(first: date, last: date, *, limit: int) -> list[date]:
    """Return the first days of at most `limit` evenly spaced months, from that of `first`."""
    months = range(first.year * 12 + first.month - 1, last.year * 12 + last.month)
    return [date(month // 12, month % 12 + 1, 1) for month in months[:: ceil(len(months) / limit)]]


def find_final_milestone(milestones: Sequence[Milestone]) -> Milestone | None:
    """Return the roadmap's goal: the last milestone due in the formalisation phase."""
    candidates = [milestone for milestone in milestones if milestone.phase is Phase.FORMALISATION]
    return max(candidates, key=lambda milestone: (milestone.due, milestone.id), default=None)


def milestones_in_phase(milestones: Sequence[Milestone], phase: Phase) -> list[Milestone]:
    return [each for each in milestones if each.phase is phase and not each.project_title]


def count_done(milestones: Sequence[Milestone]) -> int:
    return sum(milestone.status is MilestoneStatus.DONE for milestone in milestones)


def unfinished(milestones: Sequence[Milestone]) -> list[Milestone]:
    """Return the milestones that are neither done nor cancelled."""
    return [milestone for milestone in milestones if milestone.is_unfinished]
