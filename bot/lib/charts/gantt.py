"""A Gantt chart for an upright page.

Numbers, titles, dates and states have columns of their own, and nothing is written among the bars.
So no label can cover a bar, whatever the dates are. Each page has its own time axis.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import date
from enum import StrEnum
from itertools import pairwise
from typing import Generic, Literal

from bot.lib.charts import time_axis
from bot.lib.charts.chart import Chart, Words
from bot.lib.charts.drawing import (
    GREEN,
    GREY,
    INK,
    MAX_HEIGHT,
    PALE,
    RULE,
    WHITE,
    WIDTH,
    Box,
    Drawing,
    Label,
    Line,
    Marker,
    Point,
    Rectangle,
)
from bot.lib.charts.text import BOLD, LINE_HEIGHT, REGULAR, SMALL, SMALL_BOLD

MIN_ROWS_ON_LAST_PAGE = 3

# The columns, in millimetres from the left edge.
_NUMBER_RIGHT = 6.0
_TITLE_LEFT = 7.5
_TITLE_WIDTH = 61.5
_DAY_LEFT = 71.0
_AXIS_LEFT = 92.0
_AXIS_RIGHT = WIDTH - 2.5
_MARGIN = 1.0

_HEADER_HEIGHT = 10.0
_HEADING_Y = 3.0
_PERIOD_NAME_Y = 7.2
_PHASE_HEIGHT = 5.2
_ROW_PADDING = 1.5
_MIN_ROW_LINES = 2
"""The date and the state."""
_MAX_TITLE_LINES = 3
_BAR_HEIGHT = 2.6
_TODAY_HEIGHT = 5.0
_LEGEND_LINE_HEIGHT = 4.5
_LEGEND_INDENT = 3.8
_LEGEND_GAP = 4.5
_MAX_FOOTER_HEIGHT = _TODAY_HEIGHT + _MARGIN + 2 * _LEGEND_LINE_HEIGHT
_GRID = "#e1e7e4"


class Mark(StrEnum):
    """How a milestone is drawn, in the order of the legend."""

    DONE = "done"
    REPORTED = "reported"
    UNDER_WAY = "under_way"
    AHEAD = "ahead"
    LATE = "late"
    DATE_ONLY = "date_only"
    """No state is claimed, so it has no words and no place in the legend."""


@dataclass(frozen=True)
class _Look:
    """The shape and the filling keep the marks apart in grey print too."""

    shape: Literal["circle", "square", "diamond"]
    fill: str
    outline: str
    bar: str
    """The colour of its bar."""


_BLUE = "#1d5286"
_AMBER = "#b7791f"
_LOOKS = {
    Mark.DONE: _Look("circle", GREEN, GREEN, "#a9d3c2"),
    Mark.REPORTED: _Look("circle", WHITE, _BLUE, "#bcd3e8"),
    Mark.UNDER_WAY: _Look("diamond", _BLUE, _BLUE, "#bcd3e8"),
    Mark.AHEAD: _Look("diamond", WHITE, GREY, "#d3dbd7"),
    Mark.LATE: _Look("square", _AMBER, _AMBER, "#f3dca6"),
    Mark.DATE_ONLY: _Look("square", WHITE, GREY, "#d3dbd7"),
}


@dataclass(frozen=True, kw_only=True)
class GanttRow(Generic[Words]):
    """A milestone. Its days are numbers, from `date.toordinal`."""

    number: int
    title: Words
    phase: Words
    """The subheading that neighbouring rows share."""
    start: int
    """The day on which its bar begins."""
    day: int
    """The day of its mark, at which the bar ends."""
    day_text: Words
    mark: Mark
    state: Words
    """What the mark means. The legend repeats it."""

    def translate(self, to_text: Callable[[Words], str]) -> GanttRow[str]:
        return GanttRow(
            number=self.number,
            title=to_text(self.title),
            phase=to_text(self.phase),
            start=self.start,
            day=self.day,
            day_text=to_text(self.day_text),
            mark=self.mark,
            state=to_text(self.state),
        )


@dataclass(frozen=True, kw_only=True)
class Gantt(Chart[Words]):
    """One page of the chart; see `split_into_pages`."""

    rows: tuple[GanttRow[Words], ...]
    """At least one."""
    today: int
    """From `date.toordinal`. It gets a line unless it is far from the rows' days."""
    today_text: Words
    title_header: Words
    day_header: Words
    month_names: Words
    """Twelve short names, separated by commas."""
    quarter_names: Words
    """Four of them, in the same way."""
    bar_note: Words
    """What the legend says about the bars."""
    kind: Literal["gantt"] = "gantt"

    def translate(self, to_text: Callable[[Words], str]) -> Gantt[str]:
        return Gantt(
            alt_text=to_text(self.alt_text),
            rows=tuple(row.translate(to_text) for row in self.rows),
            today=self.today,
            today_text=to_text(self.today_text),
            title_header=to_text(self.title_header),
            day_header=to_text(self.day_header),
            month_names=to_text(self.month_names),
            quarter_names=to_text(self.quarter_names),
            bar_note=to_text(self.bar_note),
        )

    def lay_out(self: Gantt[str]) -> Drawing:
        return _Layout(self).draw()


def split_into_pages(titles: Sequence[str], phases: Sequence[object]) -> list[range]:
    """Return the positions of the rows on each page, given the title and the phase of each row.

    A page takes about 20 rows, or fewer if there are many long titles or phases.
    """
    room = MAX_HEIGHT - _HEADER_HEIGHT - _MAX_FOOTER_HEIGHT
    borders = [0]
    used = _PHASE_HEIGHT
    for index, title in enumerate(titles):
        row_height = _row_height(_wrap_title(title))
        used += row_height
        if index > 0 and phases[index] != phases[index - 1]:
            used += _PHASE_HEIGHT
        if used > room:
            borders.append(min(index, len(titles) - MIN_ROWS_ON_LAST_PAGE))
            used = _PHASE_HEIGHT + row_height
    borders.append(len(titles))
    return [range(start, end) for start, end in pairwise(borders)]


def _wrap_title(title: str) -> list[str]:
    return REGULAR.wrap(title, _TITLE_WIDTH, _MAX_TITLE_LINES)


def _row_height(title_lines: Sequence[str]) -> float:
    return max(len(title_lines), _MIN_ROW_LINES) * LINE_HEIGHT + _ROW_PADDING


def _marker(mark: Mark, centre: Point) -> Marker:
    look = _LOOKS[mark]
    return Marker(centre, look.shape, look.fill, look.outline)


def _rule(y: float, colour: str) -> Line:
    return Line([Point(0, y), Point(WIDTH, y)], colour)


class _Layout:
    """Draws a chart from the top down. The drawing's height is where the next part begins."""

    def __init__(self, chart: Gantt[str]) -> None:
        self.chart = chart
        self.drawing = Drawing(height=0)
        first, last = time_axis.choose_span(
            [date.fromordinal(row.day) for row in chart.rows],
            [date.fromordinal(row.start) for row in chart.rows],
            date.fromordinal(chart.today),
        )
        self.periods = time_axis.list_periods(
            first, last, chart.month_names.split(","), chart.quarter_names.split(",")
        )
        self.days = range(self.periods[0].start.toordinal(), self.periods[-1].end.toordinal())
        """Those that the axis shows."""
        self.markers: list[Marker] = []
        """The rows' marks, which are drawn last, over today's line."""
        self.has_bars = False

    def draw(self) -> Drawing:
        self._draw_header()
        phase = None
        for row in self.chart.rows:
            if row.phase != phase:
                phase = row.phase
                self._draw_phase(phase)
            self._draw_row(row)
        self.drawing.add(_rule(_HEADER_HEIGHT, RULE), _rule(self.drawing.height, RULE))
        if self.chart.today in self.days:
            self._draw_today()
        self.drawing.add(*self.markers)
        self._draw_legend()
        return self.drawing

    def _to_x(self, day: float) -> float:
        """Return where a day begins, or the nearer end of the axis if that does not show it."""
        share = (day - self.days.start) / len(self.days)
        return _AXIS_LEFT + min(max(share, 0), 1) * (_AXIS_RIGHT - _AXIS_LEFT)

    def _middle_of(self, day: int) -> float:
        return self._to_x(day + 0.5)

    def _draw_header(self) -> None:
        drawing = self.drawing
        drawing.add(Label(self.chart.title_header, _TITLE_LEFT, _PERIOD_NAME_Y, SMALL, GREY))
        drawing.add(Label(self.chart.day_header, _DAY_LEFT, _PERIOD_NAME_Y, SMALL, GREY))
        x_by_heading: dict[str, float] = {}
        for period in self.periods:
            left = self._to_x(period.start.toordinal())
            right = self._to_x(period.end.toordinal())
            if period.name:
                middle = (left + right) / 2
                drawing.add(Label(period.name, middle, _PERIOD_NAME_Y, SMALL, GREY, "centre"))
            else:
                drawing.add(Label(period.heading, left, _PERIOD_NAME_Y, SMALL, GREY, "centre"))
            if period.name and period.heading:
                x_by_heading.setdefault(period.heading, left)

        # A heading that is wider than its periods, such as a year with one month, moves left.
        right_limit = WIDTH
        for heading, x in reversed(x_by_heading.items()):
            left = min(x, right_limit - _MARGIN - SMALL_BOLD.measure(heading))
            drawing.add(Label(heading, left, _HEADING_Y, SMALL_BOLD))
            right_limit = left - _MARGIN
        drawing.height = _HEADER_HEIGHT

    def _draw_phase(self, phase: str) -> None:
        band = Box(0, self.drawing.height, WIDTH, self.drawing.height + _PHASE_HEIGHT)
        name = BOLD.shorten(phase, _AXIS_LEFT - 2 * _MARGIN)
        self.drawing.add(Rectangle(band, PALE), Label(name, _MARGIN, band.centre.y, BOLD, GREEN))
        self._draw_grid(band.bottom)

    def _draw_grid(self, bottom: float) -> None:
        """Continue the borders of the periods down to `bottom`, where the next part begins."""
        borders = [self._to_x(period.start.toordinal()) for period in self.periods]
        for x in (*borders, _AXIS_RIGHT):
            self.drawing.add(Line([Point(x, self.drawing.height), Point(x, bottom)], _GRID))
        self.drawing.height = bottom

    def _draw_row(self, row: GanttRow[str]) -> None:
        drawing = self.drawing
        title_lines = _wrap_title(row.title)
        height = _row_height(title_lines)
        y = drawing.height + height / 2
        drawing.add(Label(str(row.number), _NUMBER_RIGHT, y, SMALL, GREY, "right"))
        drawing.write(title_lines, _TITLE_LEFT, y)
        drawing.add(Label(row.day_text, _DAY_LEFT, y - LINE_HEIGHT / 2))
        drawing.add(Label(row.state, _DAY_LEFT, y + LINE_HEIGHT / 2, SMALL, GREY))
        self._draw_grid(drawing.height + height)
        drawing.add(_rule(drawing.height, _GRID))

        look = _LOOKS[row.mark]
        left = self._middle_of(row.start)
        right = self._middle_of(row.day)
        if left < right:
            bar = Box(left, y - _BAR_HEIGHT / 2, right, y + _BAR_HEIGHT / 2)
            drawing.add(Rectangle(bar, look.bar, is_bar=True))
            self.has_bars = True
        centre = Point(right, y)
        if row.day in self.days:
            self.markers.append(_marker(row.mark, centre))
        elif row.day < self.days.start:
            self.markers.append(Marker(centre, "left", look.fill, look.outline))
        else:
            self.markers.append(Marker(centre, "right", look.fill, look.outline))

    def _draw_today(self) -> None:
        bottom = self.drawing.height
        x = self._middle_of(self.chart.today)
        self.drawing.add(Line([Point(x, _HEADER_HEIGHT), Point(x, bottom + _MARGIN)], INK, 0.3))
        text = self.chart.today_text
        label_x = min(x, WIDTH - _MARGIN - SMALL_BOLD.measure(text) / 2)
        label_y = bottom + (_MARGIN + _TODAY_HEIGHT) / 2
        self.drawing.add(Label(text, label_x, label_y, SMALL_BOLD, align="centre"))
        self.drawing.height += _TODAY_HEIGHT

    def _draw_legend(self) -> None:
        """Explain the marks of this page, and its bars if it has any."""
        drawing = self.drawing
        drawing.height += _MARGIN + _LEGEND_LINE_HEIGHT
        y = drawing.height - _LEGEND_LINE_HEIGHT / 2
        x = _MARGIN
        states = {row.mark: row.state for row in self.chart.rows}
        for mark in Mark:
            if states.get(mark):
                drawing.add(_marker(mark, Point(x + _MARGIN, y)))
                drawing.add(Label(states[mark], x + _LEGEND_INDENT, y, SMALL, GREY))
                x += _LEGEND_INDENT + SMALL.measure(states[mark]) + _LEGEND_GAP
        if not self.has_bars:
            return
        note = self.chart.bar_note
        if x + SMALL.measure(note) > WIDTH - _MARGIN:
            drawing.height += _LEGEND_LINE_HEIGHT
            y += _LEGEND_LINE_HEIGHT
        drawing.add(Label(note, WIDTH - _MARGIN, y, SMALL, GREY, "right"))
