"""How far the road map has got, for the papers of the staff: the counts say what is late."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date

from bot.features.roadmap.lateness import stage_on_paper
from bot.features.roadmap.models import ActionItem, ActionItemStage


@dataclass(frozen=True, kw_only=True)
class Progress:
    """The four counts add up to `total`, less the past-due milestones of observers."""

    total: int
    done_count: int
    reported_count: int
    """Open ones whose owner has reported, and that staff have not closed yet."""
    ahead_count: int
    late_count: int
    next: ActionItem | None
    """The first of those that are ahead."""
    last: ActionItem | None
    """The one that is due last, unless it is done."""


def count_progress(milestones: Sequence[ActionItem], today: date) -> Progress:
    """Count the milestones, none of which may be cancelled."""
    by_due = sorted(milestones, key=lambda milestone: milestone.due)
    counts = Counter(stage_on_paper(milestone, today) for milestone in by_due)
    ahead = [
        item
        for item in by_due
        if item.stage(today) in {ActionItemStage.PLANNED, ActionItemStage.SOON}
    ]
    open_on_last_day = [item for item in by_due if item.is_open and item.due == by_due[-1].due]
    return Progress(
        total=len(by_due),
        done_count=counts[ActionItemStage.DONE],
        reported_count=counts[ActionItemStage.REPORTED],
        ahead_count=counts[ActionItemStage.PLANNED] + counts[ActionItemStage.SOON],
        late_count=counts[ActionItemStage.OVERDUE],
        next=next(iter(ahead), None),
        last=next(reversed(open_on_last_day), None),
    )
