"""The cluster map as a kind of chart, and its shapes."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, replace

from bot.lib.charts.chart import Chart, Words
from bot.lib.charts.drawing import (
    GREEN,
    GREY,
    HEAD_LENGTH,
    INK,
    PALE,
    RULE,
    WHITE,
    Box,
    Drawing,
    Label,
    Line,
    Point,
    Rectangle,
)
from bot.lib.charts.text import LINE_HEIGHT, SMALL, Font
from bot.plugins.cooperation.cluster_map.arrows import Course, find_courses
from bot.plugins.cooperation.cluster_map.models import (
    ChainStage,
    Strength,
    Supply,
    Wording,
    fill_in,
)
from bot.plugins.cooperation.cluster_map.placement import find_box, find_left, place
from bot.plugins.cooperation.cluster_map.plan import (
    BOX_WIDTH,
    GAP,
    Arrow,
    Node,
    NodeKind,
    Panel,
    Plan,
    make_plan,
)

_TITLE_FONT = Font(8, is_bold=True)
_TITLES_HEIGHT = 7.0
_LEGEND_HEIGHT = 9.0
_LEGEND_LEFT = 7.2
_LEGEND_ARROW = 6.0
_RADIUS = 1.2
_LIGHT_GREEN = "#7fa497"
_COUNTED_GREEN = "#5d9a84"
_PALE_ON_GREEN = "#d5e8e0"
_MAX_EXTRA_WIDTH = 0.7
"""How much wider than the thinnest the arrow with the highest count is."""


@dataclass(frozen=True)
class ClusterMap(Chart[Words]):
    """Who supplies whom, by roles. It fits one page, whatever the size of the cluster."""

    stages: tuple[ChainStage[Words], ...]
    """One to three, none of them without a role. A role names its first members if not all fit."""
    supplies: tuple[Supply, ...]
    wording: Wording[Words]
    kind: str = "cluster_map"

    def translate(self, to_text: Callable[[Words], str]) -> ClusterMap[str]:
        stages = tuple(stage.translate(to_text) for stage in self.stages)
        wording = self.wording.translate(to_text)
        return ClusterMap(to_text(self.alt_text), stages, self.supplies, wording)

    def lay_out(self: ClusterMap[str]) -> Drawing:
        plan = make_plan(self.stages, self.supplies, self.wording)
        top = GAP
        if any(stage.title for stage in self.stages):
            top = _TITLES_HEIGHT
        place(plan, top)
        drawing = Drawing(top + plan.height)

        for column, stage in enumerate(self.stages):
            left = find_left(plan, column)
            drawing.write(
                [stage.title],
                left + BOX_WIDTH / 2,
                3,
                font=_TITLE_FONT,
                colour=GREEN,
                align="centre",
            )
            for panel in plan.columns[column]:
                _draw_panel(drawing, plan, panel, left)
        courses = find_courses(plan)
        for course in courses:
            drawing.add(_make_line(plan, course.arrow, course.points))
        for course in courses:
            if course.arrow.count:
                _draw_count(drawing, course)
        _add_legend(drawing, plan, self.wording)
        return drawing


def _draw_panel(drawing: Drawing, plan: Plan, panel: Panel, left: float) -> None:
    area = Box(left - GAP, panel.top, left + BOX_WIDTH + GAP, panel.bottom)
    drawing.add(Rectangle(area, PALE, radius=_RADIUS))
    title = SMALL.shorten(panel.role.title, BOX_WIDTH + GAP / 2)
    drawing.add(Label(title, left, panel.top + 3.3, SMALL, GREY))
    for node in panel.nodes:
        box = find_box(plan, node)
        if node.kind is NodeKind.COUNTER:
            drawing.add(Rectangle(box, PALE, RULE, _RADIUS))
            drawing.write(node.lines, *box.centre, colour=GREY, align="centre")
        elif node.kind is NodeKind.NAMES:
            _draw_names(drawing, node, box, is_core=panel.role.is_core)


def _draw_names(drawing: Drawing, node: Node, box: Box, *, is_core: bool) -> None:
    fill = WHITE
    name_colour = INK
    note_colour = GREY
    if is_core:
        fill = GREEN
        name_colour = WHITE
        note_colour = _PALE_ON_GREEN
    drawing.add(Rectangle(box, fill, GREEN, _RADIUS))
    names_y = node.y - LINE_HEIGHT * len(node.notes) / 2
    notes_y = node.y + LINE_HEIGHT * len(node.lines) / 2
    drawing.write(node.lines, box.centre.x, names_y, colour=name_colour, align="centre")
    drawing.write(node.notes, box.centre.x, notes_y, font=SMALL, colour=note_colour, align="centre")


def _make_line(plan: Plan, arrow: Arrow, points: list[Point]) -> Line:
    """Style an arrow. The strongest kind on the map is dark, whether or not it shows contracts."""
    line = Line(points, GREEN, 0.4, has_head=True)
    if arrow.count:
        share = arrow.count / max(other.count for other in plan.arrows)
        return replace(line, colour=_COUNTED_GREEN, width=line.width + _MAX_EXTRA_WIDTH * share)
    if arrow.strength is Strength.PLANNED:
        return replace(line, colour=GREY, width=0.3, is_dashed=True)
    if any(other.strength > arrow.strength for other in plan.arrows):
        return replace(line, colour=_LIGHT_GREEN, width=0.3)
    return line


def _draw_count(drawing: Drawing, course: Course) -> None:
    text = str(course.arrow.count)
    centre = course.start.step_out(SMALL.measure(text) / 2 + 0.9)
    label = Label(text, *centre, SMALL, align="centre")
    drawing.add(Rectangle(label.box.expand(0.6), WHITE, _COUNTED_GREEN, radius=0.7), label)


def _add_legend(drawing: Drawing, plan: Plan, wording: Wording[str]) -> None:
    """Lengthen the drawing by an explanation of each kind of arrow that it has."""
    if not plan.arrows:
        drawing.height += GAP
        return
    labels = {
        Strength.CONTRACT: wording.contract,
        Strength.ACTIVE: wording.active,
        Strength.PLANNED: wording.planned,
    }
    samples = {arrow.strength: arrow for arrow in plan.arrows}
    y = drawing.height + 5.5
    drawing.height += _LEGEND_HEIGHT
    x = _LEGEND_LEFT
    text_offset = _LEGEND_ARROW + HEAD_LENGTH + GAP
    for strength in sorted(samples, reverse=True):
        arrow = samples[strength]
        text = wording.counted if arrow.count else labels[strength]
        drawing.add(_make_line(plan, arrow, [Point(x, y), Point(x + _LEGEND_ARROW, y)]))
        label = Label(text, x + text_offset, y, SMALL, GREY)
        drawing.add(label)
        x = label.box.right + 10
    if plan.left_out_count:
        text = fill_in(wording.left_out, plan.left_out_count)
        drawing.add(Label(text, _LEGEND_LEFT + text_offset, y + LINE_HEIGHT, SMALL, GREY))
        drawing.height += LINE_HEIGHT
