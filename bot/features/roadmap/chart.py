"""The road map as a Gantt chart. A page draws it itself; a chat gets a picture."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, timedelta

from bot.features.roadmap import rules
from bot.features.roadmap.models import ActionItem, Stage
from bot.framework.screen import ShortDate, Text, Value
from bot.lib.chart import Bar, Chart, Line, Tone

MAX_BARS = 20
"""More would be unreadable on a phone. The most urgent items are drawn."""
MAX_GRID_LINES = 5
VISIBLE_PAST = timedelta(days=60)
"""How far the axis reaches back from today."""

TONES: dict[Stage, Tone] = {
    Stage.DONE: "good",
    Stage.SOON: "accent",
    Stage.REPORTED: "accent",
    Stage.OVERDUE: "bad",
}


def gantt_chart(items: Sequence[ActionItem], today: date) -> Chart[Value]:
    """Draw each item up to its due date. `items` must not be empty."""
    shown = sorted(rules.by_urgency(items)[:MAX_BARS], key=lambda item: item.due)
    starts = [rules.start_date(item, items) for item in shown]
    earliest = min(today, shown[len(shown) // 2].due) - VISIBLE_PAST
    first_day = max(min(today, *starts), earliest).replace(day=1)
    bars: list[Bar[Value]] = []
    for item, start in zip(shown, starts, strict=True):
        stage = item.stage(today)
        note = Text.of(
            "roadmap-chart-earlier" if item.due < first_day else "roadmap-chart-note",
            due=ShortDate(item.due, "d MMM" if item.due.year == today.year else "d MMM y"),
            status=Text(f"action-stage-{stage}"),
        )
        left, right = (max(day, first_day).toordinal() for day in (start, item.due))
        bars.append(Bar(item.text, left, right, note, TONES.get(stage, "muted")))
    months = rules.month_starts(first_day, max(today, shown[-1].due), limit=MAX_GRID_LINES)
    title_key = "roadmap-chart" if len(shown) == len(items) else "roadmap-chart-part"
    return Chart(
        title=Text.of(title_key, shown=len(shown), total=len(items)),
        alt_text=Text("roadmap-chart-alt"),
        bars=tuple(bars),
        marker=Line(today.toordinal(), Text.of("roadmap-chart-today", day=today)),
        grid=tuple(Line(month.toordinal(), ShortDate(month, "LLL y")) for month in months),
    )
