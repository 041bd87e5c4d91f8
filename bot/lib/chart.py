"""A chart as plain data, shared by screens, reports and the process that draws it."""

from __future__ import annotations

import textwrap
from collections.abc import Callable
from dataclasses import dataclass, replace
from typing import Any, Generic, Literal, NamedTuple, TypeVar

from bot.lib.charts import chart
from bot.lib.charts.drawing import Drawing

Label = TypeVar("Label")
Tone = Literal["accent", "muted", "good", "warning", "bad"]

WIDTH_PIXELS = 720
"""The width of a chart: twice that of a phone's screen."""
HEADER_PIXELS = 100
LINE_PIXELS = 26
"""The height of one line of a label."""
BAR_PIXELS = 40
"""The height of a bar with the space around it."""
LINE_CHARS = 48
FOOTER_PIXELS = 48
NODE_PIXELS = 38
"""The height of one line of a map."""


class Bar(NamedTuple, Generic[Label]):
    """A horizontal bar from `start` to `end`, in the units of the axis."""

    label: Label
    start: int
    end: int
    note: Label
    """The text beside the bar, which says in words what its length and colour show."""
    tone: Tone

    @property
    def label_lines(self) -> list[str]:
        """The translated label on one or two lines."""
        return textwrap.wrap(str(self.label), LINE_CHARS, max_lines=2, placeholder="…") or [""]


class Line(NamedTuple, Generic[Label]):
    """A vertical line across all bars."""

    position: int
    label: Label


class Node(NamedTuple, Generic[Label]):
    """One line of a map."""

    label: Label
    tone: Tone


class Arc(NamedTuple):
    """An arrow between two nodes, given by their indexes."""

    start: int
    end: int
    is_dashed: bool


@dataclass(frozen=True)
class Chart(chart.Chart[Label]):
    """Horizontal bars on one axis, such as votes or days, or else a map of nodes and arcs.

    Labels are str once translated. A chart that cannot be drawn is left out, so its screen must
    give the same facts as text.
    """

    title: Label
    bars: tuple[Bar[Label], ...] = ()
    marker: Line[Label] | None = None
    """What the bars are compared with: a threshold, or today."""
    grid: tuple[Line[Label], ...] = ()
    is_wide: bool = False
    """Whether it is twice as wide, with the labels beside the bars, not above. Not for a map."""
    nodes: tuple[Node[Label], ...] = ()
    arcs: tuple[Arc, ...] = ()
    legend: tuple[Label, ...] = ()
    """Lines under a map."""

    def row_height(self, bar: Bar[Label]) -> int:
        label_height = LINE_PIXELS * len(bar.label_lines)
        if self.is_wide:
            return label_height + LINE_PIXELS
        return label_height + BAR_PIXELS

    def as_wide(self) -> Chart[Label]:
        return replace(self, is_wide=True)

    def lay_out(self) -> Drawing:
        raise NotImplementedError  # `chart_writer` draws this kind

    def size(self) -> tuple[int, int]:
        """Return the width and height of the picture in pixels."""
        height = HEADER_PIXELS + sum(map(self.row_height, self.bars)) + FOOTER_PIXELS
        height += NODE_PIXELS * len(self.nodes) + LINE_PIXELS * len(self.legend)
        width = 2 * WIDTH_PIXELS if self.is_wide else WIDTH_PIXELS
        return width, height

    def translate(self, to_text: Callable[[Label], str]) -> Chart[str]:
        """Return the chart with each label turned into a string. The result is not wide."""
        marker = None
        if self.marker:
            marker = Line(self.marker.position, to_text(self.marker.label))
        return Chart(
            to_text(self.alt_text),
            to_text(self.title),
            tuple(
                Bar(to_text(bar.label), bar.start, bar.end, to_text(bar.note), bar.tone)
                for bar in self.bars
            ),
            marker,
            tuple(Line(line.position, to_text(line.label)) for line in self.grid),
            nodes=tuple(Node(to_text(node.label), node.tone) for node in self.nodes),
            arcs=self.arcs,
            legend=tuple(map(to_text, self.legend)),
        )


def load_chart(fields: dict[str, Any]) -> Chart[str]:
    """Restore a translated chart from its fields, decoded from JSON."""
    marker = Line(*fields["marker"]) if fields["marker"] else None
    return Chart(
        fields["alt_text"],
        fields["title"],
        tuple(Bar(*bar) for bar in fields["bars"]),
        marker,
        tuple(Line(*line) for line in fields["grid"]),
        nodes=tuple(Node(*node) for node in fields["nodes"]),
        arcs=tuple(Arc(*arc) for arc in fields["arcs"]),
        legend=tuple(fields["legend"]),
    )
