"""The road map as a Gantt chart. A page draws it itself; a chat gets a picture."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, timedelta

from bot.features.roadmap import rules
from bot.features.roadmap.labels import STAGE_LABELS
from bot.features.roadmap.models import ActionItem, Stage
from bot.framework.screen import ShortDate, Text, Value
from bot.lib.chart import Bar, Chart, Line, Tone

MAX_BARS = 20
"""How many of the most urgent items are drawn. More would be unreadable on a phone."""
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
    drawn = sorted(rules.by_urgency(items)[:MAX_BARS], key=lambda item: item.due)
    starts = [rules.start_date(item, items) for item in drawn]

    # The axis begins with a month, early enough for at least half of the due dates to be on it.
    median_due = drawn[len(drawn) // 2].due
    earliest = min(today, median_due) - VISIBLE_PAST
    first_day = max(min(today, *starts), earliest).replace(day=1)

    bars: list[Bar[Value]] = []
    for item, start in zip(drawn, starts, strict=True):
        stage = item.stage(today)
        note_key = "roadmap-chart-earlier" if item.due < first_day else "roadmap-chart-note"
        date_pattern = "d MMM" if item.due.year == today.year else "d MMM y"
        note = Text.of(note_key, due=ShortDate(item.due, date_pattern), status=STAGE_LABELS[stage])
        left = max(start, first_day).toordinal()
        right = max(item.due, first_day).toordinal()
        bars.append(Bar(item.text, left, right, note, TONES.get(stage, "muted")))
    months = rules.month_starts(first_day, max(today, drawn[-1].due), limit=MAX_GRID_LINES)
    title_key = "roadmap-chart" if len(drawn) == len(items) else "roadmap-chart-part"
    return Chart(
        title=Text.of(title_key, shown=len(drawn), total=len(items)),
        alt_text=Text("roadmap-chart-alt"),
        bars=tuple(bars),
        marker=Line(today.toordinal(), Text.of("roadmap-chart-today", day=today)),
        grid=tuple(Line(month.toordinal(), ShortDate(month, "LLL y")) for month in months),
    )
