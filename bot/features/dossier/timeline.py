"""The road map as Gantt charts that each fill a landscape page."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date, timedelta
from math import ceil

from bot.features.roadmap import rules
from bot.features.roadmap.models import ActionItem, Stage
from bot.features.roadmap.views import progress_on_paper
from bot.framework.screen import ShortDate, Text, Value
from bot.lib.chart import Bar, Chart, Line, Tone

MAX_BARS = 14
MAX_GRID_LINES = 6
MAX_LEAD_IN = timedelta(days=45)
"""How far the axis reaches back from the second milestone, so that one old date squeezes none."""

_TONES: dict[Stage, Tone] = {
    Stage.DONE: "good",
    Stage.SOON: "accent",
    Stage.REPORTED: "accent",
    Stage.OVERDUE: "warning",
}


def draw_pages(milestones: Sequence[ActionItem], today: date) -> Iterator[Chart[Value]]:
    """Yield charts of about equal length. `milestones` are by due date, and numbered from 1."""
    page_count = ceil(len(milestones) / MAX_BARS)
    for page in range(page_count):
        start = len(milestones) * page // page_count
        end = len(milestones) * (page + 1) // page_count
        title = Text.of("dossier-gantt", pages=page_count, first=start + 1, last=end)
        milestones_by_number = dict(enumerate(milestones[start:end], start + 1))
        yield _draw(title, milestones_by_number, milestones, today)


def _draw(
    title: Text, shown: dict[int, ActionItem], milestones: Sequence[ActionItem], today: date
) -> Chart[Value]:
    """Draw the milestones `shown`, by number. The axis does not stretch to include today."""
    starts = {number: rules.start_date(item, milestones) for number, item in shown.items()}
    dues = [item.due for item in shown.values()]
    earliest_allowed = max(dues[:2]) - MAX_LEAD_IN
    first_day = max(min(starts.values()), earliest_allowed).replace(day=1)
    last_day = dues[-1]

    bars: list[Bar[Value]] = []
    for number, item in shown.items():
        status = progress_on_paper(item.stage(today))
        if item.due < first_day:
            note = Text.of(
                "roadmap-chart-earlier", due=ShortDate(item.due, "d MMM y"), status=status
            )
        else:
            note = Text.of("roadmap-chart-note", due=ShortDate(item.due, "d MMM"), status=status)
        left = max(starts[number], first_day).toordinal()
        right = max(item.due, first_day).toordinal()
        tone = _TONES.get(item.stage(today), "muted")
        bars.append(Bar(f"{number}. {item.text}", left, right, note, tone))

    today_line: Line[Value] | None = None
    if first_day <= today <= last_day:
        today_line = Line(today.toordinal(), today)
    grid: list[Line[Value]] = []
    for month in rules.month_starts(first_day, last_day, limit=MAX_GRID_LINES):
        grid.append(Line(month.toordinal(), ShortDate(month, "LLL y")))
    return Chart(Text("dossier-gantt-alt"), title, tuple(bars), today_line, tuple(grid))
