"""Which boxes and arrows a map has, and how tall they are. Lengths are in millimetres."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, field
from enum import Enum, auto

from bot.lib.charts.drawing import MAX_HEIGHT
from bot.lib.charts.text import LINE_HEIGHT
from bot.plugins.cooperation.cluster_map.models import (
    ChainStage,
    Role,
    Strength,
    Supply,
    Wording,
    fill_in,
)
from bot.plugins.cooperation.cluster_map.names import fit_names

MAX_PAIRS = 40
"""The most arrows between organisations that a reader can follow."""
MAX_COUNTED_ARROWS = 10
MAX_NAMES_IN_ROLE = 30
MAX_COLUMN_HEIGHT = MAX_HEIGHT - 20
"""It leaves room for the titles above and the legend below."""
BOX_WIDTH = 36.0
TEXT_WIDTH = BOX_WIDTH - 2
GAP = 1.8
"""Between boxes, between panels, and around the boxes of a panel."""
PANEL_HEAD = 6.0
LEFT = -1
RIGHT = 1

_TEXT_PADDING = 2.8
_COUNTER_HEIGHT = 5.0
_END_SPACING = 1.8
_COUNTED_END_SPACING = 4.2


class NodeKind(Enum):
    NAMES = auto()
    """The box of an organisation, or of a whole role."""
    COUNTER = auto()
    """The box that counts the unlinked organisations of a role."""
    PASSAGE = auto()
    """A place that is kept free for an arrow to cross the middle column."""


@dataclass(eq=False)
class Node:
    """What takes up height in a panel."""

    kind: NodeKind
    column: int
    lines: list[str] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)
    """Lines in smaller type, below the others."""
    ends_height: float = 0
    """What the ends of its arrows need, on the side that has more of them."""
    y: float = 0
    """Of its middle, once it is placed."""

    @property
    def height(self) -> float:
        if self.kind is NodeKind.PASSAGE:
            return 0
        if self.kind is NodeKind.COUNTER:
            return _COUNTER_HEIGHT
        text_height = LINE_HEIGHT * (len(self.lines) + len(self.notes)) + _TEXT_PADDING
        return max(text_height, self.ends_height)


@dataclass(eq=False)
class Panel:
    """The pale area of a role."""

    role: Role[str]
    nodes: list[Node]
    top: float = 0
    bottom: float = 0


@dataclass(eq=False)
class Arrow:
    start: Node
    end: Node
    strength: Strength
    count: int = 0
    """How many links it stands for; 0 if it joins two organisations and so shows no number."""
    passage: Node | None = None
    """Where it crosses the middle column, if it does."""

    def other_end(self, node: Node) -> Node:
        return self.end if node is self.start else self.start


@dataclass
class Plan:
    columns: list[list[Panel]]
    arrows: list[Arrow] = field(default_factory=list)
    left_out_count: int = 0
    """How many links between roles have no arrow."""

    @property
    def height(self) -> float:
        return max(map(measure_column, self.columns))

    def find_side(self, arrow: Arrow, node: Node) -> int:
        """Return on which side of one of its two boxes an arrow ends: LEFT or RIGHT."""
        other = arrow.other_end(node)
        if other.column != node.column:
            return RIGHT if other.column > node.column else LEFT
        if len(self.columns) == 1:  # both sides are free, so the arrows share them
            return RIGHT if self.arrows.index(arrow) % 2 == 0 else LEFT
        return LEFT if node.column == 0 else RIGHT


def measure_column(panels: Sequence[Panel]) -> float:
    """Return the least height of a column."""
    height = GAP * (len(panels) - 1)
    for panel in panels:
        height += PANEL_HEAD + sum(node.height + GAP for node in panel.nodes)
    return height


def make_plan(
    stages: Sequence[ChainStage[str]], supplies: Sequence[Supply], wording: Wording[str]
) -> Plan:
    """Return the most detailed plan that a reader can follow on one page."""
    strengths: dict[tuple[int, int], Strength] = {}
    for supply in sorted(supplies, key=lambda supply: supply.strength):
        strengths[supply.supplier_id, supply.customer_id] = supply.strength
    if len(strengths) <= MAX_PAIRS:
        for max_lines in (3, 2):
            plan = _plan_by_organisation(stages, strengths, wording, max_lines=max_lines)
            if plan.height <= MAX_COLUMN_HEIGHT:
                return plan
    return _plan_by_role(stages, supplies, wording)


def _plan_by_organisation(
    stages: Sequence[ChainStage[str]],
    strengths: dict[tuple[int, int], Strength],
    wording: Wording[str],
    *,
    max_lines: int,
) -> Plan:
    lines_by_name = fit_names(_list_names(stages), TEXT_WIDTH, max_lines)
    plan = Plan([[] for _ in stages])
    node_by_id = {}
    for column, stage in enumerate(stages):
        for role in stage.roles:
            nodes = []
            for member in role.members:
                node_by_id[member.id] = Node(NodeKind.NAMES, column, lines_by_name[member.name])
                nodes.append(node_by_id[member.id])
            if role.unlinked_count:
                nodes.append(_count_unlinked(role, column, wording))
            plan.columns[column].append(Panel(role, nodes))
    for (supplier_id, customer_id), strength in strengths.items():
        plan.arrows.append(Arrow(node_by_id[supplier_id], node_by_id[customer_id], strength))
    _make_room_for_arrows(plan, _END_SPACING)
    return plan


def _plan_by_role(
    stages: Sequence[ChainStage[str]], supplies: Sequence[Supply], wording: Wording[str]
) -> Plan:
    plan = Plan([[] for _ in stages])
    node_by_id = {}
    for column, stage in enumerate(stages):
        for role in stage.roles:
            if role.members:
                node = Node(NodeKind.NAMES, column)
            else:
                node = _count_unlinked(role, column, wording)
            for member in role.members:
                node_by_id[member.id] = node
            plan.columns[column].append(Panel(role, [node]))

    counts: Counter[tuple[Node, Node]] = Counter()
    for supply in supplies:
        counts[node_by_id[supply.supplier_id], node_by_id[supply.customer_id]] += 1
    inside: Counter[Node] = Counter()
    for (start, end), count in counts.most_common():
        if start is end:
            inside[start] = count
        elif len(plan.arrows) < MAX_COUNTED_ARROWS:
            plan.arrows.append(Arrow(start, end, Strength.ACTIVE, count))
        else:
            plan.left_out_count += count
    _make_room_for_arrows(plan, _COUNTED_END_SPACING)

    lines_by_name = fit_names(_list_names(stages, MAX_NAMES_IN_ROLE), TEXT_WIDTH, max_lines=1)
    for panels in plan.columns:
        _fill_column(panels, lines_by_name, inside, wording)
    return plan


def _fill_column(
    panels: Sequence[Panel],
    lines_by_name: dict[str, list[str]],
    inside: Counter[Node],
    wording: Wording[str],
) -> None:
    """Write as many names into the box of each role as the column has room for."""
    for limit in range(MAX_NAMES_IN_ROLE, 0, -1):
        for panel in panels:
            if panel.role.members:
                node = panel.nodes[0]
                named = panel.role.members[:limit]
                node.lines = [lines_by_name[member.name][0] for member in named]
                node.notes = _list_notes(panel.role, len(named), inside[node], wording)
        if measure_column(panels) <= MAX_COLUMN_HEIGHT:
            return


def _list_names(stages: Sequence[ChainStage[str]], limit_in_role: int | None = None) -> list[str]:
    names = []
    for stage in stages:
        for role in stage.roles:
            names += [member.name for member in role.members[:limit_in_role]]
    return names


def _count_unlinked(role: Role[str], column: int, wording: Wording[str]) -> Node:
    label = wording.more if role.members else wording.unnamed
    return Node(NodeKind.COUNTER, column, [fill_in(label, role.unlinked_count)])


def _list_notes(
    role: Role[str], named_count: int, inside_count: int, wording: Wording[str]
) -> list[str]:
    notes = []
    other_count = len(role.members) - named_count + role.unlinked_count
    if other_count:
        notes.append(fill_in(wording.more, other_count))
    if inside_count:
        notes.append(fill_in(wording.inside, inside_count))
    return notes


def _make_room_for_arrows(plan: Plan, end_spacing: float) -> None:
    """Make each box tall enough for its arrows, and keep passages free in the middle column."""
    end_counts: Counter[tuple[Node, int]] = Counter()
    for arrow in plan.arrows:
        for node in (arrow.start, arrow.end):
            end_counts[node, plan.find_side(arrow, node)] += 1
        if abs(arrow.start.column - arrow.end.column) > 1:
            arrow.passage = Node(NodeKind.PASSAGE, column=1)
            largest = max(plan.columns[1], key=lambda panel: len(panel.role.members))
            largest.nodes.append(arrow.passage)
    for (node, _side), count in end_counts.items():
        node.ends_height = max(node.ends_height, end_spacing * count + 1)
