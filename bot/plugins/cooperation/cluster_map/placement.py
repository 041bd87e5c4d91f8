"""Where the boxes of a map stand. Lengths are in millimetres."""

from __future__ import annotations

import math
from collections import defaultdict
from itertools import combinations, pairwise
from statistics import fmean

from bot.lib.charts.drawing import WIDTH, Box
from bot.plugins.cooperation.cluster_map.plan import (
    BOX_WIDTH,
    GAP,
    PANEL_HEAD,
    Node,
    NodeKind,
    Panel,
    Plan,
    measure_column,
)

_MARGINS = {1: (WIDTH - BOX_WIDTH) / 2, 2: 26.0, 3: 9.0}
"""The room beside the outer columns, by the number of columns."""
_SORTING_ROUNDS = 4


def find_margin(plan: Plan) -> float:
    return _MARGINS[len(plan.columns)]


def find_left(plan: Plan, column: int) -> float:
    """Return the left edge of a column's boxes."""
    margin = find_margin(plan)
    if column == 0:
        return margin
    step = (WIDTH - 2 * margin - BOX_WIDTH) / (len(plan.columns) - 1)
    return margin + step * column


def find_box(plan: Plan, node: Node) -> Box:
    left = find_left(plan, node.column)
    return Box(left, node.y - node.height / 2, left + BOX_WIDTH, node.y + node.height / 2)


def place(plan: Plan, top: float) -> None:
    """Stretch all columns to one height, and move each box towards its partners in its panel."""
    partners: defaultdict[Node, list[Node]] = defaultdict(list)
    for arrow in plan.arrows:
        partners[arrow.start].append(arrow.passage or arrow.end)
        partners[arrow.end].append(arrow.passage or arrow.start)
        if arrow.passage:
            partners[arrow.passage] += [arrow.start, arrow.end]

    def find_wanted_y(node: Node) -> float:
        if node.kind is NodeKind.COUNTER:
            return math.inf
        heights = [partner.y for partner in partners[node]]
        if all(partner.column == node.column for partner in partners[node]):
            heights.append(node.y)  # or two partners would only swap places
        return fmean(heights)

    height = plan.height
    for panels in plan.columns:
        _stack(panels, top, height)
    for _ in range(_SORTING_ROUNDS):
        for panels in plan.columns:
            for panel in panels:
                panel.nodes.sort(key=find_wanted_y)
            _stack(panels, top, height)
    _untangle(plan, top)


def _untangle(plan: Plan, top: float) -> None:
    """Swap neighbouring boxes of a panel wherever fewer arrows then cross each other."""
    fewest = _count_crossings(plan)
    for panels in plan.columns:
        for panel in panels:
            for index in range(len(panel.nodes) - 1):
                pair = panel.nodes[index : index + 2]
                if any(node.kind is NodeKind.COUNTER for node in pair):
                    continue
                panel.nodes[index : index + 2] = reversed(pair)
                _stack(panels, top, plan.height)
                count = _count_crossings(plan)
                if count < fewest:
                    fewest = count
                else:
                    panel.nodes[index : index + 2] = pair
                    _stack(panels, top, plan.height)


def _count_crossings(plan: Plan) -> int:
    """Count the crossings of arrows between two columns, as if the arrows were straight."""
    stretches = []
    for arrow in plan.arrows:
        nodes = filter(None, [arrow.start, arrow.passage, arrow.end])
        for left, right in pairwise(sorted(nodes, key=lambda node: node.column)):
            if left.column != right.column:
                stretches.append((left, right))
    count = 0
    for (left, right), (other_left, other_right) in combinations(stretches, 2):
        is_same_gap = left.column == other_left.column
        if is_same_gap and (left.y - other_left.y) * (right.y - other_right.y) < 0:
            count += 1
    return count


def _stack(panels: list[Panel], top: float, height: float) -> None:
    """Place a column's panels and nodes in their present order."""
    nodes = []
    for panel in panels:
        nodes += panel.nodes
    spread_nodes = [node for node in nodes if node.kind is not NodeKind.COUNTER] or nodes
    spare_height = (height - measure_column(panels)) / len(spread_nodes)
    y = top
    for panel in panels:
        panel.top = y
        y += PANEL_HEAD
        for node in panel.nodes:
            room = node.height
            if node in spread_nodes:
                room += spare_height
            node.y = y + room / 2
            y += room + GAP
        panel.bottom = y
        y += GAP
