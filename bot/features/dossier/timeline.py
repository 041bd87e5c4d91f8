"""The road map as Gantt charts that each fill a landscape page."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date, timedelta
from math import ceil

from bot.features.roadmap import rules
from bot.features.roadmap.chart import TONES
from bot.features.roadmap.models import ActionItem
from bot.features.roadmap.views import progress_on_paper
from bot.framework.screen import ShortDate, Text, Value
from bot.lib.chart import Bar, Chart, Line

MAX_BARS = 14
MAX_GRID_LINES = 6
MAX_LEAD_IN = timedelta(days=45)
"""How far the axis reaches back from the second milestone, so that one old date squeezes none."""


def draw_pages(milestones: Sequence[ActionItem], today: date) -> Iterator[Chart[Value]]:
    """Yield charts of about equal length. `milestones` are by due date, and numbered from 1."""
    page_count = ceil(len(milestones) / MAX_BARS)
    for page in range(page_count):
        start, end = (len(milestones) * index // page_count for index in (page, page + 1))
        title = Text.of("dossier-gantt", pages=page_count, first=start + 1, last=end)
        yield _draw(title, dict(enumerate(milestones[start:end], start + 1)), milestones, today)


def _draw(
    title: Text, shown: dict[int, ActionItem], milestones: Sequence[ActionItem], today: date
) -> Chart[Value]:
    """Unlike on a screen, the axis does not stretch to include today."""
    starts = {number: rules.start_date(item, milestones) for number, item in shown.items()}
    dues = [item.due for item in shown.values()]
    first_day = max(min(starts.values()), max(dues[:2]) - MAX_LEAD_IN).replace(day=1)
    bars: list[Bar[Value]] = []
    for number, item in shown.items():
        is_earlier = item.due < first_day
        note = Text.of(
            "roadmap-chart-earlier" if is_earlier else "roadmap-chart-note",
            due=ShortDate(item.due, "d MMM y" if is_earlier else "d MMM"),
            status=progress_on_paper(item, today),
        )
        left, right = (max(day, first_day).toordinal() for day in (starts[number], item.due))
        tone = TONES.get(item.stage(today), "muted")
        bars.append(Bar(f"{number}. {item.text}", left, right, note, tone))
    marker: Line[Value] = Line(today.toordinal(), today)
    months = rules.month_starts(first_day, dues[-1], limit=MAX_GRID_LINES)
    return Chart(
        title,
        Text("dossier-gantt-alt"),
        tuple(bars),
        marker if first_day <= today <= dues[-1] else None,
        tuple(Line(month.toordinal(), ShortDate(month, "LLL y")) for month in months),
    )
