"""How the arrows of a map run: only between and beside the columns, and through passages."""

from __future__ import annotations

from collections import defaultdict
from typing import NamedTuple

from bot.lib.charts.drawing import HEAD_LENGTH, Point
from bot.plugins.cooperation.cluster_map.placement import find_box, find_margin
from bot.plugins.cooperation.cluster_map.plan import GAP, RIGHT, Arrow, Node, Plan

_COUNT_LEAD = 3.0
"""How far an arrow with a number runs straight, so that the number stands on it."""
_NEAREST_LOOP = 3.4
_NEAREST_COUNTED_LOOP = 5.6
_MAX_LOOP_SPACING = 2.4
_LOOP_CORNER = 7.0
_EDGE_CLEARANCE = 1.4

_CURVE_STEPS = 32


class End(NamedTuple):
    """Where an arrow touches a box."""

    x: float
    y: float
    side: int
    """LEFT or RIGHT, which is also the direction away from the box."""

    def step_out(self, distance: float) -> Point:
        return Point(self.x + self.side * distance, self.y)


class Course(NamedTuple):
    arrow: Arrow
    start: End
    points: list[Point]
    """From the supplier's box to the base of the head."""


Ends = dict[tuple[Arrow, Node], End]


def find_courses(plan: Plan) -> list[Course]:
    """Return the course of each arrow of a placed plan."""
    ends = _spread_ends(plan)
    loop_widths = _find_loop_widths(plan, ends)
    courses = []
    for arrow in plan.arrows:
        start = ends[arrow, arrow.start]
        end = ends[arrow, arrow.end]
        first = start.step_out(_COUNT_LEAD if arrow.count else 0)
        last = end.step_out(HEAD_LENGTH + 0.3)
        if arrow in loop_widths:
            points = _loop(first, last, start.step_out(loop_widths[arrow]).x)
        elif arrow.passage:
            middle = find_box(plan, arrow.passage).expand(GAP)
            if start.side == RIGHT:
                entry_x = middle.left
                exit_x = middle.right
            else:
                entry_x = middle.right
                exit_x = middle.left
            points = _sweep(first, Point(entry_x, arrow.passage.y))
            points += _sweep(Point(exit_x, arrow.passage.y), last)
        else:
            points = _sweep(first, last)
        courses.append(
            Course(arrow, start, [start.step_out(0), *points, end.step_out(HEAD_LENGTH)])
        )
    return courses


def _spread_ends(plan: Plan) -> Ends:
    """Spread the ends along each side of a box, in an order that avoids crossings."""
    arrows_by_side = defaultdict(list)
    for arrow in plan.arrows:
        for node in (arrow.start, arrow.end):
            arrows_by_side[node, plan.find_side(arrow, node)].append(arrow)

    ends = {}
    for (node, side), arrows in arrows_by_side.items():
        box = find_box(plan, node)
        x = box.right if side == RIGHT else box.left
        spacing = (box.height - 1) / len(arrows)
        ranks = {arrow: _rank_end(arrow, node) for arrow in arrows}
        for number, arrow in enumerate(sorted(arrows, key=ranks.__getitem__)):
            ends[arrow, node] = End(x, box.top + 0.5 + spacing * (number + 0.5), side)
    return ends


def _rank_end(arrow: Arrow, node: Node) -> tuple[int, float]:
    """Order ends from the top: loops that go up, arrows to other columns, loops that go down."""
    other = arrow.other_end(node)
    if other.column != node.column:
        return 1, (arrow.passage or other).y
    if other.y < node.y:
        return 0, -other.y
    return 2, -other.y


def _find_loop_widths(plan: Plan, ends: Ends) -> dict[Arrow, float]:
    """Return how far from its column each arrow within one column runs. Short ones stay closest."""
    spans_by_side: defaultdict[tuple[int, int], dict[Arrow, list[float]]] = defaultdict(dict)
    for arrow in plan.arrows:
        if arrow.start.column == arrow.end.column:
            start = ends[arrow, arrow.start]
            span = sorted([start.y, ends[arrow, arrow.end].y])
            spans_by_side[arrow.start.column, start.side][arrow] = span

    widths = {}
    for spans in spans_by_side.values():
        tracks = _assign_tracks(spans)
        for arrow, track in tracks.items():
            nearest = _NEAREST_COUNTED_LOOP if arrow.count else _NEAREST_LOOP
            room = find_margin(plan) - _EDGE_CLEARANCE - nearest
            spacing = min(room / (max(tracks.values()) + 1), _MAX_LOOP_SPACING)
            widths[arrow] = nearest + spacing * (track + 1)
    return widths


def _assign_tracks(spans: dict[Arrow, list[float]]) -> dict[Arrow, int]:
    """Give each loop the first track that is free from its top to its bottom."""
    tracks: dict[Arrow, int] = {}
    for arrow in sorted(spans, key=lambda loop: spans[loop][1] - spans[loop][0]):
        top, bottom = spans[arrow]
        taken = set()
        for other, other_track in tracks.items():
            other_top, other_bottom = spans[other]
            if other_top < bottom and top < other_bottom:
                taken.add(other_track)
        track = 0
        while track in taken:
            track += 1
        tracks[arrow] = track
    return tracks


def _sweep(first: Point, last: Point) -> list[Point]:
    """Return a curve that is level at both ends."""
    middle_x = (first.x + last.x) / 2
    return _curve(first, Point(middle_x, first.y), Point(middle_x, last.y), last)


def _loop(first: Point, last: Point, x: float) -> list[Point]:
    """Return a line that turns out to `x`, runs along the column, and turns back."""
    corner = min(abs(last.y - first.y) / 2, _LOOP_CORNER)
    if last.y < first.y:
        corner = -corner
    turn_out = _curve(
        first,
        Point((first.x + x) / 2, first.y),
        Point(x, first.y + corner / 2),
        Point(x, first.y + corner),
    )
    turn_back = _curve(
        Point(x, last.y - corner),
        Point(x, last.y - corner / 2),
        Point((last.x + x) / 2, last.y),
        last,
    )
    return turn_out + turn_back


def _curve(start: Point, first_control: Point, second_control: Point, end: Point) -> list[Point]:
    """Return points along a cubic Bézier curve."""
    points = []
    for step in range(_CURVE_STEPS + 1):
        done = step / _CURVE_STEPS
        left = 1 - done
        weights = (left**3, 3 * left**2 * done, 3 * left * done**2, done**3)
        x = 0.0
        y = 0.0
        for weight, point in zip(weights, (start, first_control, second_control, end), strict=True):
            x += weight * point.x
            y += weight * point.y
        points.append(Point(x, y))
    return points
