"""The roadmap as a Gantt chart."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, timedelta

from bot.chart import Bar, Chart, Line, Tone
from bot.roadmap.milestones.rules import OVERDUE, Milestone, MilestoneStatus, display_status
from bot.roadmap.milestones.views import numbered_title
from bot.roadmap.overview import rules
from bot.ui.screen import ShortDate, Text, Value

MAX_BARS = 20
"""More would be unreadable on a phone. The most urgent milestones are drawn."""
MAX_GRID_LINES = 5
VISIBLE_PAST = timedelta(days=60)
"""How far the axis reaches back from today or the first overdue milestone."""

_TONES: dict[str, Tone] = {
    MilestoneStatus.DONE: "good",
    MilestoneStatus.IN_PROGRESS: "accent",
    MilestoneStatus.REPORTED: "accent",
    OVERDUE: "bad",
}


def roadmap_chart(milestones: Sequence[Milestone], today: date) -> Chart[Value]:
    """Draw each milestone up to its due date. `milestones` must not be empty."""
    shown = sorted(rules.by_urgency(milestones)[:MAX_BARS], key=lambda milestone: milestone.due)
    starts = [rules.start_date(milestone, milestones) for milestone in shown]
    current = (rules.unfinished(shown) or shown)[0]
    first_day = max(min(today, *starts), min(today, current.due) - VISIBLE_PAST).replace(day=1)
    bars: list[Bar[Value]] = []
    for milestone, start in zip(shown, starts, strict=True):
        status = display_status(milestone, today)
        note = Text.of(
            "roadmap-chart-earlier" if milestone.due < first_day else "roadmap-chart-note",
            due=ShortDate(
                milestone.due, "d MMM" if milestone.due.year == today.year else "d MMM y"
            ),
            status=Text.of("roadmap-chart-status", status=status),
        )
        if status == MilestoneStatus.DONE and not milestone.done_on:
            note = Text.of("roadmap-chart-status", status=status)
        left, right = (max(day, first_day).toordinal() for day in (start, milestone.due))
        bars.append(Bar(numbered_title(milestone), left, right, note, _TONES.get(status, "muted")))
    months = rules.month_starts(first_day, max(today, shown[-1].due), limit=MAX_GRID_LINES)
    title_key = "roadmap-chart" if len(shown) == len(milestones) else "roadmap-chart-part"
    return Chart(
        title=Text.of(title_key, shown=len(shown), total=len(milestones)),
        alt_text=Text("roadmap-chart-alt"),
        bars=tuple(bars),
        marker=Line(today.toordinal(), Text.of("roadmap-chart-today", day=today)),
        grid=tuple(Line(month.toordinal(), ShortDate(month, "LLL y")) for month in months),
    )
